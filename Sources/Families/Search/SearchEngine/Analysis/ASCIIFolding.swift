import UnicodeText

/// Replaces Latin letters, digits and punctuation by their ASCII equivalents: `Crème` → `Creme`.
/// Other scripts and combining marks stay as they are.
enum ASCIIFolding {
  static func fold(_ word: [UInt8]) -> [UInt8] {
    guard word.contains(where: { $0 >= 0x80 }) else { return word }
    return word.scalars.flatMap { scalar -> [UInt8] in
      if scalar.isASCII { return [UInt8(scalar.value)] }
      return (scalar.value < 0x250 ? common[scalar] : rare[scalar]) ?? [scalar].utf8Bytes
    }
  }

  private static let common = table(0xAB...0xBB, 0xC0...0x24F)
  private static let rare = table(
    0x250...0x2AF, 0x1D00...0x1D22, 0x1D62...0x1D9A, 0x1E00...0x1EFF, 0x2010...0x2053,
    0x2070...0x2094,
    0x2460...0x24FF, 0x275B...0x2793, 0x2C60...0x2C7D, 0xA728...0xA729, 0xA730...0xA74F,
    0xA750...0xA75B, 0xA75E...0xA763, 0xFB00...0xFB06, 0xFF01...0xFF5E)

  private static func table(_ ranges: ClosedRange<UInt32>...) -> [Unicode.Scalar: [UInt8]] {
    var table = exceptions.mapValues { Array($0.utf8) }
    for scalar in ranges.joined().compactMap(Unicode.Scalar.init) where table[scalar] == nil {
      table[scalar] = equivalent(of: scalar)
    }
    return table
  }

  /// Foldings that cannot be derived from a character's decomposition or name. A few change case,
  /// as they do in Lucene.
  private static let exceptions: [Unicode.Scalar: String] = {
    let groups = """
      ß:ss ẞ:SS æǣǽ:ae ÆǢǼ:AE œ:oe Œ:OE ð:d Ð:D þ:th Þ:TH ŋ:n Ŋ:N ĸ:q ŉ:n əɘɛɜɝɞʚ:e ə:a Ə:A ǝ:e Ǝ:E
      «»“”„″‶❝❞❮❯:" ‘’‚‛′‵‹›❛❜:' ❨❪:( ❩❫:) ❬❰:< ❭❱:> ❲:[ ❳:] ❴:{ ❵:}
      ‐‑‒–—⁻₋:- ⁄:/ ⁎:* ⁓:~ ⁒:% ⁅:[ ⁆:] ‸:^ ⁏:; ƿ:w Ƿ:W ȝ:z Ȝ:Z ƕ:hv Ƕ:HV
      Ɩꟾ:I ǥǧꝽꝾ:G ꝿ:g ɚᶕₔⱯ:a ʗ:C ᴆꝹ:D ꝺ:d ᵼ:i ẛꝼ:f ꜰꝻꟻ:F ↄꜾꜿ:c ⸨:(( ⸩:)) ꜱꞅ:S Ꞅ:s Ꝧ:TH ꝧ:th Ꝩ:V
      Ꞁ:L ꞁ:l Ꞃ:R ꞃ:r Ꞇ:T ꟼ:p ꟽꟿ:M Ꝛ:R ꝛ:r Ꝣ:Z ꝣ:z
      """
    var table: [Unicode.Scalar: String] = [:]
    for group in groups.unicodeScalars.split(whereSeparator: \.properties.isWhitespace) {
      let sides = group.split(separator: ":")
      for scalar in sides[0] { table[scalar] = String(sides[1]) }
    }
    return table
  }()

  private static func equivalent(of scalar: Unicode.Scalar) -> [UInt8]? {
    let isLetter = scalar.properties.isAlphabetic
    guard isLetter || scalar.properties.numericType != nil || scalar.value > 0x203B,
      !"µºƢƣƦɹɺɻᴑᴒᴓᴝᴞᴟỽⱹⱽﬅ｀｜".unicodeScalars.contains(scalar)
    else { return nil }
    let decomposed = NormalizationForm.nfkd.normalize([scalar].utf8Bytes).scalars
    let plain = decomposed.filter { !isLetter || $0.properties.generalCategory != .nonspacingMark }
    if plain.allSatisfy({ $0.isASCII && $0 != " " }) { return plain.utf8Bytes }
    if let number = scalar.properties.numericValue { return Array(String(Int(number)).utf8) }
    // In a name such as LATIN SMALL LETTER L WITH STROKE, the last word before WITH is the letter.
    let words = (scalar.properties.name ?? "").split(separator: " ").prefix { $0 != "WITH" }
    guard words.first == "LATIN",
      let letter = words.last(where: { $0 != "DIGRAPH" && $0 != "BAR" }), letter.count <= 2
    else { return nil }
    return Array((words.contains("CAPITAL") ? String(letter) : letter.lowercased()).utf8)
  }
}

import Core

/// Removes tags, comments, scripts and style sheets from HTML, and decodes character references.
/// A block-level tag becomes a line break, so that it separates words.
struct HTMLStripper {
  private let keptTags: Set<String>

  init(keeping tags: [String] = []) { keptTags = Set(tags.map { $0.lowercased() }) }

  private static let inlineTags = Set(
    """
    a abbr acronym b basefont bdo big cite code dfn em font i img input kbd label q s samp select
    small span strike strong sub sup textarea tt u var
    """.split(whereSeparator: \.isWhitespace))

  /// Finds the ends of markup constructs. It caches failed searches, which keeps the scan linear.
  private struct Finder {
    let bytes: [UInt8]
    private var absent: Set<String> = []

    init(_ bytes: [UInt8]) { self.bytes = bytes }

    func has(_ text: String, at start: Int) -> Bool {
      start + text.utf8.count <= bytes.count
        && zip(text.utf8, bytes[start...]).allSatisfy {
          $0 == (ASCII.isLetter($1) ? $1 | 0x20 : $1)
        }
    }

    /// The offset after the next occurrence of a text.
    mutating func end(of text: String, from start: Int) -> Int? {
      guard !absent.contains(text), start <= bytes.count else { return nil }
      let found = (start..<bytes.count).first { has(text, at: $0) }
      if found == nil { absent.insert(text) }
      return found.map { $0 + text.utf8.count }
    }
  }

  func strip(_ text: FilteredText, _ meter: AnalysisMeter) -> FilteredText {
    var changes: [(range: Range<Int>, bytes: [UInt8])] = []
    var (finder, offset, sectionEnd) = (Finder(text.bytes), 0, Int?.none)
    while offset < text.bytes.count, meter.reserve(32) {
      var change: (end: Int, bytes: [UInt8]?)?
      if let end = sectionEnd {
        (offset, change, sectionEnd) = (end - 3, (end, []), nil)
      } else if finder.has("<![cdata[", at: offset) {
        (change, sectionEnd) = ((offset + 9, []), finder.end(of: "]]>", from: offset + 9))
      } else if text.bytes[offset] == UInt8(ascii: "<") {
        change = markup(at: offset, &finder)
      } else if text.bytes[offset] == UInt8(ascii: "&") {
        change = Self.reference(at: offset, text.bytes)
      }
      if let change, let bytes = change.bytes { changes.append((offset..<change.end, bytes)) }
      offset = change?.end ?? offset + 1
    }
    return text.replacing(changes, meter)
  }

  /// - Returns: the end of the markup and its replacement, which is nil for a tag that is kept.
  private func markup(at start: Int, _ finder: inout Finder) -> (end: Int, bytes: [UInt8]?)? {
    let bytes = finder.bytes
    if finder.has("<!--", at: start) {
      return (finder.end(of: "-->", from: start + 4) ?? bytes.count, [])
    }
    if finder.has("<!", at: start) || finder.has("<?", at: start) {
      return finder.end(of: ">", from: start).map { ($0, []) }
    }
    let isEnd = finder.has("</", at: start)
    let letters = bytes[(start + (isEnd ? 2 : 1))...].prefix {
      ASCII.isLetter($0) || ASCII.isDigit($0) || "_:.-".utf8.contains($0)
    }
    guard let first = letters.first, ASCII.isLetter(first) || first == 0x5F,
      let end = Self.tagEnd(from: letters.endIndex, &finder)
    else { return nil }
    let name = String(decoding: letters, as: UTF8.self).lowercased()
    if keptTags.contains(name) { return (end, nil) }
    if !isEnd, name == "script" || name == "style" {
      let close = finder.end(of: "</" + name, from: end)
      return (close.flatMap { finder.end(of: ">", from: $0) } ?? bytes.count, [0x0A])
    }
    if bytes[end - 1] != UInt8(ascii: ">") { return (end, []) }
    return (end, Self.inlineTags.contains(name[...]) ? [] : [0x0A])
  }

  /// A quoted attribute value can contain `>`.
  private static func tagEnd(from start: Int, _ finder: inout Finder) -> Int? {
    var (offset, isValue) = (start, false)
    while offset < finder.bytes.count {
      let byte = finder.bytes[offset]
      if byte == UInt8(ascii: ">") { return offset + 1 }
      if byte == UInt8(ascii: "<") { return nil }
      offset += 1
      if isValue, byte == 0x22 || byte == 0x27 {
        offset = finder.end(of: byte == 0x22 ? "\"" : "'", from: offset) ?? offset
      }
      if !ASCII.isSpace(byte) { isValue = byte == UInt8(ascii: "=") }
    }
    return offset
  }

  /// `&amp;`, `&#233;`, `&#xE9;`. After a number, the semicolon is optional before a space or a
  /// tag.
  private static func reference(at start: Int, _ bytes: [UInt8]) -> (end: Int, bytes: [UInt8]?)? {
    let letters = bytes[(start + 1)...].prefix(10).prefix {
      ASCII.isLetter($0) || ASCII.isDigit($0) || $0 == UInt8(ascii: "#")
    }
    let next = letters.endIndex < bytes.count ? bytes[letters.endIndex] : 0x20
    let isLoose = letters.first == UInt8(ascii: "#") && (next == 0x3C || ASCII.isSpace(next))
    guard next == UInt8(ascii: ";") || isLoose else {
      return nil
    }
    let name = String(decoding: letters, as: UTF8.self)
    let isHex = name.hasPrefix("#x") || name.hasPrefix("#X")
    let number =
      name.hasPrefix("#") ? UInt32(name.dropFirst(isHex ? 2 : 1), radix: isHex ? 16 : 10) : nil
    guard let value = entities[name[...]] ?? number, value <= 0x10_FFFF else { return nil }
    let scalar = Unicode.Scalar(value) ?? "\u{FFFD}"
    return (letters.endIndex + (next == UInt8(ascii: ";") ? 1 : 0), [scalar].utf8Bytes)
  }

  /// The HTML 4 entities. A number sets the code point of the next name; later names are
  /// consecutive.
  private static let entities: [Substring: UInt32] = {
    let list = """
      32 nbsp 34 quot 38 amp apos 60 lt 62 gt 34 QUOT 38 AMP 60 LT 62 GT 169 COPY 174 REG
      161 iexcl cent pound curren yen brvbar sect uml copy ordf laquo not shy reg macr deg plusmn
      sup2 sup3 acute micro para middot cedil sup1 ordm raquo frac14 frac12 frac34 iquest Agrave
      Aacute Acirc Atilde Auml Aring AElig Ccedil Egrave Eacute Ecirc Euml Igrave Iacute Icirc Iuml
      ETH Ntilde Ograve Oacute Ocirc Otilde Ouml times Oslash Ugrave Uacute Ucirc Uuml Yacute THORN
      szlig agrave aacute acirc atilde auml aring aelig ccedil egrave eacute ecirc euml igrave
      iacute icirc iuml eth ntilde ograve oacute ocirc otilde ouml divide oslash ugrave uacute ucirc
      uuml yacute thorn yuml 338 OElig oelig 352 Scaron scaron 376 Yuml 402 fnof 710 circ 732 tilde
      913 Alpha Beta Gamma Delta Epsilon Zeta Eta Theta Iota Kappa Lambda Mu Nu Xi Omicron Pi Rho
      931 Sigma Tau Upsilon Phi Chi Psi Omega 945 alpha beta gamma delta epsilon zeta eta theta iota
      kappa lambda mu nu xi omicron pi rho sigmaf sigma tau upsilon phi chi psi omega 977 thetasym
      upsih 982 piv 8194 ensp emsp 8201 thinsp 8204 zwnj zwj lrm rlm 8211 ndash mdash 8216 lsquo
      rsquo sbquo 8220 ldquo rdquo bdquo 8224 dagger Dagger bull 8230 hellip 8240 permil 8242 prime
      Prime 8249 lsaquo rsaquo 8254 oline 8260 frasl 8364 euro 8465 image 8472 weierp 8476 real
      8482 trade 8501 alefsym 8592 larr uarr rarr darr harr 8629 crarr 8656 lArr uArr rArr dArr hArr
      8704 forall 8706 part exist 8709 empty 8711 nabla isin notin 8715 ni 8719 prod 8721 sum minus
      8727 lowast 8730 radic 8733 prop infin 8736 ang 8743 and or cap cup int 8756 there4 8764 sim
      8773 cong 8776 asymp 8800 ne equiv 8804 le ge 8834 sub sup nsub 8838 sube supe 8853 oplus
      8855 otimes 8869 perp 8901 sdot 8968 lceil rceil lfloor rfloor 9001 lang rang 9674 loz
      9824 spades 9827 clubs 9829 hearts diams
      """
    var (table, next) = ([Substring: UInt32](), UInt32(0))
    for word in list.split(whereSeparator: \.isWhitespace) {
      if let number = UInt32(word) { next = number } else { (table[word], next) = (next, next + 1) }
    }
    return table
  }()
}

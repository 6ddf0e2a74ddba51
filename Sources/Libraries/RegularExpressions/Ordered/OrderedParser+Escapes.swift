import Core

/// Classes, and what stands behind a backslash.
extension OrderedParser {
  private static let spaces = ScalarSet([
    9...13, 32...32, 0xA0...0xA0, 0x1680...0x1680, 0x2000...0x200A, 0x2028...0x2029,
    0x202F...0x202F, 0x205F...0x205F, 0x3000...0x3000, 0xFEFF...0xFEFF,
  ])
  private static let digits = ScalarSet([48...57])
  private static let words = ScalarSet([48...57, 65...90, 95...95, 97...122])

  private static func shorthand(_ letter: Unicode.Scalar) -> ScalarSet? {
    switch letter {
    case "d": digits
    case "D": digits.inverted
    case "s": spaces
    case "S": spaces.inverted
    case "w": words
    case "W": words.inverted
    default: nil
    }
  }

  mutating func parseEscape() throws(RegularExpressionFault) -> OrderedNode {
    guard let letter = peek else { throw .invalid("\\ at end of pattern") }
    switch letter {
    case "b", "B":
      offset += 1
      return .condition(letter == "b" ? .wordBoundary : .notWordBoundary)
    case "k":
      offset += 1
      guard skip("<") else { return .set(set(of: letter.value)) }
      return .namedReference(try parseName())
    case "1"..."9":
      let start = offset
      var index = 0
      while let digit = peek, ("0"..."9").contains(digit), index < 1000 {
        index = index * 10 + Int(digit.value - 48)
        offset += 1
      }
      if index <= groupsInPattern { return .reference(index) }
      offset = start
      return .set(set(of: try parseCharacterEscape()))
    default: break
    }
    if let set = Self.shorthand(letter) {
      offset += 1
      return .set(set)
    }
    if letter == "p" || letter == "P", options.isUnicode { return .set(try parseProperty()) }
    return .set(set(of: try parseCharacterEscape()))
  }

  /// All groups, also those to come: a reference may stand before its group.
  private var groupsInPattern: Int {
    var count = 0
    var index = 0
    var isInClass = false
    while index < pattern.count {
      switch pattern[index] {
      case "\\": index += 1
      case "[": isInClass = true
      case "]": isInClass = false
      case "(" where !isInClass:
        let next = index + 1 < pattern.count ? pattern[index + 1] : " "
        let third = index + 3 < pattern.count ? pattern[index + 3] : " "
        let isNamed =
          next == "?" && index + 2 < pattern.count && pattern[index + 2] == "<" && third != "="
          && third != "!"
        if next != "?" || isNamed { count += 1 }
      default: break
      }
      index += 1
    }
    return count
  }

  /// One character behind a backslash.
  private mutating func parseCharacterEscape() throws(RegularExpressionFault) -> UInt32 {
    guard let letter = peek else { throw .invalid("\\ at end of pattern") }
    offset += 1
    switch letter {
    case "n": return 10
    case "r": return 13
    case "t": return 9
    case "v": return 11
    case "f": return 12
    case "0": return 0
    case "c":
      guard let control = peek, control.isASCII else { return letter.value }
      offset += 1
      return control.value & 0x1F
    case "x": return hexadecimal(count: 2) ?? letter.value
    case "u":
      if skip("{") {
        var value: UInt32 = 0
        while let digit = peek, digit != "}" {
          guard digit.isASCII, let part = Hexadecimal.value(of: UInt8(digit.value)),
            value <= 0x10FFFF
          else { throw .invalid("Invalid Unicode escape") }
          value = value << 4 | UInt32(part)
          offset += 1
        }
        offset += 1
        return min(value, ScalarSet.lastScalar)
      }
      guard let high = hexadecimal(count: 4) else { return letter.value }
      let start = offset
      if (0xD800..<0xDC00).contains(high), skip("\\"), skip("u"),
        let low = hexadecimal(count: 4), (0xDC00..<0xE000).contains(low)
      {
        return 0x10000 + (high - 0xD800) << 10 + (low - 0xDC00)
      }
      offset = start
      return high
    default: return letter.value
    }
  }

  private mutating func hexadecimal(count: Int) -> UInt32? {
    guard offset + count <= pattern.count else { return nil }
    var value: UInt32 = 0
    for scalar in pattern[offset..<offset + count] {
      guard scalar.isASCII, let digit = Hexadecimal.value(of: UInt8(scalar.value)) else {
        return nil
      }
      value = value << 4 | UInt32(digit)
    }
    offset += count
    return value
  }

  /// `\p{L}`: letters, numbers and their kin, found among all characters once.
  private mutating func parseProperty() throws(RegularExpressionFault) -> ScalarSet {
    let isInverted = peek == "P"
    offset += 1
    guard skip("{") else { throw .invalid("Invalid property name") }
    var name = ""
    while let scalar = peek, scalar != "}" {
      name.unicodeScalars.append(scalar)
      offset += 1
    }
    guard skip("}"), let set = ScalarSet.property(name) else {
      throw .invalid("Invalid property name")
    }
    return isInverted ? set.inverted : set
  }

  /// What is between brackets; the opening one is read.
  mutating func parseClass() throws(RegularExpressionFault) -> ScalarSet {
    let isNegated = skip("^")
    var ranges: [ClosedRange<UInt32>] = []
    while !skip("]") {
      guard let low = try parseClassItem(&ranges) else { continue }
      guard peek == "-", offset + 1 < pattern.count, pattern[offset + 1] != "]" else {
        ranges += set(of: low).ranges
        continue
      }
      offset += 1
      guard let high = try parseClassItem(&ranges) else {
        ranges += [low...low, 45...45]
        continue
      }
      guard low <= high else { throw .invalid("Range out of order in character class") }
      let range = ScalarSet([low...high])
      ranges += options.ignoresCase ? range.ignoringCase.ranges : range.ranges
    }
    let set = ScalarSet(ranges)
    return isNegated ? set.inverted : set
  }

  /// One character, which may begin a range; nil if it was a class and is in `ranges` now.
  private mutating func parseClassItem(_ ranges: inout [ClosedRange<UInt32>])
    throws(RegularExpressionFault) -> UInt32?
  {
    guard let scalar = peek else { throw .invalid("Unterminated character class") }
    offset += 1
    guard scalar == "\\" else { return scalar.value }
    guard let letter = peek else { throw .invalid("\\ at end of pattern") }
    if let set = Self.shorthand(letter) {
      offset += 1
      ranges += set.ranges
      return nil
    }
    if letter == "b" {
      offset += 1
      return 8
    }
    if letter == "p" || letter == "P", options.isUnicode {
      ranges += try parseProperty().ranges
      return nil
    }
    return try parseCharacterEscape()
  }
}

extension ScalarSet {
  /// The characters of a general category, by its short or long name.
  static func property(_ name: String) -> ScalarSet? {
    let value = name.split(separator: "=").last.map(String.init) ?? name
    let test: (Unicode.Scalar.Properties) -> Bool
    switch value {
    case "L", "Letter": test = { categories("L", $0) }
    case "Alphabetic", "Alpha": test = \.isAlphabetic
    case "Lu", "Uppercase_Letter", "Uppercase": test = { $0.generalCategory == .uppercaseLetter }
    case "Ll", "Lowercase_Letter", "Lowercase": test = { $0.generalCategory == .lowercaseLetter }
    case "N", "Number": test = { categories("N", $0) }
    case "Nd", "Decimal_Number": test = { $0.generalCategory == .decimalNumber }
    case "P", "Punctuation": test = { categories("P", $0) }
    case "S", "Symbol": test = { categories("S", $0) }
    case "M", "Mark": test = { categories("M", $0) }
    case "Z", "Separator": test = { categories("Z", $0) }
    case "White_Space": test = \.isWhitespace
    case "Emoji": test = \.isEmoji
    case "Emoji_Presentation", "Extended_Pictographic": test = \.isEmojiPresentation
    default: return nil
    }
    var ranges: [ClosedRange<UInt32>] = []
    var start: UInt32?
    for value in 0...lastScalar + 1 {
      let isIn = Unicode.Scalar(value).map { test($0.properties) } ?? false
      if isIn, start == nil { start = value }
      if !isIn, let first = start {
        ranges.append(first...value - 1)
        start = nil
      }
    }
    return ScalarSet(ranges)
  }

  private static func categories(_ group: Character, _ properties: Unicode.Scalar.Properties)
    -> Bool
  {
    switch properties.generalCategory {
    case .uppercaseLetter, .lowercaseLetter, .titlecaseLetter, .modifierLetter, .otherLetter:
      group == "L"
    case .decimalNumber, .letterNumber, .otherNumber: group == "N"
    case .connectorPunctuation, .dashPunctuation, .openPunctuation, .closePunctuation,
      .initialPunctuation, .finalPunctuation, .otherPunctuation:
      group == "P"
    case .mathSymbol, .currencySymbol, .modifierSymbol, .otherSymbol: group == "S"
    case .nonspacingMark, .spacingMark, .enclosingMark: group == "M"
    case .spaceSeparator, .lineSeparator, .paragraphSeparator: group == "Z"
    default: false
    }
  }
}

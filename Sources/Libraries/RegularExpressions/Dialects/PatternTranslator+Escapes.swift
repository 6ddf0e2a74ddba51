/// Anchors, backreferences and escaped characters.
extension PatternTranslator {
  static let anyCharacter = #"\p{Any}"#
  static let textStart = Fragment(forward: #"\A"#, backward: #"\z"#)
  static let textEnd = Fragment(forward: #"\z"#, backward: #"\A"#)

  /// The line terminators, as members of a class.
  var newlines: String {
    flags.contains("d") ? #"\n"# : #"\n\r\x{2028}\x{2029}"# + (isScript ? "" : #"\x{85}"#)
  }

  /// Java treats CR LF as one terminator.
  private var outsideCRLF: (forward: String, backward: String) {
    isScript || flags.contains("d") ? ("", "") : (#"(?!(?<=\r)\n)"#, #"(?!(?<=\n)\r)"#)
  }

  var lineStart: Fragment {
    Fragment(
      forward: "(?<![^\(newlines)])" + outsideCRLF.forward + (isScript ? "" : #"(?!\z)"#),
      backward: "(?![^\(newlines)])" + outsideCRLF.backward + (isScript ? "" : #"(?!\A)"#))
  }

  var lineEnd: Fragment {
    Fragment(
      forward: "(?![^\(newlines)])" + outsideCRLF.forward,
      backward: "(?<![^\(newlines)])" + outsideCRLF.backward)
  }

  /// The end of the subject, or before its final line terminator.
  var lastLineEnd: Fragment {
    if flags.contains("d") { return Fragment(forward: #"\Z"#) }
    return Fragment(forward: #"(?=(?:\r\n|[\#(newlines)])?\z)\#(outsideCRLF.forward)"#)
  }

  func literal(_ value: UInt32) -> Fragment {
    let isLetter = 0x61...0x7A ~= value | 0x20
    let needsClass = isLetter && flags.contains("i") && !flags.contains("u")
    return .symmetric(needsClass ? "[\(members(value...value))]" : PatternReader.escaped(value))
  }

  /// Reads what follows a backslash outside a class.
  mutating func escape() throws(RegularExpressionError) -> Fragment {
    if let set = try classEscape() { return .symmetric(set.pattern) }
    if let reference = try reference() { return reference }
    let letter = try reader.next(or: #"\ at end of pattern"#)
    switch letter {
    case "b", "B":
      if dialect == .java, reader.isAt("{g}") { throw .unsupported(#"\b{g} is not supported"#) }
      guard flags.contains("U") || dialect == .oniguruma else { return .symmetric("\\\(letter)") }
      let word = "[\(UnicodeProperties.word)]"
      let (inside, outside) = letter == "b" ? ("!", "=") : ("=", "!")
      return .symmetric("(?(?<=\(word))(?\(inside)\(word))|(?\(outside)\(word)))")
    case "A" where !isScript: return Self.textStart
    case "z" where !isScript: return Self.textEnd
    case "Z" where !isScript: return lastLineEnd
    case "G" where !isScript, "R" where !isScript, "X" where !isScript:
      return Fragment(forward: "\\\(letter)")
    default:
      let value = try escapedCharacter(letter, isInClass: false)
      guard 0xD800...0xDFFF ~= value else { return literal(value) }
      return .symmetric(CharacterSet(members: try members(checking: value...value)).pattern)
    }
  }

  private mutating func reference() throws(RegularExpressionError) -> Fragment? {
    let start = reader.offset
    let index: Int
    if !reader.isAt("0"), let number = reader.groupNumber(upTo: isScript ? 9999 : groupCount) {
      index = number
    } else if reader.skip("k<") {
      let name = try? reader.text(until: ">")
      index = allGroups?.names.last { $0.name == name }?.index ?? 0
    } else {
      return nil
    }
    hasReferences = true
    guard let allGroups else { return Fragment(forward: "(?:)") }
    guard index > 0, index <= allGroups.count else {
      // Without the `u` flag, ECMAScript reads this as an octal escape or as plain characters.
      reader.offset = start
      if isScript, !isStrict, index > 0 || allGroups.names.isEmpty { return nil }
      throw .invalid("Invalid backreference")
    }
    let text = #"\k<g\#(index)>"#
    // In ECMAScript, a reference to an unset group matches the empty string.
    if isScript { return Fragment(forward: "(?(<g\(index)>)\(text))") }
    return Fragment(forward: flags.contains("i") ? "(?i:\(text))" : text)
  }

  /// The code point of an escape whose first character has been read.
  mutating func escapedCharacter(_ letter: Unicode.Scalar, isInClass: Bool)
    throws(RegularExpressionError) -> UInt32
  {
    let start = reader.offset
    if let value = numericEscape(letter), value <= 0x10FFFF { return value }
    reader.offset = start
    let controls: [Unicode.Scalar: UInt32] = ["t": 9, "n": 10, "v": 11, "f": 12, "r": 13]
    if let value = controls[letter] { return value }
    if letter == "b", dialect != .java { return 8 }
    if !isScript, letter == "a" || letter == "e" { return letter == "a" ? 7 : 27 }
    if dialect == .java, letter == "N" { throw .unsupported(#"\N{name} is not supported"#) }
    let isSyntax = #"^$\.*+?()[]{}|/"#.unicodeScalars.contains(letter) || isInClass && letter == "-"
    let isAlphanumeric = letter.isASCII && (Character(letter).isLetter || "0"..."9" ~= letter)
    if isStrict ? !isSyntax : !isScript && isAlphanumeric { throw .invalid("Invalid escape") }
    guard letter == "c" else { return letter.value }
    // Without a control letter, ECMAScript reads a backslash and then `c`.
    reader.offset -= 1
    return 0x5C
  }

  private mutating func numericEscape(_ letter: Unicode.Scalar) -> UInt32? {
    switch letter {
    case "x" where !isScript && reader.isAt("{"), "u" where isStrict && reader.isAt("{"):
      reader.offset += 1
      let value = reader.number(radix: 16, digits: 1...8)
      return reader.skip("}") ? value : nil
    case "x": return reader.number(radix: 16, digits: 2...2)
    case "u":
      guard let high = reader.number(radix: 16, digits: 4...4) else { return nil }
      let end = reader.offset
      if 0xD800...0xDBFF ~= high, reader.skip(#"\u"#),
        let low = reader.number(radix: 16, digits: 4...4), 0xDC00...0xDFFF ~= low
      {
        return 0x10000 + (high - 0xD800) << 10 + (low - 0xDC00)
      }
      reader.offset = end
      return high
    case "c":
      guard let next = try? reader.next() else { return nil }
      if dialect == .java { return next.value ^ 64 }
      return next.isASCII && Character(next).isLetter ? next.value & 0x1F : nil
    case "0" where isStrict: return reader.number() == nil ? 0 : nil
    case "0"..."7" where dialect == .java ? letter == "0" : !isStrict:
      // Java's leading 0 is not one of the digits.
      if dialect != .java { reader.offset -= 1 }
      return reader.number(radix: 8, digits: reader.peek ?? "0" <= "3" ? 1...3 : 1...2)
    default: return nil
    }
  }
}

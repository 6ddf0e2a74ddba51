/// XML's predefined entities and character references.
public enum XMLEntities {
  /// The size of `&#x0010FFFF;`.
  private static let referenceSizeBytesMax = 12

  /// Escapes text for use in an element or a double-quoted attribute.
  /// - Parameter replacement: substituted for characters that XML cannot represent.
  public static func escaped(_ text: String, replacement: Unicode.Scalar = "\u{FFFD}") -> String {
    var result = ""
    for scalar in text.unicodeScalars {
      switch scalar {
      case "&": result += "&amp;"
      case "<": result += "&lt;"
      case ">": result += "&gt;"
      case "\"": result += "&quot;"
      case "\t", "\n", "\r": result.unicodeScalars.append(scalar)
      case "\0"..<" ", "\u{FFFE}", "\u{FFFF}": result.unicodeScalars.append(replacement)
      default: result.unicodeScalars.append(scalar)
      }
    }
    return result
  }

  /// Replaces the references in a text. Unknown ones are kept as they are.
  static func decoded(_ text: [UInt8]) -> [UInt8] {
    guard text.contains(UInt8(ascii: "&")) else { return text }
    var result: [UInt8] = []
    var rest = text[...]
    while let start = rest.firstIndex(of: UInt8(ascii: "&")) {
      let name = rest[start...].prefix(referenceSizeBytesMax)
      guard let end = name.firstIndex(of: UInt8(ascii: ";")),
        let scalar = scalar(named: String(decoding: name[(start + 1)..<end], as: UTF8.self))
      else {
        result += rest[...start]
        rest = rest[(start + 1)...]
        continue
      }
      result += rest[..<start]
      result += String(scalar).utf8
      rest = rest[(end + 1)...]
    }
    return result + rest
  }

  private static func scalar(named name: String) -> Unicode.Scalar? {
    switch name {
    case "amp": return "&"
    case "lt": return "<"
    case "gt": return ">"
    case "quot": return "\""
    case "apos": return "'"
    default:
      guard name.hasPrefix("#") else { return nil }
      let isHex = name.hasPrefix("#x") || name.hasPrefix("#X")
      let digits = name.dropFirst(isHex ? 2 : 1)
      return UInt32(digits, radix: isHex ? 16 : 10).flatMap(Unicode.Scalar.init)
    }
  }
}

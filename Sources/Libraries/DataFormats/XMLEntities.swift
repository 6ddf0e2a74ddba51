/// XML's predefined entities.
public enum XMLEntities {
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
}

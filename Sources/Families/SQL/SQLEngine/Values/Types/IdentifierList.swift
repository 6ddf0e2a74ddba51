import EngineAPI
import SQLSyntax

/// Names that arrive as text, as in `search_path` or a `regclass` literal.
enum IdentifierList {

  /// Splits an identifier list such as `a, "B c"`, folding unquoted names to lowercase and
  /// truncating long ones, as the lexer does.
  /// - Parameter separator: `.` to split a qualified name.
  static func names(inList text: String, separatedBy separator: Unicode.Scalar = ",") -> [String] {
    var names: [String] = []
    var current: [UInt8] = []
    var isQuoted = false
    var wasQuoted = false
    func finished() -> String {
      var bytes = current
      if !wasQuoted {
        bytes = Blanks.trimmed(bytes).map { $0 &- 65 < 26 ? $0 + 32 : $0 }
      }
      let whole = String(decoding: bytes, as: UTF8.self)
      // Earlier releases cut generated names inside a character, which made them too long.
      if whole.unicodeScalars.contains("\u{FFFD}") { return whole }
      return String(decoding: ScalarText.fitName(bytes), as: UTF8.self)
    }
    for byte in text.utf8 {
      if byte == UInt8(ascii: "\"") {
        if !isQuoted, !wasQuoted { current = [] }
        if !isQuoted, wasQuoted { current.append(byte) }
        isQuoted.toggle()
        wasQuoted = true
      } else if byte == UInt8(ascii: separator), !isQuoted {
        names.append(finished())
        current = []
        wasQuoted = false
      } else if isQuoted || !wasQuoted {
        current.append(byte)
      }
    }
    names.append(finished())
    return names.filter { !$0.isEmpty }
  }
}

import EngineAPI

/// What can be wrong with a file, or with what is said about it.
extension EngineError {
  static let importCode = "import"

  /// Something in a line of the file; who knows the file's name puts it in front.
  static func file(line: Int, _ message: String, hint: String? = nil) -> EngineError {
    EngineError(importCode, .syntax, "line \(line): \(message)", hint: hint)
  }

  static func file(_ message: String, hint: String? = nil) -> EngineError {
    EngineError(importCode, .syntax, message, hint: hint)
  }

  static func option(_ message: String, hint: String? = nil) -> EngineError {
    EngineError("usage", .usage, message, hint: hint)
  }

  /// The error with the file's name, if it is about one.
  func inFile(_ name: String) -> EngineError {
    guard code == Self.importCode else { return self }
    var error = self
    error.message = "\(name), \(message)"
    return error
  }
}

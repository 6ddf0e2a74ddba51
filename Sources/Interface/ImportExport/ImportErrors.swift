import DataFormats
import EngineAPI

/// Errors in an imported file or in its import options.
extension EngineError {
  static let importCode = "import"

  /// An error at a line of the file. The caller prepends the file name with ``inFile(_:)``.
  static func file(line: Int, _ message: String, hint: String? = nil) -> EngineError {
    EngineError(importCode, .syntax, "line \(line): \(message)", hint: hint)
  }

  static func file(_ message: String, hint: String? = nil) -> EngineError {
    EngineError(importCode, .syntax, message, hint: hint)
  }

  static func option(_ message: String, hint: String? = nil) -> EngineError {
    EngineError("usage", .usage, message, hint: hint)
  }

  /// Prefixes an import error with the file name. Other errors are returned unchanged.
  func inFile(_ name: String) -> EngineError {
    guard code == Self.importCode || code == Self.encodingCode else { return self }
    var error = self
    error.message = "\(name), \(message)"
    return error
  }
}

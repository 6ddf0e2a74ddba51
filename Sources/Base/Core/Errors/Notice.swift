/// A message that accompanies a statement's result. A string literal is a plain NOTICE.
public struct Notice: Equatable, Sendable, ExpressibleByStringInterpolation {
  /// The levels, from the least to the most severe.
  public enum Severity: String, CaseIterable, Sendable {
    case debug = "DEBUG"
    case log = "LOG"
    case info = "INFO"
    case notice = "NOTICE"
    case warning = "WARNING"
  }

  public var severity: Severity
  /// The system's own code, such as an SQLSTATE; nil for the severity's generic one.
  public var code: String?
  public var message: String
  public var detail: String?
  public var hint: String?
  /// Further fields, which only drivers receive.
  public var driverFields: [String: String] = [:]

  public init(
    _ message: String, severity: Severity = .notice, code: String? = nil, detail: String? = nil,
    hint: String? = nil
  ) {
    (self.message, self.severity, self.code) = (message, severity, code)
    (self.detail, self.hint) = (detail, hint)
  }

  public init(stringLiteral message: String) { self.init(message, severity: .notice) }

  /// A notice with the severity WARNING.
  public static func warning(_ message: String, detail: String? = nil, hint: String? = nil)
    -> Notice
  {
    Notice(message, severity: .warning, detail: detail, hint: hint)
  }

  /// The message, followed by lines for the detail and the hint.
  public var body: String {
    message + (detail.map { "\nDETAIL:  \($0)" } ?? "") + (hint.map { "\nHINT:  \($0)" } ?? "")
  }

  /// The form that the pipe protocol sends, with any severity other than NOTICE as a prefix.
  public var text: String { severity == .notice ? body : "\(severity.rawValue):  \(body)" }
}

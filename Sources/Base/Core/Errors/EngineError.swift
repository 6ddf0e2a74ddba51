/// An error reported by an engine: the family's native error code, a message, a source position and
/// a hint.
public struct EngineError: Error, Equatable, Sendable {
  /// A family-independent error class for callers to branch on. Users see ``EngineError/code``.
  public enum Category: String, Sendable {
    case syntax, reference, constraint, conflict, corruption, device, limit, unsupported,
      interrupted, usage
  }

  /// The cause of an error that Loupe acts on, where the code is too coarse to tell.
  public enum Reason: Equatable, Sendable {
    case unknownTable, unknownProcedure, unknownConstraint
    case unknownRole(name: String)
    case unexpectedToken, lockTimeout, statementTimeout, tooManyClients, clientKilled
    case batchTooLarge, needsImplicitTransaction
    /// A binary value is longer than its type.
    case trailingBytes
    /// A row refers to a row that does not exist.
    case missingParent
    /// A command failed inside a script, which may already have written.
    case failedInScript
  }

  /// The family's native error code: an SQLSTATE (`42P01`), an error prefix (`WRONGTYPE`) or an
  /// exception class (`InvalidRequestException`).
  public var code: String {
    get { box.parts.code }
    set { update { $0.code = newValue } }
  }
  public var category: Category {
    get { box.parts.category }
    set { update { $0.category = newValue } }
  }
  public var reason: Reason? { box.parts.reason }
  /// The error message, worded as in the real system that the family emulates.
  public var message: String {
    get { box.parts.message }
    set { update { $0.message = newValue } }
  }
  /// The error's position in the statement, in UTF-8 offsets. The renderer marks it with a caret.
  public var span: SourceSpan? {
    get { box.parts.span }
    set { update { $0.span = newValue } }
  }
  /// A suggested fix, such as ``Did you mean `orders`?``
  public var hint: String? {
    get { box.parts.hint }
    set { update { $0.hint = newValue } }
  }
  /// Further detail about the cause, if the real system reports any (PostgreSQL's DETAIL).
  public var detail: String? {
    get { box.parts.detail }
    set { update { $0.detail = newValue } }
  }
  /// The function call stack at the error, innermost first (PostgreSQL's CONTEXT).
  public var context: String? {
    get { box.parts.context }
    set { update { $0.context = newValue } }
  }
  /// The notices that the engine emitted before the statement failed.
  public var notices: [Notice] {
    get { box.parts.notices }
    set { update { $0.notices = newValue } }
  }
  /// Machine-readable details for drivers, such as the name of the violated constraint. The
  /// family's protocol defines the keys.
  public var driverFields: [String: String] {
    get { box.parts.driverFields }
    set { update { $0.driverFields = newValue } }
  }

  private struct Parts: Equatable, Sendable {
    var code: String
    var category: Category
    var reason: Reason?
    var message: String
    var span: SourceSpan?
    var hint: String?
    var detail: String?
    var context: String?
    var notices: [Notice] = []
    var driverFields: [String: String] = [:]
  }

  /// Stores the fields on the heap so that the error is one word wide. Errors are rare, but every
  /// stack frame that can propagate one reserves space for it.
  private final class Box: Sendable {
    let parts: Parts

    init(_ parts: Parts) { self.parts = parts }
  }

  private var box: Box

  public init(
    _ code: String, _ category: Category, _ message: String, at span: SourceSpan? = nil,
    hint: String? = nil, detail: String? = nil
  ) {
    box = Box(
      Parts(
        code: code, category: category, message: message, span: span, hint: hint, detail: detail))
  }

  public static func == (a: EngineError, b: EngineError) -> Bool {
    a.box === b.box || a.box.parts == b.box.parts
  }

  /// This error with a reason.
  public func because(_ reason: Reason?) -> EngineError {
    var error = self
    error.update { $0.reason = reason }
    return error
  }

  private mutating func update(_ change: (inout Parts) -> Void) {
    var parts = box.parts
    change(&parts)
    box = Box(parts)
  }

  /// The error for a statement that the user canceled.
  public static func interrupted() -> EngineError {
    EngineError("interrupted", .interrupted, "the statement was cancelled")
  }
}

extension EngineError: CustomStringConvertible {
  public var description: String { "\(code): \(message)" }
}

/// A range of UTF-8 offsets in a statement's text.
public struct SourceSpan: Equatable, Sendable {
  public var start: Int
  public var end: Int

  public init(_ range: Range<Int>) {
    start = range.lowerBound
    end = range.upperBound
  }
}

/// A client's request in its family's own type.
///
/// A wire protocol decodes a driver's message into a request once. The engine and the family's
/// shard router use the concrete type. Shared code, such as the undo journal and `\fault`, uses
/// only the members of this protocol.
public protocol Request: Sendable {
  var summary: RequestSummary { get }
  /// The form that undo journals and replication logs store. Passing it to
  /// ``Session/execute(words:)`` has the same effect as executing the request. Forms that a release
  /// has stored must stay readable.
  var storedWords: [[UInt8]] { get }
}

/// A family-independent description of a request.
public struct RequestSummary: Equatable, Sendable {
  /// The real system's name for the operation: `insert`, `basic.publish`, `Produce`.
  public var operation: String
  /// The names of the tables, collections, topics, queues or keys that it works on.
  public var targets: [String]

  public init(operation: String, targets: [String] = []) {
    (self.operation, self.targets) = (operation, targets)
  }

  /// The operation and its targets on one line, for views.
  public var line: String { ([operation] + targets).joined(separator: " ") }
}

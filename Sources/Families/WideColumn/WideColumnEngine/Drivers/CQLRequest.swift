import EngineAPI

/// A parsed request from a driver or the prompt, with its values and options.
///
/// The wire protocol decodes a frame into this type, and the session executes it.
///
/// **Source:** Cassandra's `native_protocol_v5.spec`, section 4.1.
package struct CQLRequest: Request {
  /// The raw values are part of ``storedWords``.
  package enum Kind: UInt8, Sendable {
    case statement, preparation, batch
    /// Subscribes the session to schema changes.
    case registration
    /// A statement from the prompt. It uses the session's keyspace and returns text rows.
    case prompt
  }

  /// A statement of a driver's batch.
  struct Part {
    var statement: CQLStatement
    var keyspace: String?
    var values: BoundValues
    var encodedValues: [UInt8]
  }

  package let kind: Kind
  /// The protocol version, 3 to 5.
  package let version: UInt8
  /// Nil for a batch and a registration.
  let statement: CQLStatement?
  package var isSelect: Bool { if case .select? = statement?.tree { true } else { false } }
  /// The keyspace of unqualified names; empty for none.
  package var keyspace = ""
  /// The address that the driver connected to: `127.0.0.1:9042`.
  package var serverAddress = ""
  /// Nil if the driver did not request tracing.
  package var trace: (id: [UInt8], clientAddress: String)?
  /// The id of the result metadata that the driver has cached.
  package var knownColumnsID: [UInt8]?

  package internal(set) var consistency = Consistency.one
  var serialConsistency = Consistency.serial
  /// The keyspace in the options of protocol version 5. It may name a copy.
  package internal(set) var namedKeyspace: String?
  var batchKind = BatchStatement.Kind.logged
  var parts: [Part] = []
  var values = BoundValues()
  var parameters = Parameters.none
  var skipsColumns = false
  /// The maximum number of rows per page; nil disables paging.
  var pageSize: Int?
  var pagingState: [UInt8]?
  var timestamp: Int64?
  var nowSeconds: Int32?
  /// The options as the driver sent them, for ``storedWords``.
  var encodedOptions: [UInt8] = []

  package init(_ kind: Kind, _ statement: CQLStatement? = nil, version: UInt8) {
    (self.kind, self.statement, self.version) = (kind, statement, version)
  }

  package init(prompt text: [UInt8], parameters: Parameters) {
    self.init(.prompt, CQLStatement(text), version: 0)
    self.parameters = parameters
  }

  /// The statement, or a batch as it would be typed.
  package var text: [UInt8] {
    guard kind == .batch else { return statement?.text ?? [] }
    let name = batchKind == .unlogged ? "UNLOGGED " : batchKind == .counter ? "COUNTER " : ""
    return Array("BEGIN \(name)BATCH ".utf8)
      + parts.map(\.statement.text).joined(separator: "; ".utf8) + "; APPLY BATCH".utf8
  }

  /// The text, preceded by the message's name if the request does not run it.
  var title: [UInt8] {
    switch kind {
    case .preparation: "PREPARE ".utf8 + text
    case .registration: Array("REGISTER".utf8)
    case .statement, .batch, .prompt: text
    }
  }

  /// As in Cassandra's traces, the operation is the query itself. Leading comments are left out.
  package var summary: RequestSummary {
    let start = kind == .preparation ? 0 : statement?.parser.token.start ?? 0
    return RequestSummary(operation: String(decoding: title[start...].prefix(256), as: UTF8.self))
  }

  package var hasValues: Bool { !values.values.isEmpty }

  /// Whether running it is a lightweight transaction.
  package var isConditional: Bool {
    kind != .preparation
      && (statement?.isConditional ?? parts.contains(where: \.statement.isConditional))
  }

  /// The `writeType` of a WriteTimeout or WriteFailure error.
  package var writeType: String {
    if isConditional { return "CAS" }
    var batch = kind == .batch ? batchKind : nil
    if case .batch(let typed)? = statement?.tree { batch = typed.kind }
    return switch batch {
    case nil: "SIMPLE"
    case .logged?: "BATCH"
    case .unlogged?: "UNLOGGED_BATCH"
    case .counter?: "COUNTER"
    }
  }
}

import EngineAPI
import Experiments

/// A schema, operations, a final read and the rules for their results. `\load`, `\compare` and
/// `\shake` share it, and differ only in who schedules the requests and the faults.
///
///     Workload ─► WorkloadHistory ─► begin, take, finish or fail, readFinal ─► [GuaranteeVerdict]
///
/// Statements are templates. `:key` is the request's key, `:n` the number that it writes, and
/// `:serial` a number that grows with every attempt. A transfer moves `:amount` from `:key` to
/// `:to`, and `:next` is one more than the number that the request has read.
///
/// **Source:** the register, counter, bank, set and queue workloads of Jepsen.
package struct Workload: Sendable {
  /// What a user types to choose a workload.
  package enum Name: String, CaseIterable, Sendable {
    case register, counter
    case readModifyWrite = "counter rmw"
    case bank, set, queue
  }

  /// The data type whose rules the results must follow.
  package enum Model: Sendable {
    /// Each key has the value of its last write.
    case registers
    /// Each write adds one to its key.
    case counters
    /// Each write moves an amount between two keys, and a read returns all keys.
    case bank
    /// Each write adds an element to its key.
    case sets
    /// Messages stay where they are, in the order of each key.
    case log
    /// Each message is delivered once, in order.
    case queue

    package var hasMessages: Bool { self == .log || self == .queue }
    /// Whether the data is a sum, in which a write cannot be told from another.
    package var hasSums: Bool { self == .counters || self == .bank }
  }

  /// The statements of one request.
  package struct Operation: Sendable {
    package enum Role: Int, CaseIterable, Sendable {
      case write, read
      /// It is not checked, and may read or write.
      case other
    }

    package var role: Role
    package var statements: [String]
    /// The positions of the statements that return the request's numbers.
    package var results: Range<Int>
    /// If it is set, the operation replaces every `interval`-th request of a load.
    package var interval: Int?

    package static func write(_ statements: [String], reading results: Range<Int> = 0..<0) -> Self {
      Self(role: .write, statements: statements, results: results)
    }

    package static func read(_ statements: [String], at results: Range<Int> = 0..<1) -> Self {
      Self(role: .read, statements: statements, results: results)
    }

    package static func other(_ statements: [String], every interval: Int? = nil) -> Self {
      Self(role: .other, statements: statements, results: 0..<0, interval: interval)
    }
  }

  package static let accounts = 1...5

  /// A noun phrase for views: `orders and lookups in the shop`.
  package var title: String
  /// Nil if the results are not checked.
  package var model: Model?
  /// Idempotent statements that run before the first request. `:replicas` is the replication
  /// factor that suits the topology, and a statement with `:key` runs for each key.
  package var schema: [String] = []
  /// Statements that run in each client's session.
  package var sessionSetup: [String] = []
  /// A load sends them in turn.
  package var operations: [Operation]
  /// Reads one key, or else all accounts or messages, and changes nothing. The default is the read.
  package var finalRead: Operation?
  package var format = NumberFormat()
  /// The default of `keys=`.
  package var keyCount: Int
  /// If it is set, writes and reads use only this many keys, whatever other operations use.
  package var checkedKeyCount: Int?
  /// Whether a key may lack its row without a fault, as when the user has deleted it.
  package var allowsAbsentKeys = false
  /// If it is set, a read has `:partition`, so that it needs only one leader.
  package var partitionCount: Int?
  /// The most messages or elements that ``finalRead`` returns.
  package var listedCountMax = Int.max
  /// A sentence about the settings that ``schema`` changes.
  package var note: String?

  package init(
    _ model: Model?, _ title: String, schema: [String] = [], operations: [Operation],
    format: NumberFormat = NumberFormat()
  ) {
    self.model = model
    self.title = title
    self.schema = schema
    self.operations = operations
    self.format = format
    finalRead = operations.first { $0.role == .read }
    keyCount = model?.hasSums == true || model == .sets ? Self.accounts.count : 1000
  }

  package var write: Operation? { operations.first { $0.role == .write } }
  package var read: Operation? { operations.first { $0.role == .read } }

  /// Whether a write takes several statements, between which another client can act.
  package var hasStepwiseWrites: Bool { model?.hasSums == true && write?.statements.count ?? 0 > 1 }

  /// Makes it a workload that updates the rows with these keys, and creates none.
  package mutating func useExistingRows(count: Int) {
    keyCount = count
    checkedKeyCount = count
    allowsAbsentKeys = true
  }

  /// The ``schema`` for the current ``keyCount``.
  package func schemaStatements(replicaCount: Int = 1) -> [String] {
    schema.flatMap { template in
      func filled(_ key: Int) -> String {
        Self.filling(template, with: [("replicas", replicaCount), ("key", key)])
      }
      return filled(1) == filled(2) ? [filled(1)] : (1...keyCount).map(filled)
    }
  }

  /// Runs the ``finalRead``.
  /// - Returns: nil if a statement fails.
  package func numbers(of key: Int, readBy reader: WorkloadReader) -> ReadNumbers? {
    guard let finalRead else { return nil }
    let results = reader(finalRead.statements.map { Self.filling($0, with: [("key", key)]) })
    guard let results, results.count == finalRead.statements.count else { return nil }
    var numbers = ReadNumbers()
    for result in results[finalRead.results] { numbers.add(result, in: format) }
    return numbers
  }

  /// Replaces `:{name}` anywhere, and `:name` unless it is a part of a longer word.
  package static func filling(
    _ template: String, with values: [(String, some CustomStringConvertible)]
  ) -> String { String(decoding: LoadDefinition.filling(template, with: values), as: UTF8.self) }
}

/// Runs statements in one session of a healed database, and returns a result for each of them, or
/// nil if one fails.
package typealias WorkloadReader = ([String]) -> [RecordedValue]?

/// The named workloads, which take only a family's statements.
extension Workload {
  package static func register(
    schema: [String], write: String, read: String, format: NumberFormat = NumberFormat()
  ) -> Workload {
    Workload(
      .registers, "reads and writes", schema: schema, operations: [.write([write]), .read([read])],
      format: format)
  }

  package static func counter(
    schema: [String], increment: String, read: String, format: NumberFormat = NumberFormat()
  ) -> Workload {
    Workload(
      .counters, "increments and reads of counters", schema: schema,
      operations: [.write([increment]), .read([read])], format: format)
  }

  /// It has no reads of their own, because a lost update would make them look stale.
  /// - Parameter transaction: the statements around the read and the write, if the family has any.
  package static func readModifyWrite(
    schema: [String], read: String, write: String,
    in transaction: (begin: String, commit: String)? = nil, format: NumberFormat = NumberFormat()
  ) -> Workload {
    let increment: Operation =
      transaction.map { .write([$0.begin, read, write, $0.commit], reading: 1..<2) }
      ?? .write([read, write], reading: 0..<1)
    var workload = Workload(
      .counters, "read-modify-write increments", schema: schema, operations: [increment],
      format: format)
    workload.finalRead = .read([read])
    workload.keyCount = 2
    return workload
  }

  /// - Parameters:
  ///   - read: returns the balances of all ``accounts`` in their order.
  ///   - finalRead: the same without `:serial`, if that read has it.
  package static func bank(
    schema: [String], transfer: [String], read: Operation, finalRead: Operation? = nil,
    format: NumberFormat = NumberFormat()
  ) -> Workload {
    var workload = Workload(
      .bank, "transfers and reads of all balances", schema: schema,
      operations: [.write(transfer), read], format: format)
    workload.finalRead = finalRead ?? read
    return workload
  }

  /// - Parameter read: its last statement returns the elements.
  package static func set(
    schema: [String], add: String, read: [String], format: NumberFormat = NumberFormat()
  ) -> Workload {
    Workload(
      .sets, "additions and reads of sets", schema: schema,
      operations: [.write([add]), .read(read, at: read.count - 1..<read.count)], format: format)
  }
}

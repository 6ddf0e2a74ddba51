import EngineAPI

/// The cluster, as the engine of a coordinator node sees it during one statement. The engine parses
/// and plans as always, but it reads cells from the replicas and sends its mutation to them.
package protocol Coordinator: AnyObject {
  func cells(_ read: CellRead) throws(EngineError) -> any CellSource
  func write(_ mutation: Mutation, isLogged: Bool) throws(EngineError)
  /// Runs a lightweight transaction.
  /// - Parameters:
  ///   - partition: the prefix of its keys.
  ///   - evaluate: checks the conditions, and builds a mutation with the given timestamp.
  func compareAndSet(
    table: UInt32, partition: [UInt8],
    evaluate: @escaping (Int64) throws(EngineError) -> ConditionalResult
  ) throws(EngineError) -> ConditionalResult
  /// Runs a schema change on this node, and then propagates it to the others.
  func changeSchema(isTruncation: Bool, _ change: () throws(EngineError) -> Void)
    throws(EngineError)
  /// The trace events that the nodes have recorded for the statement so far.
  var traceSteps: [String] { get }
}

/// The cells that a cursor needs.
package struct CellRead {
  package enum Scope {
    /// The prefix of the partition's keys.
    case partition([UInt8])
    /// Keys that consist of this prefix, a token and more: a table's rows, or an index's entries.
    case tokens(prefix: [UInt8])
  }

  package var table: UInt32
  package var scope: Scope
  /// In ascending order, without overlaps.
  package var ranges: [KeyRange]
  /// The maximum number of rows that the statement needs.
  package var rowLimit = Int.max
}

/// A cursor over live cells that come from other nodes. See ``CellCursor``.
package protocol CellSource: AnyObject {
  var isValid: Bool { get }
  var key: [UInt8] { get }
  var cell: [UInt8] { get }
  func seek(to key: [UInt8]) throws(EngineError)
  func seek(before key: [UInt8]) throws(EngineError)
  func next() throws(EngineError)
  func previous() throws(EngineError)
  /// The tombstones that the replicas have sent so far.
  func tombstones(in range: KeyRange) -> ArraySlice<Tombstone>
}

/// The outcome of checking the conditions of a lightweight transaction.
package struct ConditionalResult {
  /// Empty if a condition does not hold.
  package var mutation = Mutation()
  var rows: TypedRows
}

/// Write timestamps from a cluster node's clock, in microseconds.
package protocol TimestampSource: AnyObject {
  var latestTimestamp: Int64 { get }
  func nextTimestamp() -> Int64
  func observe(_ timestamp: Int64)
}

import EngineAPI

/// The work that a statement causes outside its own plan: in foreign keys, triggers and functions.
///
/// Invariant: only the outermost call is a part, so that no page is in two parts. The rows that a
/// cascade changes queue their own events, which therefore are outermost too.
final class IndirectWork {
  /// A run of a routine's statement counts as costly from this many row versions on.
  private static let costlyVersionCountMin = 500
  private static let planCountMax = 8

  /// The calls of one foreign key, trigger or function.
  struct Part: Equatable, Sendable {
    enum Kind: String, Sendable { case foreignKey = "foreign key", trigger, function }

    var kind: Kind
    var id: ObjectID
    /// The table whose change fired it; 0 for a function.
    var table: ObjectID
    var name: String
    var callCount = 0
    var pageCount = 0
    var nanoseconds: Int64 = 0
    /// The columns that a foreign key had to search without an index.
    var scannedKeys: [ScannedKey] = []

    var label: String { "\(kind.rawValue) \(name) (\(counted(callCount, "call")))" }
  }

  struct ScannedKey: Equatable, Sendable {
    var table: ObjectID
    var attributes: [Int]
  }

  /// The counts that have not been added to the statement's yet.
  var counts = WorkCounts()
  private(set) var parts: [Part] = []
  /// The costly statements of routines, with the values of their first such run.
  private(set) var plans: [(plan: PreparedPlan, parameters: [SQLValue])] = []
  /// Set for EXPLAIN ANALYZE.
  var clock: (any TimeSource)?
  /// The position of the running part.
  private var current: Int?

  var isRunning: Bool { current != nil }

  func reset() {
    (counts, clock) = (WorkCounts(), nil)
    if !parts.isEmpty { parts = [] }
    if !plans.isEmpty { plans = [] }
  }

  func measure<Result>(
    _ kind: Part.Kind, _ id: ObjectID, named name: @autoclosure () -> String,
    on table: ObjectID = 0,
    callCount: Int = 1, _ session: any RunContext, _ work: () throws(EngineError) -> Result
  ) throws(EngineError) -> Result {
    guard current == nil else { return try work() }
    let position = parts.firstIndex { $0.id == id && $0.table == table } ?? parts.count
    if position == parts.count {
      parts.append(Part(kind: kind, id: id, table: table, name: name()))
    }
    let (pageCount, start) = (session.bufferUsage.accessCount, clock?.monotonicNanoseconds ?? 0)
    current = position
    defer {
      current = nil
      // The routine may have run a statement that has reset the parts.
      if position < parts.count {
        parts[position].callCount += callCount
        parts[position].pageCount += session.bufferUsage.accessCount - pageCount
        parts[position].nanoseconds += Int64(clamping: (clock?.monotonicNanoseconds ?? 0) &- start)
      }
    }
    return try work()
  }

  func noteScan(_ key: ScannedKey) {
    guard let current, current < parts.count, !parts[current].scannedKeys.contains(key) else {
      return
    }
    parts[current].scannedKeys.append(key)
  }

  /// Adds a finished run of a routine's statement.
  func add(_ plan: PreparedPlan, _ context: ExecutionContext) {
    guard context.work.units > 0 else { return }
    counts = counts + context.work
    guard context.work.versions >= Self.costlyVersionCountMin, plans.count < Self.planCountMax,
      !plans.contains(where: { $0.plan.statement == plan.statement })
    else { return }
    plans.append((plan, context.parameters))
  }
}

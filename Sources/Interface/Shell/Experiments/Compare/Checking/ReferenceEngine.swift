import Experiments
import EngineAPI
import EngineHost
import Rendering
import Topologies
import Workbench

/// A fault-free copy of the starting state that runs one transaction at a time. It is the
/// sequential specification against which a history is checked.
///
/// Variant 0 has the original seed and a stopped clock. Every other variant has its own seed, a
/// clock that runs ahead of the side's, and gaps in its sequences. A value that differs between
/// variants is generated, and says nothing about consistency.
final class ReferenceEngine {
  private static let statementMilliseconds: Int64 = 1001
  /// An offset that changes every field of a date. It represents a clock fault of any size.
  private static let skewMilliseconds: Int64 = 400 * 86_400_000 + 3_661_001
  private static let spareSession = "reference.spare"

  private let console: Console
  private let variant: Int
  private var reseededFamilies: Set<Int> = []
  private let isIdeal: Bool
  /// By family: the ``changeCount`` after its last refresh.
  private var refreshedCounts: [Int: Int] = [:]
  /// The error of the last statement.
  private(set) var lastFailure: EngineError?
  private var isSkewed = false
  private var sideClockMilliseconds: Int64

  private var workbench: Workbench { console.workbench }

  /// The state before a history, from which each reference engine starts.
  struct Origin {
    let copy: Console.Copier
    let stopwatch: any TimeSource
    /// Whether every write is visible at once, also in a family that delays that on one node.
    var isIdeal: Bool

    init(_ console: Console, isIdeal: Bool = false) throws(EngineError) {
      self.isIdeal = isIdeal
      copy = try console.copier()
      stopwatch = console.stopwatch
    }
  }

  init(from origin: Origin, variant: Int) throws(EngineError) {
    console = try origin.copy(TextBuffer(), TextBuffer())
    self.variant = variant
    isIdeal = origin.isIdeal
    sideClockMilliseconds = console.workbench.clock.nowMilliseconds
  }

  /// A counter that increases when data changes.
  var changeCount: Int {
    workbench.engines.openHosts.reduce(0) { $0 + ($1.engine.changeCount ?? 0) }
  }

  /// - Returns: each operation's result; nil for one that was not run.
  func run(_ transaction: RecordedTransaction) throws(EngineError) -> [RecordedValue?] {
    let (family, session) = (transaction.last.family, Self.session(of: transaction.last))
    if case .command(let line) = transaction.last.kind {
      run(line, family: family, session: session)
      return [nil]
    }
    try refresh(family)
    if variant > 0, reseededFamilies.insert(family).inserted {
      try workbench.engines.host(family).engine.reseed(StableHash.hash(UInt64(variant)))
    }
    let hasVariables = workbench.families[family].raceSupport.rollback != nil
    if hasVariables, transaction.status == .aborted {
      // Later statements may use the variables that it has set.
      _ = try run(transaction.operations.dropLast(), in: session)
      try rollBack(session, of: family)
    } else if !hasVariables, variant > 0, transaction.isExplicit {
      // A rollback does not release the sequence values and IDs that the transaction consumed.
      _ = try run(transaction.operations.dropLast(), in: Self.spareSession)
      try rollBack(Self.spareSession, of: family)
    }
    guard transaction.status != .aborted else { return transaction.operations.map { _ in nil } }
    let values = try run(transaction.operations[...], in: session, endingWith: transaction.last)
    try rollBack(session, of: family)
    return values.map { $0?.value }
  }

  /// The queries that read all stored data of a family, with the names of their tables or keys.
  func dataQueries(of family: Int, named names: [String]) throws(EngineError)
    -> [(name: String, text: String)]
  {
    try workbench.families[family].raceSupport.dataQueries(
      of: try workbench.engines.host(family).engine, named: names)
  }

  func delaysWrites(in family: Int) -> Bool {
    workbench.families[family].shellSupport.refreshStatement != nil
  }

  /// Makes the writes so far visible. It comes before ``changeCount`` is read for a transaction,
  /// because it must not make a read count as a write.
  func refresh(_ family: Int) throws(EngineError) {
    guard isIdeal, let text = workbench.families[family].shellSupport.refreshStatement,
      refreshedCounts[family] != changeCount
    else { return }
    let session = try workbench.hostedSession(family: family, session: Self.spareSession)
    HostedClient(session, on: workbench).submit(text)
    refreshedCounts[family] = changeCount
  }

  /// Whether two transactions write the same item: the second then blocks or fails while the
  /// first is still open.
  func hasWriteConflict(_ first: RecordedTransaction, _ second: RecordedTransaction)
    throws(EngineError) -> Bool
  {
    _ = try run(first.operations.dropLast(), in: Self.session(of: first.last))
    return try run(second.operations[...], in: Self.session(of: second.last))
      .contains { $0?.isBlocked == true || $0?.failure?.category == .conflict }
  }

  private func run(_ line: String, family: Int, session: String) {
    if line == RecordedOperation.clockFault {
      if variant > 0, !isSkewed { workbench.clock.advance(byMilliseconds: Self.skewMilliseconds) }
      isSkewed = true
      return
    }
    workbench.current.switchTo(family: family, session: session)
    _ = console.runText(line)
  }

  private func run(
    _ operations: ArraySlice<RecordedOperation>, in session: String,
    endingWith last: RecordedOperation? = nil
  ) throws(EngineError) -> [RecordedResult?] {
    var results: [RecordedResult?] = []
    for operation in operations {
      guard !operation.wasRejected, !operation.wasDisrupted || operation.time == last?.time
      else {
        results.append(nil)
        continue
      }
      let hosted = try workbench.hostedSession(family: operation.family, session: session)
      if operation.clockMilliseconds > sideClockMilliseconds {
        workbench.current.switchTo(family: operation.family)
        try workbench.timekeeper.moveClock(
          byMilliseconds: operation.clockMilliseconds - sideClockMilliseconds)
        sideClockMilliseconds = operation.clockMilliseconds
      }
      // The side ran the statement at some point within the cluster time that it took.
      let elapsed = variant > 0 ? operation.completion?.clusterMilliseconds ?? 0 : 0
      workbench.clock.advance(byMilliseconds: elapsed + Int64(variant) * Self.statementMilliseconds)
      let result = submit(operation.text, in: hosted)
      workbench.clock.advance(byMilliseconds: elapsed)
      if workbench.interrupt.isSet { throw .interrupted() }
      if hosted.isWaiting { workbench.engines.cancelWait(of: hosted) }
      _ = workbench.takeEvents()
      lastFailure = result?.failure
      results.append(result)
    }
    return results
  }

  /// One node lacks the replicas that a consistency level asks for. It then repeats the statement
  /// as a replica would, because the side's cluster has accepted it.
  private func submit(_ text: String, in session: HostedSession) -> RecordedResult? {
    func submit() -> RecordedResult? {
      HostedClient(session, on: workbench, files: console.files).submit(text)
    }
    let result = submit()
    guard isIdeal, result?.disposition == .unknown, result?.failure?.category == .conflict,
      !session.isInTransaction, !(session.host.engine is ClusterEngine)
    else { return result }
    return workbench.budget.strictness.run(in: .exempt, submit)
  }

  private func rollBack(_ session: String, of family: Int) throws(EngineError) {
    guard let hosted = try workbench.engines.host(family).existingSession(named: session),
      hosted.isInTransaction
    else { return }
    hosted.host.family.raceSupport.rollBack(hosted.session) {
      [workbench] (text) throws(EngineError) in
      let bytes = Array(text.utf8)
      return try workbench.execute(bytes.span, in: hosted)
    }
    if hosted.isInTransaction { workbench.engines.closeHostedSession(hosted) }
  }

  /// A client has the same settings at every node.
  private static func session(of operation: RecordedOperation) -> String {
    ClientIdentity(parsing: operation.session).owner
  }
}

extension RecordedOperation {
  /// The command line that is recorded for a fault of a node's clock.
  static let clockFault = "\\skew"
}

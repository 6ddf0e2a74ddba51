import EngineAPI

/// Records what the engine's sessions did last, for the views, `\why`, `\undo` and `system_traces`.
///
/// Invariants:
/// 1. Nothing here is persistent or affects the rows that a statement reads or writes.
/// 2. The size is bounded: one read, one write, and ``QueryTrace/countMax`` driver traces.
final class RecentActivity {
  /// The trace of the most recent read of this node's own store, in any session.
  private(set) var lastRead: ReadTrace?
  /// The trace of the most recent write in any session.
  private(set) var lastWrite: WriteTrace?
  /// The most recently read or written table, which views show by default.
  private(set) var lastTableID: UInt32 = 0
  /// Traces of the requests for which drivers enabled tracing.
  private(set) var driverTraces = EventLog<QueryTrace>(countMax: QueryTrace.countMax)
  /// The number of changes to rows, settings and SSTables. ``SchemaManager`` counts its own.
  private(set) var changeCount = 0

  func record(_ trace: ReadTrace) { lastRead = trace }

  func record(_ trace: QueryTrace) { driverTraces.append(trace) }

  /// Records a stored write, and counts it as a change.
  func record(_ trace: WriteTrace) {
    lastWrite = trace
    noteChange()
  }

  /// Forgets the last write, so that it is not attributed to a statement that writes nothing.
  func beginWrite() { lastWrite = nil }

  func noteUse(of table: UInt32) { lastTableID = table }

  func noteChange() { changeCount += 1 }
}

import EngineAPI
import SQLSyntax
import Storage

/// The measurements of one statement for ``StatementStatistics``, across its waits.
final class StatementSample {
  let statement: NormalizedStatement
  private(set) var wal = WALUsage()
  private(set) var buffers = BufferUsage()
  private let startNanoseconds: UInt64
  /// False for a statement whose tag has a number that PostgreSQL does not count as rows.
  private let countsRows: Bool

  /// Nil if the statement is not counted.
  init?(_ parsed: Statement, _ source: Span<UInt8>, in session: SQLSession) {
    guard session.setting("pg_stat_statements.track") != "none" else { return nil }
    var text = source.withUnsafeBufferPointer { Array($0) }
    var isUtility = false
    switch parsed {
    case .prepare, .deallocate: return nil
    // The end of a driver's implicit transaction.
    case .transaction where session.transaction?.isExplicit == false && !session.isGrouping:
      return nil
    case .execute(let execute):
      guard let prepared = session.prepared[execute.name.text] else { return nil }
      text = prepared.text
    case .query(let query): isUtility = query.intoClause != nil
    case .insert, .update, .delete, .merge: break
    case .copy:
      text.removeSubrange((CopyExtent.split(source)?.dataStart ?? text.count)...)
      isUtility = true
    default: isUtility = true
    }
    if isUtility, session.setting("pg_stat_statements.track_utility") == "off" { return nil }
    countsRows = if case .fetch(let fetch) = parsed { !fetch.isMove } else { true }
    statement = NormalizedStatement(text, replacesConstants: !isUtility)
    startNanoseconds = session.engine.environment.time.monotonicNanoseconds
  }

  func elapsedMilliseconds(in session: SQLSession) -> Double {
    Double(session.engine.environment.time.monotonicNanoseconds &- startNanoseconds) / 1e6
  }

  /// Adds the buffers and WAL that the statement uses until it ends or waits.
  func measure(in database: Database, _ step: () -> Void) {
    let (log, before) = (database.log, database.bufferUsage)
    let start = log.model.usage
    step()
    buffers = buffers + (database.bufferUsage - before)
    wal = wal + (log.model.usage - start)
  }

  /// Counts a statement that has succeeded.
  func finish(_ outcome: Outcome, in session: SQLSession) {
    switch outcome {
    case .rows(let rows as PulledRows): rows.sample = self
    case .rows(let rows): finish(tag: rows.tag ?? "", in: session)
    case .tag(let tag, _): finish(tag: tag, in: session)
    default: finish(tag: "", in: session)
    }
  }

  /// - Parameter tag: the command tag, which may end with a number of rows.
  func finish(tag: String, in session: SQLSession) {
    let rowCount = countsRows ? tag.split(separator: " ").last.flatMap { Int($0) } : nil
    session.engine.statementStatistics.add(self, rowCount: rowCount ?? 0, of: session)
  }
}

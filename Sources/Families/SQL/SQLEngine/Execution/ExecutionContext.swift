import EngineAPI

/// What a running statement shares among its operators.
final class ExecutionContext {
  /// Held, as a cursor may read on, or a view draw, when nobody else knows the session any more.
  let session: SQLSession
  let budget: StatementBudget
  let visibility: Visibility
  /// Values of `$n`.
  var parameters: [SQLValue]
  /// Values of columns of outer rows, by column number.
  lazy var outer = [SQLValue](repeating: .null, count: columnCount + 1)
  private let columnCount: Int
  /// Made when first asked for: a statement about one row has none.
  private(set) lazy var notes = Notes()
  /// What has been done so far.
  var work = WorkCounts()
  /// Counts what the plan's nodes do, if somebody wants to know.
  var meter: PlanMeter?
  /// Rows that the statement inserted, changed or deleted.
  var affectedCount = 0
  /// The index of the input row that is being written, if rows are written one by one.
  var writtenRow: Int?

  /// What operators keep for each other, and from batch to batch.
  final class Notes {
    /// What common table expressions have put out.
    var commonTables: [Int: CommonTableState] = [:]
    /// Expressions that are the same for all rows, by what computes them.
    var constants: [ObjectIdentifier: ColumnVector] = [:]
    /// Lists of IN, by what looks in them.
    var lists: [ObjectIdentifier: InListEvaluator.List] = [:]
    /// What queries in expressions that name no outer row have answered, by what asks them.
    var answers: [ObjectIdentifier: SubqueryEvaluator.Answer] = [:]
    /// What joins want of the aggregates below them, by the first key of each.
    var wantedGroups: [ColumnID: GroupKeyFilter] = [:]
    /// What joins want of the scans that are being opened.
    var sieves: [JoinRuntimeFilter] = []
    /// Versions that scans give instead of what they would find, by the number of the column that
    /// names versions; nil for no row. While a row is looked at again: see ``RowRecheck``.
    var pins: [ColumnID: Int?] = [:]
    /// The system tables that have been read.
    var systemRows: [ObjectID: SystemRows] = [:]
  }

  init(
    session: SQLSession, visibility: Visibility, parameters: [SQLValue], columnCount: Int
  ) {
    self.session = session
    budget = session.evaluation.budget
    self.visibility = visibility
    self.parameters = parameters
    self.columnCount = columnCount
  }

  /// Hands the session's evaluation to an aggregate for a while. One that runs functions of users
  /// gets a copy: those take the session's own.
  func lending<T>(
    to definition: AggregateDefinition, _ work: (inout EvaluationContext) throws(EngineError) -> T
  ) throws(EngineError) -> T {
    guard definition.runsRoutines else { return try work(&session.evaluation) }
    var copy = session.evaluation
    return try work(&copy)
  }

  /// Hands the session's evaluation to a function. One that may check a domain within its result
  /// gets a copy, because the check uses the session's own.
  func lending<T>(
    toFunctionReturning type: TypeID, _ work: (inout EvaluationContext) throws(EngineError) -> T
  ) throws(EngineError) -> T {
    guard type >= .firstUserDefined || type == .record else { return try work(&session.evaluation) }
    var copy = session.evaluation
    defer { session.evaluation.notices = copy.notices }
    return try work(&copy)
  }

  /// Polled once a batch.
  func checkInterrupt() throws(EngineError) { try budget.check() }

  static var pollRowCount: Int { 64 }

  /// For a loop over the rows of one batch, each of which may take long.
  @inline(__always)
  func checkInterrupt(atRow row: Int) throws(EngineError) {
    if (row + 1) % Self.pollRowCount == 0 { try budget.check(taking: 0) }
  }
}

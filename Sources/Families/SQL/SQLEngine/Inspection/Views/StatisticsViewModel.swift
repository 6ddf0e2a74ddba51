import EngineAPI
import SQLSyntax

/// `\view sql.stats [TABLE [COLUMN]]`: the planner's statistics for tables and columns.
struct StatisticsViewModel: ViewModel {
  static let rowsShownMax = 11
  static let commonKeptMax = 8
  static let barCount = 8

  /// A table's statistics. Columns are included only if the table was named in the command.
  struct Table: Equatable, Sendable {
    var name: String
    /// The row count from the statistics, followed by the row version counts at sampling time and
    /// now.
    var rowCount: Double
    var versionsThen: Int?
    var versionsNow: Int
    /// The most recent sample, or nil if the table has not been sampled.
    var sample: Sample?
    var columns: [Column]
  }

  struct Sample: Equatable, Sendable {
    /// True if ANALYZE took the sample; false if the planner took a small one because none existed.
    var isRequested: Bool
    /// A real server reveals neither this nor ``Table/versionsThen``.
    var rowCount: Int?
    /// The sampling time, such as `2024-01-01 00:00:00`.
    var time: String
  }

  struct Column: Equatable, Sendable {
    var name: String
    var type: String
    var distinctCount: Double
    var nullFraction: Double
    var averageWidth: Int
    var correlation: Double?
    var common: [Share]
    /// For numeric columns, the fraction of rows in each equal-width bucket from the minimum to the
    /// maximum.
    var histogram: [Share]
    /// The number of equi-depth histogram bounds, which exclude the most common values.
    var boundCount: Int
    var least: String?
    var greatest: String?
  }

  /// A value or a bucket's lower bound, with its fraction of the rows.
  struct Share: Equatable, Sendable {
    var value: String
    var share: Double
  }

  /// The planner's row estimate for a sample query.
  struct Expectation: Equatable, Sendable {
    /// The query's condition, such as `city = 'Rome'`. Nil if no value has statistics, in which
    /// case it selects all rows.
    var condition: String?
    var rowCount: Double
    var query: String
  }

  var tables: [Table]
  /// The table featured in the summary: one without a fresh sample, or else the largest.
  var featured: FeaturedTable?
  /// True if the command named a single table.
  var isOne: Bool
  /// The column named in the command, if any.
  var column: String?

  /// The table featured in the summary, with the planner's estimate for it.
  struct FeaturedTable: Equatable, Sendable {
    var table: String
    var reach: ProofTable
    var hasFreshSample: Bool
    var versionCount: Int
    /// The name of the table's first column.
    var column: String
    /// The planner's estimate, or nil if the table has not been sampled.
    var expectation: Expectation?
  }

  init(_ engine: SQLEngine, _ arguments: [String]) throws(EngineError) {
    let reader = StatisticsReader(engine)
    guard let name = arguments.first else {
      isOne = false
      let relations = engine.database.catalog.relations.filter {
        $0.heap != 0 && ($0.kind == .table || $0.kind == .materializedView)
          && engine.database.heaps[$0.heap] != nil
      }
      tables = relations.map { reader.table($0, withColumns: false) }
      featured = try reader.featuredTable(of: relations)
      return
    }
    let relation = try engine.table(named: name)
    isOne = true
    var table = reader.table(relation, withColumns: true)
    featured = try reader.featuredTable(of: [relation], column: arguments.dropFirst().first)
    if arguments.count > 1 {
      column = arguments[1]
      let names = relation.liveColumns.map(\.column.name)
      guard names.contains(arguments[1]) else {
        throw EngineError(
          "view", .reference, "table '\(relation.name)' has no column '\(arguments[1])'",
          hint: NearestName.hint(arguments[1], among: names))
      }
      table.columns.removeAll { $0.name != arguments[1] }
    }
    tables = [table]
  }
}

extension StatisticsViewModel {
  /// Builds an equal-width histogram with the fraction of rows in each bucket.
  /// - Parameter bounds: like the common values, nil for one that is no number.
  static func histogram(
    bounds given: [Double?], common: [(value: Double?, share: Double)], nullFraction: Double,
    isWhole: Bool
  ) -> [Share] {
    let values = given + common.map(\.value)
    let numbers = values.compactMap(\.self)
    guard numbers.count == values.count, let least = numbers.min(), let greatest = numbers.max(),
      greatest > least, (greatest - least).isFinite
    else { return [] }
    let count = barCount
    let step = (greatest - least) / Double(count)
    var shares = [Double](repeating: 0, count: count)
    func add(_ share: Double, from low: Double, to high: Double) {
      guard high > low else {
        shares[min(count - 1, max(0, Int((low - least) / step)))] += share
        return
      }
      for bucket in 0..<count {
        let start = least + Double(bucket) * step
        let overlap = min(high, start + step) - max(low, start)
        if overlap > 0 { shares[bucket] += share * overlap / (high - low) }
      }
    }
    for (value, share) in common {
      if let number = value { add(share, from: number, to: number) }
    }
    let bounds = given.compactMap(\.self)
    let rest = max(0, 1 - nullFraction - common.reduce(0) { $0 + $1.share })
    for (low, high) in zip(bounds, bounds.dropFirst()) {
      add(rest / Double(max(bounds.count - 1, 1)), from: low, to: high)
    }
    return shares.enumerated().map { bucket, share in
      let start = least + Double(bucket) * step
      let decimals = isWhole && step >= 1 ? 0 : 2
      return .init(value: Math.format(start, decimals: decimals), share: share)
    }
  }
}

/// Collects planner statistics for display.
private struct StatisticsReader {
  private let engine: SQLEngine
  private let session: SQLSession

  init(_ engine: SQLEngine) {
    self.engine = engine
    session = SQLSession(name: "view", number: 0, engine: engine)
  }

  /// Chooses the table to feature in the summary and describes it.
  /// - Parameter column: the column named in the command, if any.
  func featuredTable(of relations: [Relation], column: String? = nil) throws(EngineError)
    -> StatisticsViewModel.FeaturedTable?
  {
    let database = engine.database
    func size(_ relation: Relation) -> Int { database.heaps[relation.heap]?.versionCount ?? 0 }
    func isFresh(_ relation: Relation) -> Bool {
      guard let heap = database.heaps[relation.heap] else { return true }
      return database.statistics.isFresh(heap) || !database.catalog.autovacuums(relation)
    }
    let best =
      relations.first { !isFresh($0) && !$0.isTemporary && size($0) > 0 }
      ?? relations.max { size($0) < size($1) }
    guard let best else { return nil }
    let reach = ProofTable(best, engine)
    return StatisticsViewModel.FeaturedTable(
      table: best.name, reach: reach, hasFreshSample: isFresh(best), versionCount: size(best),
      column: Deparser.quoted(best.liveColumns.first?.column.name ?? "ctid"),
      expectation: try expectation(best, reach, column))
  }

  /// Gets the planner's row estimate for the most common value, or else for the smallest.
  private func expectation(_ relation: Relation, _ reach: ProofTable, _ wanted: String?)
    throws(EngineError) -> StatisticsViewModel.Expectation?
  {
    guard let found = engine.database.statistics.cached(relation.heap) else { return nil }
    var best: (column: RelationColumn, attribute: Int, value: SQLValue, share: Double)?
    for (attribute, column) in relation.liveColumns where wanted == nil || wanted == column.name {
      guard let known = found.columns[attribute],
        let value = known.mostCommon.first?.value ?? known.histogramBounds.first,
        column.type.id != .json
      else { continue }
      let share = known.mostCommon.first?.share ?? 0
      if best.map({ share > $0.share }) ?? true { best = (column, attribute, value, share) }
    }
    let condition = best.map { best in
      let text = TableText(relation.heap, engine.database, session)
      return Deparser.quoted(best.column.name) + " = "
        + Deparser.literal(text.fullText(best.value, attribute: best.attribute))
    }
    let query = "SELECT * FROM ONLY \(reach.name)" + (condition.map { " WHERE \($0)" } ?? "")
    guard let statement = try SQLText.statements(query, for: session).first?.statement else {
      return nil
    }
    let plan = try session.plan(statement, []).0
    let tree = PlanTreeBuilder(plan, session, meter: nil, isVerbose: false).tree()
    return StatisticsViewModel.Expectation(
      condition: condition, rowCount: tree.estimate.rows, query: query)
  }

  func table(_ relation: Relation, withColumns: Bool) -> StatisticsViewModel.Table {
    let found = engine.database.statistics.cached(relation.heap)
    var columns: [StatisticsViewModel.Column] = []
    if withColumns, let found {
      columns = relation.liveColumns.compactMap { attribute, column in
        found.columns[attribute].map { self.column(column, $0) }
      }
    }
    return StatisticsViewModel.Table(
      name: relation.name, rowCount: found?.rowCount ?? 0, versionsThen: found?.versionCount ?? 0,
      versionsNow: engine.database.heaps[relation.heap]?.versionCount ?? 0,
      sample: found.map { found in
        StatisticsViewModel.Sample(
          isRequested: found.isRequested, rowCount: found.sampledRowCount,
          time: text(.int(found.sampledMicroseconds / 1_000_000 * 1_000_000), SQLType(.timestamp)))
      }, columns: columns)
  }

  private func column(_ column: RelationColumn, _ found: ColumnStatistics)
    -> StatisticsViewModel.Column
  {
    StatisticsViewModel.Column(
      name: column.name, type: session.access.displayName(of: column.type),
      distinctCount: found.distinctCount, nullFraction: found.nullFraction,
      averageWidth: found.averageWidth, correlation: found.correlation,
      common: found.mostCommon.prefix(StatisticsViewModel.commonKeptMax).map {
        .init(value: text($0.value, column.type), share: $0.share)
      }, histogram: histogram(of: found), boundCount: found.histogramBounds.count,
      least: found.histogramBounds.first.map { text($0, column.type) },
      greatest: found.histogramBounds.last.map { text($0, column.type) })
  }

  private func histogram(of found: ColumnStatistics) -> [StatisticsViewModel.Share] {
    let values = found.histogramBounds + found.mostCommon.map(\.value)
    return StatisticsViewModel.histogram(
      bounds: found.histogramBounds.map { ColumnStatistics.number($0) },
      common: found.mostCommon.map { (ColumnStatistics.number($0.value), $0.share) },
      nullFraction: found.nullFraction,
      isWhole: values.allSatisfy { if case .int = $0 { true } else { false } })
  }

  private func text(_ value: SQLValue, _ type: SQLType) -> String {
    var context = session.evaluation
    let bytes = (try? TextForm.printed(value, as: type, &context)) ?? Array("…".utf8)
    let text = String(decoding: bytes, as: UTF8.self)
    return text.count > 120 ? text.prefix(119) + "…" : text
  }
}

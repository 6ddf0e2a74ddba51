import EngineAPI
import SQLSyntax

/// The planner's statistics on a real server, from `pg_stats`.
extension StatisticsViewModel {
  @Sendable static func read(_ reader: PostgresReader, _ arguments: [String]) throws(EngineError)
    -> ServerReading
  {
    let only = arguments.isEmpty ? nil : try reader.relation(named: arguments[0], kinds: "rmp")
    let condition =
      only.map { "c.oid = \($0.id)" }
      ?? "relkind IN ('r', 'm') AND nspname !~ '^pg_|^information_schema$'"
    let rows = try reader.rows(
      """
      SELECT relname, reltuples, pg_stat_get_live_tuples(c.oid) + pg_stat_get_dead_tuples(c.oid),
        to_char(greatest(pg_stat_get_last_analyze_time(c.oid),
          pg_stat_get_last_autoanalyze_time(c.oid)), 'YYYY-MM-DD HH24:MI:SS'),
        has_any_column_privilege(c.oid, 'SELECT'), quote_ident(current_user),
        row_security_active(c.oid)
      FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace WHERE \(condition)
      ORDER BY reltuples DESC, relname LIMIT 1000
      """)
    var model = StatisticsViewModel(rows, isOne: only != nil)
    guard let only, let row = rows.first else {
      let unknown = model.tables.filter { $0.sample == nil }.map(\.name)
      return ServerReading(
        model, gaps: [rows.count == 1000 ? "tables after the largest 1000" : nil],
        conclusion: unknown.first.map { "the server has no record of an ANALYZE of \($0)" })
    }
    guard row.flag(4) else {
      throw EngineError(
        "view", .unsupported, "PostgreSQL shows the statistics only of columns that you may read",
        hint: "The owner can run `GRANT SELECT ON \(only.fullName) TO \(row[5]);`.")
    }
    guard !row.flag(6) else {
      throw EngineError(
        "view", .unsupported,
        "PostgreSQL hides the statistics of \(only.name), because row-level security applies",
        hint: "Connect as a role to which it does not apply, such as one with BYPASSRLS.")
    }
    try model.addColumns(of: only, named: arguments.dropFirst().first, reader)
    let none =
      model.tables[0].columns.isEmpty && model.tables[0].sample == nil
      ? "\(only.name) has no statistics yet; run ANALYZE"
      : "the last ANALYZE of \(only.name) found no common values and no histogram"
    return ServerReading(model, conclusion: model.featured == nil ? none : nil)
  }

  private init(_ rows: [PostgresReader.Row], isOne: Bool) {
    self.isOne = isOne
    tables = rows.map {
      Table(
        name: $0[0], rowCount: max(0, Double($0[1]) ?? 0), versionsNow: $0.number(2) ?? 0,
        sample: $0[3].isEmpty ? nil : Sample(isRequested: true, time: $0[3]), columns: [])
    }
  }

  private mutating func addColumns(
    of table: PostgresReader.Table, named name: String?, _ reader: PostgresReader
  ) throws(EngineError) {
    let all = try reader.rows(
      """
      SELECT a.attname, format_type(atttypid, atttypmod), n_distinct, null_frac, avg_width,
        correlation, array_to_json(most_common_vals::text::text[]),
        array_to_json(most_common_freqs::text[]), array_to_json(histogram_bounds::text::text[]),
        atttypid IN (20, 21, 23), atttypid IN (700, 701, 1700),
        (SELECT typcategory = 'C' FROM pg_type WHERE oid = atttypid)
      FROM pg_attribute a JOIN pg_class c ON c.oid = attrelid LEFT JOIN LATERAL (
        SELECT * FROM pg_stats WHERE tablename = relname AND attname = a.attname AND schemaname =
          (SELECT nspname FROM pg_namespace WHERE oid = relnamespace) ORDER BY inherited LIMIT 1
      ) s ON true WHERE attrelid = \(table.id) AND attnum > 0 AND NOT attisdropped ORDER BY attnum
      """)
    if let name, !all.contains(where: { $0[0] == name }) {
      throw EngineError(
        "view", .reference, "table '\(table.name)' has no column '\(name)'",
        hint: NearestName.hint(name, among: all.map { $0[0] }))
    }
    column = name
    let rowCount = tables[0].rowCount
    tables[0].columns = all.filter { !$0[2].isEmpty && $0[0] == name ?? $0[0] }.map {
      Self.column($0, rowCount: rowCount)
    }
    let candidates = tables[0].columns.filter { !$0.common.isEmpty || $0.least != nil }
    guard
      let best = candidates.max(by: { $0.common.first?.share ?? 0 < $1.common.first?.share ?? 0 })
    else { return }
    let value = PostgresReader.literal(best.common.first?.value ?? best.least ?? "")
    // A literal does not get the type of a composite column by itself.
    let isComposite = all.first { $0[0] == best.name }?.flag(11) == true
    let condition = "\(Deparser.quoted(best.name)) = \(value)\(isComposite ? "::" + best.type : "")"
    let query =
      "SELECT * FROM \(table.kind == "p" ? "" : "ONLY ")\(table.fullName) WHERE \(condition)"
    let reach = reader.reach(of: table, try PostgresActivity(reader))
    let plan = reach.lockedBy.isEmpty ? try reader.row("EXPLAIN " + query)[0] : ""
    featured = FeaturedTable(
      table: table.name, reach: reach, hasFreshSample: true, versionCount: tables[0].versionsNow,
      column: best.name,
      expectation: plan.firstMatch(of: /rows=(\d+)/).map {
        Expectation(condition: condition, rowCount: Double($0.1) ?? 0, query: query)
      })
  }

  private static func column(_ row: PostgresReader.Row, rowCount: Double) -> Column {
    let common = zip(row.list(6), row.list(7)).map {
      Share(value: $0 ?? "", share: $1.flatMap { Double($0) } ?? 0)
    }
    let (bounds, distinct) = (row.list(8).compactMap(\.self), Double(row[2]) ?? 0)
    let nullFraction = Double(row[3]) ?? 0
    let histogram = Self.histogram(
      bounds: bounds.map { Double($0) }, common: common.map { (Double($0.value), $0.share) },
      nullFraction: nullFraction, isWhole: row.flag(9))
    return Column(
      name: row[0], type: row[1], distinctCount: distinct < 0 ? -distinct * rowCount : distinct,
      nullFraction: nullFraction, averageWidth: row.number(4) ?? 0, correlation: Double(row[5]),
      common: Array(common.prefix(commonKeptMax)),
      histogram: row.flag(9) || row.flag(10) ? histogram : [], boundCount: bounds.count,
      least: bounds.first, greatest: bounds.last)
  }
}

import EngineAPI

/// `\view sql.slow [NUMBER]`: lists slow or expensive statements. With a number, shows one
/// statement and its plan.
struct SlowViewModel: ViewModel {
  static let rowsShownMax = 11
  static let planLinesMax = 9

  struct Statement: Equatable, Sendable {
    /// The 1-based rank in the list, which is sorted by work in descending order.
    var number: Int
    var text: String
    var callCount: Int
    var rowCount: Int
    var totalMilliseconds: Double
    var meanMilliseconds: Double
    var maxMilliseconds: Double
    var totalWork: Int
    var maxWork: Int
    /// The EXPLAIN output for the slowest execution.
    var plan: [String]
    /// That execution's work that the plan does not show.
    var otherWork: [String]
  }

  var statements: [Statement]
  /// The statement selected by the view's argument, if any.
  var chosen: Int?
  var limits: [String]
  var keptMax: Int

  init(_ engine: SQLEngine, _ arguments: [String]) throws(EngineError) {
    let entries = engine.slowStatements.entries.values.sorted { a, b in
      a.totalWork != b.totalWork ? a.totalWork > b.totalWork : a.lastNumber > b.lastNumber
    }
    var options = ExplainOptions()
    options.analyzes = true
    options.showsTiming = false
    statements = entries.enumerated().map { position, entry in
      Statement(
        number: position + 1, text: entry.text, callCount: entry.callCount,
        rowCount: entry.rowCount, totalMilliseconds: Double(entry.totalNanoseconds) / 1e6,
        meanMilliseconds: Double(entry.totalNanoseconds) / 1e6 / Double(max(1, entry.callCount)),
        maxMilliseconds: Double(entry.maxNanoseconds) / 1e6, totalWork: entry.totalWork,
        maxWork: entry.maxWork,
        plan: entry.plan.map { PlanText(options: options).lines(of: $0) } ?? [],
        otherWork: Self.otherWork(of: entry))
    }
    let session = engine.sessions.first { $0.number == engine.lastPlanned } ?? engine.sessions.first
    limits = ["log_min_duration_statement", "log_min_statement_work"].map { name in
      "\(name) = \(session?.setting(name) ?? SettingNames.defaults[name] ?? "-1")"
    }
    keptMax = SlowStatements.countMax
    guard let word = arguments.first else { return }
    guard let number = Int(word), statements.indices.contains(number - 1) else {
      throw EngineError(
        "view", .reference, "there is no slow statement '\(word)'",
        hint: "\\view sql.slow lists the statements with their numbers.")
    }
    chosen = number
  }

  private static func otherWork(of entry: SlowStatements.Entry) -> [String] {
    let spilled = entry.plan?.totalTemporaryPageCount ?? 0
    return entry.parts.map { "\($0.label) read \(counted($0.pageCount, "page"))" }
      + entry.passes.map { "the statement \($0.clause)" }
      + (spilled > 0 ? ["PostgreSQL would write \(counted(spilled, "temporary page"))"] : [])
  }

  func figure() -> Figure {
    let body: Figure
    if let chosen {
      body = detail(of: statements[chosen - 1])
    } else if statements.isEmpty {
      body = .text("No slow statements have been recorded.")
    } else {
      body = .table(table)
    }
    return .panel(
      Figure.Panel(
        title: "slow", subject: chosen.map { "sql #\($0)" } ?? "sql",
        facts: limits.filter { !$0.hasSuffix("= -1") } + [
          "\(statements.count) listed, limit \(keptMax)"
        ], body: body,
        claim: claim))
  }

  private var table: FigureTable {
    let isTimed = statements.contains { $0.totalMilliseconds > 0 }
    let shown = statements.prefix(Self.rowsShownMax)
    var headings: [FigureTable.Heading] = [
      .init("#", alignsRight: true), .init("statement"), .init("calls", alignsRight: true),
      .init("rows", alignsRight: true), .init("work", alignsRight: true),
      .init("most", alignsRight: true),
    ]
    if isTimed {
      headings += [
        .init("ms", alignsRight: true), .init("most ms", alignsRight: true),
      ]
    }
    return FigureTable(
      headings,
      rows: shown.map { statement in
        var cells = [
          "\(statement.number)", statement.text, "\(statement.callCount)",
          "\(statement.rowCount)", "\(statement.totalWork)", "\(statement.maxWork)",
        ]
        if isTimed {
          cells += [statement.totalMilliseconds, statement.maxMilliseconds].map {
            Math.format($0, decimals: 1)
          }
        }
        return FigureTable.Row(cells)
      }, omittedCount: statements.count - shown.count, omittedWhat: "statements")
  }

  private func detail(of statement: Statement) -> Figure {
    func time(_ milliseconds: Double) -> String { Math.format(milliseconds, decimals: 1) }
    let calls = counted(statement.callCount, "call")
    let work = "work \(statement.totalWork), at most \(statement.maxWork)"
    let times =
      "\(time(statement.totalMilliseconds)) ms, mean \(time(statement.meanMilliseconds)), "
      + "max \(time(statement.maxMilliseconds))"
    var parts: [Figure] = [
      .text(statement.text),
      .text("\(calls) · \(counted(statement.rowCount, "row")) · \(work) · \(times)"),
    ]
    parts += statement.otherWork.map { .text($0) }
    guard !statement.plan.isEmpty else { return .stack(parts) }
    let rows = statement.plan.prefix(Self.planLinesMax).map { FigureTable.Row([$0]) }
    parts.append(
      .table(
        FigureTable(
          [.init("plan of the slowest run")], rows: Array(rows),
          omittedCount: max(0, statement.plan.count - rows.count), omittedWhat: "lines")))
    return .stack(parts)
  }

  var claim: Claim? {
    if let chosen {
      let statement = statements[chosen - 1]
      return Claim(
        statement.callCount == 1
          ? "this statement ran once and did \(counted(statement.maxWork, "unit")) of work"
          : "this statement ran \(statement.callCount) times; the most expensive run accounts for "
            + "\(statement.maxWork) of the \(counted(statement.totalWork, "unit")) of work",
        .observation)
    }
    if let first = statements.first {
      let all = statements.reduce(0) { $0 + $1.totalWork }
      let share = Int((Double(first.totalWork) / Double(max(1, all)) * 100).rounded())
      return Claim(
        "statement #1 accounts for \(share)% of the work listed; "
          + "\\view sql.slow 1 shows its plan",
        .observation)
    }
    return Claim(
      "a statement is listed here if it does at least \(Self.workMin) units of work",
      shownBy: [
        .run("SELECT count(*) FROM generate_series(1, 10)"),
        .inspect("statements.count", of: "sql.slow", due: 0),
        .run("SET log_min_statement_work = 0"),
        .run("SELECT count(*) FROM generate_series(1, 10)"),
        .inspect("statements.count", of: "sql.slow", due: 1),
      ])
  }

  private static let workMin = SettingNames.defaults["log_min_statement_work"] ?? "1000"
}

import EngineAPI

extension MetaCommand {
  static let compareCommand = MetaCommand(
    name: "compare", group: .cluster,
    syntax: "\"SETTING\" vs \"SETTING\" FILE | here vs there FILE",
    summary: "compare a script's results under two settings, or with a real server",
    details: [
      "SETTING is a topology for the current family, in `\\topology` syntax, or a statement that "
        + "changes a setting. Each line of FILE is one step: a statement, a fault or a time step.",
      "For topologies, the output also reports how many statements got a response, and whether a "
        + "single engine would have returned the same results. Because steps do not overlap, this "
        + "is a check for linearizability.",
      "Both settings run on copies, so your data does not change.",
      "`here vs there` runs the script on the current family's built-in engine and on the "
        + "connected server, and modifies both. If the results differ, it shows the first "
        + "difference and fails.",
    ],
    examples: [
      .init(
        "\\compare \"replicas async\" vs \"raft\" failover.sql",
        "shows which rows survive a failover"),
      .init(
        "\\compare \"BEGIN\" vs \"BEGIN ISOLATION LEVEL SERIALIZABLE\" skew.sql",
        "compares two isolation levels"),
      .init("\\compare here vs there schema.sql", "compares the results with PostgreSQL's"),
    ],
    argument: .file
  ) { (call) throws(EngineError) in
    try call.expect(4...4)
    guard call.arguments[1] == "vs" else { throw call.wrongUsage() }
    if Set([call.arguments[0], call.arguments[2]]) == ["here", "there"] {
      let comparison = try ServerComparison(playing: call.arguments[3], at: try call.needConsole())
      if !comparison.differences.isEmpty { call.console?.failureOfFile.status = .statementFailed }
      return .view(name: "compare", comparison)
    }
    let bytes = try call.files.open(call.arguments[3]).readAll()
    let lines = String(decoding: bytes, as: UTF8.self).split(separator: "\n").map(String.init)
      .filter { !$0.allSatisfy(\.isWhitespace) }
    let console = try call.needConsole()
    let settings = [call.arguments[0], call.arguments[2]]
    var sides: [ComparedSide] = []
    for setting in settings {
      sides.append(try ComparedSide(running: lines, under: setting, of: console))
    }
    return .view(
      name: "compare",
      ComparisonSnapshot(
        settings: settings,
        steps: lines.indices.map { place in
          .init(line: lines[place], answers: sides.map { $0.answers[place].text })
        }, verdicts: sides.contains { $0.isCluster } ? sides.map(\.verdict) : []))
  }
}

/// The same lines under two settings.
struct ComparisonSnapshot: Snapshot {
  struct Step: Equatable, Sendable {
    var line: String
    var answers: [String]

    var isDifferent: Bool { answers.contains { $0 != answers[0] } }
  }

  var settings: [String]
  var steps: [Step]
  /// Of each side; empty where there is no cluster.
  var verdicts: [ComparisonVerdict]

  var claim: Claim? {
    guard let first = steps.first(where: \.isDifferent) else {
      return Claim("both settings answer the same", .observation)
    }
    let count = steps.count(where: \.isDifferent)
    return Claim(
      "\(count) of \(counted(steps.count, "step")) \(agreeing(count, "comes", "come")) "
        + "out differently, first `\(first.line)`", .observation)
  }

  func figure() -> Figure {
    let rows = steps.enumerated().map { number, step in
      FigureTable.Row(
        ["\(number + 1)", step.line] + step.answers + [step.isDifferent ? "≠" : ""],
        role: step.isDifferent ? .warning : .plain)
    }
    let table = FigureTable(
      [.init(""), .init("step")] + settings.map { .init($0) } + [.init("")],
      rows: rows + verdictRows)
    return .panel(
      Figure.Panel(
        title: "compare", subject: "the same lines, two settings", body: .table(table),
        claim: claim))
  }

  private var verdictRows: [FigureTable.Row] {
    if verdicts.isEmpty { return [] }
    return [
      .init(
        ["", "answered"] + verdicts.map { "\($0.answeredCount) of \($0.count)" } + [""],
        role: .accent),
      .init(
        ["", "linearizable"] + verdicts.map(\.words) + [""],
        role: verdicts.contains { $0.wrongStep != nil } ? .bad : .good),
    ]
  }
}

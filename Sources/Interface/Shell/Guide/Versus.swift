import Demos
import EngineAPI
import EngineHost
import Rendering
import Workbench

/// `\vs`: one query in every family that supports it, run on the same sample data.
struct Versus: ViewModel {
  struct Side: Equatable, Sendable {
    var family: String
    var statement: String
    /// The query's result, on one line.
    var result: String
    /// The `\why` explanation of the query; empty if there is none.
    var work: String
    /// The size of the sample on disk.
    var sizeBytes: Int
    var promise: String
    /// The names of the result's columns; empty if it is not a table.
    var columns: [String]
    var rows: [[String]]
  }

  var goal: String
  var sides: [Side]

  /// Runs the query in separate, in-memory databases.
  init(_ intention: ExampleQuery, families: [Family], budget: StatementBudget) throws(EngineError) {
    goal = intention.summary
    sides = []
    var disks: [String: MemoryDisk] = [:]
    let workbench = Workbench(
      families: families,
      disks: DiskProvider(isInMemory: true) { (family) throws(DiskError) in
        let disk = MemoryDisk()
        disks[family] = disk
        return disk
      }, clock: WorkbenchClock(virtual: VirtualClock()), budget: budget)
    let output = TextBuffer()
    let console = Console(
      workbench: workbench, presentation: Presentation(), output: output, errors: output)
    func run(_ line: String) throws(EngineError) {
      let status = console.runText(line)
      let text = output.take()
      guard status == .ok else {
        throw EngineError("vs", .conflict, "\(line): \(text.prefix { $0 != "\n" })")
      }
    }
    for way in intention.variants where workbench.familyNames.contains(way.family) {
      workbench.switchTo(family: try workbench.familyIndex(named: way.family))
      for line in ["\\sample \(intention.sample)"] + way.preparation { try run(line) }
      let statement = Array(way.statement.utf8)
      let outcome = try workbench.execute(statement.span, in: try workbench.currentSession())
      try console.printer.renderer.render(outcome, to: output)
      let lines = output.take().split(separator: "\n")
      var rows = lines.map { line in
        line.split(separator: "\t", omittingEmptySubsequences: false).map(String.init)
      }
      var columns: [String] = []
      if case .rows = outcome, !rows.isEmpty { columns = rows.removeFirst() }
      let why = workbench.why()
      let work = why?.claim?.words ?? why.map { Self.steps(in: $0.figure()) } ?? ""
      try workbench.flushBuffers()
      var sizeBytes = 0
      if let disk = disks[way.family] {
        do throws(DiskError) {
          for name in try disk.names() { sizeBytes += try disk.open(name, create: false).sizeBytes }
        } catch { throw .device(error) }
      }
      sides.append(
        Side(
          family: way.family, statement: way.statement, result: lines.joined(separator: "; "),
          work: work,
          sizeBytes: sizeBytes, promise: way.remark, columns: columns, rows: rows))
    }
  }

  /// The steps of a plan that has no conclusion.
  private static func steps(in figure: Figure) -> String {
    switch figure {
    case .panel(let panel): steps(in: panel.body)
    case .stack(let parts): parts.lazy.map(steps).first { !$0.isEmpty } ?? ""
    case .table(let table):
      table.rows.compactMap { row in
        row.cells.first.map { $0.drop { $0 == " " } }
      }.joined(separator: ", ")
    case .tree(let tree):
      ([tree.label] + tree.children.map { steps(in: .tree($0)) }).joined(separator: "; ")
    default: ""
    }
  }

  func figure() -> Figure {
    let notes = sides.map(Self.notes).joined(separator: [FigureNote("", "")])
    return .panel(
      Figure.Panel(
        title: "vs", subject: goal, facts: [counted(sides.count, "family", "families")],
        body: .notes(Array(notes)), claim: nil))
  }

  private static func notes(of side: Side) -> [FigureNote] {
    let table = (side.columns.isEmpty ? [] : [side.columns]) + side.rows
    let result = table.enumerated().map { number, row in
      let cells = row.enumerated().map { column, cell in
        let width = table.map { column < $0.count ? $0[column].count : 0 }.max() ?? 0
        let padding = column == row.count - 1 ? 0 : width - cell.count
        let isHeading = number == 0 && !side.columns.isEmpty
        return FigureText(cell + String(repeating: " ", count: padding), isHeading ? .dim : .good)
      }
      return FigureNote(number == 0 ? "  result" : "", FigureText(joining: cells, separator: " │ "))
    }
    return [FigureNote(side.family, FigureText(side.statement, .accent))] + result
      + (side.work.isEmpty ? [] : [FigureNote("  \\why", FigureText(side.work))]) + [
        FigureNote("  note", FigureText(side.promise)),
        FigureNote("  sample", FigureText("\(side.sizeBytes) bytes on disk", .dim)),
      ]
  }
}

extension MetaCommand {
  /// `\vs`: the same query, family by family.
  static let versusCommand = MetaCommand(
    name: "vs", group: .session, syntax: "[QUERY]",
    summary: "run the same query in every family that supports it",
    details: [
      "QUERY is the name of a predefined query. With no argument, `\\vs` lists the "
        + "queries.",
      "Each family loads the same sample data into a separate database and runs the query "
        + "in its own language. The output shows each family's result, the work it did, and "
        + "the guarantees it provides.",
    ],
    examples: [
      .init("\\vs friends of friends", "compares graph traversal, joins and sets"),
      .init("\\vs job", "claims the next job from a work queue"),
    ], argument: .words(ExampleQuery.all.map(\.name))
  ) { (call) throws(EngineError) in
    guard !call.arguments.isEmpty else {
      return .view(
        name: "help",
        HelpPage(lines: HelpColumns.lines(ExampleQuery.all.map { ("\\vs \($0.name)", $0.summary) }))
      )
    }
    let text = call.arguments.joined(separator: " ")
    guard let intention = ExampleQuery.named(text) else {
      throw .usage(
        "no predefined query matches '\(text)'",
        hint: "The queries are: \(ExampleQuery.all.map(\.name).joined(separator: ", ")).")
    }
    let budget = call.workbench.budget
    return .view(
      name: "vs", try Versus(intention, families: call.workbench.families, budget: budget))
  }
}

extension Versus: RenamedJSONKeys {
  static let jsonKeys = ["goal": "wish"]
}

extension Versus.Side: RenamedJSONKeys {
  static let jsonKeys = ["result": "answer"]
}

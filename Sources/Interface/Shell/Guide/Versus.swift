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
    /// The work that the query did.
    var work: String
    /// The size of the sample on disk.
    var sizeBytes: Int
    var promise: String
    /// The names of the result's columns; empty if it is not a table.
    var columns: [String]
    var rows: [[String]]
    /// The statements that ran first, such as one that creates an index.
    var preparation: [String]
    /// Whether `work` was counted by the engine, rather than described.
    var isMeasured: Bool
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
      disks: DiskProvider { (family) throws(DiskError) in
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
      workbench.current.switchTo(family: try workbench.families.requireIndex(named: way.family))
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
      let (work, isMeasured) = try Self.work(of: way, in: workbench)
      try workbench.engines.flushBuffers()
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
          sizeBytes: sizeBytes, promise: way.remark, columns: columns, rows: rows,
          preparation: way.preparation, isMeasured: isMeasured))
    }
  }

  /// Reports the work of a variant that has just run.
  private static func work(of variant: ExampleQuery.Variant, in workbench: Workbench)
    throws(EngineError) -> (text: String, isMeasured: Bool)
  {
    switch variant.work {
    case .described(let text): return (text, false)
    case .counted:
      let why = workbench.current.why()
      return (why.flatMap { counts(in: $0.figure()) } ?? why?.claim?.words ?? "", true)
    case .profiled:
      let statement = Array("PROFILE \(variant.statement)".utf8)
      let outcome = try workbench.execute(statement.span, in: try workbench.currentSession())
      guard case .plan(let plan) = outcome else { return ("", false) }
      return (counts(in: plan) ?? "", true)
    }
  }

  /// The counters of a read path or a profile, which their conclusions do not include.
  private static func counts(in figure: Figure) -> String? {
    switch figure {
    case .panel(let panel): return counts(in: panel.body)
    case .stack(let parts): return parts.compactMap(counts).first
    case .notes(let notes):
      return notes.first { $0.label == "read" }.map {
        "read " + $0.text.pieces.map(\.text).joined()
      }
    case .table(let table) where table.headings.last?.title == "db hits":
      let hitCount = table.rows.compactMap { Int($0.cells.last ?? "") }.reduce(0, +)
      let operators = table.rows.compactMap { $0.cells.first?.trimmed }.joined(separator: ", ")
      return "\(counted(hitCount, "database hit")) in \(operators)"
    default: return nil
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
    let setup = side.preparation.map { FigureNote("  setup", FigureText($0, .dim)) }
    return [FigureNote(side.family, FigureText(side.statement, .accent))] + setup + result + [
      FigureNote(side.isMeasured ? "  work" : "  method", FigureText(side.work)),
      FigureNote("  note", FigureText(side.promise)),
      FigureNote("  sample", FigureText("\(side.sizeBytes) bytes on disk", .dim)),
    ]
  }
}

extension MetaCommand {
  /// `\vs`: the same query, family by family.
  static let versusCommand = MetaCommand(
    name: "vs", group: .session, syntax: "[QUERY]",
    summary: "run a predefined query in every family that supports it",
    useCase: "compare the syntax of the query languages",
    details: [
      "QUERY is the name of a predefined query. With no argument, `\\vs` lists the "
        + "queries.",
      "Each family loads the same sample data into a separate database and runs the query "
        + "in its own language. The output shows each family's result, the work it did, and "
        + "the guarantees it provides.",
      "Every family gets an index or a structure that suits the query. `work` is counted by "
        + "Loupe's engine; where it has no complete count, `method` describes the steps.",
    ],
    examples: [
      .init("\\vs friends of friends", "compares graph traversal, joins and sets"),
      .init("\\vs job", "claims the next job from a work queue"),
    ], argument: .words(ExampleQuery.all.map(\.name))
  ) { arguments throws(EngineError) in
    let text = arguments.all("QUERY").joined(separator: " ")
    guard !text.isEmpty else {
      return Action(effect: .display, needs: .noEngine) {
        $0.page([.rows(ExampleQuery.all.map { ("\\vs \($0.name)", $0.summary) })])
      }
    }
    guard let query = ExampleQuery.named(text) else {
      throw .usage(
        "no predefined query matches '\(text)'",
        hint: "The queries are: \(ExampleQuery.all.map(\.name).joined(separator: ", ")). "
          + "\\compare runs your own statements side by side.")
    }
    return Action(effect: .display, needs: .noEngine) { context throws(EngineError) in
      let workbench = context.workbench
      return .view(
        name: "vs", try Versus(query, families: workbench.families, budget: workbench.budget))
    }
  }
}

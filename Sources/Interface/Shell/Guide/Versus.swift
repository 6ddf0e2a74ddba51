import Demos
import EngineAPI
import EngineHost
import Rendering
import Workbench

/// `\vs`: one wish in every family that can fulfil it, tried on the same sample.
struct Versus: Snapshot {
  struct Side: Equatable, Sendable {
    var family: String
    var statement: String
    /// On one line.
    var answer: String
    /// What `\why` says of it; empty where it says nothing.
    var work: String
    /// What the sample takes on the disk.
    var sizeBytes: Int
    var promise: String
  }

  var wish: String
  var sides: [Side]

  /// Runs it in databases of its own, all in memory.
  init(_ intention: Intention, families: [Family], budget: StatementBudget) throws(EngineError) {
    wish = intention.wish
    sides = []
    var disks: [String: MemoryDisk] = [:]
    let workbench = Workbench(
      families: families,
      disks: DiskProvider(isInMemory: true) { (family) throws(DiskError) in
        let disk = MemoryDisk()
        disks[family] = disk
        return disk
      }, clock: WorkbenchClock(virtual: VirtualClock()), budget: budget)
    let answers = TextBuffer()
    let console = Console(
      workbench: workbench, presentation: Presentation(), output: answers, errors: answers)
    func run(_ line: String) throws(EngineError) -> String {
      let status = console.runText(line)
      let answer = answers.take()
      guard status == .ok else {
        throw EngineError("vs", .conflict, "\(line): \(answer.prefix { $0 != "\n" })")
      }
      return answer
    }
    for way in intention.ways where workbench.familyNames.contains(way.family) {
      workbench.switchTo(family: try workbench.familyIndex(named: way.family))
      for line in ["\\sample \(intention.sample)"] + way.preparation { _ = try run(line) }
      let answer = try run(way.statement).split(separator: "\n").joined(separator: "; ")
      let why = workbench.why()
      let work = why?.claim?.words ?? why.map { Self.steps(in: $0.figure()) } ?? ""
      try workbench.settle()
      var sizeBytes = 0
      if let disk = disks[way.family] {
        do throws(DiskError) {
          for name in try disk.names() { sizeBytes += try disk.open(name, create: false).sizeBytes }
        } catch { throw .device(error) }
      }
      sides.append(
        Side(
          family: way.family, statement: way.statement, answer: answer, work: work,
          sizeBytes: sizeBytes, promise: way.promise))
    }
  }

  /// The steps of a plan of which nothing else is to be said.
  private static func steps(in figure: Figure) -> String {
    switch figure {
    case .panel(let panel): steps(in: panel.body)
    case .stack(let parts): parts.lazy.map(steps).first { !$0.isEmpty } ?? ""
    case .table(let table):
      table.rows.compactMap { row in
        row.cells.first.map { $0.drop { $0 == " " } }
      }.joined(separator: ", ")
    case .tree(let tree):
      ([tree.label] + tree.children.map { steps(in: .tree($0)) }).joined(separator: ", ")
    default: ""
    }
  }

  var claim: Claim? {
    Claim(
      "\(counted(sides.count, "family", "families")) can do it, each in its own way", .observation)
  }

  func figure() -> Figure {
    let trees = sides.map { side in
      var lines = ["= \(side.answer)"]
      if !side.work.isEmpty { lines.append("\\why: \(side.work)") }
      lines += ["promise: \(side.promise)", "the sample takes \(side.sizeBytes) bytes on the disk"]
      return Figure.tree(
        FigureTree("\(side.family)  \(side.statement)", children: lines.map { FigureTree($0) }))
    }
    return .panel(
      Figure.Panel(title: "vs", subject: wish, body: .stack(trees), claim: claim))
  }
}

extension MetaCommand {
  /// `\vs`: the same wish, family by family.
  static let versusCommand = MetaCommand(
    name: "vs", group: .session, syntax: "[WISH]",
    summary: "run one query on every family that supports it",
    details: [
      "WISH names a predefined query. With no argument, `\\vs` lists the queries.",
      "Each family loads the same sample data into a separate database and runs the query in its "
        + "own language. The output shows each family's result, the work it did, and the "
        + "guarantees it gives.",
    ],
    examples: [
      .init("\\vs friends of friends", "compares graph traversal, joins and sets"),
      .init("\\vs job", "claims the next job from a work queue"),
    ], argument: .words(Intention.all.map(\.name))
  ) { (call) throws(EngineError) in
    guard !call.arguments.isEmpty else {
      return .view(
        name: "help",
        HelpPage(lines: HelpColumns.lines(Intention.all.map { ("\\vs \($0.name)", $0.wish) })))
    }
    let text = call.arguments.joined(separator: " ")
    guard let intention = Intention.named(text) else {
      throw .usage(
        "no wish is like '\(text)'",
        hint: "There are: \(Intention.all.map(\.name).joined(separator: ", ")).")
    }
    let budget = call.workbench.budget
    return .view(
      name: "vs", try Versus(intention, families: call.workbench.families, budget: budget))
  }
}

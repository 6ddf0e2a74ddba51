import DateTime
import EngineAPI
import EngineHost
import Rendering
import Workbench

/// The results of one side while `\compare here vs there` runs a file.
final class ComparedRun: Mode, ConsoleObserver {
  struct Step: Equatable, Sendable {
    var line: Int
    var statement: String
    /// The statement's output, and any output that it caused in other sessions.
    var output: [String] = []
  }

  let name = "comparison"
  let output = TextBuffer()
  private let family: String
  /// Whether this side runs the statements of other families. Only the first side does.
  private let runsOthers: Bool
  private var steps: [Step] = []
  private var isCompared = false

  init(family: String, runsOthers: Bool) {
    self.family = family
    self.runsOthers = runsOthers
  }

  /// Begins a step, and leaves the statement to the engine, unless this side skips it.
  func receive(_ statement: Span<UInt8>, _ origin: StatementOrigin, at console: Console) -> Receipt
  {
    endStep()
    isCompared = origin.session.host.family.name == family
    guard isCompared else { return runsOthers ? .passed : .taken(.ok) }
    let text = statement.statementText
    let blanks = text.prefix(while: \.isWhitespace)
    let line = (origin.location?.line ?? 0) + blanks.count(where: \.isNewline)
    steps.append(Step(line: line, statement: String(text[blanks.endIndex...])))
    return .passed
  }

  /// Records an error without its hint and position, which are not compared between sides.
  func observe(_ event: ConsoleEvent) {
    guard case .threw(let error) = event else { return }
    let isCoded = error.message.hasPrefix(error.code)
    output.write("error: " + (isCoded ? "" : "\(error.code) ") + error.message + "\n")
  }

  private func endStep() {
    let lines = output.take().split(separator: "\n", omittingEmptySubsequences: false).dropLast()
    if isCompared { steps[steps.count - 1].output = lines.map(String.init) }
  }

  func end() -> [Step] {
    endStep()
    return steps
  }
}

/// The differences between running a file on the local engine and on a real server.
struct ServerComparison: ViewModel {
  struct Difference: Equatable, Sendable {
    var line: Int
    var statement: String
    var here: [String]
    var there: [String]
  }

  /// The limit on result lines shown, and on further differences listed.
  private static let shownCountMax = 8

  var server: String
  var statementCount: Int
  /// The number of statements whose results have the same lines in a different order.
  var reorderedCount = 0
  var differences: [Difference] = []
  var hasGeneratedValues = false

  /// Runs a file on both sides. Its changes persist on both.
  init(playing path: String, at console: Console) throws(EngineError) {
    let workbench = console.workbench
    let (family, session) = (workbench.current.familyIndex, workbench.current.sessionName)
    guard let connected = workbench.servers.server(of: family) else {
      throw .notConnected(workbench.current.family?.name ?? "")
    }
    func play(atServer: Bool) throws(EngineError) -> [ComparedRun.Step] {
      try workbench.servers.choose(server: atServer)
      let run = ComparedRun(family: workbench.families[family].name, runsOthers: !atServer)
      let player = Console(
        workbench: workbench, presentation: Presentation(), output: run.output,
        errors: TextBuffer(), files: console.files, timeLimit: console.timeLimit)
      player.modes.push(run)
      player.observers = [run]
      player.hooks.sleep = console.hooks.sleep
      player.script.variables = console.script.variables
      player.script.keepsGoing = true
      player.script.showsErrors = false
      player.script.picksFamilyByExtension = false
      defer {
        workbench.current.switchTo(family: family, session: session)
        try? workbench.servers.choose(server: connected.isChosen)
      }
      _ = try player.play(path)
      if workbench.interrupt.isSet { throw .interrupted() }
      return run.end()
    }
    var (here, there) = (try play(atServer: false), try play(atServer: true))
    let (script, now) = (here.map(\.statement).joined(), workbench.clock.nowMilliseconds)
    var hasGenerated = false
    func comparable(_ step: ComparedRun.Step) -> ComparedRun.Step {
      let lines = connected.engine.comparable(step.output)
      var step = step
      step.output = lines.map { Self.hidingGeneratedValues(in: $0, script: script, now: now) }
      hasGenerated = hasGenerated || step.output != lines
      return step
    }
    (here, there) = (here.map(comparable), there.map(comparable))
    hasGeneratedValues = hasGenerated
    (server, statementCount) = (connected.engine.connection.summary, max(here.count, there.count))
    for index in 0..<statementCount {
      let sides = [here, there].map { index < $0.count ? $0[index].output : ["(not run)"] }
      let step = index < here.count ? here[index] : there[index]
      if sides[0].sorted() != sides[1].sorted() {
        differences.append(
          Difference(
            line: step.line, statement: console.workbench.passwords.hiding(step.statement),
            here: sides[0], there: sides[1]))
      } else if sides[0] != sides[1] {
        reorderedCount += 1
      }
    }
  }

  /// Replaces the UUIDs, ObjectIds, stream IDs, Elasticsearch IDs and times of today that the
  /// script does not contain, because each side makes its own.
  private static func hidingGeneratedValues(in line: String, script: String, now: Int64) -> String {
    let days = [-1, 0, 1].map { InstantText.text(ofMilliseconds: now + $0 * 86_400_000).prefix(10) }
    guard line.utf8.count >= 15, line.contains(where: \.isNumber) else { return line }
    let id =
      #/
      [0-9a-f]{8}-[0-9a-f]{4}-[147][0-9a-f]{3}-[0-9a-f]{4}-[0-9a-f]{12} | \b1\d{12}-\d+\b
      | "\$oid":\s?"([0-9a-f]{24})" | "_id":\s"([\w\-]{20})"
      /#
    let time = /(\d{4}-\d\d-\d\d)[T ]\d\d:\d\d:\d\d(?:\.\d+)?/
    return line.replacing(id) { script.contains($0.1 ?? $0.2 ?? $0.0) ? $0.0 : "(ID)" }
      .replacing(time) { days.contains($0.1) && !script.contains($0.1) ? "(now)" : $0.0 }
  }

  var claim: Claim? {
    let order =
      (reorderedCount > 0
        ? "; \(counted(reorderedCount, "returns", "return")) the same lines in a different order"
        : "") + (hasGeneratedValues ? "; generated IDs and today's times were not compared" : "")
    guard !differences.isEmpty else {
      let all =
        statementCount == 1 ? "1 statement gives" : "all \(statementCount) statements give"
      return Claim("\(all) the same result" + order, .observation)
    }
    let lines = differences.prefix(Self.shownCountMax).map { "\($0.line)" }
    return Claim(
      "\(differences.count) of \(counted(statementCount, "statement")) "
        + "\(agreeing(differences.count, "gives", "give")) a different result; see "
        + (differences.count == 1 ? "line " : "lines ")
        + lines.joined(separator: ", ") + (differences.count > lines.count ? ", …" : "") + order,
      .observation)
  }

  func figure() -> Figure {
    .panel(
      Figure.Panel(
        title: "compare", subject: server, body: .stack(differences.first.map(figures) ?? []),
        claim: claim))
  }

  /// The statement and both results, starting shortly before the first line that differs.
  private func figures(of difference: Difference) -> [Figure] {
    let sides = [difference.here, difference.there]
    let first = zip(sides[0], sides[1]).prefix { $0 == $1 }.count
    let rows = (max(0, first - 1)..<max(sides[0].count, sides[1].count))
      .prefix(Self.shownCountMax).map { index in
        let cells = sides.map { index < $0.count ? $0[index] : "" }
          .map { String($0.map { $0 == "\t" ? " " : $0 }) }
        return FigureTable.Row(cells, role: cells[0] == cells[1] ? .plain : .warning)
      }
    let statement = Excerpt.line(of: Array(difference.statement.utf8)[...], lengthMax: 200)
    return [
      .text("line \(difference.line): \(statement)"),
      .table(FigureTable([.init("here"), .init("there")], rows: rows)),
    ]
  }
}

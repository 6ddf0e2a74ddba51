import EngineAPI
import EngineHost
import ImportExport
import Rendering
import Workbench

/// The position in a script that is played line by line, and its link to the timeline.
///
/// The player runs nothing itself. It supplies the next line or a `\back` command to the prompt, so
/// recordings and the recovery log see ordinary input.
///
/// Invariants:
/// 1. `runs[i]` describes the latest run of `lines[i]`, and exists for every `i < position`.
/// 2. A line runs in the script's session, whichever session the user has switched to.
final class ScriptPlayer {
  /// The script's own state, which the timeline does not hold.
  private struct State {
    var address: ScriptOutline.Address
    var variables: Variables
  }

  private struct Run {
    var before: State
    var after: State
    /// The workbench whose timeline has the line: the console's, or one side of a comparison.
    weak var timeline: Workbench?
    var forks: [String]
    /// The last step number before the line, and the last one that had changed something.
    var start: UInt64
    var previousChange: UInt64?
    /// The line's last step; nil if it made none, as a view does.
    var step: UInt64?
    var transcript: Scrollback.Mark
  }

  private static let sizeBytesMax = 4 << 20
  /// How many steps on each side of the present are searched for the script's lines.
  private static let stepCountMax = 1000

  let path: String
  private unowned let console: Console
  private let outline: ScriptOutline
  private(set) var lines: [ScriptOutline.Line]
  private(set) var position = 0
  private var runs: [Run] = []
  private var address: ScriptOutline.Address

  init(_ source: any InputSource, named path: String, in console: Console) throws(EngineError) {
    let (workbench, bytes) = (console.workbench, try Self.read(source, named: path))
    self.path = path
    self.console = console
    address = (workbench.current.familyIndex, workbench.current.sessionName)
    if console.script.picksFamilyByExtension,
      let implied = ScriptFamily(workbench).index(for: path, head: { bytes[...] })
    {
      address = (implied, Workbench.mainSession)
    }
    outline = ScriptOutline(bytes: bytes, workbench: workbench)
    lines = try outline.lines(from: 0, family: address.family)
    guard lines.count > 1 else { throw .usage("'\(path)' has no statements to play") }
    move(to: 0, State(address: address, variables: console.script.variables))
  }

  private static func read(_ source: any InputSource, named path: String) throws(EngineError)
    -> [UInt8]
  {
    let input = ScriptInput(source)
    var (bytes, chunk) = ([UInt8](), [UInt8](repeating: 0, count: LineReader.bufferSizeBytes))
    while case let count = chunk.withUnsafeMutableBytes({ input.read(into: $0) }), count > 0 {
      bytes += chunk[..<count]
      guard bytes.count <= sizeBytesMax else {
        throw .usage(
          "'\(path)' is too large to play line by line", hint: "`\\run \(path)` runs all of it.")
      }
    }
    if let failure = input.failure { throw failure }
    return bytes
  }

  var isAtEnd: Bool { position == lines.count - 1 }

  /// The next line as it would be typed now: it names its session, unless that is the current one.
  var nextText: String {
    let (text, workbench) = (lines[position].text, console.workbench)
    let label = workbench.familyNames[address.family] + HostedSession.suffix(of: address.session)
    func hasRoute(_ text: String) -> Bool {
      let bytes = Array(text.utf8.prefix(200))
      return workbench.route(bytes.span, in: bytes.indices) != nil
    }
    guard label == workbench.current.label else {
      return text.isEmpty || hasRoute(text) ? text : "\(label) \(text)"
    }
    guard text.hasPrefix(label + " ") else { return text }
    let body = text.dropFirst(label.count).trimmed
    return hasRoute(body) ? text : body
  }

  private var timedWorkbench: Workbench {
    console.shownWorkbench
  }

  private var forks: [String] {
    timedWorkbench.families.indices.map { timedWorkbench.engines.forks(of: $0).current }
  }

  private var state: State {
    State(
      address: (console.workbench.current.familyIndex, console.workbench.current.sessionName),
      variables: console.script.variables)
  }

  private func move(to index: Int, _ state: State) {
    position = index
    address = lines[index].selection ?? state.address
    console.script.variables = state.variables
    console.switchTo(family: address.family, session: address.session)
  }

  /// The number of steps after a step number, and the last change before them.
  private func history(after start: UInt64) -> (stepCount: Int, previousChange: UInt64?) {
    var countMax = 16
    while true {
      let past = timedWorkbench.timeline.pastSteps(countMax: countMax)
      let change = past.steps.first { $0.number <= start && !$0.isIdle }
      if change != nil || past.omittedCount == 0 {
        return (past.steps.count { $0.number > start }, change?.number)
      }
      countMax *= 4
    }
  }

  // Moving.

  /// Moves past the next line, even if it fails: an error is often the point of a demonstration.
  /// - Parameter work: runs ``nextText``.
  func advance(transcript: Scrollback.Mark, _ work: () -> Void) {
    console.switchTo(family: address.family, session: address.session)
    let (timedWorkbench, line) = (timedWorkbench, lines[position])
    let start = timedWorkbench.steps.last
    var run = Run(
      before: state, after: state, timeline: timedWorkbench, forks: forks, start: start,
      previousChange: history(after: start).previousChange, transcript: transcript)
    // The line comes from a file, so it has the rights and the directory of a script.
    let conditionDepth = console.script.enter(path)
    work()
    console.script.leave(closingConditionsTo: conditionDepth)
    guard console.screen?.playedScript?.player === self else { return }
    run.after = state
    run.step =
      timedWorkbench.timeline.pastSteps(countMax: 1).steps.first { $0.number > start }?.number
    runs[position...] = [run]
    // A command such as `\connect` has switched to a family with another syntax.
    if case let family = run.after.address.family, family != line.family,
      let rest = try? outline.lines(from: line.endOffset, family: family)
    {
      lines[position].family = family
      lines[(position + 1)...] = rest[...]
    }
    move(to: position + 1, run.after)
  }

  /// The command that reverts the previous line and everything typed since; empty if they left
  /// nothing to revert.
  func backCommand() throws(EngineError) -> String {
    guard position > 0 else { throw .usage("This is the first line.") }
    let (run, workbench) = (runs[position - 1], console.workbench)
    guard workbench.families.indices.allSatisfy({ workbench.servers.chosen(of: $0) == nil }) else {
      throw .usage("Cannot go back while connected to a real server.")
    }
    if run.timeline === workbench, let mode = console.modes.runner { return mode.endingCommand }
    if run.timeline === timedWorkbench {
      let (count, change) = history(after: run.start)
      if change == run.previousChange {
        if count > 0 { return "\\back \(count)" }
        let hasGap = timedWorkbench.engines.openHosts.contains {
          $0.journal.unavailableReason != nil || $0.journal.lastUnreachableStep > run.start
        }
        if !hasGap, forks == run.forks { return "" }
      }
      // The line itself went back, as `\undo` does.
      if let index = futureSteps.firstIndex(where: { $0 == run.previousChange }) {
        return "\\forward \(index + 1)"
      }
    }
    throw .usage("Cannot go back: the state before the previous line is not on the timeline.")
  }

  /// Returns to the previous line, if ``backCommand()`` has had its effect.
  /// - Returns: the end of the transcript before that line.
  func finishGoingBack() -> Scrollback.Mark? {
    guard (try? backCommand()) == "" else { return nil }
    move(to: position - 1, runs[position - 1].before)
    return runs[position].transcript
  }

  /// Runs typed input. If it moves along the timeline, as `\undo` does, the position follows.
  func follow(_ work: () -> Void) {
    let before = Set(futureSteps)
    work()
    guard console.screen?.playedScript?.player === self else { return }
    let after = Set(futureSteps)
    guard after != before else { return }
    let undone = after.subtracting(before)
    let redone = before.intersection(
      timedWorkbench.timeline.pastSteps(countMax: Self.stepCountMax).steps.map(\.number))
    func has(_ run: Run, in steps: Set<UInt64>) -> Bool {
      run.timeline === timedWorkbench && run.step.map(steps.contains) == true
    }
    if let index = runs[..<position].firstIndex(where: { has($0, in: undone) }) {
      move(to: index, runs[index].before)
    } else if let index = runs[position...].lastIndex(where: { has($0, in: redone) }) {
      move(to: index + 1, runs[index].after)
    }
  }

  private var futureSteps: [UInt64] {
    timedWorkbench.timeline.futureSteps(countMax: Self.stepCountMax).steps.map(\.number)
  }
}

import EngineAPI
import Simulation

/// Turns the lines of a sitting into a script, or into the step of a draft lesson.
///
/// A statement has its session as a prefix. A backslash command has none, so the text first
/// switches to its session: with a separate line in a script, and through the prompt in a lesson.
struct SittingScript {
  enum Form {
    case script, lesson
  }

  static let omission = "\\warn a statement with a password was not recorded\n"

  let form: Form
  /// What a replay needs, in the order of its first use.
  private(set) var dependencies: [SittingLine.Dependency] = []
  private(set) var counts: [SittingLine.Kind: Int] = [:]
  /// The session that is current at this point of a replay; nil if that is not known.
  private var currentLabel: String?
  /// It is written with the first line, which so needs no pause.
  private var start: SittingLine?
  private var milliseconds: Int64?
  /// It is written once no more time can be added to it.
  private var played: SittingLine?
  /// The number of steps that a replay takes for a step of the sitting, where that is not 1.
  private var replayedSteps: [UInt64: Int] = [:]
  private var draft = DraftStep()

  init(_ form: Form) { self.form = form }

  static func text(of lines: [SittingLine]) -> String {
    var script = SittingScript(.script)
    return lines.map { script.add($0) }.joined() + script.end()
  }

  /// The beginning of a draft lesson.
  static func head(ofLessonAt path: String, families: [String], seed: UInt64) -> String {
    let title =
      path.split(separator: "/").last.map { String($0.dropLast(".lesson.md".count)) } ?? path
    return """
      ---
      lesson: \(title)
      title: \(title)
      families: [\(families.joined(separator: ", "))]
      minutes: 5
      seed: \(Int(exactly: seed) ?? 0)
      ---
      # \(title)

      ## 1. First step

      """
  }

  /// - Returns: the text that is now complete.
  mutating func add(_ line: SittingLine) -> String {
    if played?.merge(line) == true { return "" }
    var line = line
    if let count = stepCount(of: line), let move = line.move {
      guard count > 0 else { return "" }
      line.text = move.text(count)
    }
    countSteps(of: line)
    counts[line.kind, default: 0] += 1
    guard line.kind != .typo else { return "" }
    var text = finish()
    if line.kind == .start {
      start = line
    } else if form == .script {
      text += timing(of: line)
    }
    if let dependency = line.dependency, !dependencies.contains(dependency) {
      dependencies.append(dependency)
      if form == .script { text += Self.comment("This needs \(dependency.text).") }
    }
    switch line.kind {
    case .start, .typo, .result: return text
    case .played:
      played = line
      return text
    case .statement, .command: return text + typed(line)
    case .comment where form == .lesson && line.dependency == nil:
      draft.add(comment: line)
      return text
    case _ where form == .lesson: return text
    case .directive: return text + line.text + "\n"
    case .comment: return text + Self.comment(line.text)
    case .stopped: return text + Self.comment("A line that Ctrl-C stopped is left out.")
    case .secret: return text + Self.omission
    }
  }

  /// The number of steps that a move must pass in a replay; nil if that is as it was typed.
  func stepCount(of line: SittingLine) -> Int? {
    guard let passed = line.move?.passedSteps else { return nil }
    let count = passed.reduce(0) { $0 + (replayedSteps[$1] ?? 1) }
    return count == passed.count ? nil : count
  }

  private mutating func countSteps(of line: SittingLine) {
    for step in line.steps {
      switch line.kind {
      case .typo, .stopped, .secret: replayedSteps[step] = 0
      case .directive: replayedSteps[step] = nil
      // Each `\advance` is a step of its own.
      case .played where line.continuesStep: replayedSteps[step, default: 1] += 1
      case .start, .statement, .command, .played, .comment, .result: return
      }
    }
  }

  /// - Returns: the rest of the file.
  mutating func end() -> String {
    let text = finish()
    return form == .lesson ? text + draft.end() : text
  }

  /// - Returns: the text that has been held back.
  private mutating func finish() -> String {
    guard var line = played.take() else { return "" }
    line.kind = .command
    line.text = "\\advance \(Ticks.argumentText(line.duration)) played"
    return typed(line)
  }

  static func comment(_ text: String) -> String {
    text.split(whereSeparator: \.isNewline).map { "# \($0)\n" }.joined()
  }

  private mutating func timing(of line: SittingLine) -> String {
    if line.kind != .comment, let start = start.take(),
      case .start(let seed, let time)? = Directive(start: start.text[...])
    {
      milliseconds = line.milliseconds ?? start.milliseconds
      let waited = (milliseconds ?? 0) - (start.milliseconds ?? 0)
      return Directive.start(seed: seed, milliseconds: time + waited).text + "\n"
    }
    guard let now = line.milliseconds, let last = milliseconds, now > last else { return "" }
    milliseconds = now
    return Directive.pause(milliseconds: now - last).text + "\n"
  }

  private mutating func typed(_ line: SittingLine) -> String {
    let mark = line.hasFailed ? FailureMark(code: line.failureCode).text : ""
    let switches = !line.session.isEmpty && line.session != currentLabel
    if !line.session.isEmpty, line.kind == .command || form == .lesson {
      currentLabel = line.session
    }
    if line.leavesSession { currentLabel = nil }
    guard form == .lesson else {
      guard line.kind == .command else { return "\(mark)\(line.session) \(line.text)\n" }
      return (switches ? line.session + "\n" : "") + mark + line.text + "\n"
    }
    let prompt = line.kind == .statement || switches ? line.session : ""
    let lines = line.text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
    let typed: [String] = lines.enumerated().map {
      "\($0 == 0 ? mark + prompt : "....")> \($1.drop { $0 == " " })\n"
    }
    return draft.beginInput() + typed.joined()
  }
}

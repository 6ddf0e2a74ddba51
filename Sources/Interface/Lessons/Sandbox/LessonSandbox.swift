import EngineAPI
import EngineHost
import Rendering
import Shell
import Workbench

/// Runs a lesson's statements in an in-memory workbench with a virtual clock. Every run of a lesson
/// therefore gives the same output, and none touches the learner's own data.
final class LessonSandbox {
  struct StatementOutput: Equatable {
    var lines: [String]
    var hasFailed: Bool
    var failure: LineFailure?
  }

  /// A width large enough that no value is truncated before a check sees it.
  private static let checkWidth = 2000

  let console: Console
  private let output: TextBuffer

  private init(_ console: Console, _ output: TextBuffer) {
    self.console = console
    self.output = output
  }

  /// The state before a part of a step, with every earlier exercise solved by its solution.
  convenience init(
    for lesson: Lesson, before step: Int, part: Int = 0, with configuration: SandboxConfiguration
  ) {
    self.init(for: lesson, with: configuration)
    for part in lesson.parts(before: step, part: part) {
      switch part {
      case .transcript(let block), .setup(let block): _ = run(block)
      case .exercise(let exercise):
        if !lesson.hasIndependentExercises { _ = run(exercise.solution) }
      case .prose, .view, .panes, .prediction: break
      }
    }
  }

  /// An empty sandbox.
  convenience init(for lesson: Lesson, with configuration: SandboxConfiguration) {
    let output = TextBuffer()
    let workbench = Workbench(
      families: configuration.families, disks: .memory,
      clock: WorkbenchClock(virtual: VirtualClock()),
      budget: configuration.budget,
      options: Workbench.Options(seed: lesson.seed, callDepthMax: configuration.callDepthMax))
    let index = lesson.families.first.flatMap(workbench.families.index(named:))
    if let index { workbench.current.switchTo(family: index) }
    let console = Console(
      workbench: workbench, presentation: configuration.presentation, output: output,
      errors: output,
      files: LessonFiles(configuration.files, besides: lesson.path))
    console.printer.errorRenderer = Renderer(configuration.presentation)
    console.hooks.glossary = configuration.glossary
    self.init(console, output)
  }

  /// An independent copy for checks. Its output does not depend on the learner's terminal or
  /// display settings.
  func copied() throws(EngineError) -> LessonSandbox {
    let output = TextBuffer()
    let copy = try console.copied(output: output, errors: output)
    copy.hooks.glossary = console.hooks.glossary
    let sandbox = LessonSandbox(copy, output)
    sandbox.resetDisplay()
    return sandbox
  }

  /// An independent copy that formats its output as this sandbox does.
  func copiedWithDisplay() throws(EngineError) -> LessonSandbox {
    let copy = try copied()
    copy.console.printer.presentation = console.printer.presentation
    copy.console.printer.errorRenderer = console.printer.errorRenderer
    return copy
  }

  /// Undoes commands such as `\format` and `\watch`, which would change what a check sees.
  func resetDisplay() {
    console.printer.presentation = SandboxConfiguration.page
    console.printer.presentation.width = Self.checkWidth
    console.printer.errorRenderer = Renderer(console.printer.presentation)
    console.printer.showsTiming = false
    console.stopWatching()
  }

  // MARK: - Running

  /// Runs an input at its own prompt.
  func run(_ input: Input) -> StatementOutput {
    do throws(EngineError) { try go(to: input) } catch {
      return StatementOutput(lines: [error.message], hasFailed: true)
    }
    return restricting(input) { run(input.text) }
  }

  /// Keeps a student's statement from reading the teacher's files, and from changing the files and
  /// variables that checks use.
  private func restricting<Result>(_ input: Input, _ work: () -> Result) -> Result {
    guard input.isRestricted, let files = console.files as? LessonFiles else { return work() }
    let variables = console.script.variables
    files.isLocked = true
    defer {
      files.isLocked = false
      console.script.variables = variables
    }
    return work()
  }

  /// Makes the session of an input the current one.
  func go(to input: Input) throws(EngineError) {
    guard let address = input.address else { return }
    console.switchTo(
      family: try console.workbench.families.requireIndex(named: address.family),
      session: address.session ?? Workbench.mainSession)
  }

  /// Runs a text at the current prompt.
  func run(_ text: String) -> StatementOutput {
    let status = console.runText(text, keepsGoing: true)
    return result(printing: output.take(), status)
  }

  private func result(printing text: String, _ status: ExitStatus) -> StatementOutput {
    StatementOutput(
      lines: Self.lines(of: text), hasFailed: status != .ok,
      failure: status == .ok ? nil : console.script.lastFailure)
  }

  /// Cancels the current session's wait.
  /// - Returns: the session's label if it was waiting, and the output of statements that went on.
  func cancelWait() -> (label: String?, lines: [String]) {
    let session = console.workbench.currentSessionIfOpen
    let label = session?.isWaiting == true ? session?.label : nil
    console.cancelCurrentWait()
    return (label, Self.lines(of: output.take()))
  }

  /// Runs every statement of a console block.
  /// - Returns: the first statement that did not succeed or fail as marked, with its output.
  func run(_ block: ConsoleBlock) -> (input: Input, answer: StatementOutput)? {
    var unexpected: (Input, StatementOutput)?
    for input in block.inputs {
      let answer = run(input)
      if !input.isAsMarked(answer) {
        unexpected = unexpected ?? (input, answer)
      }
    }
    return unexpected
  }

  /// Runs an input as if a learner had typed it, and reports each statement in it.
  func type(_ input: Input) -> (answer: StatementOutput, statements: [TypedStatement]) {
    var (statements, shown, isInResult) = ([TypedStatement](), "", false)
    var before = (changes: newestChanges, sessions: [String]())
    func endResult() {
      let text = output.take()
      shown += text
      guard exchange(&isInResult, with: false), var typed = statements.popLast() else { return }
      typed.output = Self.lines(of: text.withoutColors)
      typed.hasChangedData = !typed.hasFailed && newestChanges != before.changes
      let isRead = !typed.isTagged && !text.isEmpty && !typed.hasChangedData
      typed.isIdle =
        typed.input.isCommand
        ? typed.input.hasNoEffect || typed.hasFailed
        : sessionStates(of: typed.input.address?.label) == before.sessions
          && (typed.hasFailed || isRead)
      statements.append(typed)
    }
    console.observers.append(
      EventHandler { event in
        switch event {
        case .started(let text, let label):
          endResult()
          statements.append(
            .init(
              input: Input(
                address: .init(label: label), text: text.trimmed, isRestricted: input.isRestricted))
          )
          (isInResult, before) = (true, (self.newestChanges, self.sessionStates(of: label)))
        case .failed(let message):
          if isInResult { statements[statements.count - 1].error = message }
        case .tagged: if isInResult { statements[statements.count - 1].isTagged = true }
        case .willShowWatched: endResult()
        case .comment, .verdict, .threw: break
        }
      })
    defer { console.observers = [] }
    do throws(EngineError) { try go(to: input) } catch {
      return (StatementOutput(lines: [error.message], hasFailed: true), [])
    }
    let status = restricting(input) { console.runText(input.text, keepsGoing: true) }
    endResult()
    return (result(printing: shown, status), statements)
  }

  /// Runs the inputs that a learner has sent together, and observes their effect.
  func enter(_ inputs: [Input]) -> TypedEntry {
    let before = (changes: newestChanges, transactions: openTransactions)
    var entry = TypedEntry(inputs: inputs)
    for (index, input) in inputs.enumerated() {
      entry.inputs[index].address = input.address ?? .init(label: console.workbench.current.label)
      let (answer, statements) = type(input)
      entry.statements += statements
      entry.output.lines += answer.lines
      if answer.hasFailed {
        entry.output.hasFailed = true
        entry.output.failure = answer.failure
      }
    }
    let (open, label) = (openTransactions, entry.statements.first?.input.address?.label)
    entry.isInTransaction = open.contains { $0 == label }
    let isActive = entry.isInTransaction || open != before.transactions
    entry.isChange = entry.statements.contains { typed in
      guard typed.input.isCommand else { return isActive || newestChanges != before.changes }
      return !typed.input.hasNoEffect && !typed.hasFailed
    }
    return entry
  }

  // MARK: - Values

  var gradingSupport: GradingSupport {
    console.workbench.current.family?.support(GradingSupport.self) ?? GradingSupport()
  }

  /// The values that a statement returns at the current prompt; nil if it fails or has only text.
  func values(of text: String) -> QueryResult? {
    QuietStatement.outcome(of: text, on: console.workbench).flatMap {
      try? QueryResult($0, gradingSupport)
    }
  }

  /// What a query exercise compares; nil if the statement fails.
  func result(of input: Input, in query: Exercise.Query) -> QueryResult? {
    if query.only == nil, (try? go(to: input)) != nil, let values = values(of: input.text) {
      return query.hasUnorderedLists ? values.ignoringOrderOfLists : values
    }
    let output = run(input)
    guard !output.hasFailed else { return nil }
    return QueryResult(lines: output.lines.resultRows.filter { query.only?.matches($0) != false })
  }

  /// Nil if the results are the same, or if either statement fails.
  func difference(of answer: Input, from solution: Input, in query: Exercise.Query)
    -> ResultDifference?
  {
    guard let found = result(of: answer, in: query), let expected = result(of: solution, in: query)
    else { return nil }
    return ResultDifference(found, from: expected, in: query)
  }

  // MARK: - State

  private var newestChanges: [UInt64] {
    console.workbench.engines.activeHosts.compactMap(\.journal.newestChange)
  }

  var familyName: String { console.workbench.familyNames[console.workbench.current.familyIndex] }

  private var sessions: [HostedSession] {
    console.workbench.engines.activeHosts.flatMap(\.hostedSessions)
  }

  /// The labels of the sessions that are in a transaction.
  var openTransactions: [String] { sessions.filter(\.isInTransaction).map(\.label) }

  /// The transactions and waits of all sessions, and the settings of one, and whether an error
  /// has aborted its transaction.
  private func sessionStates(of label: String?) -> [String] {
    let own = sessions.first { $0.label == label }
    return openTransactions + sessions.filter(\.isWaiting).map { "waiting " + $0.label }
      + (own?.session.restoreStatements ?? ["in use"])
      + [own?.session.promptSupport?.promptMark ?? ""]
  }

  /// Whether the session of an input is still waiting for its previous statement.
  func isWaiting(_ input: Input) -> Bool {
    sessions.contains { $0.isWaiting && $0.label == input.address?.label }
  }

  /// The file that a statement has written to the scratch folder since the last call.
  func takeWrittenFile() -> String? { (console.files as? LessonFiles)?.takeWritten() }

  private static func lines(of text: String) -> [String] {
    guard !text.isEmpty else { return [] }
    return LessonParser.lines(of: text.hasSuffix("\n") ? String(text.dropLast()) : text)
      .map(\.trimmedRight)
  }
}

extension Lesson {
  /// Everything that precedes a part of a step.
  func parts(before step: Int, part: Int) -> [Step.Part] {
    steps[..<step].flatMap(\.parts) + (part == 0 ? [] : steps[step].parts[..<part])
  }
}

extension String {
  /// The text without terminal escape sequences.
  var withoutColors: String {
    guard utf8.contains(0x1B) else { return self }
    var isInEscape = false
    return filter { character in
      let wasInEscape = isInEscape || character == "\u{1B}"
      isInEscape = wasInEscape && !character.isLetter
      return !wasInEscape
    }
  }
}

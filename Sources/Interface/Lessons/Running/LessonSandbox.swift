import EngineAPI
import EngineHost
import Rendering
import Shell
import Workbench

/// Where a lesson's statements run: a workbench of its own, in memory, whose time moves by `\clock`
/// alone. So each run of a lesson is the same, and the learner's own data is never touched.
final class LessonSandbox {
  /// What a statement came to.
  struct Answer: Equatable {
    var lines: [String]
    var hasFailed: Bool
  }

  let console: Console
  private let output: TextBuffer

  /// The file that a statement has written to the scratch folder since this was last asked.
  func takeWrittenFile() -> String? { (console.files as? LessonFiles)?.takeWritten() }

  private init(_ console: Console, _ output: TextBuffer) {
    self.console = console
    self.output = output
  }

  /// One on which the steps before a step have been played, whatever a learner did in them. So
  /// going back and starting again are exact, and what comes out is what the page says.
  convenience init(for lesson: Lesson, before step: Int, with recipe: SandboxConfiguration) {
    self.init(for: lesson, with: recipe)
    for step in lesson.steps[..<step] { play(step) }
  }

  /// An empty one.
  convenience init(for lesson: Lesson, with recipe: SandboxConfiguration) {
    let output = TextBuffer()
    let workbench = Workbench(
      families: recipe.families, disks: .memory, clock: WorkbenchClock(virtual: VirtualClock()),
      budget: recipe.budget,
      options: Workbench.Options(seed: lesson.seed, callDepthMax: recipe.callDepthMax))
    let index = lesson.families.first.flatMap(workbench.families.index(named:))
    if let index { workbench.switchTo(family: index) }
    let console = Console(
      workbench: workbench, presentation: recipe.presentation, output: output, errors: output,
      files: LessonFiles(recipe.files, besides: lesson.path))
    console.errorRenderer = Renderer(recipe.presentation)
    self.init(console, output)
  }

  /// Another one that stands where this one does: what is done there changes nothing here.
  func copied() throws(EngineError) -> LessonSandbox {
    let output = TextBuffer()
    return LessonSandbox(try console.copied(output: output, errors: output), output)
  }

  /// Runs what is typed at a lesson's prompt.
  func run(_ input: Input) -> Answer {
    do throws(EngineError) { try go(to: input) } catch {
      return Answer(lines: [error.message], hasFailed: true)
    }
    return run(input.text)
  }

  /// Makes the session of an input the present one.
  func go(to input: Input) throws(EngineError) {
    guard let address = input.address else { return }
    console.workbench.switchTo(
      family: try console.workbench.familyIndex(named: address.family),
      session: address.session ?? Workbench.mainSession)
  }

  /// Runs what is typed at the present prompt.
  func run(_ text: String) -> Answer {
    let status = console.runText(text, keepsGoing: true)
    return Answer(lines: lines(of: output.take()), hasFailed: status != .ok)
  }

  /// Runs all of a dialogue.
  /// - Returns: the first statement that did not come out as it is marked, with its answer; nil if
  ///   all did.
  func run(_ dialogue: ConsoleBlock) -> (input: Input, answer: Answer)? {
    var surprise: (Input, Answer)?
    for exchange in dialogue.exchanges {
      let answer = run(exchange.input)
      if answer.hasFailed != exchange.input.mustFail {
        surprise = surprise ?? (exchange.input, answer)
      }
    }
    return surprise
  }

  /// Does all that a step does, unseen. Its goal is reached by the solution.
  private func play(_ step: Step) {
    for part in step.parts {
      switch part {
      case .dialogue(let dialogue), .setup(let dialogue): _ = run(dialogue)
      case .goal(let goal): _ = run(goal.solution)
      case .prose, .view, .prediction: break
      }
    }
  }

  private func lines(of text: String) -> [String] {
    guard !text.isEmpty else { return [] }
    return LessonParser.lines(of: text.hasSuffix("\n") ? String(text.dropLast()) : text)
      .map(\.trimmedRight)
  }
}

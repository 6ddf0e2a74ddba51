import EngineAPI
import Rendering
import Shell

/// Plays a lesson for one learner: what is typed goes in, lines come out on a page.
///
///     begin(step) ─► parts in order ─► stop ◄──── receive: a statement, `hint`, …
///                        ▲               │
///                        └──── Enter ────┘
///
/// It knows no terminal, so a pipe and a test play lessons, too.
final class LessonPlayer {
  /// What the learner is asked for.
  enum Stop {
    case dialogue(ConsoleBlock)
    case prediction(Prediction)
    case goal(GoalWatch)
    case endOfStep
  }

  let lesson: Lesson
  let page: Page
  private let recipe: SandboxConfiguration
  private(set) var stage: LessonSandbox
  private(set) var stepNumber = 0
  /// Of the part that comes next.
  private var partIndex = 0
  var stop = Stop.endOfStep
  /// Steps whose end the learner has reached.
  private(set) var doneSteps: Set<Int>
  /// The learner has gone on behind the last step.
  private(set) var isOver = false

  var step: Step { lesson.steps[stepNumber] }
  var presentation: Presentation { stage.console.presentation }

  init(
    _ lesson: Lesson, with recipe: SandboxConfiguration, on page: Page, from step: Int = 0,
    doneSteps: Set<Int> = []
  ) throws(EngineError) {
    self.lesson = lesson
    self.page = page
    self.doneSteps = doneSteps
    self.recipe = recipe
    stage = LessonSandbox(for: lesson, with: recipe)
    try begin(step)
  }

  /// Goes to the beginning of a step, which is always the same.
  func begin(_ number: Int) throws(EngineError) {
    stepNumber = min(max(0, number), lesson.steps.count - 1)
    let size = presentation
    stage = LessonSandbox(for: lesson, before: stepNumber, with: recipe)
    stage.console.presentation.width = size.width
    stage.console.presentation.height = size.height
    partIndex = 0
    page.attach(stage.console)
    page.begin()
    page.show([painted(step.title, .accent), ""])
    let views = lesson.steps[..<stepNumber].flatMap(\.parts).compactMap { part in
      if case .view(let view, _) = part { view } else { nil }
    }
    if let view = views.last { _ = stage.run("\\watch \(view)") }
    try proceed()
  }

  /// Shows and does what comes next, up to where the learner is asked for something.
  func proceed() throws(EngineError) {
    while partIndex < step.parts.count {
      let part = step.parts[partIndex]
      partIndex += 1
      switch part {
      case .prose(let text): page.show(Prose(text, in: presentation).lines)
      case .setup(let dialogue): _ = stage.run(dialogue)
      case .view(let view, _): page.show(stage.run("\\watch \(view)").lines)
      case .dialogue(let dialogue):
        try goToPrompt(of: dialogue)
        stop = .dialogue(dialogue)
        return
      case .prediction(let prediction):
        ask(prediction)
        return
      case .goal(let goal):
        // Where there is a footer, the goal stays in it.
        if page.rowsMax == nil { say("[ ] \(goal.text)") }
        try goToPrompt(of: goal.solution)
        stop = .goal(try GoalWatch(goal, on: stage))
        return
      }
    }
    doneSteps.insert(stepNumber)
    stop = .endOfStep
  }

  /// The learner's prompt is the one at which the page goes on.
  private func goToPrompt(of dialogue: ConsoleBlock) throws(EngineError) {
    if let first = dialogue.exchanges.first { try stage.go(to: first.input) }
  }

  /// Shows a paragraph.
  func say(_ text: String) { page.show(Prose([text], in: presentation).lines + [""]) }

  private func painted(_ text: String, _ role: Figure.Role) -> String {
    presentation.palette.painted(text, as: role)
  }

  private func ask(_ prediction: Prediction) {
    say(prediction.question)
    for (letter, answer) in zip(Prediction.letters, prediction.answers) {
      page.show(Prose(["\(letter)) \(answer.text)"], in: presentation).lines)
    }
    page.show([""])
    stop = .prediction(prediction)
  }

  // What the learner does.

  /// Takes a line in: a word for the player, a guess, a statement, or Enter alone.
  func receive(_ text: String) throws(EngineError) {
    let hadMore = page.hasMore
    page.goOn(isTyped: !text.trimmed.isEmpty)
    if let command = LearnerCommand(text) { return try run(command) }
    guard text.trimmed.isEmpty else { return try runOwn(text) }
    if !hadMore { try goOn() }
  }

  private func goOn() throws(EngineError) {
    switch stop {
    case .prediction: try proceed()
    case .dialogue(let dialogue):
      play(dialogue)
      try proceed()
    case .goal: say("The goal is open. `hint` helps, `skip` leaves it for later.")
    case .endOfStep:
      if stepNumber + 1 < lesson.steps.count { try begin(stepNumber + 1) } else { isOver = true }
    }
  }

  /// The answer that a letter stands for, where there is a question.
  private func guess(_ text: String) -> Prediction.Answer? {
    guard case .prediction(let prediction) = stop else { return nil }
    return zip(Prediction.letters, prediction.answers).first { String($0.0) == text.trimmed }?.1
  }

  /// Whether a text is for the player, and for no family.
  func isCommand(_ text: String) -> Bool { LearnerCommand(text) != nil || guess(text) != nil }

  /// Runs what stands on the page, in sight of the learner.
  private func play(_ dialogue: ConsoleBlock) {
    var isAsMarked = true
    for exchange in dialogue.exchanges {
      // Else learners take the error for one of the lesson.
      if exchange.input.mustFail { page.show([painted("The next one is to fail.", .dim)]) }
      page.show(exchange.input.lines.map { painted($0, .accent) })
      let answer = stage.run(exchange.input)
      page.show(answer.lines)
      if answer.hasFailed != exchange.input.mustFail { isAsMarked = false }
    }
    page.show([""])
    if !isAsMarked {
      say("That is not what the page has: something was changed before. `reset` begins anew.")
    }
  }

  /// Runs what the learner typed: at any place, not only at a goal.
  private func runOwn(_ text: String) throws(EngineError) {
    if let answer = guess(text) {
      say(answer.reply)
      return try proceed()
    }
    stage.console.suggestsEquivalents = true
    _ = stage.takeWrittenFile()
    page.show(stage.run(text).lines)
    stage.console.suggestsEquivalents = false
    if let name = stage.takeWrittenFile() {
      page.show(["\(name) is in the lesson's scratch folder in memory, not on your disk."])
    }
    guard case .goal(var watch) = stop, !recipe.budget.interrupt.isSet else { return }
    let reply = try watch.look(at: stage)
    stop = .goal(watch)
    guard reply != nil || watch.isReached else { return }
    page.show([""])
    if let reply { return say(reply) }
    say("[x] \(watch.goal.text)")
    page.show(["One way to do it:"] + solutionLines(of: watch.goal) + [""])
    try proceed()
  }

  func solutionLines(of goal: Goal) -> [String] {
    goal.solution.exchanges.flatMap(\.input.lines).map { "  \($0)" }
  }
}

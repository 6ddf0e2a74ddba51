import EngineAPI
import Rendering

extension LessonPlayer {
  func run(_ command: LearnerCommand) throws(EngineError) {
    switch command {
    case .hint: showHint()
    case .solution: showSolution()
    case .reset: try begin(stepNumber)
    case .back: try begin(stepNumber - 1)
    case .skip:
      if stepNumber + 1 < lesson.steps.count {
        try begin(stepNumber + 1)
      } else {
        say("This is the last step.")
      }
    case .steps(let number?): try begin(number)
    case .steps(nil): showSteps()
    case .help:
      say("`hint` helps with a goal, `\\help` with statements; `quit` leaves.")
    // Whoever has opened the lesson closes it.
    case .quit: break
    }
  }

  private func showHint() {
    guard case .goal(var watch) = stop else {
      return say("Hints belong to goals. \(whatEnterDoes).")
    }
    say(watch.nextHint())
    stop = .goal(watch)
  }

  private func showSolution() {
    guard case .goal(let watch) = stop else {
      return say("Solutions belong to goals. \(whatEnterDoes).")
    }
    page.show(solutionLines(of: watch.goal) + [""])
  }

  private func showSteps() {
    let lines = lesson.steps.enumerated().map { number, step in
      let mark = number == stepNumber ? ">" : doneSteps.contains(number) ? "x" : " "
      return " \(mark) \(number == 0 ? "0. " : "")\(step.title)"
    }
    page.show(lines + ["", "`steps 2` goes to one.", ""])
  }

  // The footer.

  /// What Enter does now, in a few words.
  var whatEnterDoes: String {
    if page.hasMore { return "Enter shows more" }
    switch stop {
    case .prediction(let prediction):
      let letters = Prediction.letters.prefix(prediction.answers.count).map(String.init)
      return "What do you think: \(letters.joined(separator: ", "))? Enter goes on without a guess"
    case .dialogue(let dialogue):
      let count = dialogue.exchanges.count
      let first = dialogue.exchanges.first?.input.lines.first ?? ""
      return "Enter runs \(count == 1 ? "" : "\(count) statements: ")\(first)"
    case .goal(let watch): return "[ ] \(watch.goal.text)"
    case .endOfStep:
      guard stepNumber + 1 < lesson.steps.count else { return "Enter ends the lesson" }
      return "Enter goes on to \(lesson.steps[stepNumber + 1].title)"
    }
  }

  /// What stays in sight: the goal, or what Enter does, and the words that always work.
  var footer: [String] {
    let place = "\(stepNumber)/\(lesson.steps.count - 1)"
    let words = "\(place)  " + LearnerCommand.names.joined(separator: " ")
    guard case .goal = stop, !page.hasMore else { return [whatEnterDoes, words] }
    // The whole footer has a colour.
    var plain = presentation
    plain.palette = .none
    return Prose([whatEnterDoes], in: plain).lines + [words]
  }
}

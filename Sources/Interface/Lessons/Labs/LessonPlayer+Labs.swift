import EngineAPI
import Labs
import Rendering
import Shell

extension LessonPlayer {
  private var labHelp: [String] {
    [
      "- `check` judges your file. `trace` also lists every event of a failing schedule.",
      "- `replay` steps through that schedule in a picture.",
      lesson.kind == .handout
        ? "- `hint` shows the next hint, and `submit` hands in your file for this stage."
        : "- `hint` shows the next hint, and `solution` shows a whole program.",
      "- `skip`, `back` and `steps` go to other stages, and `quit` leaves the lab.",
      "- `\\help labs` describes the handlers and the `node` object.",
    ]
  }

  /// The stage on which the learner is working.
  var stage: LabStage? {
    if case .exercise(let attempt) = stop { attempt.exercise.stage } else { nil }
  }

  /// The stage that `check` judges. A passed one stays open, so the learner can beat the par.
  var judgedStage: LabStage? {
    if case .endOfStep = stop { step.exercises.last?.stage } else { stage }
  }

  /// In a lab without databases, anything but a backslash command is meant for the player.
  func isLabCommand(_ text: String) -> Bool {
    ["replay", "trace"].contains(text) || lesson.families.isEmpty && !text.hasPrefix("\\")
  }

  /// - Returns: false if the text means the same as in any other lesson.
  func runLabCommand(_ text: String) throws(EngineError) -> Bool {
    let wasReplaying = hasOpenedScreen
    closeReplay()
    switch (text, judgedStage) {
    case ("", _): return wasReplaying
    case ("submit", let stage?) where lesson.kind == .handout: try handInFile(of: stage)
    case ("check", let stage?), ("submit", let stage?): try judgeFile(of: stage)
    case ("trace", _) where judgedStage?.harnessPath != nil,
      ("replay", _) where judgedStage?.harnessPath != nil:
      showParagraph("This lab has no `\(text)`. `check` lists the requests around the fault.")
    case ("trace", let stage?): try judgeFile(of: stage, listsAllEvents: true)

    case ("replay", _), ("\\replay", _): replay()
    case ("solution", let stage?) where lesson.kind != .handout:
      if case .exercise(let attempt) = stop, !progress.passed.contains(attempt.exercise.number) {
        progress.revealed.insert(attempt.exercise.number)
      }
      try showSolution(of: stage)
    case ("reset", let stage?):
      try begin(stepNumber)
      showParagraph("For a fresh file for this stage, rename `\(stage.fileName)` and type `reset`.")
    case ("help", _), ("?", _): page.show(Prose(labHelp, in: presentation).lines + [""])
    default:
      guard isLabCommand(text), LearnerCommand(text) == nil else { return false }
      showParagraph(
        "That is not a command here. Your code goes into the file. Type `help` for more.")
    }
    return true
  }

  /// Writes the starter file unless a file of that name exists, and says which file to edit.
  func begin(_ stage: LabStage) throws(EngineError) {
    let (files, name) = (configuration.learnerFiles, stage.fileName)
    let exists = files.realPath(name) != nil || files.paths(startingWith: name).contains(name)
    if !exists {
      let text = try stage.program(stage.previous, in: sandbox.console.files).text
      let file = try files.replace(name)
      file.write(text)
      try file.finish()
    }
    hasPassedJudge = false
    judgedBytes = try? files.open(name).readAll()
    let opening =
      exists ? "Edit `\(name)`" : "Loupe has created `\(name)` in the current folder. Edit it"
    let trigger = page.rowsMax == nil ? "" : "save it or "
    showParagraph("\(opening) in another window. It is judged when you \(trigger)type `check`.")
  }

  /// Whether the learner's file has changed. An editor may empty or remove it while saving.
  var hasUnjudgedFile: Bool {
    guard let stage = judgedStage,
      let bytes = try? configuration.learnerFiles.open(stage.fileName).readAll()
    else { return false }
    return !bytes.isEmpty && bytes != judgedBytes
  }

  private func judgeFile(of stage: LabStage, listsAllEvents: Bool = false) throws(EngineError) {
    let bytes = try configuration.learnerFiles.open(stage.fileName).readAll()
    judgedBytes = bytes
    hasPassedJudge = false
    let text = try String(fileContents: bytes, path: stage.fileName)
    let program = NodeProgram(path: stage.fileName, text: text)
    page.showAtOnce([painted("Judging \(stage.fileName). Ctrl-C interrupts.", .dim)])
    var report = try stage.report(
      on: program, adding: listsAllEvents ? ["trace=on"] : [], in: sandbox)
    if !report.costs.isEmpty, let solution = stage.solution {
      let pars = try stage.report(on: solution, adding: ["schedules=1"], in: sandbox).costs
      for (index, par) in zip(report.costs.indices, pars) { report.costs[index].par = par.value }
    }
    report.advice = "Type replay to step through this schedule, or trace to list all events."
    sandbox.console.lastLabReport = report
    // The verdict is at the end, and must appear while the learner is still in the editor.
    let lines = Renderer(presentation).lines(of: report.figure()) + [""]
    if listsAllEvents { page.show(lines) } else { page.showAtOnce(lines) }
    hasPassedJudge = report.hasPassed
    if report.hasPassed, lesson.kind == .handout {
      return showParagraph("Type `submit` to hand in this version.")
    }
    guard report.hasPassed, case .exercise(let attempt) = stop else { return }
    progress.passed.insert(attempt.exercise.number)
    showParagraph("[x] \(attempt.exercise.text)")
    try proceed()
  }

  private func handInFile(of stage: LabStage) throws(EngineError) {
    let bytes = try configuration.learnerFiles.open(stage.fileName).readAll()
    let text = try String(fileContents: bytes, path: stage.fileName)
    let lines = NodeProgram(path: stage.fileName, text: text).lines
    guard let number = step.exercises.first(where: { $0.stage == stage })?.number,
      let path = try submit?({ $0.programs[number] = lines })
    else { return }
    progress.passed.insert(number)
    let size = counted(lines.count - (lines.last == "" ? 1 : 0), "line")
    let verdict = hasPassedJudge && bytes == judgedBytes ? "has passed" : "has **not** passed"
    showParagraph(
      "Saved `\(stage.fileName)` (\(size)) in `\(path)` for stage \(number). This version "
        + "\(verdict) `check`. Later changes count only if you submit again.")
    if case .exercise = stop { try proceed() }
  }

  private func replay() {
    hasOpenedScreen = screen == nil
    sandbox.console.screen?.open()
    showPanes([])
    let answer = sandbox.run("\\replay")
    page.refit()
    guard !answer.hasFailed else {
      closeReplay()
      return showParagraph("There is no failing schedule. Type `check` first.")
    }
    guard let screen else { return page.show(answer.lines) }
    // The report is wrapped again, to stay readable beside the picture.
    if screen.fitsLesson, var report = sandbox.console.lastLabReport {
      report.advice = nil
      page.showAtOnce(Renderer(presentation).lines(of: report.figure()) + [""])
    }
    showParagraph(
      "The arrow keys step through the replay, and Enter returns to the lab.")
  }

  func closeReplay() {
    screen?.closePlayback()
    if hasOpenedScreen { screen?.close() }
    hasOpenedScreen = false
    page.refit()
  }

  /// Shows the whole program, and marks the lines that this stage has added.
  private func showSolution(of stage: LabStage) throws(EngineError) {
    let files = sandbox.console.files
    let lines = try stage.program(stage.solution ?? stage.previous, in: files).lines
    var shown = lines.map { "  \($0)" }
    let earlier = try stage.program(stage.previous, in: files).lines
    for case .insert(let index, let line, _) in lines.difference(from: earlier) {
      shown[index] = painted("+ \(line)", .good)
    }
    page.show(shown)
  }
}

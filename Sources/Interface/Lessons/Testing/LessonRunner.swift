import EngineAPI
import Shell

/// `loupe test` and `loupe run` for lessons: files in, text and a status out.
public struct LessonRunner {
  let recipe: SandboxConfiguration
  let output: any TextOutput
  let errors: any TextOutput

  public init(with recipe: SandboxConfiguration, output: any TextOutput, errors: any TextOutput) {
    self.recipe = recipe
    self.output = output
    self.errors = errors
  }

  // Tests.

  /// What was tested, for the last lines.
  private struct Counts {
    var lessons = 0
    var steps = 0
    var statements = 0
    var mismatches = 0
    var proofs = LessonTest.Proofs()
  }

  /// Tests lessons, and tells what is otherwise than they say.
  /// - Parameters:
  ///   - isUpdating: writes the answers that came into the files.
  ///   - reportPath: of a file that gets the results as JUnit writes them.
  public func test(_ paths: [String], isUpdating: Bool, reportPath: String? = nil) -> ExitStatus {
    var counts = Counts()
    var testReport = TestReport()
    var hasFailed = false
    for path in paths {
      do throws(EngineError) {
        testReport.add(try test(path, isUpdating: isUpdating, &counts))
      } catch {
        report(error, of: path)
        hasFailed = true
      }
      if recipe.budget.interrupt.isSet { return .interrupted }
    }
    let words = [
      counted(counts.lessons, "lesson"), counted(counts.steps, "step"),
      counted(counts.statements, "statement"),
      counted(counts.mismatches, "mismatch", "mismatches"),
    ]
    output.write(words.joined(separator: ", ") + "\n")
    let proofs = counts.proofs
    if proofs.goals > 0 {
      output.write(
        "\(counted(proofs.goals, "goal")): \(proofs.open) open at the start, "
          + "\(proofs.reached) reached by the solution; "
          + "\(proofs.refused) of \(counted(proofs.wrongAttempts, "wrong attempt")) refused\n")
    }
    if let reportPath {
      do throws(EngineError) {
        let file = try recipe.files.create(reportPath)
        file.write(testReport.text)
        try file.finish()
      } catch {
        report(error, of: reportPath)
        return .cannotOpen
      }
    }
    return hasFailed || counts.mismatches > 0 ? .checkFailed : .ok
  }

  private func test(_ path: String, isUpdating: Bool, _ counts: inout Counts) throws(EngineError)
    -> LessonTest
  {
    let (lesson, text) = try Lesson.open(path, from: recipe.files)
    var test = LessonTest(lesson)
    try test.run(with: recipe)
    var left = test.mismatches
    if isUpdating {
      try write(test.mismatches.compactMap(\.rewrite), over: text, to: path)
      left.removeAll { $0.rewrite != nil }
    }
    for mismatch in left {
      output.write("\(path):\(mismatch.line): \(mismatch.message)\n")
      for line in mismatch.diff { output.write(line + "\n") }
    }
    counts.lessons += 1
    counts.steps += lesson.steps.count - 1
    counts.statements += test.statementCount
    counts.mismatches += left.count
    counts.proofs.add(test.proofs)
    return test
  }

  private func write(
    _ rewrites: [LessonTest.Rewrite], over text: String, to path: String, isQuiet: Bool = false
  ) throws(EngineError) {
    guard !rewrites.isEmpty else { return }
    var lines = LessonParser.lines(of: text)
    for rewrite in rewrites.sorted(by: { $0.range.lowerBound > $1.range.lowerBound }) {
      lines.replaceSubrange(rewrite.range, with: rewrite.lines)
    }
    let file = try recipe.files.replace(path)
    file.write(lines.joined(separator: "\n"))
    try file.finish()
    if isQuiet { return }
    output.write("\(path): \(counted(rewrites.count, "answer")) written anew\n")
  }

  /// Gives a recorded lesson the answers that it has when it is played from its beginning: with
  /// time that stands still, and without what was there before.
  /// - Returns: how it went, in a few words.
  public func settleDraft(_ path: String) throws(EngineError) -> String {
    let (lesson, text) = try Lesson.open(path, from: recipe.files)
    var test = LessonTest(lesson)
    try test.run(with: recipe)
    try write(test.mismatches.compactMap(\.rewrite), over: text, to: path, isQuiet: true)
    guard let open = test.mismatches.first(where: { $0.rewrite == nil }) else {
      return "\(path) is a lesson that passes"
    }
    return "\(path):\(open.line) comes out otherwise in a lesson, which begins with nothing; "
      + "put what it needs into a comment <!-- setup"
  }

  func report(_ error: EngineError, of path: String) {
    output.flush()
    errors.write("\(error.message.hasPrefix(path) ? "" : "\(path): ")\(error.message)\n")
    errors.flush()
  }
}

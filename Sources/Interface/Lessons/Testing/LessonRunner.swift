import EngineAPI
import Labs
import Rendering
import Shell
import Workbench

/// Implements `loupe test` for lessons, scripts and JavaScript nodes, and `loupe run` for lessons.
public struct LessonRunner {
  let configuration: SandboxConfiguration
  let output: any TextOutput
  let errors: any TextOutput
  /// The format of the report on a JavaScript node.
  public var reportPresentation = SandboxConfiguration.page
  /// Gives each tested script its own access to files, so that its `\cd` affects nothing else.
  public var makeScriptFiles: (() -> any FileStore)?

  public init(
    with configuration: SandboxConfiguration, output: any TextOutput, errors: any TextOutput
  ) {
    self.configuration = configuration
    self.output = output
    self.errors = errors
  }

  // MARK: - Tests

  /// The options of `loupe test`.
  public struct Options: Equatable, Sendable {
    /// Replaces expected output with actual output.
    public var isUpdating = false
    /// Also requires the form of the built-in course.
    public var isStrict = false
    /// Prints the feedback for each wrong answer.
    public var isVerbose = false
    /// A file for the results in JUnit's format.
    public var reportPath: String?
    /// A file for the points of each hand-in, as CSV.
    public var marksPath: String?
    /// The student's seed for an assignment, or the seed of a script.
    public var seed: UInt64?
    /// The family in which a script starts; nil to choose it by the file's extension.
    public var family: String?
    /// The variables that a script starts with.
    public var variables: [String: String] = [:]
    /// Tests only the first variant, and of each exercise the solution and the first wrong answer.
    var isBrief = false

    public init() {}
  }

  private struct Counts {
    var lessons = 0
    var steps = 0
    var statements = 0
    var mismatches = 0
    var proofs = LessonTest.Proofs()

    var summary: String {
      let words = [
        counted(lessons, "lesson"), counted(steps, "step"), counted(statements, "statement"),
        counted(mismatches, "mismatch", "mismatches"),
      ]
      let first = words.joined(separator: ", ") + "\n"
      guard proofs.exercises > 0 else { return first }
      return first + "\(counted(proofs.exercises, "exercise")): "
        + "\(proofs.unsolvedAtStart) unsolved at the start, "
        + "\(proofs.accepted) of \(counted(proofs.rightAnswers, "right answer")) accepted, "
        + "\(proofs.rejected) of \(counted(proofs.wrongAnswers, "wrong answer")) rejected\n"
    }
  }

  /// Tests files, or those in a folder, and prints each mismatch.
  public func test(_ paths: [String], _ options: Options = Options()) -> ExitStatus {
    var counts = Counts()
    var testReport = TestReport()
    var hasFailed = false
    let settings = paths.contains(where: NodeProgram.isPath) ? paths.filter(Self.isSetting) : []
    var (hasLessons, scriptCount, failedScriptCount) = (false, 0, 0)
    for path in files(namedBy: paths.filter { !settings.contains($0) }) {
      do throws(EngineError) {
        if isScript(path, settings, options) {
          scriptCount += 1
          if !testScript(path, options, &testReport) { failedScriptCount += 1 }
        } else if NodeProgram.isPath(path) {
          if try !testProgram(path, settings, options, &testReport) { hasFailed = true }
        } else {
          hasLessons = true
          for test in try test(path, options, &counts) { testReport.add(test) }
        }
      } catch {
        report(error, of: path)
        hasFailed = true
      }
      if configuration.budget.interrupt.isSet { return .interrupted }
    }
    if hasLessons { output.write(counts.summary) }
    if scriptCount > 0 {
      output.write("\(counted(scriptCount, "script")), \(failedScriptCount) failed\n")
    }
    return finish(
      testReport, options, hasFailed: hasFailed || counts.mismatches + failedScriptCount > 0)
  }

  /// Writes the JUnit report, if one was asked for.
  func finish(_ testReport: TestReport, _ options: Options, hasFailed: Bool) -> ExitStatus {
    if let reportPath = options.reportPath {
      do throws(EngineError) {
        let file = try configuration.files.create(reportPath)
        file.write(testReport.text)
        try file.finish()
      } catch {
        report(error, of: reportPath)
        return .cannotOpen
      }
    }
    return hasFailed ? .checkFailed : .ok
  }

  /// - Returns: the test of each variant.
  private func test(_ path: String, _ options: Options, _ counts: inout Counts) throws(EngineError)
    -> [LessonTest]
  {
    var lesson = try Lesson.open(path, from: configuration.files, seed: options.seed ?? 0).lesson
    guard lesson.kind != .handout else {
      throw .usage("a handout has no checks; test the teacher's copy")
    }
    if options.isUpdating {
      for number in 1...lesson.variantCount { try update(path, variant: number) }
      lesson = try Lesson.open(path, from: configuration.files).lesson
    }
    var tests: [LessonTest] = []
    for number in 1...(options.isBrief ? 1 : lesson.variantCount) {
      var variant = lesson.variant(number)
      let label = lesson.variantCount > 1 ? "variant \(number): " : ""
      if lesson.variantCount > 1 { variant.name += " (variant \(number))" }
      var test = LessonTest(variant, isBrief: options.isBrief)
      (test.explainsMistakes, test.acceptedStages) = (
        options.isVerbose, tests.last?.acceptedStages ?? []
      )
      try test.run(with: configuration)
      if options.isStrict { test.checkForm() }
      for (line, lines) in test.feedback where options.isVerbose {
        output.write("\(path):\(line): \(label)rejected\n" + lines.map { "  \($0)\n" }.joined())
      }
      for mismatch in test.mismatches {
        output.write("\(path):\(mismatch.line): \(label)\(mismatch.message)\n")
        for line in mismatch.diff { output.write(line + "\n") }
      }
      for (line, message) in test.warnings {
        output.write("\(path):\(line): \(label)warning: \(message)\n")
      }
      counts.statements += test.statementCount
      counts.mismatches += test.mismatches.count
      counts.proofs.add(test.proofs)
      tests.append(test)
    }
    counts.lessons += 1
    counts.steps += lesson.steps.count - 1
    return tests
  }

  /// Replaces the expected output of one variant. The lesson must be tested again afterward,
  /// because variants may disagree about a transcript that they share.
  private func update(_ path: String, variant: Int) throws(EngineError) {
    let (lesson, text) = try Lesson.open(path, from: configuration.files)
    var test = LessonTest(lesson.variant(variant))
    try test.run(with: configuration)
    try write(test.mismatches.compactMap(\.rewrite), over: text, to: path)
  }

  private func write(
    _ rewrites: [LessonTest.Rewrite], over text: String, to path: String, isQuiet: Bool = false
  ) throws(EngineError) {
    guard !rewrites.isEmpty else { return }
    var lines = LessonParser.lines(of: text)
    let ending = lines.first?.hasSuffix("\r") == true ? "\r" : ""
    for rewrite in rewrites.sorted(by: { $0.range.lowerBound > $1.range.lowerBound }) {
      lines.replaceSubrange(rewrite.range, with: rewrite.lines.map { $0 + ending })
    }
    let file = try configuration.files.replace(path)
    file.write(lines.joined(separator: "\n"))
    try file.finish()
    if isQuiet { return }
    output.write("\(path): updated the output of \(counted(rewrites.count, "statement"))\n")
  }

  /// Replays a recorded lesson from an empty database, and updates its expected output.
  /// - Returns: a message for the author.
  public func finalizeDraft(_ path: String) throws(EngineError) -> String {
    let (lesson, text) = try Lesson.open(path, from: configuration.files)
    var test = LessonTest(lesson)
    try test.run(with: configuration)
    try write(test.mismatches.compactMap(\.rewrite), over: text, to: path, isQuiet: true)
    guard let open = test.mismatches.first(where: { $0.rewrite == nil }) else {
      return "\(path) was written, and passes loupe test"
    }
    return "\(path):\(open.line) gives a different result on replay, because lessons start from an "
      + "empty database; create its data in a <!-- setup block"
  }

  func report(_ error: EngineError, of path: String) {
    output.flush()
    errors.write("\(error.message.hasPrefix(path) ? "" : "\(path): ")\(error.message)\n")
    errors.flush()
  }
}

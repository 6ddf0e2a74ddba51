import EngineAPI
import Labs
import Rendering
import Shell
import Workbench

/// `loupe test --publish` and `loupe test --hand-in`.
extension LessonRunner {
  /// Runs work, and interrupts it if it takes too long. It returns whether the work ended in time.
  public typealias TimeLimit = (_ work: () -> Void) -> Bool

  /// The default time limit for one answer. A lab's stage runs many schedules.
  public func gradingSeconds(for path: String) -> Double {
    // `grade` reports a file that cannot be read.
    (try? openAssignment(path))?.lesson.isLab == true ? 300 : 10
  }

  private func openAssignment(_ path: String, seed: UInt64 = 0) throws(EngineError) -> (
    lesson: Lesson, text: String
  ) {
    let file = try Lesson.open(path, from: configuration.files, seed: seed)
    guard file.lesson.kind == .assignment || file.lesson.kind == .lab else {
      throw .usage("expected the teacher's copy, with 'kind: assignment' or 'kind: lab'")
    }
    return file
  }

  /// Tests an assignment, and writes the students' copy if it passes.
  public func publish(_ path: String, to target: String, _ options: Options) -> ExitStatus {
    let files = configuration.files
    do throws(EngineError) {
      _ = try openAssignment(path)
      guard
        !files.hasContent(target)
          || (try? Lesson.open(target, from: files))?.lesson.kind == .handout
      else {
        throw .usage("\(target) exists and is not a handout; choose another name")
      }
      let status = test([path], options)
      guard status == .ok else { return status }
      let (lesson, text) = try openAssignment(path)
      let handout = try Handout.text(of: lesson, source: text, files: files)
      if !lesson.isLab, try !rehearse(handout, of: lesson, options) { return .checkFailed }
      let file = try files.replace(target)
      file.write(handout)
      try file.finish()
      let omitted = lesson.isLab ? "solutions or mistakes" : "solutions, answers or checks"
      output.write("wrote \(target), without \(omitted)\n")
      return .ok
    } catch {
      report(error, of: path)
      return .cannotOpen
    }
  }

  /// Whether the solutions earn full marks when they are typed into the handout.
  private func rehearse(_ text: String, of assignment: Lesson, _ options: Options)
    throws(EngineError) -> Bool
  {
    var hasPassed = true
    for seed in (0..<UInt64(assignment.variantCount)).map({ $0 &+ (options.seed ?? 0) }) {
      let handout: Lesson
      do throws(LessonMistakes) {
        handout = try Lesson(parsing: text, path: assignment.path, seed: seed)
      } catch { throw error.error }
      let lesson = try variant(of: assignment, seed: seed)
      let handIn = try Rehearsal.handIn(
        for: handout, solving: lesson, seed: seed, with: configuration)
      let verdicts = verdicts(on: handIn, for: lesson, options) {
        $0()
        return true
      }
      for (exercise, verdict) in zip(lesson.exercises, verdicts) where verdict != .passed {
        hasPassed = false
        output.write(
          "\(lesson.path):\(exercise.line): the solution fails when a student types it, who has "
            + "no files or variables\n" + verdict.lines.map { "  \($0)\n" }.joined())
      }
    }
    return hasPassed
  }

  private func variant(of assignment: Lesson, seed: UInt64) throws(EngineError) -> Lesson {
    try openAssignment(assignment.path, seed: seed).lesson.variant(
      assignment.variantNumber(forSeed: seed))
  }

  /// Replays a hand-in, or each one in a folder, and reports every exercise.
  public func grade(
    _ handInPath: String, against path: String, _ options: Options, within limit: TimeLimit
  ) -> ExitStatus {
    let folder = handInPath.hasSuffix("/") ? handInPath : handInPath + "/"
    let reports = [options.marksPath, options.reportPath].compactMap {
      $0.flatMap(configuration.files.realPath)
    }
    let found = handIns(in: folder).filter {
      configuration.files.realPath($0).map(reports.contains) != true
    }
    var (testReport, hasFailed) = (TestReport(), false)
    do throws(EngineError) {
      let lesson = try openAssignment(path).lesson
      try checkStages(of: lesson)
      if let marksPath = options.marksPath {
        try MarkSheet.checkTarget(marksPath, in: configuration.files)
      }
      if found.isEmpty, configuration.files.realPath(folder + ".") != nil {
        throw .usage("\(handInPath) has no hand-ins")
      }
      let unit = lesson.isLab ? "stage" : "exercise"
      var marks = MarkSheet(for: lesson, unit: unit)
      for file in found.isEmpty ? [handInPath] : found {
        let (title, verdicts, problem) = grade(file, against: lesson, options, within: limit)
        if configuration.budget.interrupt.isSet { return .interrupted }
        let passedCount = verdicts.count { $0 == .passed }
        var lines = ["\(title): \(passedCount) of \(counted(verdicts.count, unit)) passed"]
        if let points = marks.summary(of: verdicts) { lines[0] += ", \(points)" }
        let name =
          found.isEmpty ? file.split(separator: "/").last ?? "" : file.dropFirst(folder.count)
        marks.add(String(name.replacing(/\.(txt|js)$/, with: "")), verdicts, problem: problem)
        if let problem { lines.append("  " + problem) }
        for (number, verdict) in zip(1..., verdicts) where problem == nil {
          lines.append(
            "  \(unit) \(number): " + (verdict.reason.map { "failed. \($0)" } ?? "passed"))
          if options.isVerbose { lines += verdict.lines.dropFirst().map { "  \($0)" } }
        }
        for line in lines { output.write(TerminalText.escaped(line, keepsColors: false) + "\n") }
        output.flush()
        testReport.add(
          suite: TerminalText.escaped(title, keepsColors: false),
          cases: zip(1..., verdicts).map { number, verdict in
            (
              "\(unit) \(number)",
              verdict.reason.map { [(TerminalText.escaped($0, keepsColors: false), "")] } ?? []
            )
          })
        if passedCount < verdicts.count { hasFailed = true }
      }
      if let marksPath = options.marksPath {
        try marks.write(to: marksPath, in: configuration.files)
      }
    } catch {
      report(error, of: path)
      return .cannotOpen
    }
    return finish(testReport, options, hasFailed: hasFailed)
  }

  /// The files in a folder and its subfolders. Most hidden files belong to tools, so they count
  /// only if they are named like a hand-in.
  private func handIns(in folder: String) -> [String] {
    let hidden = configuration.files.paths(startingWith: folder + ".").filter {
      !$0.hasPrefix(folder + "._") && (NodeProgram.isPath($0) || $0.hasSuffix(".txt"))
    }
    return Set(hidden + configuration.files.paths(startingWith: folder)).sorted().flatMap {
      $0.hasSuffix("/") ? handIns(in: $0) : [$0]
    }
  }

  /// A mistake in the teacher's copy must not count against the students.
  private func checkStages(of lesson: Lesson) throws(EngineError) {
    let sandbox = LessonSandbox(for: lesson, with: configuration)
    for number in 1...lesson.variantCount {
      for stage in lesson.variant(number).exercises.compactMap(\.stage) {
        try stage.checkSettings(in: sandbox)
      }
    }
  }

  private func grade(
    _ file: String, against assignment: Lesson, _ options: Options, within limit: TimeLimit
  )
    -> (title: String, verdicts: [Verdict], problem: String?)
  {
    do throws(EngineError) {
      // A device or a named pipe has no size, and reading it might never end.
      guard configuration.files.hasContent(file) else {
        throw .usage(
          file.contains("\u{FFFD}")
            ? "The file's name is not in UTF-8. Rename the file." : "The file is missing or empty.")
      }
      if NodeProgram.isPath(file) { try checkProgram(file, for: assignment, options) }
      let handIn = try HandIn(reading: file, from: configuration.files, for: assignment)
      let seed = options.seed ?? handIn.seed
      let lesson = try variant(of: assignment, seed: seed)
      let hasSeed = options.seed != nil || !NodeProgram.isPath(file)
      return (
        hasSeed ? "\(file) (seed \(seed))" : file,
        verdicts(on: handIn, for: lesson, options, within: limit), nil
      )
    } catch {
      return (file, assignment.exercises.map { _ in .failed(error.message) }, error.message)
    }
  }

  private func verdicts(
    on handIn: HandIn, for lesson: Lesson, _ options: Options, within limit: TimeLimit
  ) -> [Verdict] {
    var verdicts: [Verdict] = []
    for (number, step) in lesson.steps.enumerated() {
      for case (let index, .exercise(let exercise)) in step.parts.enumerated() {
        let stage = LessonSandbox(for: lesson, before: number, part: index, with: configuration)
        var verdict = Verdict.failed("No answer was handed in.")
        var isInTime = true
        if let lab = exercise.stage {
          if let text = handIn.program(for: exercise.number) {
            isInTime = limit { verdict = judge(text, at: lab, on: stage, options) }
          }
        } else if let inputs = handIn.answers[exercise.number] {
          isInTime = limit { verdict = replay(inputs, for: exercise, on: stage) }
        }
        verdicts.append(isInTime ? verdict : .failed("The answer exceeded the time limit."))
      }
    }
    return verdicts
  }

  /// A bare program states no seed, and as a link it could lead to the teacher's solution.
  private func checkProgram(_ path: String, for lesson: Lesson, _ options: Options)
    throws(EngineError)
  {
    guard lesson.variantCount == 1 || options.seed != nil else {
      throw .usage("The lab has variants, so a JavaScript file needs --seed.")
    }
    let name = path.split(separator: "/").last ?? ""
    guard let real = configuration.files.realPath(path),
      let folder = configuration.files.realPath(String(path.dropLast(name.count)) + "."),
      real.split(separator: "/") != folder.split(separator: "/") + [name]
    else { return }
    throw .usage("The file is a symbolic link. Hand in the program itself.")
  }

  private func judge(
    _ text: String, at stage: LabStage, on sandbox: LessonSandbox, _ options: Options
  ) -> Verdict {
    do throws(EngineError) {
      let program = NodeProgram(path: stage.fileName, text: text)
      let report = try stage.report(on: program, shrinks: options.isVerbose, in: sandbox)
      if report.hasPassed { return .passed }
      let lines = Renderer(SandboxConfiguration.page).lines(of: report.figure())
      return .failed(report.summary, evidence: lines)
    } catch { return .failed(error.message) }
  }

  private func replay(_ inputs: [Input], for exercise: Exercise, on stage: LessonSandbox) -> Verdict
  {
    do throws(EngineError) {
      let judge = try Judge(exercise, startingAt: stage)
      var attempt: [TypedStatement] = []
      for input in inputs {
        attempt += stage.type(input).statements
        try configuration.budget.checkLimits()
      }
      let verdict = try judge.verdict(on: attempt, leaving: stage)
      // A later typo, change or open transaction does not spoil a query.
      guard verdict != .passed, !exercise.queries.isEmpty, attempt.count > 1,
        let query = attempt.lastRead,
        try judge.replay([TypedEntry(inputs: [query.input], statements: [query])]).verdict
          == .passed
      else { return verdict }
      return .passed
    } catch { return .failed(error.message) }
  }
}

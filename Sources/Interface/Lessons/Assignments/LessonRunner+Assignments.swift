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

  /// Replays a hand-in, or each one in a folder, and reports every exercise.
  public func grade(
    _ handInPath: String, against path: String, _ options: Options, within limit: TimeLimit
  ) -> ExitStatus {
    let folder = handInPath.hasSuffix("/") ? handInPath : handInPath + "/"
    let found = handIns(in: folder)
    var (testReport, hasFailed) = (TestReport(), false)
    do throws(EngineError) {
      let lesson = try openAssignment(path).lesson
      try checkStages(of: lesson)
      let unit = lesson.isLab ? "stage" : "exercise"
      for file in found.isEmpty ? [handInPath] : found {
        let (title, verdicts) = grade(file, against: lesson, options, within: limit)
        if configuration.budget.interrupt.isSet { return .interrupted }
        let passedCount = verdicts.count { $0 == .passed }
        var lines = ["\(title): \(passedCount) of \(counted(verdicts.count, unit)) passed"]
        for (number, verdict) in zip(1..., verdicts) {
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
    -> (title: String, verdicts: [Verdict])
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
      let lesson = try openAssignment(assignment.path, seed: seed).lesson.variant(
        assignment.variantNumber(forSeed: seed))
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
          if !isInTime { verdict = .failed("The answer exceeded the time limit.") }
          verdicts.append(verdict)
        }
      }
      let hasSeed = options.seed != nil || !NodeProgram.isPath(file)
      return (hasSeed ? "\(file) (seed \(seed))" : file, verdicts)
    } catch { return (file, assignment.exercises.map { _ in .failed(error.message) }) }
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
      return try judge.verdict(on: attempt, leaving: stage)
    } catch { return .failed(error.message) }
  }
}

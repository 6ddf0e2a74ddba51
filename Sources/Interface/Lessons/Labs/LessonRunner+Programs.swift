import EngineAPI
import Labs
import Rendering
import Shell
import Workbench

extension LessonRunner {
  /// Whether an argument of `loupe test` is a setting for the judge, and not a file.
  static func isSetting(_ word: String) -> Bool {
    word.contains("=") && !word.contains("/") && !NodeProgram.isPath(word) && !word.hasSuffix(".md")
  }

  /// Judges a JavaScript node and prints the report.
  /// - Returns: whether it has passed.
  func testProgram(
    _ path: String, _ settings: [String], _ options: Options, _ results: inout TestReport
  )
    throws(EngineError) -> Bool
  {
    var failure: (String, String)?
    var mayBeScript = false
    defer { results.add(suite: path, cases: [(path, failure.map { [$0] } ?? [])]) }
    do throws(EngineError) {
      if options.isUpdating || options.isStrict {
        throw .usage("--update and --strict do not apply to a node")
      }
      let settings =
        (options.seed.map { ["seed=\($0)"] } ?? []) + (options.isVerbose ? ["trace=on"] : [])
        + settings
      let program = NodeProgram(path: path, text: try configuration.files.text(of: path))
      mayBeScript = program.workloadName == nil && !settings.contains { $0.hasPrefix("workload=") }
      var report = try LabJudge(
        program, settings: settings, budget: configuration.budget,
        callDepthMax: configuration.callDepthMax
      ).report()
      let command = (["\\shake", path.contains(" ") ? "'\(path)'" : path] + settings).joined(
        separator: " ")
      report.advice = "To step through it at the prompt, type \(command) and then \\replay."
      let text = Renderer(reportPresentation).lines(of: report.figure()).map { $0 + "\n" }.joined()
      output.write(text)
      if !report.hasPassed { failure = (report.summary, text.withoutColors) }
      return report.hasPassed
    } catch {
      failure = (error.message, error.hint ?? "")
      let advice =
        mayBeScript ? "\nIf the file is a script, record its expected output with --update." : ""
      throw .usage(error.message + (error.hint.map { "\nHINT: \($0)" } ?? "") + advice)
    }
  }
}

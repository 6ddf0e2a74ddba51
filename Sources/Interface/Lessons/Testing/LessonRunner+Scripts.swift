import DataFormats
import EngineAPI
import Labs
import Shell
import Workbench

/// `loupe test SCRIPT`: compares a plain script's output with the file `SCRIPT.expected`.
extension LessonRunner {
  private static let expectedSuffix = ".expected"
  /// The lines of errors or of output that are shown for a script that has failed.
  private static let failureLineCountMax = 20

  /// The files that the arguments name. A folder stands for its lessons and its scripts with
  /// expected output, and a file of expected output for its script.
  func files(namedBy paths: [String]) -> [String] {
    func script(_ path: String) -> String {
      path.hasSuffix(Self.expectedSuffix) ? String(path.dropLast(Self.expectedSuffix.count)) : path
    }
    return paths.flatMap { path -> [String] in
      guard script(path) == path else { return paths.contains(script(path)) ? [] : [script(path)] }
      let folder = path.hasSuffix("/") ? path : path + "/"
      let scripts = configuration.files.paths(startingWith: folder).filter { script($0) != $0 }
      let found = Course.lessonPaths(in: path, from: configuration.files) + scripts.map(script)
      return found.isEmpty ? [path] : found
    }
  }

  /// Whether a file is a plain script, and neither a lesson nor a node.
  func isScript(_ path: String, _ settings: [String], _ options: Options) -> Bool {
    guard !path.lowercased().hasSuffix(".md") else { return false }
    // Only a regular file can be read twice.
    guard configuration.files.hasContent(path),
      let bytes = try? configuration.files.open(path).readAll()
    else {
      return !NodeProgram.isPath(path) && configuration.families.index(forScript: path) != nil
    }
    // A script for kv need not be text.
    let text =
      (try? String(fileContents: bytes, path: path)) ?? String(decoding: bytes, as: UTF8.self)
    guard NodeProgram.isPath(path) else { return !Lesson.isLesson(text) }
    // A node that lacks its first line must still be told so.
    return settings.isEmpty && NodeProgram(path: path, text: text).workloadName == nil
      && (options.isUpdating || hasExpectedOutput(path))
  }

  private func hasExpectedOutput(_ path: String) -> Bool {
    configuration.files.realPath(path + Self.expectedSuffix) != nil
  }

  /// Tests a script or updates its expected output, and prints what is wrong.
  /// - Returns: whether it has passed.
  func testScript(_ path: String, _ options: Options, _ results: inout TestReport) -> Bool {
    var failure: (message: String, details: [String])?
    do throws(EngineError) { failure = try check(script: path, options) } catch {
      failure = (error.message.replacingPrefix("\(path): ", with: ""), [])
    }
    let failures = failure.map { [($0.message, $0.details.joined(separator: "\n"))] } ?? []
    results.add(suite: path, cases: [(path, failures)])
    guard let failure else { return true }
    output.write((["\(path): \(failure.message)"] + failure.details).map { $0 + "\n" }.joined())
    return false
  }

  /// - Returns: nil if the script has passed.
  private func check(script path: String, _ options: Options) throws(EngineError)
    -> (message: String, details: [String])?
  {
    let (files, expectedPath) = (configuration.files, path + Self.expectedSuffix)
    guard !options.isStrict else { throw .usage("--strict applies only to lessons") }
    var expected: [String]?
    if hasExpectedOutput(path) {
      let bytes = try DecodedInput(try files.open(expectedPath)).readAll()
      expected = ScriptRun.lines(of: String(decoding: bytes, as: UTF8.self))
    } else if !options.isUpdating {
      _ = try files.open(path)
      let word = path.contains(" ") ? "'\(path)'" : path
      throw .usage("\(expectedPath) does not exist; create it with `loupe test --update \(word)`")
    }
    let run = try ScriptRun(path, options, with: configuration, files: makeScriptFiles?() ?? files)
    if configuration.budget.interrupt.isSet { throw .usage("the script was interrupted") }
    guard run.status == .ok else {
      let remark = options.isUpdating ? ", so \(expectedPath) was not written" : ""
      return ("the script failed\(remark)", Self.failureLines(of: run))
    }
    guard run.transcript != expected else { return nil }
    guard options.isUpdating else {
      let diff = UnifiedDiff.hunks(from: expected ?? [], to: run.transcript)
      return ("the output differs", ["--- \(expectedPath)", "+++ output of \(path)"] + diff)
    }
    let file = try files.replace(expectedPath)
    file.write(run.transcript.map { $0 + "\n" }.joined())
    try file.finish()
    output.write("\(path): \(expected == nil ? "created" : "updated") \(expectedPath)\n")
    return nil
  }

  /// A failed check, or a statement that failed after a wait, shows only in the output.
  private static func failureLines(of run: ScriptRun) -> [String] {
    guard run.errors.isEmpty else { return Array(run.errors.prefix(failureLineCountMax)) }
    return ["Its output ends with:"] + run.transcript.suffix(failureLineCountMax).map { "  " + $0 }
  }
}

import EngineAPI
import Labs
import Shell
import Workbench

/// An exercise of a lab: the learner changes a JavaScript file until it passes the judge.
struct LabStage: Equatable, Sendable {
  /// A program, given as a file beside the lesson and replacements in its text.
  struct Source: Equatable, Sendable {
    struct Edit: Equatable, Sendable {
      var old: String
      var new: String
      var line: Int
    }

    var path: String
    var edits: [Edit] = []
    var line: Int
    /// The name of a starter file, or the description of a mistake.
    var name: String
    /// In a handout, the program itself replaces the file.
    var text: String?
  }

  var starter: Source
  /// The solution of the stage before, or else the starter.
  var previous: Source
  var settings: [String]
  /// The line of the `judge` block.
  var line: Int
  /// In a handout, the text of the file at ``harnessPath``.
  var harnessText: String?
  var solution: Source?
  var mistakes: [Source] = []

  /// The learner's file in the current folder.
  var fileName: String { starter.name }

  /// - Parameter files: the lesson's folder.
  func program(_ source: Source, in files: any FileStore) throws(EngineError) -> NodeProgram {
    if let text = source.text { return NodeProgram(path: fileName, text: text) }
    var text = NodeProgram(path: source.path, text: try files.text(of: source.path)).text
    for edit in source.edits {
      let ranges = text.ranges(of: edit.old)
      guard ranges.count == 1 else {
        throw .usage(
          "line \(edit.line): the text to replace occurs \(ranges.count) times, not once")
      }
      text.replaceSubrange(ranges[0], with: edit.new)
    }
    return NodeProgram(path: fileName, text: text)
  }

  /// The starter's first line selects the workload, so the learner cannot choose an easier one.
  private func judge(_ program: NodeProgram, adding extra: [String], on sandbox: LessonSandbox)
    throws(EngineError) -> LabJudge
  {
    let name = try self.program(starter, in: sandbox.console.files).workloadName
    return try LabJudge(
      program, settings: (name.map { ["workload=\($0)"] } ?? []) + settings + extra,
      budget: sandbox.console.workbench.budget, callDepthMax: sandbox.console.workbench.callDepthMax
    )
  }

  func report(
    on source: Source, adding extra: [String] = [], shrinks: Bool = true, in sandbox: LessonSandbox
  )
    throws(EngineError) -> LabReport
  {
    try report(
      on: program(source, in: sandbox.console.files), adding: extra, shrinks: shrinks, in: sandbox)
  }

  /// - Throws: if a setting is invalid, or a file that the judge needs cannot be read.
  func checkSettings(in sandbox: LessonSandbox) throws(EngineError) {
    guard try harness(in: sandbox.console.files) == nil else { return }
    _ = try judge(program(starter, in: sandbox.console.files), adding: [], on: sandbox)
  }

  /// The file of the setting `harness=FILE`, which makes the program an application.
  var harnessPath: String? {
    settings.count == 1 && settings[0].hasPrefix("harness=")
      ? String(settings[0].dropFirst(8)) : nil
  }

  func harness(in files: any FileStore) throws(EngineError) -> NodeProgram? {
    guard let path = harnessPath else { return nil }
    if let harnessText { return NodeProgram(path: path, text: harnessText) }
    return NodeProgram(path: path, text: try files.text(of: path))
  }

  func report(
    on program: NodeProgram, adding extra: [String] = [], shrinks: Bool = true,
    in sandbox: LessonSandbox
  )
    throws(EngineError) -> LabReport
  {
    guard let harness = try harness(in: sandbox.console.files) else {
      return try judge(program, adding: extra, on: sandbox).report(shrinks: shrinks)
    }
    return try ApplicationJudge(program, harness: harness, on: sandbox.console.workbench)
      .report(isBrief: extra.contains { $0.hasPrefix("schedules=") })
  }
}

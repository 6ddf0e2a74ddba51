import EngineAPI
import Workbench

/// `\record FILE`: writes the lines of the sitting to a file as they happen. A draft lesson also
/// gets their results.
final class Recorder: SittingReader {
  let path: String
  let depth: Int
  private let file: any TextOutput
  private var script: SittingScript
  /// The output since the last line.
  let transcript = Transcript()
  private(set) var tee: TeeOutput?
  /// Whether the output belongs to no written line. An error could quote a password.
  private var isOmitting = true

  init(_ form: SittingScript.Form, file: any TextOutput, path: String, of console: Console) {
    self.path = path
    self.file = file
    script = SittingScript(form)
    depth = console.sittingLog.depth
    let workbench = console.workbench
    if form == .lesson {
      tee = TeeOutput(console.printer.output, transcript)
      file.write(
        SittingScript.head(
          ofLessonAt: path, families: workbench.familyNames, seed: workbench.options.seed))
    }
    write(console.sittingLog.startLine)
  }

  var form: SittingScript.Form { script.form }

  /// Writes what has been shown since the last line ended, such as the end of a wait.
  /// - Parameter depth: that of the next line.
  func willRun(isSecret: Bool, at depth: Int, of console: Console) {
    guard depth <= self.depth || depth == .max && console.sittingLog.depth <= self.depth else {
      return
    }
    writeOutput()
    isOmitting = true
    guard isSecret else { return }
    console.printer.output.flush()
    console.printer.errors.write(
      "The statement has a password, so it is not recorded in \(path).\n")
    console.printer.errors.flush()
  }

  func write(_ line: SittingLine) {
    let isLeftOut = script.stepCount(of: line) == 0
    file.write(script.add(line))
    guard [.statement, .command, .typo, .secret, .stopped].contains(line.kind) else { return }
    isOmitting = isLeftOut || line.kind != .statement && line.kind != .command
    writeOutput()
  }

  private func writeOutput() {
    let output = transcript.take()
    if !isOmitting { file.write(output) }
  }

  /// Records a client's statement.
  func record(_ line: String?, of label: String, in workbench: Workbench) {
    guard let line else {
      return write(SittingLine(.command, "\\warn \(label) sent a request that has no text form"))
    }
    let isSecret = workbench.hasPassword(inLines: "\(label) \(line)\n")
    write(isSecret ? SittingLine(.secret, "") : SittingLine(.statement, line, in: label))
  }

  func flush() { file.flush() }

  /// Whether the recording can no longer be written.
  var isBroken: Bool { file.isClosed }

  /// - Parameter lines: those that end what is still open.
  /// - Throws: the write error, if the file is incomplete.
  func end(with lines: [SittingLine]) throws(EngineError) {
    writeOutput()
    file.write(lines.map { script.add($0) }.joined() + script.end())
    try file.finish()
  }
}

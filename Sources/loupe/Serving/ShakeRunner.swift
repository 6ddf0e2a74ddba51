import EngineAPI
import Shell
import Workbench

#if canImport(Glibc)
  import Glibc
#else
  import Darwin
#endif

/// Runs the program and the check of `loupe serve --shake` and `--replay`.
struct ShakeRunner {
  private static let idleSecondsMax: Int64 = 60
  private static let shownLineCount = 12

  let gateway: Gateway
  let options: Arguments
  /// The command line, without the program's name.
  let words: [String]
  let output: DescriptorOutput
  let errors: DescriptorOutput

  func run(_ settings: ApplicationShake.Settings) -> ExitStatus {
    Signals.wakeWhenChildEnds()
    defer { output.flush() }
    do throws(EngineError) {
      let shake = try ApplicationShake(gateway.workbench, settings)
      var evidence: [String] = []
      while true {
        showProgress("run \(shake.runCount) of \(settings.runCount)")
        let (hasPassed, lines) = try runOnce(shake)
        if !hasPassed || settings.replay != nil { evidence = lines }
        guard let verdict = try shake.finishRun(hasPassed: hasPassed) else { continue }
        if verdict == .failed, settings.replay == nil {
          evidence += ["", "To repeat it:", replayCommand(shake.failingSchedule)]
        }
        showProgress("")
        output.write((shake.report + evidence).joined(separator: "\n") + "\n")
        return verdict == .passed ? .ok : verdict == .failed ? .checkFailed : .statementFailed
      }
    } catch {
      showProgress("")
      guard error.category != .interrupted else { return .interrupted }
      errors.write("loupe: \(error.message)\n" + (error.hint.map { "HINT:  \($0)\n" } ?? ""))
      return error.code == "program" ? .cannotOpen : .usage
    }
  }

  private func showProgress(_ text: String) {
    guard isatty(STDERR_FILENO) == 1 else { return }
    errors.write("\r\u{1B}[K" + text)
    errors.flush()
  }

  private func runOnce(_ shake: ApplicationShake) throws(EngineError) -> (
    hasPassed: Bool, lines: [String]
  ) {
    let program = try execute(options.program, named: "program", shake)
    shake.endFaults()
    // Without faults, the program has no reason to fail.
    let mayFail = shake.runCount > 1 || options.shake?.replay != nil
    guard let command = options.checkCommand, let status = program.status, status == 0 || mayFail
    else {
      return (program.status == 0, program.lines)
    }
    let check = try execute(["sh", "-c", command], named: "check", shake)
    return (check.status == 0, program.lines + check.lines)
  }

  /// Serves a command until it ends.
  /// - Returns: its status, which is nil if it hung, and a report with the end of its output.
  private func execute(_ command: [String], named name: String, _ shake: ApplicationShake)
    throws(EngineError) -> (status: Int32?, lines: [String])
  {
    let file = tmpfile()
    defer { if let file { fclose(file) } }
    guard let file,
      let child = ChildProgram(command, variables: gateway.variables, output: fileno(file))
    else {
      throw EngineError("program", .device, "\(command[0]): \(String(cString: strerror(errno)))")
    }
    var now: Int64 { gateway.fibers.nowMilliseconds }
    var (status, isHung, last) = (Int32?.none, false, (progress: shake.progress, time: now))
    gateway.run(pollMilliseconds: 1000) {
      if shake.progress > last.progress { last = (shake.progress, now) }
      (status, isHung) = (
        status ?? child.exitStatus(), now - last.time >= Self.idleSecondsMax * 1000
      )
      return status != nil || isHung
    }
    child.killGroup()
    guard status != nil || isHung else {
      output.write("Run \(shake.runCount) was interrupted. To repeat it:\n")
      output.write(replayCommand(shake.failingSchedule) + "\n")
      throw .interrupted()
    }
    // The program's last requests may be unread, and its transactions end with its connections.
    let deadline = now + 1000
    gateway.run(pollMilliseconds: 10) {
      gateway.workbench.clients.allSatisfy(\.hasLeft) || now > deadline
    }
    let ending =
      status.map { "exited with status \($0)" }
      ?? "sent no request for \(Self.idleSecondsMax) seconds, and was killed"
    var bytes = [UInt8](repeating: 0, count: 64 << 10)
    let size = pread(
      fileno(file), &bytes, bytes.count,
      max(0, lseek(fileno(file), 0, SEEK_END) - off_t(bytes.count)))
    let lines = String(decoding: bytes.prefix(max(0, size)), as: UTF8.self).split(
      whereSeparator: \.isNewline
    )
    .suffix(options.shake?.replay == nil ? Self.shownLineCount : .max)
    return (
      status, ["", "The \(name) \(ending)\(lines.isEmpty ? "." : ":")"] + lines.map { "  \($0)" }
    )
  }

  private func replayCommand(_ schedule: String) -> String {
    var (rest, kept) = (words.dropLast(options.program.count + 1), ["loupe"])
    while let word = rest.popFirst() {
      let name = word.prefix { $0 != "=" }
      if name == "--shake" { kept += ["--replay", schedule] }
      if name != "--shake", name != "--faults" {
        kept.append(word)
      } else if name == word {
        _ = rest.popFirst()
      }
    }
    if options.seed == nil { kept += ["--seed", "\(gateway.workbench.options.seed)"] }
    return (kept + ["--"] + options.program).map { word in
      let isPlain =
        !word.isEmpty && word.allSatisfy { $0.isLetter || $0.isNumber || "-_./=:,@".contains($0) }
      return isPlain ? word : "'" + word.replacing("'", with: "'\\''") + "'"
    }.joined(separator: " ")
  }
}

import EngineAPI
import EngineHost
import Rendering
import Workbench

/// Asynchronous events: finished waits and incoming messages.
extension Console {
  /// Shows a statement's remaining notices, the results of unblocked statements and any incoming
  /// messages.
  func showEvents(of session: HostedSession) {
    printer.warn(session.session.takeNotices().map { Notice($0) })
    show(session.host.takeEvents(), beside: session)
  }

  /// Processes due timers and shows the resulting events.
  func showIdleEvents() {
    do throws(EngineError) { try workbench.timekeeper.advanceDue() } catch {
      report(error, in: "", at: nil)
    }
    show(workbench.takeEvents(), beside: nil)
  }

  /// Processes due timers while the prompt is idle.
  /// - Returns: the resulting output, as lines to show above the prompt.
  public func takeIdleLines() -> [String] {
    let buffer = TextBuffer()
    player.showPlayedLines(to: buffer)
    do throws(EngineError) { try workbench.timekeeper.advanceDue() } catch {
      printer.errorRenderer.render(error, in: "", to: buffer)
    }
    show(workbench.takeEvents(), beside: nil, to: buffer)
    tools.poll(isIdle: true, at: self, to: buffer)
    // The line editor writes these itself.
    let text = TerminalText.escaped(buffer.text, keepsColors: true)
    return text.split(separator: "\n", omittingEmptySubsequences: false).dropLast().map(String.init)
  }

  func show(
    _ events: [HostEvent], beside current: HostedSession?, to output: (any TextOutput)? = nil
  ) {
    if !workbench.servers.connected.isEmpty { showServerNotices(to: output) }
    for host in workbench.engines.openHosts {
      guard let warning = host.warning.take() else { continue }
      let warnings = [warning]
      if let output {
        printer.errorRenderer.render(noticesOf: .tag("", notices: warnings), to: output)
      } else {
        printer.warn(warnings)
      }
    }
    guard !events.isEmpty else { return }
    let output = output ?? printer.target
    for event in events {
      if case .finished(let session, let result) = event {
        sittingLog.appendPlayedTime()
        noteEndOfWait(result, in: session)
      }
      switch event {
      case .pushed(let session, let push):
        write(of: session, current, to: output) { printer.renderer.render(push, to: $0) }
      case .finished(let session, .success(let outcome)):
        write(of: session, nil, to: output) { (buffer) throws(EngineError) in
          try printer.renderer.render(outcome, to: buffer)
        }
        if output === printer.target { printer.showNotices(of: outcome) }
        script.variables.status.note(outcome)
        script.transactions.endSavepoint(in: session, at: self)
      case .finished(let session, .failure(let error)):
        write(of: session, nil, to: output) {
          printer.renderer.render(noticesOf: error, to: $0)
          printer.renderer.render(error, in: "", to: $0)
        }
        script.variables.status.note(error)
        script.transactions.endSavepoint(in: session, at: self)
      }
    }
  }

  /// - Parameter output: nil means the error output.
  private func showServerNotices(to output: (any TextOutput)?) {
    for remark in workbench.servers.connected.flatMap({ $0.engine.takeNotices() }) {
      printer.output.flush()
      printer.errorRenderer.render(
        noticesOf: .tag("", notices: [remark]), to: output ?? printer.errors)
      printer.errors.flush()
    }
  }

  /// Writes lines prefixed with their session's label, unless it is the current session.
  private func write(
    of session: HostedSession, _ current: HostedSession?, to output: any TextOutput,
    _ write: (any TextOutput) throws(EngineError) -> Void
  ) {
    let buffer = TextBuffer()
    do throws(EngineError) { try write(buffer) } catch {
      printer.renderer.render(error, in: "", to: buffer)
    }
    guard session !== current else { return output.write(buffer.bytes) }
    for line in buffer.text.split(separator: "\n", omittingEmptySubsequences: false).dropLast() {
      output.write("\(session.label)> \(line)\n")
    }
  }

  /// Closes the file of `\o` at the end of a run.
  /// - Returns: false if not everything was written; the error has been reported.
  public func endRedirection() -> Bool {
    defer { printer.redirection = nil }
    do throws(EngineError) { try printer.redirection?.finish() } catch {
      report(error, in: "", at: nil)
      return false
    }
    return true
  }

  // Blocked statements.

  /// Sleeps until a blocked session's statement completes or times out, so that its next statement
  /// can run.
  func awaitResult(of session: HostedSession, at location: ScriptLocation?) -> ExitStatus? {
    while session.isWaiting {
      guard let milliseconds = workbench.timekeeper.millisecondsToDeadline else {
        return report(.stillWaiting(session.label), in: "", at: location)
      }
      if workbench.interrupt.isSet {
        workbench.engines.cancelWait(of: session)
        sittingLog.noteCancel(in: session.label)
        return report(.interrupted(), in: "", at: location)
      }
      printer.output.flush()
      if workbench.clock.pinnedMilliseconds == nil {
        hooks.sleep(milliseconds)
      } else {
        workbench.clock.pass(milliseconds: Int64(milliseconds))
      }
      showIdleEvents()
    }
    return nil
  }

  /// At the end of a script, waits for all blocked statements to complete or time out.
  /// - Returns: a failure if any blocked statement of the script did not end as expected.
  public func awaitAll() -> ExitStatus {
    for host in workbench.engines.activeHosts {
      for session in host.hostedSessions where session.isWaiting {
        if let failure = awaitResult(of: session, at: nil) { return failure }
      }
    }
    let hasLateFailure = exchange(&script.lateFailureCounts, with: [:]).contains { $0.value > 0 }
    return reportUnmetExpectation() ?? (hasLateFailure ? .statementFailed : .ok)
  }
}

import EngineAPI
import EngineHost
import Experiments
import Rendering
import Workbench

/// The failures that a statement reports in its result, or after a wait.
extension Console {
  /// The failure that a result reports, such as an HTTP error or an error inside `EXEC`'s reply.
  private func failure(in outcome: Outcome, of statement: Span<UInt8>, in session: HostedSession)
    -> ShellSupport.ReportedFailure?
  {
    switch outcome {
    case .printed(_, let next?): return failure(in: next, of: statement, in: session)
    case .reply(.array(let replies)):
      for case .error(let text) in replies {
        return failure(in: .reply(.error(text)), of: statement, in: session)
      }
      return nil
    case .response(let response):
      return supports(of: session).shell.responseFailure(response, statement)
    case .reply(.error), .value, .records:
      return supports(of: session).outcome.failure(in: outcome).map { .init($0) }
    default: return nil
    }
  }

  /// Notes the result of a statement that has thrown no error. Call it after showing the result.
  /// - Returns: nil if the statement has succeeded, or is blocked.
  func judge(
    _ outcome: Outcome, of statement: Span<UInt8>, in session: HostedSession,
    at location: ScriptLocation?
  ) -> ExitStatus? {
    script.variables.status.note(outcome)
    if case .blocked = outcome {
      let text = statement.withUnsafeBufferPointer { Array($0) }
      script.blocked[session.label] = (text, script.expectedFailure)
      script.expectedFailure?.isSettled = true
      return nil
    }
    guard let reported = failure(in: outcome, of: statement, in: session),
      !reported.isMiss || script.expectedFailure != nil
    else { return nil }
    script.variables.status.note(reported.error)
    sittingLog.lastError = reported.error
    script.countError()
    script.lastFailure = lineFailure(reported, in: session)
    script.lastFailure?.isInResult = true
    // A person has just read the result, but a script's output may go anywhere.
    let isRead = printer.presentation.hasPrompt || printer.errors === printer.output
    if script.expectedFailure == nil, location != nil || !isRead {
      printer.render(reported.error, in: "", at: location)
    }
    return .statementFailed
  }

  /// Prints a statement's error.
  func report(
    _ error: EngineError, of statement: Span<UInt8>, in session: HostedSession,
    at location: ScriptLocation?
  ) -> ExitStatus {
    script.variables.status.note(error)
    defer { script.lastFailure = lineFailure(.init(error), in: session) }
    return report(error, in: statement.statementText, at: location)
  }

  private func lineFailure(_ reported: ShellSupport.ReportedFailure, in session: HostedSession)
    -> LineFailure
  {
    let (shell, error) = (supports(of: session).shell, reported.error)
    let other = reported.status.map { "\($0)" } ?? shell.otherCode(error.code)
    return LineFailure(
      codes: [error.code, other].compactMap(\.self), needsName: shell.isTypo(error))
  }

  /// Judges a statement that was blocked.
  func noteEndOfWait(_ result: Result<Outcome, EngineError>, in session: HostedSession) {
    guard let (text, expected) = script.blocked.removeValue(forKey: session.label) else { return }
    let reported: ShellSupport.ReportedFailure? =
      switch result {
      case .success(let outcome): failure(in: outcome, of: text.span, in: session)
      case .failure(let error): .init(error)
      }
    if reported?.isMiss == false {
      // A recording has written the statement's line before its result, so it cannot mark it.
      sittingLog.append(SittingLine(.directive, Directive.failure(session: session.label).text))
      if expected == nil { script.lateFailureCounts[session.label, default: 0] += 1 }
    }
    guard let expected else { return }
    let failure = reported.map { lineFailure($0, in: session) }
    if failure.map(expected.mark.accepts) != true {
      script.unmetExpectations.append((expected, failure))
    }
  }

  /// Reports one marked line that has not failed as expected.
  /// - Returns: nil if there is none.
  func reportUnmetExpectation() -> ExitStatus? {
    guard let (expected, failure) = script.unmetExpectations.popLast() else { return nil }
    return report(expected.mark.mismatch(failure), in: "", at: expected.location)
  }
}

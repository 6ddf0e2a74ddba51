import Core

/// Messages as Kafka's clients send them.
extension StreamSession {
  /// Answers a message that changes nothing.
  func peek(words: [[UInt8]]) throws(EngineError) -> Outcome? {
    guard let (message, _) = DriverCall.title(of: words), message.isReading || words.count > 3,
      let call = try DriverCall(words, in: self)
    else { return nil }
    return try answer(call)
  }

  /// Does what a message asks for.
  /// - Returns: the answer as bytes, with milliseconds in front if it may wait so long for more;
  ///   `.nothing` if the client wants none. Nil if this only may not be done by asking.
  func answer(_ call: DriverCall) throws(EngineError) -> Outcome? {
    if let refusal = call.refusal { return refused(call, refusal) }
    do throws(EngineError) {
      switch try call.message.run(call) {
      case .message(let answer): return outcome(call.encoded(answer))
      case .provisional(let answer, let milliseconds):
        return .reply(.array([.integer(milliseconds), .bulk(call.encoded(answer))]))
      case .none: return .reply(.nothing)
      case .isChanging: return nil
      case .waiting(let wait): return self.wait(wait, for: call)
      }
    } catch {
      // What ends a statement from outside is not the broker's to say.
      if error.category == .interrupted { throw error }
      return refused(call, error)
    }
  }

  private func outcome(_ bytes: [UInt8]) -> Outcome { .reply(.bulk(bytes)) }

  /// What a refused message asked about stands in the answer, which has the same names for it.
  private func refused(_ call: DriverCall, _ error: EngineError) -> Outcome {
    if ProduceMessages.isSilent(call) { return .reply(.nothing) }
    let isFirst = call.message.number == ClusterMessages.apiVersionsNumber
    return outcome(
      call.encoded(isFirst ? ClusterMessages.versions : call.request.value, error: error))
  }

  private func wait(_ wait: DriverWait, for call: DriverCall) -> Outcome {
    if let answer = wait.attempt() { return outcome(call.encoded(answer)) }
    engine.waits.append(
      PollWait(
        self, deadline: nil, ending: .reply(.nothing), cancel: wait.cancel,
        attempt: { () throws(EngineError) in
          wait.attempt().map { .reply(.bulk(call.encoded($0))) }
        }))
    return .blocked(waitsFor: nil)
  }
}

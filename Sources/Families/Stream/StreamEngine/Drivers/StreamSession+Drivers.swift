import EngineAPI

/// Handles requests from Kafka clients.
extension StreamSession {
  /// Responds to a read-only request.
  func peek(request: any Request) throws(EngineError) -> Outcome? {
    guard let request = request as? KafkaRequest, request.message.isUsuallyReadOnly else {
      return nil
    }
    return try respond(DriverCall(session: self, sent: request, isStatement: false))
  }

  /// Executes a request.
  /// - Returns: the encoded response, preceded by a time in milliseconds if it may wait that long
  ///   for more data; `.nothing` if the client expects no response; nil if a peek cannot serve the
  ///   request because it changes state.
  func respond(_ call: DriverCall) throws(EngineError) -> Outcome? {
    guard call.sent.hasKnownVersion else { return call.sent.unsupportedVersionResponse }
    do throws(EngineError) {
      var routed: DriverResponse?
      if let gateway = engine.broker.gateway {
        gateway.refresh()
        routed = try ReplicationMessages.intercept(call)
      }
      let response = if let routed { routed } else { try call.sent.message.run(call) }
      switch response {
      case .message(let response): return outcome(call.sent.encoded(response))
      case .provisional(let response, let milliseconds):
        return .reply(.array([.integer(milliseconds), .bulk(call.sent.encoded(response))]))
      case .none: return .reply(.nothing)
      case .disconnect: return KafkaRequest.disconnect
      case .needsStatement: return nil
      case .waiting(let wait): return self.wait(wait, for: call)
      }
    } catch {
      // An interrupt is not a broker error, so it does not become a Kafka error response.
      if error.category == .interrupted { throw error }
      return call.sent.errorResponse(error)
    }
  }

  private func outcome(_ bytes: [UInt8]) -> Outcome { .reply(.bulk(bytes)) }

  private func wait(_ wait: DriverWait, for call: DriverCall) -> Outcome {
    if let response = wait.attempt() { return outcome(call.sent.encoded(response)) }
    engine.waits.append(
      PollWait(
        self, deadline: nil, timeoutOutcome: .reply(.nothing), cancel: wait.cancel,
        attempt: { () throws(EngineError) in
          wait.attempt().map { .reply(.bulk(call.sent.encoded($0))) }
        }))
    return .blocked(waitsFor: nil)
  }
}

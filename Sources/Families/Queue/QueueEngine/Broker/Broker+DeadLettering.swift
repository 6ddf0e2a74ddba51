import EngineAPI

/// Publishing of dead letters.
extension Broker {
  /// Dead-letters a message if its queue has a dead-letter exchange. It is published after the
  /// current change is complete.
  func deadLetter(_ message: Message, _ reason: DeadLetter.Reason, from queue: Queue) {
    guard deadLetters.add(message, reason, from: queue, trace: &trace) else { return }
    queue.traffic.note(.deadLettered, at: clock.now)
  }

  /// Publishes the pending dead letters, including any that they cause.
  func publishDeadLetters() throws(EngineError) {
    while let letter = deadLetters.popFirst() {
      try publish(letter)
      if !deadLetters.isEmpty { try pollBudget() }
    }
  }

  /// Publishes the pending dead letters of a statement that has failed or was interrupted. They
  /// have left their queues, so dropping them would lose them. Only a runaway chain is cut off.
  func drainDeadLetters() throws(EngineError) {
    var limit = DeadLetterBacklog.ChainLimit()
    while let letter = deadLetters.popFirst() {
      if limit.admits(letter) { try publish(letter) }
    }
  }

  private func publish(_ letter: DeadLetter) throws(EngineError) {
    deadLetters.beginPublishing()
    defer { deadLetters.endPublishing() }
    let message = letter.republished(at: clock.now / 1000)
    lastPublication.note(
      .init(original: letter.message, message: message, death: (letter.queue, letter.reason)))
    var route = route(message, from: letter.exchange, in: letter.host)
    if letter.reason != .rejected {
      route.queues.removeAll { DeadLetter.isCycle(message, to: $0) }
    }
    _ = try deliver(message, by: route, in: letter.host)
  }
}

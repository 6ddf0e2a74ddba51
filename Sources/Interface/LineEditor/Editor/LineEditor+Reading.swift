import CEdit
import POSIX

/// Supplies input characters to libedit.
extension LineEditor {
  /// How long to wait for the rest of an escape sequence.
  static let sequenceTimeoutMilliseconds = 50

  /// The `EL_GETCFN` callback.
  /// - Returns: 1 with a character, 0 at the end of the input.
  func supply(_ character: UnsafeMutablePointer<wchar_t>?) -> Int32 {
    recordCommand()
    guard editing.outcome == nil, let scalar = nextScalar() else { return 0 }
    character?.pointee = wchar_t(scalar.value)
    return 1
  }

  /// Updates the fold and the undo log after a command has changed the buffer.
  private func recordCommand() {
    var now = buffer
    guard now != editing.lastSeen else { return }
    if let fold = editing.fold {
      let cursor = now.cursor
      editing.fold = fold.adjusted(from: editing.lastSeen, to: &now)
      if now.cursor != cursor { setBuffer(now) }
    }
    editing.undo.record(now)
    editing.lastSeen = now
  }

  private func nextScalar() -> Unicode.Scalar? {
    // Resend the private key if libedit consumed it as part of a key sequence, but only once,
    // because a libedit command that reads characters would consume it forever.
    if editing.pending != nil {
      if !editing.hasResentPrivateKey {
        editing.hasResentPrivateKey = true
        return Self.privateKey
      }
      editing.pending = nil
    }
    var isComplete = false
    while true {
      if let event = decoder.next(isComplete: isComplete) {
        isComplete = false
        if let scalar = deliver(event) { return scalar }
        continue
      }
      switch awaitInput() {
      case .input: isComplete = false
      case .timeout: isComplete = true
      case .end: return nil
      case .command(let command): return enter(command, isSilent: false)
      }
    }
  }

  private enum WaitResult {
    case input, timeout, end
    case command(String)
  }

  /// Repaints, and then waits for input while running idle work.
  private func awaitInput() -> WaitResult {
    if !decoder.isPartial, TerminalDevice.wait(for: input, milliseconds: 0) != .input { paint() }
    while true {
      let isInSequence = decoder.isPartial && !decoder.isInPaste
      let delay = editing.idle?.delayMilliseconds().map { max(0, $0) }
      let limit = isInSequence ? Self.sequenceTimeoutMilliseconds : decoder.isInPaste ? nil : delay
      switch TerminalDevice.wait(for: input, milliseconds: limit) {
      case .input:
        let bytes = TerminalDevice.read(input)
        guard !bytes.isEmpty else { return .end }
        decoder.feed(bytes)
        return .input
      case .signal:
        handleSignals()
        guard isInterrupted() else {
          showIdleLines()
          continue
        }
        paintFinal(mark: "^C")
        editing.outcome = .interrupted
        return .end
      case .timeout:
        if isInSequence { return .timeout }
        showIdleLines()
        if editing.search == nil, let command = editing.idle?.command() { return .command(command) }
      }
    }
  }

  /// Routes an event to libedit as a character, or to the active history search.
  private func deliver(_ event: InputDecoder.Event) -> Unicode.Scalar? {
    if editing.isLiteralNext, case .scalar(let scalar) = event {
      editing.isLiteralNext = false
      return postpone(.insertion(String(Character(scalar))))
    }
    if editing.search == nil, let taken = offer(event) { return taken }
    if editing.search != nil { return continueSearch(event) }
    editing.beginKey()
    if let taken = chooseSuggestion(with: event) { return taken }
    switch event {
    case .screen: return nil
    case .scalar(let scalar): return scalar
    case .command(let command): return postpone(.command(command))
    case .paste(let text): return postpone(.paste(text))
    }
  }

  /// Stores an action to perform when libedit calls back, and returns the private key.
  func postpone(_ pending: EditState.Pending) -> Unicode.Scalar {
    editing.pending = pending
    editing.hasResentPrivateKey = false
    return Self.privateKey
  }

  private func handleSignals() {
    TerminalSignals.acknowledge()
    let continuations = TerminalSignals.continuationCount
    if continuations != seenContinuationCount {
      seenContinuationCount = continuations
      resume()
    }
    let resizes = TerminalSignals.resizeCount
    if resizes != seenResizeCount {
      seenResizeCount = resizes
      // libedit is not notified until the next statement. Its output is discarded anyway, and
      // shrinking its screen buffer now could leave its cursor out of bounds and crash.
      painter.resize(toWidth: size.columns)
      paint()
    }
  }

  /// Reinitializes the terminal after the process was stopped and other programs have used it.
  func resume() {
    cedit_prepare_terminal(editLine, 0)
    cedit_prepare_terminal(editLine, 1)
    setBracketedPaste(true)
    painter.invalidate()
    paint()
  }

  private func showIdleLines() {
    guard let lines = editing.idle?.lines(), !lines.isEmpty else { return }
    let text = lines.map { $0 + "\r\n" }.joined()
    write(painter.erase() + Array(text.utf8))
    paint()
  }
}

import EngineAPI

/// Blocked commands, which are served when a key becomes ready or end when they time out.
extension KeyValueEngine {
  /// Retries the commands blocked on ready keys, in FIFO order. They may make other keys ready, so
  /// this repeats until no key is ready.
  func serveWaits() throws(EngineError) {
    // An interrupt of the running command is not meant for other clients.
    let wasDeferred = environment.interrupt.setDeferred(true)
    defer { environment.interrupt.setDeferred(wasDeferred) }
    while keyspace.waits.hasReadyKeys {
      for key in keyspace.waits.takeReadyKeys() {
        for wait in keyspace.waits.waits(on: key) where wait.session.wait != nil {
          try retry(wait, on: key)
        }
      }
    }
  }

  /// Retries a blocked command. If it still cannot be served, it keeps its position in the queue.
  private func retry(_ wait: Wait, on key: DatabaseKey) throws(EngineError) {
    let session = wait.session
    let words = session.splitter.copy(wait.words)
    guard let index = CommandTable.shared.index(of: words[0]) else { return }
    let previousDatabase = session.databaseIndex
    session.databaseIndex = wait.databaseIndex
    defer { session.databaseIndex = previousDatabase }
    session.retriedKey = key.key
    defer { session.retriedKey = nil }
    // A client gets its reply before the invalidations that its own command causes.
    var pushes: [EngineEvent] = []
    defer { for case .pushed(let push, let name) in pushes { events.append(push, to: name) } }
    let result: Result<Outcome, EngineError>
    do throws(EngineError) {
      let earlier = session.tracking == nil ? nil : exchange(&events, with: EventQueue())
      defer {
        if let earlier { (pushes, events) = (events.take(), earlier) }
      }
      let reply = try perform(CommandTable.shared.commands[index], index, words, for: session)
      if session.isStillBlocked {
        session.isStillBlocked = false
        return
      }
      result = .success(.reply(session.adaptedToProtocol(reply)))
    } catch {
      result = .failure(error)
    }
    keyspace.waits.remove(session)
    finish(session, result)
  }

  /// Completes the blocked commands whose timeouts have expired.
  func endDueWaits(now: Int64) {
    for wait in keyspace.waits.due(now: now) {
      if wait.isPostponed {
        resume(wait)
        continue
      }
      let session = wait.session
      keyspace.waits.remove(session)
      finish(session, .success(.reply(session.adaptedToProtocol(wait.timeoutReply))))
    }
  }
}

extension Call {
  /// Blocks the session until one of the keys becomes ready or the timeout expires.
  ///
  /// Inside a transaction or during log replay, the command never blocks and returns `timeoutReply`
  /// immediately. A blocked command that is being retried stays blocked.
  /// - Parameter timeoutMilliseconds: 0 waits forever.
  func block(
    on keys: [Word], timeoutMilliseconds: Int64, timeoutReply: Reply
  ) -> Reply {
    if client.retriedKey != nil {
      client.isStillBlocked = true
      return .null
    }
    guard !client.isExecutingTransaction, !keyspace.isReplaying else { return timeoutReply }
    let wait = Wait(
      session: client, words: words.map(\.copied), databaseIndex: client.databaseIndex,
      keys: keys.map(\.copied),
      deadline: timeoutMilliseconds > 0 ? now + min(timeoutMilliseconds, .max - now) : nil,
      timeoutReply: timeoutReply)
    client.wait = wait
    keyspace.waits.add(wait)
    return .null
  }

  /// Whether a blocking command examines its keys. A retry does so only if the key that became
  /// ready has the command's type, and then examines all keys in order, like the first attempt.
  func mayServe(where hasType: (Entry) -> Bool) -> Bool {
    guard let ready = client.retriedKey else { return true }
    return withWord(ready) { findForWriting($0) }.map(hasType) ?? false
  }

  /// Parses a blocking command's timeout, given in decimal seconds. 0 means no timeout.
  func timeoutMilliseconds(at index: Int) throws(EngineError) -> Int64 {
    guard let seconds = NumberText.double(words[index]) else { throw .timeoutNotFloat }
    guard seconds >= 0 else { throw .timeoutNegative }
    guard seconds * 1000 < 0x1p63 else { throw .reply("ERR timeout is out of range") }
    return Int64((seconds * 1000).rounded(.up))
  }
}

import EngineAPI

/// CLIENT KILL, PAUSE and REPLY.
extension ClientCommand {
  /// CLIENT KILL. A killed session that is used again behaves like a new connection, as when
  /// redis-cli reconnects.
  static func kill(_ call: Call) throws(EngineError) -> Reply {
    guard call.count >= 3 else { throw .wrongArgumentCount("client|kill") }
    let engine = call.client.engine
    guard call.count > 3 else {
      guard let session = engine.sessions.first(where: { address(of: $0) == call[2].text }) else {
        throw .reply("ERR No such client", .reference)
      }
      engine.restart(session)
      return .ok
    }
    let filter = try filter(call, from: 2)
    let found = engine.sessions.filter {
      filter.matches($0) && !(filter.skipsCaller && $0 === call.client)
    }
    for session in found { engine.restart(session) }
    return .integer(Int64(found.count))
  }

  static func address(of session: KeyValueSession) -> String { "session:\(session.name)" }

  /// Selects the sessions that CLIENT KILL or CLIENT LIST applies to.
  struct Filter {
    var ids: Set<Int64>?
    var type: String?
    var address: String?
    var skipsCaller = true

    func matches(_ session: KeyValueSession) -> Bool {
      if let ids, !ids.contains(session.id) { return false }
      if let address, address != ClientCommand.address(of: session) { return false }
      switch type {
      case nil: return true
      case "normal": return session.subscriptionCount == 0
      case "pubsub": return session.subscriptionCount > 0
      default: return false
      }
    }
  }

  private static func filter(_ call: Call, from start: Int) throws(EngineError) -> Filter {
    var filter = Filter()
    guard (call.count - start) % 2 == 0 else { throw .syntax }
    for index in stride(from: start, to: call.count, by: 2) {
      let value = call[index + 1]
      switch call[index].text.lowercased() {
      case "id":
        guard let id = value.integer, id > 0 else {
          throw .reply("ERR client-id should be greater than 0")
        }
        filter.ids = [id]
      case "type": filter.type = try clientType(value)
      case "addr", "laddr": filter.address = value.text
      case "user":
        guard value.text == "default" else {
          throw .reply("ERR No such user '\(value.text)'", .reference)
        }
      case "skipme":
        guard value.isWord("yes") || value.isWord("no") else { throw .syntax }
        filter.skipsCaller = value.isWord("yes")
      default: throw .syntax
      }
    }
    return filter
  }

  static func clientType(_ word: Word) throws(EngineError) -> String {
    let type = word.text.lowercased()
    guard ["normal", "master", "replica", "slave", "pubsub"].contains(type) else {
      throw .reply("ERR Unknown client type '\(word.text)'")
    }
    return type
  }

  /// CLIENT LIST [TYPE type] [ID id …]
  static func listed(_ call: Call) throws(EngineError) -> [KeyValueSession] {
    var filter = Filter()
    if call.count == 4, call.isWord(2, "type") {
      filter.type = try clientType(call[3])
    } else if call.count >= 4, call.isWord(2, "id") {
      var ids: Set<Int64> = []
      for word in call.words(from: 3) {
        guard let id = word.integer, id > 0 else { throw .reply("ERR Invalid client ID") }
        ids.insert(id)
      }
      filter.ids = ids
    } else if call.count != 2 {
      throw .syntax
    }
    return call.client.engine.sessions.filter(filter.matches)
  }

  /// CLIENT PAUSE milliseconds [WRITE | ALL]
  static func pause(_ call: Call) throws(EngineError) -> Reply {
    guard call.count == 3 || call.count == 4 else { throw .wrongArgumentCount("client|pause") }
    let isWritesOnly = call.count == 4 && call.isWord(3, "write")
    guard call.count == 3 || isWritesOnly || call.isWord(3, "all") else { throw .syntax }
    guard let time = call[2].integer else {
      throw .reply("ERR timeout is not an integer or out of range")
    }
    guard time >= 0, time < .max / 2 else { throw .timeoutNegative }
    // A second pause can neither shorten nor relax the first.
    let active = call.client.engine.pause.flatMap { $0.end > call.now ? $0 : nil }
    call.client.engine.pause = Pause(
      end: max(call.now + time, active?.end ?? .min),
      isWritesOnly: isWritesOnly && active?.isWritesOnly != false)
    return .ok
  }

  /// CLIENT RESTORE-PAUSE unix-time-milliseconds WRITE | ALL, which is Loupe's own. A new cluster
  /// ignores it.
  static func restorePause(_ call: Call) throws(EngineError) -> Reply {
    guard call.count == 4, let end = call[2].integer, end >= 0, end < Int64.max / 4 * 3 else {
      throw .syntax
    }
    if call.client.engine.isStandalone {
      call.client.engine.restoredPause = Pause(end: end, isWritesOnly: call.isWord(3, "write"))
    }
    return .ok
  }

  /// CLIENT REPLY ON | OFF | SKIP
  static func reply(_ call: Call) throws(EngineError) -> Reply {
    guard call.count == 3 else { throw .wrongArgumentCount("client|reply") }
    let session = call.client
    switch call[2].text.lowercased() {
    case "on": session.replyMode = .none
    case "off": session.replyMode = .all
    case "skip": if session.replyMode != .all { session.replyMode = .thisAndNext }
    default: throw .syntax
    }
    return .ok
  }
}

/// An active CLIENT PAUSE. Commands are postponed until it ends.
struct Pause: Equatable {
  /// When the pause ends, as a Unix time in milliseconds.
  var end: Int64
  var isWritesOnly: Bool
}

/// The replies that CLIENT REPLY suppresses.
enum ReplySuppression {
  case none, all, thisAndNext, next
}

extension KeyValueSession {
  /// Whether to suppress the current reply. Also advances the state of CLIENT REPLY SKIP.
  func shouldSuppressReply() -> Bool {
    switch replyMode {
    case .none: return false
    case .all: return true
    case .thisAndNext: replyMode = .next
    case .next: replyMode = .none
    }
    return true
  }
}

extension KeyValueEngine {
  /// The statement that restores an active pause.
  var pauseStatements: [String] {
    guard let pause = restoredPause ?? pause, environment.time.nowMilliseconds < pause.end else {
      return []
    }
    return ["CLIENT RESTORE-PAUSE \(pause.end) \(pause.isWritesOnly ? "WRITE" : "ALL")"]
  }

  /// Whether a command has to wait until the pause is over.
  func isPaused(_ words: Words, for session: KeyValueSession) -> Bool {
    guard let pause, !session.ignoresPause else { return false }
    guard environment.time.nowMilliseconds < pause.end else {
      self.pause = nil
      return false
    }
    guard let command = CommandTable.shared.command(words[0]) else { return false }
    // Redis postpones this command too, so there nothing can end a pause of all commands early.
    if command.name == "client", words.count > 1, words[1].isWord("unpause") { return false }
    if let queued = session.queuedCommands {
      guard command.name == "exec" else { return false }
      var splitter = WordSplitter()
      defer { splitter.destroy() }
      return !pause.isWritesOnly || queued.contains { mayWrite(splitter.copy($0)) }
    }
    return command.accepts(wordCount: words.count) && (!pause.isWritesOnly || mayWrite(words))
  }

  /// - Parameter words: a command with a valid number of arguments.
  private func mayWrite(_ words: Words) -> Bool {
    guard let command = CommandTable.shared.command(words[0]) else { return false }
    let flags: ScriptFlags?
    switch command.name {
    case "eval_ro", "evalsha_ro", "fcall_ro": return false
    case "eval": flags = (try? Script(words[1]))?.flags
    case "evalsha": flags = scripts[words[1].text.lowercased()]?.flags
    case "fcall": flags = (try? function(named: words[1].text))?.flags
    case "function":
      return ["load", "delete", "flush", "restore"].contains(words[1].text.lowercased())
    default: return command.flags.contains(.write) || command.isReplicated
    }
    return flags?.contains(.noWrites) != true
  }

  func postpone(_ words: Words, for session: KeyValueSession) {
    let wait = Wait(
      session: session, words: words.map(\.copied), databaseIndex: session.databaseIndex, keys: [],
      deadline: pause?.end, timeoutReply: .null, isPostponed: true)
    session.lastTrace.begin()
    session.wait = wait
    keyspace.waits.add(wait)
  }

  /// Runs a command that CLIENT PAUSE postponed.
  func resume(_ wait: Wait) {
    let session = wait.session
    keyspace.waits.remove(session)
    var splitter = WordSplitter()
    defer { splitter.destroy() }
    do throws(EngineError) {
      let outcome = try execute(splitter.copy(wait.words), for: session)
      // If the command blocks again, that wait sends the reply.
      if case .blocked = outcome { return }
      finish(session, .success(outcome))
    } catch {
      finish(session, .failure(error))
    }
  }

  /// Resets a session to the state of a new connection.
  func restart(_ session: KeyValueSession) {
    if session.wait != nil {
      keyspace.waits.remove(session)
      let error = EngineError.reply("ERR the connection was closed by CLIENT KILL", .interrupted)
      finish(session, .failure(error.because(.clientKilled)))
    }
    reset(session)
    session.library = ("", "")
    renumber(session)
    // A network client must see its connection close, or it would continue without its WATCH.
    if session.isNetworkClient {
      events.append(
        .reply(.error("ERR the connection was closed by CLIENT KILL")), to: session.name)
    }
  }

  /// Discards the session's transaction, subscriptions and other state, and selects database 0.
  func reset(_ session: KeyValueSession) {
    session.endTransaction()
    keyspace.publications.unsubscribeAll(session)
    ClientCommand.stopTracking(session)
    session.databaseIndex = 0
    session.protocolVersion = 2
    session.clientName = []
    session.replyMode = .none
    session.touchesKeys = true
    (session.isAsking, session.readsFromReplica) = (false, false)
    session.isMonitoring = false
  }
}

import EngineAPI
import Storage

/// RabbitMQ's broker: commands of sessions, the time, and the disk act on a ``Broker``.
///
///     session ─► execute ─► command ─► Broker ─► errands ─► journal ─► answer
///                                         └────► events (deliveries, returns, cancellations)
final class QueueEngine: Engine {
  let environment: Environment
  private(set) var broker: Broker
  private(set) var recoveryReport: RecoverySnapshot
  /// Why the last checkpoint was not written; nil if it was.
  private(set) var checkpointFailure: StorageError?

  init(_ environment: Environment) throws(EngineError) {
    self.environment = environment
    (broker, recoveryReport) = try Broker.opened(environment)
  }

  /// A restart has discarded publishes whose confirms were waiting for a group sync.
  var hasLostConfirms = false

  var events: EventQueue {
    get { broker.events }
    set { broker.events = newValue }
  }

  func openSession(named name: String) -> any Session {
    broker.sessions.add(name)
    return QueueSession(name: name, engine: self)
  }

  /// Runs one command.
  /// - Parameter attachment: what stands behind its line: a file.
  func execute(_ words: [[UInt8]], attachment: [UInt8], for session: QueueSession)
    throws(EngineError) -> Outcome
  {
    guard let first = words.first else { return .tag("", notices: []) }
    return try runStep(words, for: session) { () throws(EngineError) in
      try run(first, words, attachment, session)
    }
  }

  /// Runs a command with the dead-lettering that follows from it, and logs both as one record.
  /// - Parameter words: the command, for `\why`.
  func runStep(
    _ words: [[UInt8]], for session: QueueSession, _ command: () throws(EngineError) -> Outcome
  ) throws(EngineError) -> Outcome {
    session.lastRequest = nil
    broker.now = max(broker.now, environment.time.nowMilliseconds)
    (broker.trace, broker.needsMajority) = (Trace(), false)
    do throws(EngineError) {
      let outcome = try command()
      try broker.runErrands()
      try commit()
      broker.trace.finish(words, broker.wal)
      (session.lastTrace, session.lastRefusal) = (broker.trace, nil)
      return outcome
    } catch {
      try handle(error, session)
      throw error
    }
  }

  private func run(
    _ first: [UInt8], _ words: [[UInt8]], _ attachment: [UInt8], _ session: QueueSession
  ) throws(EngineError) -> Outcome {
    if let call = try Call(words) { return try session.perform(call) }
    let name = String(decoding: first, as: UTF8.self)
    if name == TransientState.command {
      return try TransientState.resume(words.dropFirst().first ?? [], broker)
    }
    if name == SessionDirectory.remoteCommand {
      broker.sessions.markRemote(session.name)
      return .tag("", notices: [])
    }
    if name == ManagementRequest.command {
      return try ManagementAPI.run(try ManagementRequest(words: words), self)
    }
    guard let (tool, arguments) = ToolLine.find(words) else { throw QueueManual.unknown(name) }
    switch tool {
    case AdminTool.name: return try AdminTool.run(arguments, session)
    case ControlTool.queuesToolName:
      return try ControlTool.run(arguments, attachment, session, as: tool)
    case "rabbitmq-plugins": return try ControlTool.runPluginsTool(arguments)
    default: return try ControlTool.run(arguments, attachment, session)
    }
  }

  /// An error of the broker closes the channel or the connection, as the protocol has it. What the
  /// command did before stays.
  private func handle(_ error: EngineError, _ session: QueueSession) throws(EngineError) {
    if error.category == .device || error.category == .corruption { return restart() }
    (session.lastTrace, session.lastRefusal) = (nil, nil)
    // Where nobody may log in there is nothing to close.
    if let channel = try? broker.channel(of: session.name) {
      session.lastRefusal = RefusalSnapshot(error, channel)
      // Nobody is logged in here any more than before.
      let isNobodys = channel.connection.user.name.isEmpty
      switch isNobodys ? .connection : error.scope {
      case .channel: try broker.close(channel)
      case .connection: try broker.close(channel.connection)
      case nil: break
      }
    }
    try broker.finishErrands()
    try commit()
  }

  /// Ends the record of what was done.
  func commit() throws(EngineError) {
    do throws(StorageError) {
      try broker.wal.commit(at: broker.now)
    } catch { throw error.engineError }
    if let log = broker.wal.log, log.isCheckpointDue {
      // What was done is in the journal already: a checkpoint that fails is no failure of it.
      do throws(StorageError) {
        try broker.writeCheckpoint()
        checkpointFailure = nil
      } catch {
        checkpointFailure = error
        log.postponeCheckpoint()
      }
    }
  }

  /// The disk has refused something, so nobody knows what it holds. The broker goes down and comes
  /// up again over what is there, as RabbitMQ's node does: connections and transient messages are
  /// gone.
  func restart() {
    if let cluster = broker.cluster {
      cluster.output.hasFailed = true
      return
    }
    if broker.wal.owesSync { hasLostConfirms = true }
    do throws(StorageError) { try broker.wal.log?.rollBackAfterError() } catch {
      // Reading it tells more.
    }
    var events = broker.events
    let sessions = broker.sessions
    let closure = Broker.forcedClosure("a disk write failed, and the broker restarted")
    for connection in broker.sortedConnections {
      let names =
        sessions.isRemote(connection.name)
        ? [connection.name] : connection.sortedChannels.filter(\.isOpen).map(\.session)
      for name in names { events.append(.record(Record(closure)), to: name) }
    }
    do throws(EngineError) {
      (broker, recoveryReport) = try Broker.opened(environment)
    } catch {
      // As long as the disk can't be read, every command fails where it wants to write.
    }
    (broker.events, broker.sessions) = (events, sessions)
    broker.changeCount += 1
  }

  func close(_ session: QueueSession) {
    do throws(EngineError) {
      try broker.endSession(session.name)
      try broker.finishErrands()
      try commit()
    } catch { restart() }
  }
}

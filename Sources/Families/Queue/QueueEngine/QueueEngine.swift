import EngineAPI
import Storage

/// The RabbitMQ engine. It drives a ``Broker`` with session commands, timers and disk events.
///
///     session ─► execute ─► command ─► Broker ─► dead-lettering ─► journal ─► reply
///                                         └────► events (deliveries, returns, cancellations)
final class QueueEngine: Engine {
  let environment: Environment
  private(set) var broker: Broker
  private(set) var recoveryReport: RecoveryViewModel
  /// The error of the last checkpoint, or nil if it succeeded.
  private(set) var checkpointFailure: StorageError?

  init(_ environment: Environment) throws(EngineError) {
    self.environment = environment
    (broker, recoveryReport) = try BrokerRecovery.open(environment)
  }

  /// Whether a restart discarded publishes whose confirms were waiting for a group sync.
  var hasLostConfirms = false

  var events: EventQueue {
    get { broker.outbox.events }
    set { broker.outbox.events = newValue }
  }

  func openSession(named name: String) -> any Session {
    broker.connections.sessions.add(name)
    return QueueSession(name: name, engine: self)
  }

  /// Runs one command.
  /// - Parameter attachment: the contents of a file attached to the command.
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
    broker.clock.advance(to: environment.time.nowMilliseconds)
    (broker.trace, broker.wal.needsMajority) = (Trace(), false)
    do throws(EngineError) {
      let outcome = try command()
      try broker.publishDeadLetters()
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
    if let call = try Call(words) {
      do throws(EngineError) { return try session.perform(call) } catch {
        // `peek` is not an AMQP method, so its failure leaves the channel open.
        var error = error
        if call.command.name == "peek", error.scope == .channel { error.scope = nil }
        throw error
      }
    }
    let name = String(decoding: first, as: UTF8.self)
    if name == TransientState.command {
      return try TransientState.resume(words.dropFirst().first ?? [], broker)
    }
    if name == SessionDirectory.remoteCommand {
      broker.connections.sessions.markRemote(session.name)
      return .tag("", notices: [])
    }
    if name == ManagementRequest.command {
      return try ManagementAPI.run(try ManagementRequest(words: words), self)
    }
    guard let (tool, arguments) = ToolLine.find(words) else {
      let isProgram = name.hasPrefix("rabbitmq-")
      throw (isProgram ? MissingFeatures.refusal(ofCommand: name) : nil)
        ?? QueueManual.unknown(name)
    }
    switch tool {
    case AdminTool.name: return try AdminTool.run(arguments, session)
    case ControlTool.queuesToolName:
      return try ControlTool.run(arguments, attachment, session, as: tool)
    case "rabbitmq-plugins": return try ControlTool.runPluginsTool(arguments)
    default: return try ControlTool.run(arguments, attachment, session)
    }
  }

  /// Closes the channel or the connection after a broker error, as AMQP requires. The command's
  /// earlier effects are not rolled back.
  private func handle(_ error: EngineError, _ session: QueueSession) throws(EngineError) {
    if error.category == .device || error.category == .corruption { return restart() }
    (session.lastTrace, session.lastRefusal) = (nil, nil)
    // If the session cannot log in, it has no channel to close.
    if let channel = try? broker.channel(of: session.name) {
      session.lastRefusal = RefusalViewModel(error, channel)
      // A connection without a user is closed entirely, so that it stays unauthenticated.
      let isUnauthenticated = channel.connection.user.name.isEmpty
      switch isUnauthenticated ? .connection : error.scope {
      case .channel: try broker.close(channel)
      case .connection: try broker.close(channel.connection)
      case nil: break
      }
    }
    try broker.drainDeadLetters()
    try commit()
  }

  /// Commits the command's journal record, and writes a checkpoint if one is due.
  func commit() throws(EngineError) {
    do throws(StorageError) {
      try broker.wal.commit(at: broker.clock.now)
    } catch { throw error.engineError }
    if let log = broker.wal.log, log.isCheckpointDue {
      // The command is already in the journal, so a failed checkpoint does not fail it.
      do throws(StorageError) {
        try CheckpointWriter(broker).write()
        checkpointFailure = nil
      } catch {
        checkpointFailure = error
        log.postponeCheckpoint()
      }
    }
  }

  /// Restarts the broker after a disk error, which leaves the disk's contents unknown. As in
  /// RabbitMQ, the broker recovers from disk, and connections and transient messages are lost.
  func restart() {
    if let cluster = broker.cluster {
      cluster.output.hasFailed = true
      return
    }
    if broker.wal.hasPendingSync { hasLostConfirms = true }
    do throws(StorageError) { try broker.wal.log?.rollBackAfterError() } catch {
      // Ignore the error: the recovery below reads the actual state of the disk.
    }
    var outbox = broker.outbox
    let (sessions, recorder) = (broker.connections.sessions, broker.itemRecorder)
    let reason = "a disk write failed, and the broker restarted"
    for connection in broker.connections.sorted {
      let names =
        sessions.isRemote(connection.name)
        ? [connection.name] : connection.sortedChannels.filter(\.isOpen).map(\.session)
      for name in names { outbox.forceClose(name, reason: reason) }
    }
    do throws(EngineError) {
      (broker, recoveryReport) = try BrokerRecovery.open(environment)
    } catch {
      // While the disk is unreadable, every command that writes fails.
    }
    (broker.outbox, broker.connections.sessions) = (outbox, sessions)
    broker.itemRecorder = recorder
    recorder?.noteUnrecordedWrites()
    broker.changeCount += 1
  }

  func close(_ session: QueueSession) {
    do throws(EngineError) {
      try broker.endSession(session.name)
      try broker.drainDeadLetters()
      try commit()
    } catch { restart() }
  }
}

import EngineAPI
import Storage

/// One client of the broker: a producer, and a consumer in any number of groups.
final class StreamSession: Session {
  let name: String
  unowned let engine: StreamEngine
  /// The client settings changed by `set`.
  var configuration = Configuration()
  var producer = Producer()
  /// The session's consumers, keyed by group.
  var consumers: NameTable<Consumer> = [:]
  /// The default group for `poll` and `commit`.
  var currentGroup: String?
  var follower: Follower?
  /// A trace of the last statement, for `\why`.
  var path: StatementPath?
  /// The replication that the last statement requires from a cluster.
  var replicationRequirement: ReplicationRequirement?
  var replicaNodes = ReplicaNodes.single
  var recordCountFromOtherBrokers = 0
  /// The cluster broker that the session is connected to; nil if there is none.
  var node: Int?
  var isDriver = false
  /// The brokers on the client's side of a partition; nil if it reaches all.
  var reachedBrokers: [Int]?
  var effects = StatementEffects()
  /// Whether the producer's last transaction has committed.
  var hasCommitted = false

  var transactionStatus: TransactionStatus {
    TransactionStatus(isOpen: producer.isInTransaction, abort: hasCommitted ? nil : .rollback)
  }

  init(name: String, engine: StreamEngine) {
    self.name = name
    self.engine = engine
  }

  var isWaiting: Bool { engine.waits.contains { $0.session === self } }

  func extent(of text: Span<UInt8>, isAtEnd: Bool) -> StatementExtent {
    text.withUnsafeBufferPointer { StatementScanner.extent(of: Array($0), isAtEnd: isAtEnd) }
  }

  func execute(_ statement: Span<UInt8>, parameters: Parameters) throws(EngineError) -> Outcome {
    let text = StatementScanner.body(of: statement.withUnsafeBufferPointer { Array($0) })
    guard !text.isEmpty else { return .tag("", notices: []) }
    let previous = path
    return try finishing { () throws(EngineError) in
      if let outcome = try follow(text, previous: previous) { return outcome }
      if StatementScanner.isQuery(text) { return try engine.queries.execute(text, in: self) }
      if let line = try KafkaCLILine(text) { return try line.run(in: self) }
      return try run(try WordSplitter.words(of: text), text: text)
    }
  }

  func execute(words: [[UInt8]]) throws(EngineError) -> Outcome {
    if let request = try KafkaRequest(storedWords: words) { return try execute(request: request) }
    return try finishing { () throws(EngineError) in try run(words.map { Word(bytes: $0) }) }
  }

  func execute(request: any Request) throws(EngineError) -> Outcome {
    guard let request = request as? KafkaRequest else {
      return try execute(words: request.storedWords)
    }
    return try finishing { () throws(EngineError) in
      try respond(DriverCall(session: self, sent: request, isStatement: true)) ?? .reply(.nothing)
    }
  }

  /// Runs a command.
  /// - Parameter text: the statement as typed; empty if it was passed as words.
  func run(_ words: [Word], text: [UInt8] = []) throws(EngineError) -> Outcome {
    let call = try call(words, text: text)
    try call.checkCoordinator()
    return try call.command.run(call)
  }

  /// Looks up the command that `words` start with, and parses its arguments.
  func call(_ words: [Word], text: [UInt8]) throws(EngineError) -> Call {
    guard let (command, wordCount) = CommandTable.shared.find(words) else {
      throw CommandTable.shared.unknownCommandError(words)
    }
    let arguments = try Arguments(words.dropFirst(wordCount), for: command)
    guard command.wordCount.contains(arguments.count) || command.takesText else {
      let isMore = arguments.count > command.wordCount.upperBound
      let extra = isMore ? arguments[command.wordCount.upperBound]?.text ?? "" : ""
      throw .usage(
        isMore
          ? "'\(command.displayName)' does not take the argument '\(extra)'"
          : "'\(command.displayName)' needs more arguments", syntax: command.usage)
    }
    return Call(engine: engine, session: self, command: command, arguments: arguments, text: text)
  }

  private func finishing(
    _ work: () throws(EngineError) -> Outcome
  ) throws(EngineError) -> Outcome {
    guard !isWaiting else {
      throw .kafka(
        "IllegalStateException", .conflict,
        "this session is waiting for records; wait for the result or cancel the poll")
    }
    (path, replicationRequirement) = (nil, nil)
    let newest = engine.broker.log.newest.last?.lsn
    let outcome = try inCluster(work)
    if path == nil, let record = engine.broker.log.newest.last, record.lsn != newest {
      path = .logged(record)
    }
    if path == nil { path = .unlogged }
    engine.finishStatement()
    return outcome
  }

  /// Collects a statement's ``effects`` if the engine is part of a cluster. The cluster tracks a
  /// blocked statement itself, through ``isWaiting`` and the engine's events.
  private func inCluster(_ work: () throws(EngineError) -> Outcome) throws(EngineError) -> Outcome {
    guard let cluster = engine.broker.cluster else { return try work() }
    cluster.begin(self)
    defer { cluster.end(self) }
    let outcome = try work()
    if path == nil { path = .replicated(effects) }
    if case .blocked = outcome { return .tag("", notices: []) }
    return outcome
  }

  func cancelWait() {
    let cancelled = engine.waits.filter { $0.session === self }
    engine.waits.removeAll { $0.session === self }
    for wait in cancelled { wait.cancel() }
  }

  /// Closes the session like a client: sends buffered records, aborts an open transaction, and
  /// leaves its groups. Disk errors are ignored, because timeouts clean up later.
  func close() {
    cancelWait()
    do throws(EngineError) { try sendPending() } catch {}
    if producer.isInTransaction, let identity = producer.identity {
      do throws(EngineError) {
        try engine.broker.endTransaction(of: identity, isCommit: false)
      } catch {}
    }
    for consumer in consumers.sortedValues {
      do throws(EngineError) { try engine.leave(consumer) } catch {}
    }
    consumers.removeAll()
    engine.removeSession(self)
    engine.finishStatement()
  }

  func why() -> (any ViewModel)? { path.map { $0.viewModel(of: self) } }

  var promptSupport: (any PromptSupport)? { StreamPrompt(self) }

  // MARK: - Session images

  var savedState: [UInt8] { encodedState(producer, consumers.sortedValues) }

  /// The state for a broker that has recovered this broker's files. It may have lost the producer's
  /// ID, and it cannot know which consumers were evicted, so those have no member ID.
  fileprivate var portableState: [UInt8] {
    let portable = consumers.sortedValues.map { consumer -> Consumer in
      if engine.broker.groups[consumer.group]?.member(consumer.memberID) != nil { return consumer }
      let evicted = Consumer(
        group: consumer.group, memberID: "", topics: consumer.topics,
        configuration: consumer.configuration, nextCommit: consumer.nextCommit)
      evicted.paused = consumer.paused
      return evicted
    }
    return encodedState(Producer(pendingBatches: producer.pendingBatches), portable)
  }

  private func encodedState(_ producer: Producer, _ consumers: [Consumer]) -> [UInt8] {
    if configuration.isEmpty, producer == Producer(), consumers.isEmpty, follower == nil {
      return []
    }
    var output: [UInt8] = []
    configuration.encode(to: &output)
    producer.encode(to: &output)
    output.append(list: consumers) { $1.encode(to: &$0) }
    output.append(optional: currentGroup) { $0.append(text: $1) }
    follower?.encode(to: &output)
    return output
  }

  fileprivate static func settings(in savedState: [UInt8]) -> [UInt8] {
    savedState.withUnsafeBytes { bytes in
      var reader = RecordReader(bytes)
      guard let configuration = try? Configuration(&reader) else { return [] }
      var output: [UInt8] = []
      configuration.encode(to: &output)
      Producer().encode(to: &output)
      output.append(list: [Consumer]()) { $1.encode(to: &$0) }
      output.append(optional: String?.none) { $0.append(text: $1) }
      return output
    }
  }

  func restore(_ savedState: [UInt8]) throws(EngineError) {
    let result = savedState.withUnsafeBytes { bytes -> Result<Void, RecordError> in
      var reader = RecordReader(bytes)
      do throws(RecordError) {
        configuration = try Configuration(&reader)
        producer = try Producer(&reader)
        let consumers = try reader.list { (reader) throws(RecordError) in try Consumer(&reader) }
        for consumer in consumers { self.consumers[consumer.group] = consumer }
        currentGroup = try reader.optional { (reader) throws(RecordError) in try reader.text() }
        if !reader.isAtEnd { follower = try Follower(&reader) }
        return .success(try reader.finish())
      } catch { return .failure(error) }
    }
    if case .failure(let fault) = result {
      throw .usage("invalid saved session state: \(fault.reason)")
    }
  }
}

/// A session's saved state without its producer ID, buffered records and group memberships.
package func streamSettings(in savedState: [UInt8]) -> [UInt8] {
  StreamSession.settings(in: savedState)
}

/// A session's saved state for a broker that restarts, or that takes over some partitions.
package func portableStreamState(of session: any Session) -> [UInt8] {
  (session as? StreamSession)?.portableState ?? []
}

import EngineAPI
import KeyValueEngine
import Simulation
import Topologies

/// Runs one command on the ring: it reads the command's keys from R replicas, runs the command on
/// those values in the coordinator's engine, and writes the keys that changed to W replicas.
struct CommandCoordinator {
  private typealias States = [KeyAddress: KeyState]

  private static let pageKeyCountMax = 1024
  private static let scanKeyCountDefault = 10

  let command: RingCommand
  let run: StatementRun
  let ring: DynamoRing
  let cluster: RingCluster
  let resolver: ConflictResolver
  let node: KeyValueNode
  let session: any ClusterNodeSession
  let contexts: SiblingContexts

  private var time: NodeTime { cluster.members[run.coordinator].time }

  func execute() throws(EngineError) -> Outcome {
    let databases = command.scannedDatabases
    var states = States()
    if !databases.isEmpty {
      states = try readRange(from: .min, of: databases, countMin: .max).states
    } else if resolver.merging != .lastWriteWins || !command.isBlindWrite {
      states = try read(command.addresses)
    }
    do throws(EngineError) {
      try checkConflicts(in: states)
      let values = try values(of: states)
      let execution = try node.execute(command.description, in: session, on: values)
      if case .blocked = execution.outcome {
        session.cancelWait()
        throw RingCommand.needsLeader("\(command.name.uppercased()) BLOCK")
      }
      try run.waiter.wait { (done: @escaping Completion<Void>) in
        do throws(EngineError) {
          try write(writes(of: execution, values), states, values, done: done)
        } catch { done(.failure(error)) }
      }
      return execution.outcome
    } catch { throw error.asWriteFailure }
  }

  private func values(of states: States) throws(EngineError) -> [KeyAddress: EncodedValue] {
    var values: [KeyAddress: EncodedValue] = [:]
    for (address, state) in states {
      values[address] = try resolver.value(of: state, at: time.nowMilliseconds)
    }
    return values
  }

  // MARK: - Reading

  private func read(_ addresses: [KeyAddress]) throws(EngineError) -> States {
    let found = try run.waiter.wait { (done: @escaping Completion<[PartitionData]>) in
      var partitions: [PartitionData] = []
      let each = RingCluster.gathering(addresses.count) { done($0.map { partitions }) }
      for partition in addresses.map(\.partition) {
        let request = ReplicaRead(partition) { (replica) throws(EngineError) in
          try replica.dynamo.page(of: partition)
        }
        cluster.read(request, at: ring.readLevel, run) { result in
          each(result.map { partitions += $0.partitions })
        }
      }
    }
    var states = States()
    for partition in found { states[KeyAddress(partition)] = try KeyState(partition.cells) }
    return states
  }

  /// Reads keys in token order, until it has visited `countMin` of them in any database.
  /// - Returns: the states, and the token at which to continue (nil at the end of the ring).
  private func readRange(from start: Int64, of databases: [Int], countMin: Int) throws(EngineError)
    -> (states: States, next: Int64?)
  {
    var (states, next, count) = (States(), Optional(start), 0)
    while let first = next, count < countMin {
      let countMax = min(countMin - count, Self.pageKeyCountMax)
      let (page, last): (ReplicaPage, Int64) = try run.waiter.wait { done in
        cluster.scan(
          ring.keys.id, first ... .max, at: ring.readLevel, run,
          fetch: { (replica, tokens) throws(EngineError) in
            try replica.dynamo.page(in: tokens, countMax: countMax)
          }, done: { done($0.map { ($0.page, $0.lastToken) }) })
      }
      try cluster.environment.budget.checkLimits(
        taking: page.partitions.reduce(0) { $0 + $1.sizeBytes })
      for partition in page.partitions where databases.contains(KeyAddress(partition).database) {
        states[KeyAddress(partition)] = try KeyState(partition.cells)
      }
      count += page.partitions.count
      next = page.boundary.map { Int64(orderedBytes: $0) } ?? (last == .max ? nil : last + 1)
    }
    return (states, next)
  }

  /// SCAN. Its cursor is a position on the ring, so it is valid with any coordinator.
  func scan() throws(EngineError) -> Outcome {
    var words = command.words
    let counts = stride(from: 2, to: words.count - 1, by: 2)
      .filter { command.option($0) == "count" }.map { Int(command.option($0 + 1)) ?? 0 }
    let cursor = UInt64(command.option(1)) ?? Int64(command.option(1)).map(UInt64.init(bitPattern:))
    guard let cursor, counts.allSatisfy({ $0 > 0 }), words.count.isMultiple(of: 2) else {
      return try node.execute(command.description, in: session, on: [:]).outcome
    }
    let (states, next) = try readRange(
      from: Int64(ringOffset: cursor), of: [command.database],
      countMin: counts.last ?? Self.scanKeyCountDefault)
    // The engine applies MATCH and TYPE to the whole page.
    words[1] = Array("0".utf8)
    words += ["COUNT", String(Int32.max)].map { Array($0.utf8) }
    let whole = session.describe(words: words)
    let outcome = try node.execute(whole, in: session, on: try values(of: states)).outcome
    guard case .reply(.array(let parts)) = outcome else { return outcome }
    return .reply(.array([.text(String(next?.ringOffset ?? 0))] + parts.dropFirst()))
  }

  // MARK: - Siblings

  private func isConflict(_ state: KeyState) -> Bool {
    resolver.merging == .siblings && state.siblings(at: time.nowMilliseconds).count > 1
  }

  private func checkConflicts(in states: States) throws(EngineError) {
    guard resolver.merging == .siblings, !command.isBlindWrite, !command.ignoresValues else {
      return
    }
    for address in command.name == "swapdb" ? states.keys.sorted() : command.addresses {
      let state = states[address] ?? KeyState()
      contexts.noteRead(of: state, at: address, isConflict: isConflict(state))
      guard isConflict(state) else { continue }
      let (key, now) = (address.text, time.nowMilliseconds)
      throw EngineError(
        "CONFLICT", .conflict,
        "CONFLICT \(key) has \(state.siblings(at: now).count) siblings: "
          + (try resolver.summary(of: state, at: now)),
        hint: "These writes were concurrent. Merge the values, and SET the result in this session.")
    }
  }

  /// SIBLINGS key, Loupe's own command: each value with its vector clock.
  func listSiblings() throws(EngineError) -> Outcome {
    guard resolver.merging == .siblings else {
      throw EngineError(
        "ERR", .unsupported, "ERR SIBLINGS needs a cluster that keeps concurrent writes",
        hint: "`\\topology kv quorum merge=siblings` keeps them.")
    }
    guard command.words.count == 2 else {
      throw EngineError("ERR", .usage, "ERR wrong number of arguments for 'siblings' command")
    }
    let address = KeyAddress(command.words[1], in: command.database)
    let state = try read([address])[address] ?? KeyState()
    contexts.noteRead(of: state, at: address, isConflict: isConflict(state))
    let replies = try state.siblings(at: time.nowMilliseconds).map {
      (sibling) throws(EngineError) -> Reply in
      let (type, words) = try resolver.codec.contents(of: sibling.value)
      let parts = words.map { Reply.bulk($0) }
      let value = type == "string" ? parts : [.array([.status(type)] + parts)]
      return .array(value + [.text(sibling.clock.text)])
    }
    return .reply(.array(replies))
  }

  // MARK: - Writing

  /// The keys that changed, and those for which an unchanged value must still be a new version
  /// because another replica may have a different one.
  private func writes(of execution: KeyValueNode.Execution, _ old: [KeyAddress: EncodedValue])
    -> [(address: KeyAddress, value: EncodedValue?)]
  {
    let addresses = command.addresses
    let rewritesKeys =
      switch resolver.merging {
      case .lastWriteWins where command.isDeletion: true
      case .crdt where command.name == "sadd": true
      default: execution.hasWritten && (addresses.count == 1 || command.isBlindWrite)
      }
    var writes = execution.changes
    for address in addresses where rewritesKeys && !writes.keys.contains(address) {
      writes.updateValue(old[address], forKey: address)
    }
    return writes.sorted { $0.key < $1.key }.map { ($0.key, $0.value) }
  }

  private func write(
    _ writes: [(address: KeyAddress, value: EncodedValue?)], _ states: States,
    _ old: [KeyAddress: EncodedValue], done: @escaping Completion<Void>
  ) throws(EngineError) {
    guard !writes.isEmpty else { return done(.success(())) }
    for write in writes { try RingCommand.checkSize(of: write.address.key) }
    let (timestamp, level) = (time.nextTimestamp(), ring.writeLevel)
    guard resolver.merging != .lastWriteWins else {
      let updates = writes.map {
        $0.address.partition(KeyState($0.value, timestamp: timestamp, coordinator: run.coordinator))
      }
      return cluster.write(updates, at: level, run, done: done)
    }
    let updates = try writes.map { (address, value) throws(EngineError) in
      _ = try cluster.availablePlan(
        for: address.partition, at: level, from: run.coordinator, isWrite: true)
      let state = states[address] ?? KeyState()
      return (address, try update(state, at: address, from: old[address], to: value))
    }
    let each = RingCluster.gathering(updates.count, done)
    for (address, update) in updates {
      cluster.write(
        address.partition, at: level, run,
        resolve: { (leader) throws(EngineError) in
          let own = try leader.replica?.dynamo.state(at: address) ?? KeyState()
          let state = update.applied(to: own, at: leader.writerID, timestamp: timestamp)
          if resolver.merging == .siblings, !update.additions.isEmpty {
            contexts.noteWrite(
              by: leader.writerID, resultingIn: state, at: address, now: time.nowMilliseconds)
          }
          return address.partition(state)
        }, done: each)
    }
  }

  private func update(
    _ state: KeyState, at address: KeyAddress, from old: EncodedValue?, to new: EncodedValue?
  ) throws(EngineError) -> KeyUpdate {
    if resolver.merging == .crdt {
      return try resolver.convergent.update(state, from: old, to: new, by: command)
    }
    guard command.isBlindWrite else {
      contexts.noteRead(of: state, at: address, isConflict: false)
      return SiblingContexts.replacing(state, with: new)
    }
    return contexts.overwriting(state, at: address, with: new, isConflict: isConflict(state))
  }
}

extension EngineError {
  /// Converts the read error CLUSTERDOWN to the write error NOREPLICAS.
  var asWriteFailure: EngineError {
    let errors = ReplicationSupport.redis.errors
    guard code == errors.unconfirmedRead.code else { return self }
    return EngineError(errors.unconfirmed.code, .conflict, errors.unconfirmed.message, hint: hint)
  }
}

import EngineAPI
import KeyValueEngine
import Simulation
import Topologies

/// Redirects, and the migration of slots.
extension ClusterBus {
  private static let migrationTimeout = 5 * Ticks.second

  /// Decides whether this node serves a command, as `getNodeByQuery` does in Redis.
  func route(_ command: CommandAdmission) throws(EngineError) {
    guard let slot = command.keys.first.map(SlotMap.slot) else { return }
    guard command.keys.dropFirst().allSatisfy({ SlotMap.slot(of: $0) == slot }) else {
      throw KeyValueRouter.crossSlot()
    }
    let owner = slots.owner(of: slot)
    guard !command.usesShardChannels else {
      guard owner == shardPrimary else { throw redirect("MOVED", slot, to: owner) }
      return
    }
    if !isOK {
      guard server.node.setting(.allowsReadsWhenDown) == 1 else { throw .clusterDown }
      guard !command.isWrite else {
        throw .redis("CLUSTERDOWN The cluster is down and only accepts read commands", .conflict)
      }
    }
    let target = owner == id ? server.configuration.migrating[slot] : nil
    let isImported = command.isAsking && server.configuration.importing[slot] != nil
    if target != nil || isImported {
      let keys = Set(command.keys)
      let missingCount = command.keys.count { !server.node.contains($0) }
      if let target, missingCount == command.keys.count { throw redirect("ASK", slot, to: target) }
      guard missingCount > 0, keys.count > 1 else { return }
      throw .redis(
        "TRYAGAIN Multiple keys request during rehashing of slot", .conflict,
        hint: "Slot \(slot) is being migrated, and only some of these keys have moved.")
    }
    let isReplicaRead = command.readsFromReplica && !command.isWrite && owner == server.primary
    guard owner == id || isReplicaRead else { throw redirect("MOVED", slot, to: owner) }
  }

  private func redirect(_ kind: String, _ slot: Int, to node: Int) -> EngineError {
    let address = server.cluster.address(of: node)
    let retry = kind == "ASK" ? "sends ASKING and this command to" : "retries on"
    return .redis(
      "\(kind) \(slot) \(address.host):\(address.port)", .reference,
      hint: "A cluster client \(retry) n\(node + 1). `kv` without a node follows redirects.")
  }

  func redirectBlockedClients() {
    server.node.failBlockedCommands { keys in
      guard let slot = keys.first.map(SlotMap.slot) else { return nil }
      guard isOK else { return .clusterDown }
      let owner = slots.owner(of: slot)
      return owner == id ? nil : redirect("MOVED", slot, to: owner)
    }
  }

  /// The slot of a key that a script may use on this node.
  func localSlot(of key: [UInt8]) -> Int? {
    let slot = SlotMap.slot(of: key)
    let isImported = server.configuration.importing[slot] != nil
    return slots.owner(of: slot) == shardPrimary || isImported ? slot : nil
  }

  /// The keys in some slots, in order. Unlike Redis, Loupe has no index by slot, so this is a scan.
  func keys(where isIncluded: (Int) -> Bool) -> [[UInt8]] {
    server.node.addresses.filter { isIncluded(SlotMap.slot(of: $0.key)) }.sorted().map(\.key)
  }

  // MARK: - SETSLOT

  func setSlot(_ command: RedisCommand) throws(EngineError) {
    try command.expectCount(4...Int.max)
    guard server.primary == nil else { throw .redis("ERR Please use SETSLOT only with masters.") }
    let slot = try slot(command, at: 2)
    let isOwn = slots.owner(of: slot) == id
    switch (command[3], command.count) {
    case ("migrating", 5):
      guard isOwn else { throw .redis("ERR I'm not the owner of hash slot \(slot)") }
      server.configuration.migrating[slot] = try primary(named: command.text(4))
    case ("importing", 5):
      guard !isOwn else { throw .redis("ERR I'm already the owner of hash slot \(slot)") }
      server.configuration.importing[slot] = try primary(named: command.text(4))
    case ("stable", 4):
      (server.configuration.migrating[slot], server.configuration.importing[slot]) = (nil, nil)
    case ("node", 5):
      let owner = try primary(named: command.text(4))
      guard !isOwn || owner == id || keys(where: { $0 == slot }).isEmpty else {
        throw .redis(
          "ERR Can't assign hashslot \(slot) to a different node while I still hold keys for this "
            + "hash slot.")
      }
      return assign(slot...slot, to: owner)
    default:
      throw .redis("ERR Invalid CLUSTER SETSLOT action or number of arguments. Try CLUSTER HELP")
    }
    server.save()
  }

  func slot(_ command: RedisCommand, at index: Int) throws(EngineError) -> Int {
    guard let slot = Int(command[index]), (0..<SlotMap.slotCount).contains(slot) else {
      throw .redis("ERR Invalid or out of range slot")
    }
    return slot
  }

  private func primary(named name: String) throws(EngineError) -> Int {
    guard let node = member(named: name) else {
      throw .redis("ERR I don't know about node \(name)")
    }
    guard roles[node].primary == nil else { throw .redis("ERR Target node is not a master") }
    return node
  }

  /// The node with an ID. Loupe also accepts a name such as `n2`.
  func member(named name: String) -> Int? {
    members.first { name == "n\($0 + 1)" || name == RedisDeployment.nodeID($0) }
  }

  private func assign(_ range: ClosedRange<Int>, to owner: Int) {
    let own = slots.runs(within: [range]).filter { $0.owner == id && owner != id }.map(\.slots)
    server.configuration.slots.assign(range, to: owner)
    let remaining = server.configuration.importing.filter { !range.contains($0.key) }
    if owner == id, remaining.count < server.configuration.importing.count {
      server.configuration.importing = remaining
      bumpConfigEpoch()
      server.note("takes over slot \(SlotMap.text(range)) in epoch \(roles[id].configEpoch)")
      broadcast()
    }
    didLose(own, to: owner)
  }

  // MARK: - MIGRATE

  /// `MIGRATE host port key|"" db timeout [COPY] [REPLACE] [KEYS key…]`
  func migrate(_ command: RedisCommand, done: @escaping Completion<Reply>) throws(EngineError) {
    guard command.count >= 6 else { throw .redisArity("migrate") }
    var (keys, options) = ([command.words[3]], Set<String>())
    for index in 6..<command.count where !options.contains("keys") {
      options.insert(command[index])
      switch command[index] {
      case "copy", "replace": break
      case "auth", "auth2": throw .redisUnsupported("MIGRATE with a password")
      case "keys" where command.words[3].isEmpty: keys = Array(command.words[(index + 1)...])
      case "keys":
        throw .redis(
          "ERR When using MIGRATE KEYS option, the key argument must be set to the empty string")
      default: throw .redisSyntax
      }
    }
    let (port, milliseconds) = (try command.integer(2), try command.integer(5))
    guard try command.integer(4) == 0 else {
      throw .redis(
        "ERR Target instance replied with error: ERR SELECT is not allowed in cluster mode")
    }
    let target = try server.deployment.node(host: command[1], port: port)
    var admission = CommandAdmission(keys: keys)
    admission.isWrite = true
    // In an open slot, MIGRATE runs on this node even if the keys are gone.
    do throws(EngineError) { try route(admission) } catch {
      let isOpen = keys.first.flatMap(localSlot) != nil && server.primary == nil
      guard isOpen, ["ASK", "TRYAGAIN", "MOVED"].contains(error.code) else { throw error }
    }
    try server.admitWrite()
    let timeout = (milliseconds > 0 ? min(milliseconds, 60_000) : 1000) * Ticks.millisecond
    transfer(keys, to: target, timeout: timeout, options: options, done: done)
  }

  /// Restores keys on another node and deletes them here. No write runs in between.
  private func transfer(
    _ keys: [[UInt8]], to target: Int, timeout: Tick, options: Set<String>,
    done: @escaping Completion<Reply>
  ) {
    let replacing = options.contains("replace") ? [Array("REPLACE".utf8)] : []
    let commands = keys.compactMap { key -> [[UInt8]]? in
      guard let (payload, milliseconds) = server.node.dump(key) else { return nil }
      return [Array("RESTORE".utf8), key, Array("\(milliseconds)".utf8), payload] + replacing
    }
    guard !commands.isEmpty else { return done(.success(.status("NOKEY"))) }
    let resume = server.pauseWrites()
    call("RESTORE-ASKING", on: target, timeout: timeout) { other -> [EngineError?] in
      let errors = commands.map { words -> EngineError? in
        guard other.id != self.id else { return .redis("ERR the target is the source") }
        do throws(EngineError) { try other.server.node.run(words) } catch { return error }
        return nil
      }
      // The keys must be in the target's log file before the source deletes them.
      do throws(EngineError) { try other.server.node.engine.flushBuffers() } catch {
        return errors.map { $0 ?? error }
      }
      return errors
    } done: { [self] errors in
      defer { resume() }
      guard let errors else { return done(.failure(Self.timeoutError)) }
      if !options.contains("copy"), server.primary == nil {
        let moved = zip(commands, errors).filter { $0.1 == nil }.map { $0.0[1] }
        server.cluster.attempt(on: id) { () throws(EngineError) in try server.node.delete(moved) }
      }
      guard let error = errors.compactMap({ $0 }).first else { return done(.success(.ok)) }
      done(.failure(.redis("ERR Target instance replied with error: \(error.message)")))
    }
  }

  private static let timeoutError = EngineError.redis(
    "IOERR error or timeout reading to target instance", .conflict)

  private func call<Response>(
    _ verb: String, on target: Int, timeout: Tick, handle: @escaping (ClusterBus) -> Response,
    done: @escaping (Response?) -> Void
  ) {
    // The request can outlive this process.
    let server = server
    server.network.call(
      (verb, "reply"), from: id, to: target, timeout: timeout,
      handle: { (respond: @escaping (Response) -> Void) in
        if let other = server.deployment.servers[target]?.bus { respond(handle(other)) }
      }, done: done)
  }

  // MARK: - Resharding

  /// `CLUSTER MOVESLOTS first last node`, a Loupe extension. It performs the steps of `redis-cli
  /// --cluster reshard` for a whole range at once, and can be retried after an error.
  func moveSlots(_ command: RedisCommand, done: @escaping Completion<Reply>) throws(EngineError) {
    try command.expectCount(5...5)
    let (first, last) = (try slot(command, at: 2), try slot(command, at: 3))
    let target = try primary(named: command.text(4))
    guard first <= last else { throw .redis("ERR the first slot is greater than the last one") }
    guard isOK else { throw .clusterDown }
    let (range, source) = (first...last, id)
    if let other = slots.runs(within: [range]).first(where: { $0.owner != id }) {
      throw .redis(
        "ERR I'm not the owner of hash slot \(other.slots.lowerBound)",
        hint: "Move the slots of one primary at a time. See `\\view slots`.")
    }
    guard target != id else { throw .redis("ERR I'm already the owner of hash slot \(first)") }
    call("CLUSTER SETSLOT IMPORTING", on: target, timeout: Self.migrationTimeout) { other -> Bool in
      guard other.server.primary == nil else { return false }
      for slot in range { other.server.configuration.importing[slot] = source }
      other.server.save()
      return true
    } done: { [self] isImporting in
      guard isImporting == true, server.primary == nil else {
        return done(.failure(Self.timeoutError))
      }
      for slot in range { server.configuration.migrating[slot] = target }
      server.save()
      let keys = keys { range.contains($0) }
      transfer(keys, to: target, timeout: Self.migrationTimeout, options: ["replace"]) { [self] in
        guard case .success = $0 else { return done($0) }
        finishMoving(range, to: target, keyCount: keys.count, done: done)
      }
    }
  }

  private func finishMoving(
    _ range: ClosedRange<Int>, to target: Int, keyCount: Int, done: @escaping Completion<Reply>
  ) {
    call("CLUSTER SETSLOT NODE", on: target, timeout: Self.migrationTimeout) { other -> Bool in
      guard other.server.primary == nil else { return false }
      other.assign(range, to: target)
      return true
    } done: { [self] isAssigned in
      guard isAssigned == true else { return done(.failure(Self.timeoutError)) }
      if server.primary == nil { assign(range, to: target) }
      done(.success(.number(keyCount)))
    }
  }
}

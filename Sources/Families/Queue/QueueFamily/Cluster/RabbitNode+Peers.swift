import EngineAPI
import QueueEngine
import Simulation
import Topologies

/// Connections to the other nodes, failure detection and partition handling.
///
/// **Source:** RabbitMQ 3.10, rabbit_node_monitor.
extension RabbitNode {
  /// Whether a node's broker is running and connected, as far as this node knows.
  func isConnected(_ node: Int) -> Bool { node == id || peers[node]?.state ?? .down != .down }

  /// Paused brokers count too, because their nodes still respond.
  var hasMajority: Bool {
    2 * (1 + otherNodes.count { peers[$0]?.link.isUp == true }) > allNodes.count
  }

  private func withLink<Value>(to node: Int, _ work: (inout DistributionLink) -> Value) -> Value {
    let life = network.life(of: id)
    return work(&peers[node, default: Peer(link: DistributionLink(incarnation: life))].link)
  }

  func connect(to node: Int) {
    let now = network.now
    transmit(withLink(to: node) { $0.packet(at: now) }, as: "handshake", to: node)
  }

  func send(_ message: NodeMessage, to node: Int) {
    let now = network.now
    if node == id {
      let boot = boot
      network.send(message.name, from: id, to: id) { [weak self] in
        if let self, self.boot == boot { handle(message, from: id) }
      }
    } else if let packet = withLink(to: node, { $0.send(message, at: now) }) {
      transmit(packet, as: message.name, to: node)
    }
  }

  private func transmit(_ packet: DistributionLink.Packet, as name: String, to node: Int) {
    network.send(name, from: id, to: node) { [unowned model, id] in
      model.nodes[node]?.receive(packet, from: id)
    }
  }

  /// Closes the node's sockets after its process has died.
  func closeSockets() {
    for (node, peer) in peers.sorted(by: { $0.key < $1.key }) where peer.link.isUp {
      transmit(peer.link.closingPacket, as: "connection closed", to: node)
    }
  }

  func pollLinks() {
    let now = network.now
    for node in otherNodes where model.nodes[id] === self {
      if withLink(to: node, { $0.expire(at: now) }) {
        setHasSeenPartition(true)
        linkWentDown(node, "net_tick_timeout")
      }
      for packet in withLink(to: node, { $0.poll(at: now) }) {
        transmit(packet, as: packet.payload?.message.name ?? "heartbeat", to: node)
      }
    }
  }

  private func receive(_ packet: DistributionLink.Packet, from node: Int) {
    let now = network.now
    let arrival = withLink(to: node) { $0.receive(packet, at: now) }
    if arrival.wentDown { linkWentDown(node, "connection_closed") }
    if arrival.needsReply, model.nodes[id] === self { connect(to: node) }
    if arrival.cameUp { linkCameUp(node) }
    for message in arrival.messages { handle(message, from: node) }
  }

  private func linkCameUp(_ node: Int) {
    guard broker == nil else { return sendJoin(to: node) }
    applyPartitionHandling()
  }

  private func linkWentDown(_ node: Int, _ reason: String) {
    network.note("node \(rabbitName(of: node)) down: \(reason)", at: id)
    applyPartitionHandling()
    peerWentDown(node)
  }

  /// Pauses or resumes the broker, with `pause_minority`.
  func applyPartitionHandling() {
    guard model.pausesMinority, model.nodes[id] === self, hasMajority != (broker != nil) else {
      return
    }
    guard let broker else {
      network.note("is in a majority, and starts its broker", at: id)
      cluster.attempt(on: id) { () throws(EngineError) in try startBroker() }
      for node in otherNodes { sendJoin(to: node) }
      return
    }
    network.note("is in a minority, and pauses until other nodes return", at: id)
    for node in otherNodes { send(.leave, to: node) }
    stopBroker()
    cluster.attempt(on: id) { () throws(EngineError) in try broker.engine.close() }
    machine.detachEngines()
    cluster.dropConnections(to: id, with: RabbitCluster.pausedError(id))
  }

  private func sendJoin(to node: Int) {
    guard let broker else { return }
    let join = NodeMessage.Join(
      boot: boot, knownBoot: peers[node]?.boot,
      definitions: broker.definitions, yieldingSince: yieldingSince,
      hasOutlastedPartition: hasSeenPartition && !mayBeOutdated, runningNodes: runningNodes,
      partitionedNodes: partitionedNodes)
    send(.join(join), to: node)
  }

  private func peerJoined(_ node: Int, _ join: NodeMessage.Join) {
    let isNew = peers[node]?.state == .down
    if isNew {
      let isSplit = peers[node]?.boot == join.boot && join.knownBoot == boot
      // The reply must include the earlier boot count too, so that both nodes reach the same
      // decision.
      sendJoin(to: node)
      peers[node]?.state = isSplit ? .partitioned : .running
      peers[node]?.boot = join.boot
      if isSplit {
        setHasSeenPartition(true)
        network.note(
          "inconsistent_database: stays partitioned from \(rabbitName(of: node)) until one of "
            + "them restarts", at: id)
      }
    }
    if peers[node]?.state == .running { takeDefinitions(join, of: node) }
    if runningNodes.count == allNodes.count { setHasSeenPartition(false) }
    if isNew { resumeQuorumQueues(with: node) }
  }

  private func takeDefinitions(_ join: NodeMessage.Join, of node: Int) {
    let entries = join.yieldingSince == nil ? join.definitions : []
    perform { (broker) throws(EngineError) in
      guard let since = yieldingSince.take() else {
        return share(try broker.merge(entries), except: node)
      }
      if join.hasOutlastedPartition, canAdopt(join) {
        mayBeOutdated = false
        try broker.adopt(entries)
      } else if canAdopt(join) {
        // Both sides have restarted, and the node that started first wins.
        if (join.yieldingSince ?? .min, node) < (since, id) { try broker.adopt(join.definitions) }
      } else {
        if broker.hasDefinitions(missingFrom: join.definitions) {
          network.note(
            "merges its definitions with those of \(rabbitName(of: node)); RabbitMQ would keep "
              + "only one side's", at: id)
        }
        _ = try broker.merge(entries)
      }
      share(broker.definitions)
    }
  }

  /// Whether a peer's definitions can replace this node's. A minority's can only if no other node
  /// is running, because that node could still be serving the queues that would be deleted.
  private func canAdopt(_ join: NodeMessage.Join) -> Bool {
    let side = join.runningNodes.filter { $0 != id }
    return 2 * side.count > allNodes.count
      || otherNodes.allSatisfy {
        side.contains($0) || peers[$0]?.link.isUp != true && !join.partitionedNodes.contains($0)
      }
  }

  private func peerWentDown(_ node: Int) {
    guard broker != nil, let peer = peers[node], peer.state != .down else { return }
    peers[node]?.state = .down
    peers[node]?.storedCount = peer.sentCount
    perform { (broker) throws(EngineError) in try broker.handleLoss(of: node) }
    endDefinitionWaits()
    for member in sortedMembers { member.suspect(node) }
    maintainQuorumQueues()
  }

  private func handle(_ message: NodeMessage, from node: Int) {
    guard broker != nil else { return }
    if case .join(let join) = message { return peerJoined(node, join) }
    guard isConnected(node) else { return }
    switch message {
    case .join: break
    case .leave: peerWentDown(node)
    case .definitions(let entries):
      perform { (broker) throws(EngineError) in _ = try broker.merge(entries) }
      send(.definitionsStored, to: node)
      maintainQuorumQueues()
    case .definitionsStored:
      peers[node]?.storedCount += 1
      endDefinitionWaits()
    case .command(let queue, let command) where queue.isQuorum: members[queue.id]?.propose(command)
    case .command(let queue, let command):
      perform { (broker) throws(EngineError) in try broker.serve(command, at: queue.id) }
    case .event(let queue, let event): perform { $0.receive(event, from: queue) }
    case .events(let queue, let batch):
      // A statement must have its result before the next event: a new consumer gets deliveries.
      for index in batch.events.indices {
        perform { $0.receive(event: index, of: batch, from: queue) }
      }
    case .findLeader(let queue): members[queue]?.announce(to: node)
    case .leader(let queue, let term): follow(node, term: term, of: queue)
    case .reply(let reply): perform { (broker) throws(EngineError) in try broker.receive(reply) }
    }
  }
}

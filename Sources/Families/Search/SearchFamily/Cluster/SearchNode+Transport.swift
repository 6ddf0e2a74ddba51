import EngineAPI
import SearchEngine
import Simulation
import Topologies

/// A request to another node that has no response yet.
struct TransportCall {
  let receiver: Int
  let isToMaster: Bool
  let transmit: () -> Void
  let fail: () -> Void
  var sentAt: Tick
  var lastResponseAt: Tick
}

/// Node-to-node requests with TCP-like semantics: lost messages are retransmitted, and each request
/// runs at most once.
extension SearchNode {
  /// - Parameters:
  ///   - handle: runs on the receiver, which can respond later.
  ///   - done: called with nil if the connection closes, or if the receiver leaves or times out.
  func call<Reply>(
    _ verb: String, to receiver: Int, isToMaster: Bool = false,
    handle: @escaping (SearchNode, @escaping (Reply?) -> Void) -> Void,
    done: @escaping (Reply?) -> Void
  ) {
    guard !isStopped else { return }
    serial += 1
    let number = serial
    // The receiver's deduplication state for this request.
    var handledBy: Int?
    var response: Reply??
    func finish(_ reply: Reply?) { if calls.removeValue(forKey: number) != nil { done(reply) } }
    func respond(_ reply: Reply?) {
      network.send(verb + " response", from: receiver, to: id) { finish(reply) }
    }
    func receive() {
      guard let node = model.nodes[receiver] else { return }
      guard let first = handledBy else {
        handledBy = node.incarnation
        func run() {
          handle(node) { reply in
            response = .some(reply)
            if !node.isStopped { respond(reply) }
          }
        }
        // Only the work on shards uses a node's capacity.
        return isToMaster || verb == "commit_state" ? run() : model.cluster.serve(on: receiver, run)
      }
      guard first == node.incarnation else { return respond(nil) }
      if let response { return respond(response) }
      network.send("heartbeat keepalive", from: receiver, to: id) { [self] in
        calls[number]?.lastResponseAt = network.now
      }
    }
    func transmit() {
      guard isRefused(by: receiver) else {
        return network.send(verb, from: id, to: receiver, receive)
      }
      network.after(Ticks.millisecond, on: id) { finish(nil) }
    }
    calls[number] = TransportCall(
      receiver: receiver, isToMaster: isToMaster, transmit: transmit, fail: { finish(nil) },
      sentAt: network.now, lastResponseAt: network.now)
    transmit()
  }

  /// Whether connecting fails at once, because the node's machine is reachable and its port closed.
  func isRefused(by node: Int) -> Bool {
    network.state(of: node) == .stopped && network.areLinked(id, node)
  }

  func retransmit() {
    failCalls { network.now - $0.lastResponseAt >= model.faultTimeout }
    for number in calls.keys.sorted() {
      guard let call = calls[number], network.now - call.sentAt >= model.checkInterval / 2 else {
        continue
      }
      calls[number]?.sentAt = network.now
      call.transmit()
    }
  }

  func failCalls(where isAffected: (TransportCall) -> Bool) {
    for number in calls.keys.sorted() {
      if let call = calls[number], isAffected(call) { call.fail() }
    }
  }

  func connectionWillClose(to node: Int) {
    let oldest = serial
    network.send("connection reset", from: node, to: id) { [self] in
      guard !isStopped else { return }
      if isRefused(by: node) { disconnected(from: node) }
      for number in calls.keys.sorted() where number <= oldest && calls[number]?.receiver == node {
        calls[number]?.fail()
      }
    }
  }

  /// Calls the master, retrying with its successor on failure. Then waits for the cluster state
  /// version of its response.
  /// - Parameters:
  ///   - deadline: the time at which to stop waiting for a master.
  ///   - done: called with nil if no master was found.
  func callMaster<Reply>(
    _ verb: String, deadline: Tick,
    handle: @escaping (SearchNode, @escaping (Reply?) -> Void) -> Void,
    done: @escaping (Reply?) -> Void
  ) {
    func receive(_ response: (reply: Reply, version: Int)?) {
      if let response {
        return wait(forVersion: response.version, atMost: Self.faultTimeout) { _ in
          done(response.reply)
        }
      }
      guard network.now < deadline else { return done(nil) }
      network.after(Ticks.second / 4, on: id) { [self] in
        callMaster(verb, deadline: deadline, handle: handle, done: done)
      }
    }
    wait(atMost: deadline - network.now, until: { [self] in master != nil }) { [self] _ in
      guard let master else { return done(nil) }
      call(
        verb, to: master, isToMaster: true,
        handle: { (node, respond: @escaping ((reply: Reply, version: Int)?) -> Void) in
          guard node.master == node.id else { return respond(nil) }
          handle(node) { reply in respond(reply.map { ($0, node.state.version) }) }
        }, done: receive)
    }
  }

  /// Asks the master to change the metadata and publish the result.
  /// - Parameter edit: runs on the master, with a draft of its catalog.
  func editMetadata<Reply>(
    _ verb: String, deadline: Tick, edit: @escaping (NodeCatalog, ClusterView) -> Reply,
    done: @escaping (Reply?) -> Void
  ) {
    callMaster(
      verb, deadline: deadline,
      handle: { node, respond in node.submit(edit: edit, done: respond) }, done: done)
  }
}

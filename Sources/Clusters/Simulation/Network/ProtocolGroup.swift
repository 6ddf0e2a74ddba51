import EngineAPI

/// Runs one ``NodeLogic`` per member on a ``ClusterNetwork``: Raft, or two-phase commit.
///
/// A member's records are stored before its messages leave.
package final class ProtocolGroup<Node: NodeLogic> {
  package typealias Changes = Effects<Node.Message, Node.Record>

  private final class Member {
    var node: Node
    var effects = Changes()
    var isStarted = true
    /// For each timer, its deadline and the time of its pending network event.
    var timers: [Int: (due: Tick?, wake: Tick?)] = [:]
    var records: [Node.Record] = []

    init(_ node: Node) { self.node = node }
  }

  /// The prefix of the members' remarks, such as `queue orders`; empty for none.
  package let name: String
  /// Called after each step of a member, with its replies to clients.
  package var didStep: (_ node: Int, [Changes.Reply]) -> Void = { _, _ in }
  /// Stores a step's records, and returns whether it could. If nil, the group keeps them in memory.
  var store: ((_ node: Int, Changes) -> Bool)?
  /// Called before the group keeps a step's records in memory. False discards the step.
  package var willStore: ((_ node: Int) -> Bool)?
  var label: (Node.Message) -> String = { Node.summary(for: $0) }
  let network: ClusterNetwork
  private let makeNode: (Int) -> Node
  private var members: [Int: Member] = [:]

  package init(_ name: String = "", on network: ClusterNetwork, makeNode: @escaping (Int) -> Node) {
    (self.name, self.network, self.makeNode) = (name, network, makeNode)
  }

  /// The nodes that have ever been started.
  package var nodes: [Int] { members.keys.sorted() }

  /// A member's state. That of a stopped member is from just before it stopped.
  package subscript(node: Int) -> Node { members[node]?.node ?? makeNode(node) }

  /// A member can be stopped on a node that runs.
  package func state(of node: Int) -> ClusterNetwork.State {
    members[node]?.isStarted == true ? network.state(of: node) : .stopped
  }

  /// Starts a member from the records that the group has kept.
  package func start(_ node: Int, seed: UInt64) {
    let records = members[node]?.records ?? []
    reset(node, random: members[node]?.effects.random ?? RandomStreams.node(node, seed))
    members[node]?.records = records
    step(node) { $0.start(from: records, &$1) }
  }

  /// Gives a member empty memory. Its next step must start it.
  func reset(_ node: Int, random: SeededRandom) {
    members[node] = Member(makeNode(node))
    members[node]?.effects.random = random
  }

  package func stop(_ node: Int) {
    members[node]?.isStarted = false
    members[node]?.timers = [:]
  }

  /// Removes a stopped member from ``nodes``.
  package func forget(_ node: Int) { members[node] = nil }

  /// Runs work on a member, and carries out its effects.
  package func step(_ node: Int, _ work: (inout Node, inout Changes) -> Void) {
    guard let member = members[node], member.isStarted else { return }
    member.effects.clear()
    (member.effects.now, member.effects.isTracing) = (network.now, true)
    work(&member.node, &member.effects)
    let effects = member.effects
    if let store {
      guard store(node, effects) else { return }
    } else {
      guard effects.records.isEmpty || willStore?(node) != false else { return }
      if effects.replacesLog { member.records = [] }
      member.records += effects.records
    }
    for change in effects.timers {
      set(change.timer, to: change.delay.map { network.deadline(after: $0, on: node) }, on: node)
    }
    for outgoing in effects.messages {
      guard outgoing.delay > 0 else {
        send(outgoing, from: node)
        continue
      }
      network.after(outgoing.delay, on: node) { [weak self] in self?.send(outgoing, from: node) }
    }
    for text in effects.remarks { network.note(name.isEmpty ? text : "\(name): \(text)", at: node) }
    didStep(node, effects.replies)
  }

  private func send(_ outgoing: Changes.Outgoing, from node: Int) {
    let (message, receiver) = (outgoing.message, outgoing.receiver)
    let content = (ObjectIdentifier(self), message)
    network.send(label(message), from: node, to: receiver, content: content) { [weak self] in
      self?.step(receiver) { $0.receive(message, from: node, &$1) }
    }
  }

  /// The group's messages in flight, in the order of their arrival.
  package var flights: [(ClusterNetwork.Flight, Node.Message)] {
    network.flights.compactMap { flight in
      guard let (group, message) = flight.content as? (ObjectIdentifier, Node.Message),
        group == ObjectIdentifier(self)
      else { return nil }
      return (flight, message)
    }
  }

  func timeLeft(_ timer: Int, on node: Int) -> Tick? {
    members[node]?.timers[timer]?.due.map { max(0, $0 - network.now) }
  }

  /// A follower resets its election timer with every message, so a later deadline reuses the
  /// pending event.
  func set(_ timer: Int, to due: Tick?, on node: Int) {
    guard let member = members[node] else { return }
    let pending = member.timers[timer]?.wake
    member.timers[timer] = (due, pending)
    guard let due, due < pending ?? .max else { return }
    member.timers[timer] = (due, due)
    let outer = network.activity.take()
    network.at(due, on: node) { [weak self, weak member] in
      guard let self, let member, let state = member.timers[timer], state.wake == due else {
        return
      }
      member.timers[timer] = nil
      guard let current = state.due else { return }
      guard current == due else { return set(timer, to: max(current, network.now), on: node) }
      step(node) { $0.wake(timer, &$1) }
    }
    network.activity = outer
  }
}

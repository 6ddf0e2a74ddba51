import EngineAPI
import Simulation

/// Sends one operation to several ranges in parallel, and collects their results. It repeats a
/// request until the reply arrives, follows new leaders, and divides a request after a split.
final class RangeCall {
  typealias Response = (range: ReplicatedRange, part: TransactionPart, result: RangeResult)
  typealias Done = (Result<[Response], RangeFailure>) -> Void

  /// The request to one range.
  final class Leg {
    let call: RangeCall
    let range: ReplicatedRange
    let part: TransactionPart
    fileprivate var isOpen = true
    fileprivate var hasBeenSent = false
    fileprivate var deadline: Tick
    /// The time until which a copy is in the queue of an overloaded node.
    fileprivate var queuedUntil: Tick = 0

    fileprivate init(_ call: RangeCall, _ range: ReplicatedRange, _ part: TransactionPart) {
      (self.call, self.range, self.part) = (call, range, part)
      deadline = call.network.now + call.store.settings.requestTimeout
    }

    func resendSoon() {
      let outer = exchange(&call.network.activity, with: call.activity)
      call.network.after(0, on: call.node) { [self] in call.transmit(self) }
      call.network.activity = outer
    }
  }

  let operation: RangeOperation
  let owner: TransactionOwner
  let network: ClusterNetwork
  /// Called when a request waits for an open transaction's lock.
  var didBlock: ((Int) -> Void)?
  /// Replaces the division of a request whose range has split.
  var didSplit: (() -> Void)?
  private unowned let store: RangeCluster
  private let node: Int
  private let activity: Activity?
  private var legs: [Leg] = []
  private var responses: [Response] = []
  private var done: Done?

  init(
    _ operation: RangeOperation, for owner: TransactionOwner, from node: Int, _ store: RangeCluster
  ) {
    (self.operation, self.owner, self.node, self.store) = (operation, owner, node, store)
    (network, activity) = (store.network, store.network.activity)
  }

  /// - Parameter done: gets the results in key order, or the first failure.
  func send(_ parts: [TransactionPart], done: @escaping Done) {
    self.done = done
    open(parts)
    repeatLater()
  }

  /// Skips the ranges that have been removed.
  func send(toRanges ids: [Int], done: @escaping Done) {
    self.done = done
    for range in ids.compactMap({ store.directory[$0] }) {
      open(Leg(self, range, TransactionPart(relation: range.relation)))
    }
    finishIfComplete()
    repeatLater()
  }

  func cancel() {
    for leg in legs { close(leg) }
    (done, didBlock, didSplit, responses) = (nil, nil, nil, [])
  }

  private func open(_ parts: [TransactionPart]) {
    guard !parts.contains(where: { store.directory.dropped.contains($0.relation) }) else {
      return finish(.failure(.schemaChanged))
    }
    for (range, part) in store.directory.divide(parts) { open(Leg(self, range, part)) }
    finishIfComplete()
  }

  private func open(_ leg: Leg) {
    legs.append(leg)
    leg.range.calls.append(leg)
    transmit(leg)
  }

  private func close(_ leg: Leg) {
    leg.isOpen = false
    legs.removeAll { $0 === leg }
    leg.range.calls.removeAll { $0 === leg }
  }

  private func finishIfComplete() {
    guard legs.isEmpty else { return }
    finish(
      .success(responses.sorted { KeySpan.precedes($0.part.bounds.start, $1.part.bounds.start) }))
  }

  private func finish(_ result: Result<[Response], RangeFailure>) {
    let done = done
    cancel()
    done?(result)
  }

  private func repeatLater() {
    guard done != nil else { return }
    network.after(store.settings.retryInterval, on: node) { [weak self] in
      guard let self else { return }
      for leg in legs where network.now >= min(leg.queuedUntil, leg.deadline) { transmit(leg) }
      repeatLater()
    }
  }

  private func transmit(_ leg: Leg) {
    guard leg.isOpen else { return }
    let isRemoved = store.directory[leg.range.id] == nil
    if isRemoved || network.now >= leg.deadline && !operation.isPersistent {
      return giveUp(leg, isRemoved: isRemoved)
    }
    guard let target = target(in: leg.range) else { return }
    let verb = "\(operation.verb) \(leg.range.name)"
    let isRepeated = exchange(&leg.hasBeenSent, with: true)
    network.send(verb, from: node, to: target) { [self] in
      leg.queuedUntil = network.now + store.cluster.backlog(of: target)
      store.cluster.serve(on: target) { [self] in
        let request = RangeRequest(leg, isRepeated: isRepeated) { [self] reply in
          network.send("\(verb) \(reply.word)", from: target, to: node) { [self] in
            if leg.isOpen { receive(reply, for: leg) }
          }
        }
        leg.range.replica(on: target)?.receive(request)
      }
    }
  }

  private func target(in range: ReplicatedRange) -> Int? {
    if case .snapshot(let timestamp, true) = operation,
      let replica = store.replicas(of: range, nearestTo: node)
        .first(where: { $0.safeTime >= timestamp || $0.leadership?.isServing == true })
    {
      return replica.node
    }
    return range.leader?.node
  }

  private func giveUp(_ leg: Leg, isRemoved: Bool) {
    if operation.isPersistent {
      close(leg)
      finishIfComplete()
    } else if case .commit = operation, leg.hasBeenSent {
      finish(.failure(.outcomeUnknown(range: leg.range.id)))
    } else {
      finish(.failure(isRemoved ? .schemaChanged : .unavailable(range: leg.range.id)))
    }
  }

  private func receive(_ reply: RangeReply, for leg: Leg) {
    switch reply {
    case .done(let result):
      close(leg)
      responses.append((leg.range, leg.part, result))
      finishIfComplete()
    case .failed(let failure): finish(.failure(failure))
    case .wrongRange:
      close(leg)
      guard let didSplit else { return open([leg.part]) }
      cancel()
      didSplit()
    case .waiting(let blocker):
      leg.deadline = network.now + store.settings.requestTimeout
      if let blocker { didBlock?(blocker) }
    }
  }
}

extension RangeCluster {
  /// The replicas that a gateway can reach, starting with its own and those in its region.
  func replicas(of range: ReplicatedRange, nearestTo node: Int) -> [RangeReplica] {
    func rank(_ replica: RangeReplica) -> (Tick, Int) {
      (replica.node == node ? -1 : cluster.distance(from: node, to: replica.node), replica.node)
    }
    return range.replicas.filter { reaches($0.node, from: node) }.sorted { rank($0) < rank($1) }
  }

  /// Sends a message once, and expects no reply.
  func notifyLeaders(
    of parts: [TransactionPart], _ verb: String, from node: Int,
    _ handle: @escaping (RangeLeader) -> Void
  ) {
    guard network.state(of: node) != .stopped else { return }
    for (range, _) in directory.divide(parts) {
      guard let target = range.leader?.node else { continue }
      network.send("\(verb) \(range.name)", from: node, to: target) {
        range.replica(on: target)?.leadership.map(handle)
      }
    }
  }
}

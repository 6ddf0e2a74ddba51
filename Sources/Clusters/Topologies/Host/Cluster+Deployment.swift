import EngineAPI
import Simulation

/// The time that requests spend between regions and in the nodes' queues. Without `regions=` and
/// `capacity=`, work runs at once and no event is scheduled.
///
/// **Differs:** capacity is Loupe's own model. A node serves one request at a time, in the order of
/// arrival, and every request takes the same time.
extension Cluster {
  var deployment: Deployment { topology.deployment }

  // MARK: - Regions

  /// The extra time that an exchange of a few messages needs between regions; 0 without regions.
  package var regionAllowance: Tick { 2 * deployment.roundTrip }

  /// Starts to delay messages between regions. A ring has already placed its nodes.
  func separateRegions() {
    guard !deployment.regions.isEmpty, network.links.dataCenters.isEmpty else { return }
    network.links.dataCenters = (0..<Self.nodeCountMax).map { $0 % deployment.regions.count }
    network.links.crossDataCenterDelay = deployment.roundTrip / 2
  }

  /// - Parameter node: nil for a client that names no node.
  func region(of node: Int?) -> String? {
    let indexes = network.links.dataCenters
    guard let node, node < indexes.count else { return deployment.regions.first }
    return deployment.regions.dropFirst(indexes[node]).first
  }

  /// `n2`, or `n2 (west)`.
  func label(of node: Int) -> String {
    "n\(node + 1)" + (region(of: node).map { " (\($0))" } ?? "")
  }

  /// The one-way delay from a client to a node.
  /// - Parameter origin: the node that the client names, if any.
  package func distance(from origin: Int?, to node: Int) -> Tick {
    region(of: origin) == region(of: node) ? 0 : deployment.roundTrip / 2
  }

  /// The nodes of a region, or of a ring's data center; nil if there is none of this name.
  private func members(ofRegion name: String) -> [Int]? {
    if deployment.regions.contains(name) {
      return model?.memberNodes.filter { region(of: $0) == name }
    }
    let members = (model as? RingCluster)?.members.filter { $0.location.dataCenterName == name }
    return members?.isEmpty == false ? members?.filter { $0.status != .left }.map(\.id) : nil
  }

  /// The nodes that a name, a role or a region stands for. A named node may have left.
  func resolve(_ name: String) throws(EngineError) -> [Int] {
    let resolved = try resolvingRole(name)
    guard let members = members(ofRegion: resolved.lowercased()) else {
      return [try Fault.node(resolved, nodeCount: nodes.count)]
    }
    guard !members.isEmpty else { throw .cluster("the region \(name) has no nodes left") }
    return members
  }

  // MARK: - Capacity

  /// How long a node needs for the requests that it has received.
  func backlog(of node: Int) -> Tick { max(0, (busyUntil[node] ?? 0) - network.now) }

  /// Adds a request to a node's queue, and returns how long it takes until it has been served.
  func enqueue(on node: Int, for trip: StatementTrip?) -> Tick {
    guard deployment.capacity != nil, network.state(of: node) != .stopped else { return 0 }
    let delay = backlog(of: node) + deployment.serviceTime
    busyUntil[node] = network.now + delay
    trip?.queueTimes[node, default: 0] += delay
    return delay
  }

  /// Runs another node's request after its time in the queue, unless the node stops first.
  package func serve(on node: Int, _ work: @escaping () -> Void) {
    let delay = enqueue(on: node, for: typedTrip?.activity === network.activity ? typedTrip : nil)
    if delay == 0 { work() } else { network.at(network.now + delay, on: node, work) }
  }

  /// Sends a coordinator's request through a replica's queue. Like Cassandra, an overloaded replica
  /// drops requests that would time out there.
  func request<Response>(
    _ verbs: (request: String, response: String), from: Int, to: Int,
    handle: @escaping () -> Response?, receive: @escaping (Response) -> Void
  ) {
    guard deployment.capacity != nil else {
      return network.request(verbs, from: from, to: to, handle: handle, receive: receive)
    }
    let life = network.life(of: from)
    network.send(verbs.request, from: from, to: to) { [self] in
      guard backlog(of: to) < RingCluster.writeTimeout else {
        return network.detail("is overloaded, and drops \(verbs.request)", at: to)
      }
      serve(on: to) { [self] in
        guard let response = handle() else { return }
        network.send(verbs.response, from: to, to: from) { [self] in
          if network.life(of: from) == life { receive(response) }
        }
      }
    }
  }

  // MARK: - Clients' requests

  func after(_ delay: Tick, _ work: @escaping () -> Void) {
    if delay == 0 { work() } else { network.after(delay, on: nil, work) }
  }

  /// Carries a client's request to a node and through its queue. The return trip delays the
  /// statement's next request or its result.
  /// - Parameters:
  ///   - isRouter: the node only forwards the request, which uses none of its capacity.
  ///   - arrive: runs even if the node has stopped in the meantime.
  package func carry(
    _ pending: PendingStatement, to node: Int, isRouter: Bool = false,
    _ arrive: @escaping () -> Void
  ) {
    let distance = distance(from: pending.client.node, to: node)
    pending.trip?.visit(node, at: network.now, travelTime: 2 * distance)
    after(exchange(&pending.returnDelay, with: distance) + distance) { [self] in
      pending.position.deliver(pending, to: node) { [self] in
        func queue() { after(isRouter ? 0 : enqueue(on: node, for: pending.trip), arrive) }
        guard pending.isLoad, deployment.capacity != nil, network.state(of: node) == .paused else {
          return queue()
        }
        // A paused node serves nothing, so its queue begins when it resumes.
        heldRequests[node, default: []].append(queue)
      }
    }
  }

  /// Lets the time of parallel requests pass whose work has already been done.
  /// - Parameters:
  ///   - latency: the one-way delay to a node, if it is more than the distance.
  ///   - done: gets an error if a node stopped before it had served its request.
  package func chargeRequests(
    of pending: PendingStatement, to targets: [Int], latency: ((Int) -> Tick)? = nil,
    done: @escaping Completion<Void>
  ) {
    var (openCount, result) = (targets.count, Result<Void, EngineError>.success(()))
    if targets.isEmpty { done(result) }
    for node in targets {
      let delay = latency?(node) ?? distance(from: pending.client.node, to: node)
      let epoch = nodes[node].connectionEpoch
      pending.trip?.visit(node, at: network.now, travelTime: 2 * delay)
      after(delay) { [self] in
        after(enqueue(on: node, for: pending.trip)) { [self] in
          if nodes[node].connectionEpoch != epoch {
            result = .failure(family.replication.errors.lostConnection(to: node))
          }
          after(delay) {
            openCount -= 1
            guard openCount == 0 else { return }
            pending.position.receive(pending, from: targets) { done(result) }
          }
        }
      }
    }
  }
}

import DocumentEngine
import EngineAPI
import Simulation
import Topologies

/// Sends a command to a suitable member of a replica set, as a driver or a `mongos` does. It waits
/// for an election, and retries reads and retryable writes after a failover.
///
/// It reads the state of each reachable member directly, instead of monitoring it with `hello`.
///
/// **Source:** MongoDB specifications, "Server Selection", "Retryable Writes", "Retryable Reads".
struct ServerSelection {
  /// The drivers' `serverSelectionTimeoutMS`.
  private static let timeout = 30 * Ticks.second
  private static let pollInterval = 100 * Ticks.millisecond
  /// A router gives up on a connection that has been silent for this many seconds.
  private static let silentSecondsMax = 10

  unowned let model: DocumentCluster
  /// The node of the router; nil for a shell.
  let router: Int?
  /// Whether the client has stopped waiting. Nothing more is sent then.
  let isAbandoned: () -> Bool

  private var network: ClusterNetwork { model.cluster.network }

  func send(
    _ request: MemberRequest, to shard: Int, _ preference: ReadPreference,
    done: @escaping (MemberResponse) -> Void
  ) {
    var request = request
    request.allowsSecondary = preference != .primary
    let command = request.command
    let mayRetry = command.isRetryableWrite || command.isReadCommand && command["autocommit"] == nil
    // Only a router's request has a deadline: a driver's wait does not count toward `maxTimeMS`.
    let deadline = request.deadline ?? Tick.max
    let position = request.pending?.position ?? ClientPosition(in: model.cluster)
    func attempt(_ retryCount: Int, after earlier: MemberResponse?) {
      let end = min(network.now + Self.timeout, deadline)
      select(in: shard, preference, from: position, until: end) { member in
        guard let member else {
          let error: EngineError =
            network.now < deadline ? Self.noMemberError(in: shard, preference) : .timeLimitExceeded
          return done(earlier ?? MemberResponse(.failure(error)))
        }
        call(member, request) { response in
          let isRetryable = (response.error ?? response.concernError)?.isRetryable == true
          guard mayRetry, isRetryable, retryCount > 0 else { return done(response) }
          attempt(retryCount - 1, after: response)
        }
      }
    }
    attempt(router == nil ? 1 : 3, after: nil)
  }

  private static func noMemberError(in shard: Int, _ preference: ReadPreference) -> EngineError {
    .server(
      .failedToSatisfyReadPreference,
      "Could not find host matching read preference { mode: \"\(preference.rawValue)\" } for set "
        + ReplicaSetConfiguration.name(ofShard: shard),
      hint: "A primary needs a majority of the members. \\nodes shows the state of each node.")
  }

  /// A pool spreads its reads. A single client takes the first suitable member.
  private func select(
    in shard: Int, _ preference: ReadPreference, from position: ClientPosition, until end: Tick,
    done: @escaping (ReplicaMember?) -> Void
  ) {
    guard !isAbandoned() else { return done(nil) }
    let reachable = model.members(of: shard).filter { member in
      guard let router else { return position.getsResponse(from: member.id) }
      return model.cluster.isRunning(member.id) && network.areLinked(router, member.id)
    }
    let primary = reachable.filter { $0.isPrimary && !$0.isSteppingDown }.max { $0.term < $1.term }
    let near = reachable.filter { model.cluster.distance(from: router, to: $0.id) == 0 }
    func spread(_ members: [ReplicaMember]) -> ReplicaMember? {
      guard position.isPooled else { return nil }
      let id = model.cluster.spread(among: members.map(\.id), from: router)
      return members.first { $0.id == id }
    }
    let secondaries = reachable.filter { $0.state == .secondary }
    var secondary: ReplicaMember? {
      spread(secondaries) ?? (near + reachable).first { $0.state == .secondary }
    }
    let member: ReplicaMember? =
      switch preference {
      case .primary: primary
      case .primaryPreferred: primary ?? secondary
      case .nearest:
        spread(secondaries + (primary.map { [$0] } ?? [])) ?? near.first { $0 === primary }
          ?? near.first { $0.state == .secondary } ?? primary ?? secondary
      case .secondary: secondary
      case .secondaryPreferred: secondary ?? primary
      }
    guard member == nil, network.now < end else { return done(member) }
    network.after(Self.pollInterval, on: router) {
      select(in: shard, preference, from: position, until: end, done: done)
    }
  }

  private func callFromShell(
    _ member: ReplicaMember, _ request: MemberRequest, done: @escaping (MemberResponse) -> Void
  ) {
    guard let pending = request.pending else { return member.run(request, done: done) }
    model.cluster.carry(pending, to: member.id) {
      guard !isAbandoned(), !member.isStopped, model.cluster.isRunning(member.id) else {
        return done(MemberResponse(.failure(.hostUnreachable(member.id))))
      }
      pending.recordWrites { member.run(request, done: done) }
    }
  }

  /// A router's request crosses the network. It can wait at the member indefinitely, as long as the
  /// connection is alive.
  private func call(
    _ member: ReplicaMember, _ request: MemberRequest, done: @escaping (MemberResponse) -> Void
  ) {
    guard let router else { return callFromShell(member, request, done: done) }
    let (network, node, life) = (network, member.id, network.life(of: router))
    var (isHandled, hasResponded, pending) = (false, false, Optional(done))
    network.send(request.name, from: router, to: node) {
      guard !isHandled, !member.isStopped else { return }
      isHandled = true
      model.cluster.serve(on: node) {
        member.run(request) { response in
          guard !member.isStopped else { return }
          hasResponded = true
          network.send("\(request.name) response", from: node, to: router) {
            if network.life(of: router) == life { pending.take()?(response) }
          }
        }
      }
    }
    func watch(silentSeconds: Int) {
      network.after(Ticks.second, on: router) {
        guard pending != nil else { return }
        let isLinked = network.areLinked(router, node)
        if member.isStopped && isLinked || silentSeconds + 1 >= Self.silentSecondsMax {
          pending.take()?(MemberResponse(.failure(.hostUnreachable(node))))
          return
        }
        let isAlive = isHandled && !hasResponded && isLinked && network.state(of: node) == .running
        watch(silentSeconds: isAlive ? 0 : silentSeconds + 1)
      }
    }
    watch(silentSeconds: 0)
  }
}

import EngineAPI
import Simulation

/// The predicted outcome of reading a partition now, at one consistency level.
struct ReadForecast: Equatable, Sendable {
  enum Outcome: CaseIterable, Sendable {
    case success
    /// The outcome depends on which messages are lost, or on how many slow round trips the read
    /// needs.
    case uncertain
    /// The coordinator considers enough replicas up, but too few would respond.
    case timeout
    case unavailable

    var text: String {
      switch self {
      case .success: "would succeed"
      case .uncertain: "might time out"
      case .timeout: "would time out"
      case .unavailable: "would fail (unavailable)"
      }
    }

    var isFailure: Bool { self == .timeout || self == .unavailable }
    var role: Figure.Role { isFailure ? .bad : self == .success ? .good : .warning }
  }

  var level: String
  var coordinator: String
  var requiredCount: Int
  var outcome: Outcome
  var errorCode: String?
  /// The statements that perform the read; empty if the family cannot select the level.
  var statements: [String]

  var isTestable: Bool { !statements.isEmpty && outcome != .uncertain }
  private var session: String { "proof@\(coordinator)" }

  /// Performs the read and checks its outcome.
  var steps: [Experiment.Step] {
    guard let read = statements.last else { return [] }
    return statements.dropLast().map { .run($0, in: session) }
      + [.run(read, in: session, due: errorCode.map { "error \($0)" })]
      + (outcome == .success ? [check("isSuccessful", is: "true")] : [])
  }

  /// Checks a value of the read's ``QuorumViewModel``.
  func check(_ path: String, is value: String) -> Experiment.Step {
    Experiment.Step(.why(session: session, value: path), due: value)
  }
}

extension RingCluster {
  /// Predicts a read from the coordinator's gossip state and the true state of the network.
  func outcome(ofRead plan: ReplicaPlan, from coordinator: Int) -> ReadForecast.Outcome {
    guard plan.isAvailable else { return .unavailable }
    var asked = NodeSet()
    for node in byProximity(plan.replicas, to: coordinator) + plan.fallbacks
    where plan.live.contains(node) {
      let speculates = plan.table.speculationDelay != nil
      if speculates || plan.requirement.needs(node, besides: asked) { asked.insert(node) }
    }
    func isMet(roundTripMax: Tick) -> Bool {
      let responding = asked.nodes.filter { node in
        let delay = network.links.delays[node] + network.links.delays[coordinator]
        return node == coordinator || canReach(node, from: coordinator) && 2 * delay < roundTripMax
      }
      return plan.requirement.isMet(by: NodeSet(responding))
    }
    guard isMet(roundTripMax: Self.readTimeout) else { return .timeout }
    // A digest mismatch adds two round trips: one for the data and one for the repair.
    let isCertain = isMet(roundTripMax: network.links.lossShare > 0 ? 0 : Self.readTimeout / 4)
    return isCertain ? .success : .uncertain
  }
}

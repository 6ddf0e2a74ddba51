import EngineAPI
import Simulation

extension RingCluster {
  /// Ends the hint of an Unavailable error. A family may use the same code for a timeout.
  static let notSentNote = "The request was not sent."

  /// The coordinator knows that too few replicas are up, and has sent nothing.
  package func unavailable(_ plan: ReplicaPlan, from coordinator: Int, levelName: String? = nil)
    -> EngineError
  {
    let down = (plan.replicas + plan.pending).filter { !plan.live.contains($0) }
    let cause =
      if !plan.requirement.isMet(by: NodeSet(count: members.count)) {
        "This level needs more replicas than the data has (\(names(plan.replicas)))."
      } else {
        "\(members[coordinator].name) has marked \(names(down)) down."
      }
    return unavailable(
      levelName ?? plan.level.name, upCount: plan.requirement.count(among: plan.live),
      of: plan.requirement.count, cause)
  }

  /// The hint begins with the two counts, which wire protocols pass on to drivers.
  func unavailable(_ level: String, upCount: Int, of required: Int, _ cause: String) -> EngineError
  {
    let text = support.unavailable(level)
    let counts = "\(upCount) of \(counted(required, "required replica"))"
    return EngineError(
      text.code, .conflict, text.message,
      hint: "\(counts) \(agreeing(upCount, "is", "are")) up. \(cause) \(Self.notSentNote)")
  }

  /// Too few replicas responded in time. A write may have reached some of them.
  func timeout(
    _ operation: RingOperation, _ run: StatementRun, isRead: Bool, counting nodes: NodeSet? = nil
  ) -> EngineError {
    let requirement = operation.plan.requirement
    let responded = nodes ?? operation.responded
    return run.replicaFailure
      ?? errors.tooFewResponses(
        isRead: isRead,
        requirement.count(among: responded), of: requirement.count,
        silent: names(operation.contacted.nodes.filter { !responded.contains($0) }))
  }

  /// Formats nodes as `n1, n3`.
  package func names(_ nodes: [Int]) -> String {
    nodes.isEmpty ? "none" : nodes.sorted().map { members[$0].name }.joined(separator: ", ")
  }
}

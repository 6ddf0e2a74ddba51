import EngineAPI
import Simulation

/// The table, key and coordinator that the arguments of a ring's view select.
struct RingSubject {
  let cluster: RingCluster
  let inspection: any RingInspection
  let arguments: [String]
  let table: RingTable?
  let partition: PartitionData?
  let coordinator: Int

  /// - Parameter node: nil for the default coordinator.
  init(_ arguments: [String], _ node: Int?, in cluster: RingCluster) throws(EngineError) {
    guard let inspection = cluster.database as? any RingInspection else {
      throw EngineError("view", .reference, "\(cluster.family.name) does not support this view")
    }
    (self.cluster, self.inspection, self.arguments) = (cluster, inspection, arguments)
    coordinator = try cluster.presentMember(node ?? cluster.defaultNode).id
    (table, partition) = try inspection.locate(arguments, in: cluster)
  }

  /// The view's title, such as `cql:shop.carts 42`.
  var title: String {
    let name = cluster.family.name + (table.map { ":\($0.qualifiedName)" } ?? "")
    return name + (partition.map { " \(keyText(of: $0))" } ?? "")
  }

  /// The partition of the table that was read or written last, without its cells.
  var lastPartition: PartitionData? {
    guard let table else { return nil }
    let runs = cluster.recentWrites + [cluster.lastRun].compactMap(\.self)
    return runs.flatMap(\.operations).last { $0.plan.table.id == table.id && $0.kind != .scan }
      .map { PartitionData(table: table.id, token: $0.token, key: $0.key) }
  }

  func keyText(of partition: PartitionData) -> String {
    let text = inspection.keyText(of: partition, in: cluster)
    return text.count > 120 ? text.prefix(119) + "…" : text
  }

  /// The outcome of a read at each level; empty if the node accepts no clients.
  func forecasts(of partition: PartitionData, through node: Int) -> [ReadForecast] {
    guard let table, cluster.acceptsClients(node) else { return [] }
    return inspection.levels(of: table, in: cluster).map { name, level in
      let plan = cluster.plan(table, token: partition.token, at: level, from: node, isWrite: false)
      let outcome = cluster.outcome(ofRead: plan, from: node)
      let code: String? =
        switch outcome {
        case .unavailable: cluster.support.unavailable(level.name).code
        case .timeout: cluster.errors.unconfirmedRead.code
        case .success, .uncertain: nil
        }
      return ReadForecast(
        level: name, coordinator: cluster.members[node].name, requiredCount: plan.requirement.count,
        outcome: outcome, errorCode: code,
        statements: inspection.statements(reading: partition, at: level, in: cluster))
    }
  }
}

/// Queries for views. Unlike a node, a view sees the true state of all nodes and links.
extension RingCluster {
  func acceptsClients(_ node: Int) -> Bool { isRunning(node) && members[node].status != .joining }

  /// Whether a request would get a response, unless a message is lost by chance.
  func canReach(_ node: Int, from other: Int) -> Bool {
    guard isRunning(node), isRunning(other) else { return false }
    let links = network.links
    return node == other
      || !links.isCut(from: node, to: other) && !links.isCut(from: other, to: node)
  }

  /// Whether no messages are lost by chance, and none are delayed by much.
  var hasReliableLinks: Bool {
    network.links.lossShare == 0
      && present.allSatisfy { network.links.delays[$0.id] <= 100 * Ticks.millisecond }
  }

  /// `up`, `stopped`, `joining`, `paused, leaving`.
  func stateText(of member: RingMember) -> String {
    let state = isRunning(member.id) ? [] : ["\(network.state(of: member.id))"]
    let words = state + (member.status == .normal ? [] : ["\(member.status)"])
    return words.isEmpty ? "up" : words.joined(separator: ", ")
  }

  func role(of member: RingMember) -> Figure.Role {
    !isRunning(member.id) ? .bad : member.status == .normal ? .plain : .warning
  }

  /// `dc1 rack2`; nil if all nodes are in one rack.
  func locationText(of member: RingMember) -> String? {
    guard settings.dataCenterCount * settings.rackCount > 1 else { return nil }
    return "\(member.location.dataCenterName) \(member.location.rackName)"
  }

  func nameList(_ nodes: [Int]) -> [String] { nodes.map { members[$0].name } }

  /// A node's version of a partition; nil while the node is stopped.
  func version(of partition: PartitionData, on node: Int) throws(EngineError) -> PartitionData? {
    guard let replica = members[node].replica else { return nil }
    var own = PartitionData(table: partition.table, token: partition.token, key: partition.key)
    try replica.forEachPartition(of: own.table, in: [own.token...own.token]) {
      if $0.key == partition.key { own = $0 }
    }
    return own
  }

  /// The hints about a partition on all nodes that are not stopped.
  /// - Parameter countMax: for each pair of a holder and a target.
  func hints(about partition: PartitionData, countMax: Int = .max) throws(EngineError) -> [(
    holder: Int, target: Int, entry: NodeStore.Entry
  )] {
    var found: [(holder: Int, target: Int, entry: NodeStore.Entry)] = []
    for member in present {
      for entry in try member.process?.store.hints(about: partition, countMax: countMax) ?? [] {
        found.append((member.id, Int(entry.key[1]), entry))
      }
    }
    return found
  }
}

extension Experiment.Step {
  /// A cluster command, such as `\stop n1`.
  static func command(_ text: String) -> Self { .run(text, in: ClusterCommand.sessionName) }
}

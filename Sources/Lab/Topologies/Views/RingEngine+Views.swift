import EngineAPI
import Simulation

extension RingEngine {
  var nodes: any ViewModel { ReplicaSetsViewModel(self) }

  private var anyEngine: (any Engine)? { cluster.members.lazy.compactMap(\.replica).first?.engine }

  package var topics: [Topic] {
    let name = cluster.family.name
    return [
      Topic("\(name).nodes", "each node's state, faults, hints and missing writes"),
      Topic(
        "\(name).ring", "tokens and ownership; a key's replicas and available consistency levels",
        syntax: "[TABLE] [KEY]", pane: 1),
      Topic("\(name).quorum", "a timeline of the last statement's requests and responses", pane: 2),
      Topic("\(name).gossip", "which nodes each node considers up", syntax: "[@NODE]"),
      Topic(
        "\(name).replicas", "the partitions on which replicas differ, or each version of one",
        syntax: "[TABLE] [KEY]"),
      Topic(
        "\(name).merkle", "the Merkle trees of two replicas, as a repair compares them",
        syntax: "[TABLE]"),
      Topic("\(name).messages", "the messages between the nodes for the last statement"),
    ] + NodeViews.topics(of: anyEngine)
  }

  package func arguments(of topic: String, after words: [String]) -> [String] {
    let name = cluster.family.name
    switch topic {
    case "\(name).ring", "\(name).replicas", "\(name).merkle":
      let tables = cluster.database.tables
      return words.isEmpty ? tables.filter { !$0.keyspace.isEmpty }.map(\.qualifiedName) : []
    case "\(name).gossip": return words.isEmpty ? cluster.present.map { "@\($0.name)" } : []
    default: return anyEngine?.arguments(of: topic, after: words) ?? []
    }
  }

  /// A single-node view shows the node in its last argument, `@n2`, or else the default
  /// coordinator.
  package func viewModel(of topic: String, arguments: [String]) throws(EngineError) -> any ViewModel
  {
    var arguments = arguments
    let node = try takeNode(from: &arguments)
    let name = cluster.family.name
    switch topic {
    case "\(name).nodes": return nodes
    case "\(name).ring": return try RingViewModel(try RingSubject(arguments, node, in: cluster))
    case "\(name).replicas":
      return try DivergenceViewModel(try RingSubject(arguments, node, in: cluster))
    case "\(name).merkle": return try MerkleViewModel(try RingSubject(arguments, node, in: cluster))
    case "\(name).gossip":
      guard arguments.isEmpty else { throw .cluster("usage: \\view gossip [@NODE], such as @n2") }
      return GossipViewModel(cluster, observer: try node.map(cluster.presentMember))
    case "\(name).quorum":
      guard let run = cluster.lastRun else { return QuorumViewModel.Empty(family: name) }
      return QuorumViewModel(run, in: cluster)
    case "\(name).messages":
      let run = cluster.lastRun
      let lines = run?.activity.events.map(\.line) ?? []
      return MessagesViewModel(name, MessageTrace(start: run?.start ?? 0, lines: lines))
    default: return try viewedNode(node).engine.viewModel(of: topic, arguments: arguments)
    }
  }
}

extension RingEngine: NodeViewProvider {
  var members: [Int] { cluster.present.map(\.id) }

  func viewedNode(_ node: Int?) throws(EngineError) -> ViewedNode {
    let member = try cluster.presentMember(node ?? cluster.defaultCoordinator)
    guard let replica = member.replica else { throw ReplicationErrors.down(member.id) }
    return ViewedNode(
      engine: replica.engine, clock: StatementClock(nowMilliseconds: member.time.nowMilliseconds),
      sessions: [], disk: member.process?.disk)
  }
}

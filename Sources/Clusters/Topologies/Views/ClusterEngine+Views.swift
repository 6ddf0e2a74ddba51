import EngineAPI
import Simulation

extension ClusterEngine {
  private var anyEngine: (any Engine)? {
    model.engine(of: model.defaultNode)
      ?? cluster.nodes.lazy.compactMap { self.model.engine(of: $0.id) }.first
  }

  package var topics: [Topic] {
    let (name, own) = (cluster.family.name, model.topics)
    func undefined(_ topics: [Topic]) -> [Topic] {
      topics.filter { topic in !own.contains { $0.name == topic.name } }
    }
    let nodes = Topic("\(name).nodes", "each node's state, role and replication position")
    let picture = Topic(
      "\(name).cluster", "the nodes, their logs and timers, and the messages between them",
      pane: own.contains { $0.pane == 1 } ? 3 : 1)
    let raft = Topic("\(name).raft", RaftStateViewModel.summary, syntax: "[GROUP]")
    let messages = Topic(
      "\(name).messages", "the messages between the nodes for the last statement")
    let shared = capabilities.raft?.raftGroups == nil ? [messages] : [raft, messages]
    return undefined([picture, nodes]) + own + undefined(shared + NodeViews.topics(of: anyEngine))
  }

  package func arguments(of topic: String, after words: [String]) -> [String] {
    capabilities.completion?.arguments(of: topic, after: words) ?? anyEngine?.arguments(
      of: topic, after: words) ?? []
  }

  /// A single-node view shows the node in its last argument, `@n2`, or else the default node.
  package func viewModel(of topic: String, arguments: [String]) throws(EngineError) -> any ViewModel
  {
    var arguments = arguments
    let (name, node) = (cluster.family.name, try takeNode(from: &arguments))
    if let own = try model.viewModel(of: topic, arguments: arguments, at: node) { return own }
    switch topic {
    case "\(name).cluster":
      guard arguments.isEmpty, node == nil else { throw .cluster("usage: \\view cluster") }
      return ClusterViewModel(self)
    case "\(name).nodes": return model.nodesView
    case "\(name).messages":
      return MessagesViewModel(name, lastStatement.activity, since: lastStatement.start)
    case "\(name).raft": return try raftView(of: arguments.joined(separator: " "))
    default:
      let view: any ViewModel = try model.viewedNode(node).engine.viewModel(
        of: topic, arguments: arguments)
      return (model is LogShippingCluster ? EngineLogViewModel(view) : nil) ?? view
    }
  }

  /// The conclusion that replaces that of a node's own list, if there is one.
  package func correctedConclusion(of topic: String, arguments: [String]) -> String? {
    guard model is LogShippingCluster else { return nil }
    return ((try? viewModel(of: topic, arguments: arguments)) as? EngineLogViewModel)?.claim?.words
  }

  /// - Parameter name: a group's name or its last words; empty for the first group.
  private func raftView(of name: String) throws(EngineError) -> any ViewModel {
    let groups = capabilities.raft?.raftGroups ?? []
    if let group = groups.first(where: { name.isEmpty || " \($0.name)".hasSuffix(" " + name) }) {
      return RaftStateViewModel(group, in: cluster)
    }
    guard !name.isEmpty else { return RaftStateViewModel.Empty(family: cluster.family.name) }
    let names = groups.map(\.name).joined(separator: ", ")
    throw .cluster(
      "there is no Raft group '\(name)'", hint: names.isEmpty ? nil : "The groups are: \(names).")
  }

  /// Takes a trailing `@n2` off the arguments of a view.
  func takeNode(from arguments: inout [String]) throws(EngineError) -> Int? {
    guard let name = NodeViews.nodeName(in: arguments) else { return nil }
    arguments.removeLast()
    return try Fault.node(try cluster.resolvingRole(String(name)), nodeCount: cluster.nodes.count)
  }
}

import EngineAPI
import Simulation

extension NativeClusterEngine {
  var nodes: any ViewModel { ClusterStatusViewModel(self) }

  private var anyEngine: (any Engine)? {
    model.engine(of: model.defaultNode)
      ?? cluster.nodes.lazy.compactMap { self.model.engine(of: $0.id) }.first
  }

  package var topics: [Topic] {
    let (name, own) = (cluster.family.name, model.topics)
    let ownNames = own.map(\.name)
    return [Topic("\(name).nodes", "each node's state, role and replication position", pane: 1)]
      + own
      + [
        Topic(
          "\(name).messages", "the messages between the nodes for the last statement",
          pane: own.contains { $0.pane == 3 } ? nil : 3)
      ] + NodeViews.topics(of: anyEngine).filter { !ownNames.contains($0.name) }
  }

  package func arguments(of topic: String, after words: [String]) -> [String] {
    anyEngine?.arguments(of: topic, after: words) ?? []
  }

  /// A single-node view shows the node in its last argument, `@n2`, or else the default node.
  package func viewModel(of topic: String, arguments: [String]) throws(EngineError) -> any ViewModel
  {
    var arguments = arguments
    let node = try takeNode(from: &arguments)
    let name = cluster.family.name
    if topic == "\(name).nodes" { return nodes }
    if topic == "\(name).messages" {
      let lines = lastStatement.activity.events.map(\.line)
      return MessagesViewModel(name, MessageTrace(start: lastStatement.start, lines: lines))
    }
    guard !model.topics.contains(where: { $0.name == topic }) else {
      return try model.viewModel(of: topic, arguments: arguments)
    }
    return try engine(of: node).engine.viewModel(of: topic, arguments: arguments)
  }

  private func engine(of node: Int?) throws(EngineError) -> (node: NodeMachine, engine: any Engine)
  {
    let node = try cluster.presentNode(node ?? model.defaultNode)
    guard let engine = model.engine(of: node.id) else { throw ReplicationErrors.down(node.id) }
    return (node, engine)
  }
}

extension NativeClusterEngine: NodeViewProvider {
  var members: [Int] { cluster.present.map(\.id) }

  func viewedEngine(_ node: Int?) throws(EngineError) -> any Engine { try engine(of: node).1 }

  func viewedNode(_ node: Int?) throws(EngineError) -> ViewedNode {
    let (node, engine) = try engine(of: node)
    return ViewedNode(
      engine: engine, clock: StatementClock(nowMilliseconds: node.nowMilliseconds), sessions: [],
      disk: MemoryDisk(try node.dataAfterCrash()))
  }
}

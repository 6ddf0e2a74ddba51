import EngineAPI
import SearchEngine

/// A node's catalog and shard copies as one engine, for views, timers and maintenance.
final class NodeEngine: Engine {
  private weak var node: SearchNode?
  private let firstCatalog: NodeCatalog
  var events = EventQueue()

  init(_ node: SearchNode) { (self.node, firstCatalog) = (node, node.catalog) }

  private var catalog: NodeCatalog { node?.catalog ?? firstCatalog }
  private var stores: [ShardStore] { node?.sortedCopies.map(\.store) ?? [] }

  func openSession(named name: String) throws(EngineError) -> any Session {
    try catalog.asEngine.openSession(named: name)
  }

  /// Each shard advances on its own, so their order does not matter.
  func advance() throws(EngineError) {
    catalog.removeExpiredCursors()
    for copy in (node?.copies ?? [:]).values { try copy.store.asEngine.advance() }
  }

  var topics: [Topic] { catalog.asEngine.topics }
  var recovery: any ViewModel { (stores.first?.asEngine ?? catalog.asEngine).recovery }

  func viewModel(of topic: String, arguments: [String]) throws(EngineError) -> any ViewModel {
    try catalog.viewModel(of: topic, arguments: arguments, shards: stores)
  }

  func arguments(of topic: String, after words: [String]) -> [String] {
    catalog.asEngine.arguments(of: topic, after: words)
  }

  func perform(_ task: MaintenanceTask) throws(EngineError) -> Outcome {
    for store in stores { _ = try store.asEngine.perform(task) }
    return switch task {
    case .checkpoint: .tag("CHECKPOINT", notices: [])
    case .flush: .tag("FLUSH", notices: [])
    case .compact: .tag("COMPACT", notices: [])
    }
  }

  func close() throws(EngineError) { for store in stores { try store.asEngine.close() } }
}

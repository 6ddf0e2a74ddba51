import EngineAPI
import Simulation

/// A cluster whose nodes can be viewed one at a time: `\view memtable @n2`.
protocol NodeViewProvider: ClusterEngine {
  /// The nodes that are part of the cluster, from 0.
  var members: [Int] { get }
  /// - Parameter node: nil for the node that views show by default.
  /// - Throws: if the node is stopped or has left.
  func viewedNode(_ node: Int?) throws(EngineError) -> ViewedNode
  /// The engine of ``viewedNode(_:)``, which may be cheaper to get by itself.
  func viewedEngine(_ node: Int?) throws(EngineError) -> any Engine
}

extension NodeViewProvider {
  func viewedEngine(_ node: Int?) throws(EngineError) -> any Engine { try viewedNode(node).engine }

  /// Takes a trailing `@n2` off the arguments of a view.
  /// - Throws: `usage` if there is no such node.
  func takeNode(from arguments: inout [String]) throws(EngineError) -> Int? {
    guard let name = NodeViews.nodeName(in: arguments) else { return nil }
    arguments.removeLast()
    return try Fault.node(name, nodeCount: nodeCount)
  }
}

/// The engine of one node, as a view or an experiment sees it.
struct ViewedNode {
  var engine: any Engine
  var clock: StatementClock
  /// The sessions that are open in the engine.
  var sessions: [any Session]
  /// The disk that `\stop` crashes; nil if the node's writes are durable through a replicated log.
  var disk: (any Disk)?
}

/// Helpers that the workbench uses to show and test the views of one node.
package enum NodeViews {
  /// `n2` if the last argument is `@n2`. Other words that start with `@` can be keys.
  package static func nodeName(in arguments: [String]) -> String? {
    guard let last = arguments.last, last.hasPrefix("@n"), last.count > 2,
      last.utf8.dropFirst(2).allSatisfy(ASCII.isDigit)
    else { return nil }
    return String(last.dropFirst())
  }

  /// The names of a cluster's nodes; none for another engine.
  package static func nodeNames(of engine: any Engine) -> [String] {
    let count = (engine as? any ClusterEngine)?.nodeCount ?? 0
    return ((engine as? any NodeViewProvider)?.members ?? Array(0..<count)).map { "n\($0 + 1)" }
  }

  /// The engine that a view's arguments select, if `engine` is a cluster. It removes the `@n2`.
  package static func engine(in engine: any Engine, arguments: inout [String]) throws(EngineError)
    -> (any Engine)?
  {
    guard let cluster = engine as? any NodeViewProvider else { return nil }
    return try cluster.viewedEngine(try cluster.takeNode(from: &arguments))
  }

  /// The views of one node. A cluster has default panes of its own, so these are not among them.
  static func topics(of engine: (any Engine)?) -> [Topic] {
    (engine?.topics ?? []).map { Topic($0.name, $0.summary, syntax: $0.syntax) }
  }

  /// Why an experiment cannot run on one node of a cluster; nil if it can.
  package static func unsupportedReason(to experiment: Experiment, in engine: any Engine) -> String?
  {
    guard engine is any NodeViewProvider else {
      return "the experiment needs a single engine, and this topology cannot isolate a node"
    }
    return switch experiment.start {
    case .copy: nil
    case .beforeLast: "the experiment repeats the last statement, which the whole cluster ran"
    case .powerCut where engine is LogShippingCluster:
      "it describes the engine's own log, but here the replicated log makes writes durable"
    case .powerCut: nil
    }
  }

  /// Takes the node that a view shows out of a cluster. Statements then bypass the cluster, so pass
  /// a copy unless `isCrashed`, which only reads the node's disk.
  /// - Parameter family: the family on one node.
  /// - Returns: the node's engine, and the names of the sessions that are open in it.
  package static func isolate(
    from cluster: any Engine, arguments: [String], as family: Family, isCrashed: Bool,
    in environment: Environment
  ) throws(EngineError) -> (engine: any Engine, sessionNames: [String]) {
    guard let cluster = cluster as? any NodeViewProvider else { return (cluster, []) }
    var arguments = arguments
    var node = try cluster.viewedNode(try cluster.takeNode(from: &arguments))
    if isCrashed, let disk = node.disk {
      let clock = StatementClock(
        nowMilliseconds: node.clock.nowMilliseconds, stopwatch: environment.time)
      let image: DiskImage
      do throws(DiskError) { image = try disk.imageAfterCrash() } catch { throw .device(error) }
      let engine = try family.open(
        Environment(
          time: clock, disk: MemoryDisk(image), budget: environment.budget, seed: environment.seed,
          callDepthMax: environment.callDepthMax))
      node = ViewedNode(engine: engine, clock: clock, sessions: [])
    }
    return (IsolatedEngine(node, environment), node.sessions.map(\.name).sorted())
  }
}

/// A node's engine outside its cluster. Its clock keeps its offset from the environment's.
private final class IsolatedEngine: Engine {
  private var node: ViewedNode
  private let time: any TimeSource
  private let offsetMilliseconds: Int64

  init(_ node: ViewedNode, _ environment: Environment) {
    (self.node, time) = (node, environment.time)
    offsetMilliseconds = node.clock.nowMilliseconds - environment.time.nowMilliseconds
  }

  func openSession(named name: String) throws(EngineError) -> any Session {
    guard let index = node.sessions.firstIndex(where: { $0.name == name }) else {
      return try node.engine.openSession(named: name)
    }
    return node.sessions.remove(at: index)
  }

  func advance() throws(EngineError) {
    node.clock.nowMilliseconds = time.nowMilliseconds + offsetMilliseconds
    try node.engine.advance()
  }

  var events: EventQueue {
    get { node.engine.events }
    set { node.engine.events = newValue }
  }

  var recovery: any ViewModel { node.engine.recovery }

  func flushBuffers() throws(EngineError) { try node.engine.flushBuffers() }

  func viewModel(of topic: String, arguments: [String]) throws(EngineError) -> any ViewModel {
    try node.engine.viewModel(of: topic, arguments: arguments)
  }

  func perform(_ task: MaintenanceTask) throws(EngineError) -> Outcome {
    try node.engine.perform(task)
  }
}

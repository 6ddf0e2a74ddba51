import EngineAPI
import Simulation

/// How `\judge` measures the work of a family's engine.
package struct MeterSupport: Sendable {
  /// Running totals. A row is also a document, an index entry or an element of a collection.
  package typealias Totals = (lookups: Int, read: Int, written: Int)

  /// Settings under which a small sample of data is read as a large one would be.
  package let sessionStatements: [String]
  let totals: @Sendable (any Engine, any Session) throws(EngineError) -> Totals

  package init(
    sessionStatements: [String] = [],
    totals: @escaping @Sendable (any Engine, any Session) throws(EngineError) -> Totals
  ) {
    (self.sessionStatements, self.totals) = (sessionStatements, totals)
  }
}

/// Counts the rows that each node reads and writes. A standalone engine is one node.
///
/// Its sessions bypass the undo journal, so it is only for disposable copies. It must be closed
/// before a node stops.
package final class LoadMeter {
  private let support: MeterSupport
  private var probes: [(node: Int, engine: any Engine, session: any Session)] = []
  private var previous: [Int: MeterSupport.Totals] = [:]

  package init(_ engine: any Engine, _ support: MeterSupport) throws(EngineError) {
    self.support = support
    let cluster = (engine as? ClusterEngine)?.cluster
    for node in Self.nodes(of: engine) {
      guard let own = cluster == nil ? engine : cluster?.engines(of: node).first else { continue }
      probes.append((node, own, try own.openSession(named: "meter")))
    }
    _ = try take()
  }

  package func close() { for probe in probes { probe.session.close() } }

  /// The nodes that have done work since the last call. A lookup that finds nothing costs one row.
  package func take() throws(EngineError) -> [(node: Int, read: Int, written: Int)] {
    var work: [(node: Int, read: Int, written: Int)] = []
    for (node, engine, session) in probes {
      let now = try support.totals(engine, session)
      guard let old = previous.updateValue(now, forKey: node), old != now else { continue }
      let read = max(0, now.lookups - old.lookups, now.read - old.read)
      work.append((node, read, max(0, now.written - old.written)))
    }
    return work
  }

  /// A ring that is not the family's own cluster stores data without running its commands.
  package static func canMeasure(_ engine: (any Engine)?, of family: Family) -> Bool {
    family.support(MeterSupport.self) != nil
      && (engine as? ClusterEngine)?.capabilities.leaderless?.runsCommandsOnNodes != false
  }

  /// Why `\judge` cannot give a verdict on a topology; nil if it can.
  package static func unsupportedSetup(of engine: any Engine) -> String? {
    guard let topology = (engine as? ClusterEngine)?.cluster.topology else { return nil }
    switch topology.kind {
    case .spanner: return "the spanner topology, whose rows it cannot count"
    case .multileader: return "the multileader topology, because its clients would share a leader"
    case .cluster, .replicas, .quorum, .raft, .sharded:
      return topology.deployment.capacity.map { _ in
        "a cluster's capacity=, because the workload sets the capacity"
      }
    }
  }

  package static func nodes(of engine: any Engine) -> [Int] {
    (engine as? ClusterEngine)?.model.memberNodes ?? [0]
  }

  /// The last statement's requests and responses, plus its messages between nodes.
  package static func messageCount(in engine: any Engine) -> Int {
    var (requests, others) = (0, 0)
    let cluster = engine as? ClusterEngine
    let coordinated = cluster?.capabilities.leaderless?.lastActivity
    for event in (coordinated ?? cluster?.lastStatement.activity)?.events ?? [] {
      guard case .arrival(let from, let to, _) = event.kind else { continue }
      if from == to { requests += 1 } else { others += 1 }
    }
    return 2 * max(1, requests) + others
  }
}

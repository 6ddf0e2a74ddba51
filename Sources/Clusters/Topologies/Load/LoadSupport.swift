import EngineAPI
import Experiments
import Simulation

/// A family's workloads, and its part of `\load`.
package struct LoadSupport: Sendable {
  /// Those that the family can express.
  package var workloads: [Workload.Name: Workload]
  /// Statements that run in the sessions of every load, so that writes are acknowledged.
  package var sessionSetup: [String] = []
  /// Statements that let a session with the user's settings create a schema.
  package var schemaSetup: [String] = []
  /// Statements after which a session's reads return every write that the database has.
  package var finalReadSetup: [String] = []
  /// The field of a result that `total=` reads, if the result has more than one number.
  package var countField: String?
  /// The query that returns the messages of a queue, if the catalog has none.
  package var messageQuery: (@Sendable (_ name: String) -> String)?
  /// The kinds of write whose loss is not detected, such as those that are never logged.
  package var untracked: String?
  /// The part of a session's saved state that several clients can share.
  package var settings: @Sendable ([UInt8]) -> [UInt8] = { $0 }

  /// The connections that a node accepts from the loads.
  package var connectionCountMax = 1000

  package init(_ workloads: [Workload.Name: Workload]) { self.workloads = workloads }

  /// The workloads in their usual order. The first is the default.
  package var names: [Workload.Name] { Workload.Name.allCases.filter { workloads[$0] != nil } }
}

extension Family {
  /// Whether the family stores messages instead of keys.
  package var sendsMessages: Bool { support(LoadSupport.self)?.names.first == .queue }

  /// The queries that read all data of a disposable copy.
  package func dataQueries(of engine: any Engine) throws(EngineError) -> [String] {
    guard let query = support(LoadSupport.self)?.messageQuery else {
      return try raceSupport.dataQueries(of: engine).map(\.text)
    }
    let engines = (engine as? ClusterEngine)?.cluster.allEngines ?? [engine]
    let entries = engines.flatMap { ($0 as? any DataListing)?.dataEntries ?? [] }
    return Set(entries.map(\.name)).sorted().map(query)
  }

  /// - Parameter name: nil for the default.
  package func workload(named name: Workload.Name?) throws(EngineError) -> Workload {
    guard let support = support(LoadSupport.self), let first = support.names.first else {
      throw .cluster("\(self.name) has no workloads", hint: "Give the load a statement.")
    }
    if let workload = support.workloads[name ?? first] { return workload }
    throw .cluster(
      "\(self.name) cannot express the workload \((name ?? first).rawValue)",
      hint: "It has \(support.names.map(\.rawValue).inProse).")
  }
}

extension ClusterEngine {
  /// The value of `:replicas`: up to three in each data center of a ring, and otherwise one.
  package var usualReplicationFactor: Int {
    capabilities.leaderless?.usualReplicationFactor ?? 1
  }

  /// Whether several nodes accept writes to one key, so that one write can discard another.
  package var resolvesConflicts: Bool {
    capabilities.leaderless != nil || cluster.topology.kind == .multileader
  }

  /// The nodes among which the connections of a load's writes are spread.
  package var writableNodeCount: Int { capabilities.primary == nil ? model.memberNodes.count : 1 }
}

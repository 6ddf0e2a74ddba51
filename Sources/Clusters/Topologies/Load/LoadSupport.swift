import Experiments

/// The requests that `\load` sends if it is given no statement.
package struct LoadMix: Sendable {
  /// A noun phrase for views: `orders and lookups in the shop`.
  package var name: String
  /// Statements that run once, before the first request. A failure is only a notice.
  /// `:replicas` is the replication factor that suits the topology.
  /// They must be idempotent, because each new load runs them again.
  package var setup: [String] = []
  /// Statements that run in each client's session.
  package var sessionSetup: [String] = []
  /// A sentence about the settings that ``setup`` changes.
  package var note: String?
  /// The default of `keys=`.
  package var keyCount: Int = 1000
  /// The requests, which are sent in turn. Each is one or more statements with `:n` and `:key`.
  package var requests: [String]
  /// Requests that replace every `interval`-th one.
  package var periodic: [(interval: Int, request: String)] = []

  /// Set for a family's own write and read.
  package fileprivate(set) var check: LoadCheck?

  package init(_ name: String, requests: [String]) { (self.name, self.requests) = (name, requests) }
}

/// A family's part of `\load`.
package struct LoadSupport: Sendable {
  /// The load without a sample. In every family, it writes and reads random keys in turn.
  package let simple: LoadMix
  /// Statements that run in the sessions of every load, so that writes are acknowledged.
  package var sessionSetup: [String] = []
  /// The kinds of write whose loss is not detected, such as those that are never logged.
  package var untracked: String?
  /// The part of a session's saved state that several clients can share.
  package var settings: @Sendable ([UInt8]) -> [UInt8] = { $0 }

  /// The connections that a node accepts from the loads.
  package var connectionCountMax = 1000

  /// - Parameter read: its first statement returns the value.
  package init(
    setup: [String], write: String, read: String, check: LoadCheck = LoadCheck(.registers)
  ) {
    var mix = LoadMix("reads and writes", requests: [write, read])
    (mix.setup, mix.check) = (setup, check)
    simple = mix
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

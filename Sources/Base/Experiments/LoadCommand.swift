/// The nodes to which a client sends its reads.
package enum ReadRoute: String, CaseIterable, Sendable {
  case leader, replicas
}

/// The settings and statements of one load, which the undo journal stores without reading them.
package protocol HostedLoadDefinition: Sendable {}

/// An operation on a family's loads.
package enum LoadCommand: Sendable {
  case start(any HostedLoadDefinition)
  case stop
  /// Stops, and gives up on the open requests. Those that were sent can still take effect.
  case abandon
  /// Drops all loads, with their waiting requests and their statistics.
  case forget
  /// Lets time pass on a single node. In a cluster, loads follow the network's time.
  case run(milliseconds: Int64)
}

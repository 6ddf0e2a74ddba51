/// The nodes to which a client sends its reads.
package enum ReadRoute: String, CaseIterable, Sendable {
  case leader, replicas
}

/// The settings and statements of one load, as the undo journal stores them.
package struct LoadDefinition: Sendable {
  package var rate = 0
  package var keyCount: Int?
  package var isSkewed = false
  /// Whether each write takes the next key, so that later writes do not soon hide its loss.
  package var writesNewKeys = false
  /// Nil for a pool that grows, up to ``connectionCountMax``.
  package var clientCount: Int?
  package var connectionCountMax = 1000
  package var hasRandomArrivals = false
  /// The nanoseconds that an attempt may take; nil for the client's usual minute.
  package var timeout: Int?
  package var retryCount = 0
  /// The longest wait before the first retry, in nanoseconds.
  package var backoff = 0
  /// Nil unless the requests are the family's own write and read, in turn.
  package var check: LoadCheck?
  /// The highest number in the messages that an earlier load has left.
  package var lastValue = 0
  /// The statement as typed, or the name of a mix.
  package var title = ""
  /// The node to which the clients connect; nil if they find the right one.
  package var node: Int?
  /// The kinds of write whose loss is not detected.
  package var untracked: String?
  package var sessionSetup: [String] = []
  /// The `Session.savedState` with which each client starts.
  package var sessionState: [UInt8] = []
  /// Those with an interval replace every `interval`-th request. The others are sent in turn.
  package var requests: [(interval: Int?, statements: [String])] = []
  /// By the position of a statement in a typed request: the argument of its `\gset`.
  package var variablePrefixes: [Int: String] = [:]
  /// The script's variables, for the statements after a `\gset`, which may set them anew.
  package var variables: [String: String] = [:]

  package init() {}
}

/// An operation on a family's loads.
package enum LoadCommand: Sendable {
  indirect case start(LoadDefinition)
  case stop
  /// Drops all loads, with their waiting requests and their statistics.
  case forget
  /// Lets time pass on a single node. In a cluster, loads follow the network's time.
  case run(milliseconds: Int64)
}

import EngineAPI
import SQLSyntax

/// The cluster around a ``RouterEngine``: its shards, its map and its two-phase commit.
package protocol ShardHost: AnyObject {
  /// The shards that own rows, including those that are down.
  var shards: [Int] { get }
  /// A shard's engine; nil while its node is stopped.
  func engine(of shard: Int) -> (any Engine)?
  /// - Throws: if the shard does not respond.
  func requireReachable(_ shard: Int) throws(EngineError)
  /// - Parameter isRequest: whether the key counts toward the shard's load.
  func shard(ofKey key: String?, isRequest: Bool) -> Int
  /// The shards that own the keys up to or from a key; nil if the map keeps no order.
  func shards(beyond key: String?, isUpperBound: Bool) -> [Int]?
  /// The `\topology` command for this cluster with other shard keys.
  func command(by keys: [String]) -> String
  /// The global identifier for the next two-phase commit.
  var nextTransactionName: String { get }
  /// Decides the outcome of a transaction that the shards have prepared under that identifier.
  func commitPrepared(on shards: [Int], for session: any Session) -> CommitDecision
}

/// The result of a two-phase commit, as the client learns it.
package enum CommitDecision {
  case committed([Notice])
  case aborted(EngineError)
  /// The host reports the outcome later, through ``RouterEngine/endPrepared(_:commits:)``.
  case inDoubt(EngineError)
}

/// The requests of a statement. Its work has been done; the host lets their time pass.
package struct ShardTraffic {
  /// Requests that are sent at the same time.
  package struct Round: Equatable {
    package var words: String
    package var shards: [Int]
    /// By shard, the rows that it sent to the router; nil if the request returns none.
    package var movedCounts: [Int: Int]?
    /// How often the round was sent, one time after the other.
    package var count = 1
  }

  package private(set) var rounds: [Round] = []
  /// Why these shards were chosen.
  package var reason = ""
  /// How another shard key would reduce the traffic.
  package var advice: String?
  package var notices: [Notice] = []
  /// Whether the statement has searched for rows, and not only sent some.
  package var hasSearched = false

  /// Merges the previous round into an equal one, so that a loop takes no memory.
  mutating func add(_ round: Round) {
    if let last = rounds.last,
      let same = rounds.dropLast().lastIndex(where: {
        $0.shards == last.shards && $0.words == last.words
      })
    {
      rounds[same].count += last.count
      rounds[same].movedCounts?.merge(last.movedCounts ?? [:], uniquingKeysWith: +)
      rounds.removeLast()
    }
    rounds.append(round)
  }

  /// Adds a shard to the last round if that does the same work.
  mutating func add(_ shard: Int, _ words: String) {
    guard let last = rounds.last, last.words == words, !last.shards.contains(shard) else {
      return add(Round(words: words, shards: [shard]))
    }
    rounds[rounds.count - 1].shards = (last.shards + [shard]).sorted()
  }
}

extension EngineError {
  package static let writeOnShard = EngineError.sql(
    .featureNotSupported, "a shard accepts writes only from the router",
    hint: "Switch to `sql` without a node name. The router sends each row to its shard.")
}

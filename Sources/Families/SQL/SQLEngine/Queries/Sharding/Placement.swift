import EngineAPI
import SQLSyntax

/// Where the rows of a heap are stored.
enum Placement: Equatable {
  /// A reference table: the router and every shard have all rows.
  case copied
  case sharded(Key)

  struct Key: Equatable {
    var attribute: Int
    var type: ShardKeyType
  }

  var key: Key? { if case .sharded(let key) = self { key } else { nil } }
}

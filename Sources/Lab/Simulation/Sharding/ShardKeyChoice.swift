import EngineAPI

/// What operations of an application touch, if its rows are spread by one column or another.
struct ShardKeyChoice: Sendable {
  /// What an operation asks: some keys, or every shard because none of them tells where to look.
  enum Reach: Equatable, Sendable {
    case keys([Int])
    case everything
  }

  /// What came of many operations.
  struct Load: Equatable, Sendable {
    /// By shard: how often it was asked.
    var counts: [Int]
    var operationCount = 0
    /// Of operations that several shards had a part in.
    var spreadCount = 0

    /// What the hottest shard gets, in parts of the mean.
    var unevenness: Double {
      Double(counts.max() ?? 0) * Double(counts.count) / Double(max(1, counts.reduce(0, +)))
    }
    var shardsPerOperation: Double {
      Double(counts.reduce(0, +)) / Double(max(1, operationCount))
    }
    var spreadShare: Double { Double(spreadCount) / Double(max(1, operationCount)) }
  }

  let application: String
  let key: String
  /// Draws an operation.
  let draw: @Sendable (inout SeededRandom) -> Reach

  func load(shardCount: Int, operationCount: Int, _ random: SeededRandom) -> Load {
    var (load, random) = (Load(counts: [Int](repeating: 0, count: shardCount)), random)
    load.operationCount = operationCount
    for _ in 0..<operationCount {
      var shards = NodeSet()
      switch draw(&random) {
      case .everything: shards = NodeSet(count: shardCount)
      case .keys(let keys):
        for key in keys { shards.insert(Int(StableHash.hash(UInt64(key)) % UInt64(shardCount))) }
      }
      for shard in shards.nodes { load.counts[shard] += 1 }
      if shards.count > 1 { load.spreadCount += 1 }
    }
    return load
  }
}

extension ShardKeyChoice {
  private static let userCount = 1_000_000
  private static let cities = ZipfDistribution(count: 200)

  /// Half of what customers do is look at all of their accounts, half is a transfer.
  private static let bank = [
    ShardKeyChoice(application: "bank", key: "account") { random in
      let (mine, other) = (random.below(userCount), random.below(userCount))
      return .keys(
        random.below(2) == 0 ? [3 * mine, 3 * mine + 1, 3 * mine + 2] : [3 * mine, 3 * other])
    },
    ShardKeyChoice(application: "bank", key: "city") { random in
      let (mine, other) = (cities.draw(&random), cities.draw(&random))
      return .keys(random.below(2) == 0 ? [mine] : [mine, other])
    },
    ShardKeyChoice(application: "bank", key: "customer") { random in
      let (mine, other) = (random.below(userCount), random.below(userCount))
      return .keys(random.below(2) == 0 ? [mine] : [mine, other])
    },
  ]

  /// Of ten requests seven read a conversation, and three add to it.
  private static let messages = [
    ShardKeyChoice(application: "messages", key: "message") { random in
      random.below(10) < 7 ? .everything : .keys([random.below(1 << 40)])
    },
    ShardKeyChoice(application: "messages", key: "sender") { random in
      let (mine, other) = (random.below(userCount), random.below(userCount))
      return .keys(random.below(10) < 7 ? [mine, other] : [mine])
    },
    ShardKeyChoice(application: "messages", key: "conversation") { random in
      .keys([random.below(1 << 40)])
    },
  ]

  /// Drivers say where they are; one request in five looks for those that are near.
  private static let rides = [
    ShardKeyChoice(application: "rides", key: "driver") { random in
      random.below(5) == 0 ? .everything : .keys([random.below(userCount)])
    },
    ShardKeyChoice(application: "rides", key: "city") { random in .keys([cities.draw(&random)]) },
    ShardKeyChoice(application: "rides", key: "city, district") { random in
      .keys([cities.draw(&random) * 100 + random.below(40)])
    },
  ]

  /// Half of the tickets are for today or tomorrow.
  private static let tickets = [
    ShardKeyChoice(application: "tickets", key: "day") { random in
      .keys([random.below(2) == 0 ? random.below(2) : 2 + random.below(60)])
    },
    ShardKeyChoice(application: "tickets", key: "customer") { _ in .everything },
    ShardKeyChoice(application: "tickets", key: "train") { random in .keys([random.below(5000)]) },
  ]

  /// Four applications, the best key of each last.
  static let all = bank + messages + rides + tickets
}

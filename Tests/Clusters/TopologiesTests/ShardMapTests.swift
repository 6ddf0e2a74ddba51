import EngineAPI
import TestKit
import Testing

@testable import Simulation
@testable import Topologies

@Suite struct ShardMapTests {
  private static func map(_ random: inout SeededRandom) -> ShardMap {
    switch random.below(3) {
    case 0: ShardMap(shardCount: 1 + random.below(5))
    case 1: ShardMap(bounds: [.number(10), .number(25), .text("g")])
    default: ShardMap(lists: [["1", "2"], ["3"], []])
    }
  }

  @Test func `a split moves keys to the new shard and to no other`() {
    forAll(seeds: 200) { random in
      var map = Self.map(&random)
      let keys =
        (0..<60).map { ShardKey("\($0)") } + [ShardKey(nil), ShardKey("ann"), ShardKey("z")]
      for target in 5..<12 {
        let before = map
        let key = Gen.oneOf(&random, keys)
        let source = map.shard(of: key)
        if map.partitioning == .list {
          map.move([key.text ?? ""], to: target)
        } else {
          map.move(from: map.point(of: key), of: source, to: target)
        }
        guard map.epoch == before.epoch + 1, map.shard(of: key) == target else {
          return "\(key.displayText) has not moved"
        }
        for key in keys where map.shard(of: key) != before.shard(of: key) {
          if before.shard(of: key) != source || map.shard(of: key) != target {
            return
              "\(key.displayText) went from n\(before.shard(of: key)) to n\(map.shard(of: key))"
          }
        }
      }
      guard ShardMap(json: map.json) == map else { return "it is read otherwise than written" }
      let (gone, heir) = (map.shard(of: Gen.oneOf(&random, keys)), random.below(5))
      var whole = map
      whole.moveAll(of: gone, to: heir)
      for key in keys {
        let before = map.shard(of: key)
        if whole.shard(of: key) != (before == gone ? heir : before) {
          return
            "\(key.displayText) is on n\(whole.shard(of: key)) when n\(gone) is put to n\(heir)"
        }
      }
      let points = keys.map(\.point).sorted()
      let (low, high) = (points[random.below(30)], points[30 + random.below(30)])
      guard let asked = map.shards(from: low, through: high) else { return nil }
      let missed = keys.first { key in
        key.point >= low && key.point <= high && !asked.contains(map.shard(of: key))
      }
      return missed.map { "nobody asks the shard of \($0.displayText)" }
    }
  }

  /// **Source:** the Redis documentation of CLUSTER KEYSLOT.
  @Test func `hash slots match Redis Cluster`() {
    let slots = ["somekey", "foo{hash_tag}", "bar{hash_tag}", "123456789"].map { ShardKey($0).slot }
    #expect(slots == [11058, 2515, 2515, 12739])
  }

  @Test func `new machines replace missing replicas before they form a shard`() {
    forAll(seeds: 200) { random in
      var plan = FleetPlan(
        shardCount: 1 + random.below(4), missingCount: random.below(3),
        normallyDownCount: Double(random.below(5)) / 2)
      for _ in 0..<20 {
        let before = plan
        let count = random.below(6)
        plan.add(count)
        let isFounding = plan.shardCount > before.shardCount
        if isFounding, plan.missingCount > 0 || plan.idleCount < plan.idleCountNeeded {
          return "\(before) made a shard of \(count) machines, and is \(plan)"
        }
        if plan.lentCount >= FleetPlan.replicaCount { return "\(plan) could have one shard more" }
      }
      return nil
    }
  }
}

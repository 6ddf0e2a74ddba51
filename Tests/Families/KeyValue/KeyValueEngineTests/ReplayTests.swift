import EngineAPI
import TestKit
import Testing

@testable import KeyValueEngine

/// Replaying the same commands on the same disk image gives the same keys and replies. `\undo`,
/// `\rewind` and `\fork` depend on this.
@Suite struct ReplayTests {
  /// Returns a random command that fills a hash table or picks random members from one.
  static func line(_ random: inout SeededRandom) -> String {
    let number = random.below(3000)
    let key = ["s", "t", "h", "z"][random.below(4)]
    switch random.below(27) {
    case 0...5: return "SADD \(["s", "t"][random.below(2)]) m\(number) x\(number) \(number)"
    case 6: return "HSET h f\(number) \(number) g\(number) \(number)"
    case 7: return "ZADD z \(number % 50) m\(number)"
    case 8: return "SET k\(number % 100) \(number)"
    case 9: return "SPOP s"
    case 10: return "SPOP t \(random.below(60))"
    case 11: return "SRANDMEMBER s \(random.below(40) - 10)"
    case 12: return "HRANDFIELD h \(random.below(40) - 10) WITHVALUES"
    case 13: return "ZRANDMEMBER z \(random.below(9))"
    case 14: return "RANDOMKEY"
    case 15: return "SREM s m\(number) m\(number + 1) m\(number + 2)"
    case 16: return "PEXPIRE k\(number % 100) \(random.below(400))"
    case 17: return "advance \(random.below(100))"
    case 18: return "COPY \(key) c\(key) REPLACE"
    case 19: return "XADD x MAXLEN ~ 20 * f \(number)"
    case 20: return "SUNIONSTORE t s t"
    case 21:
      return
        "EVAL \"return {redis.call('SPOP', KEYS[1]), math.random(9)}\" 1 \(["s", "t"][random.below(2)])"
    case 22:
      return "EVAL \"redis.call('SADD', KEYS[1], ARGV[1]) redis.call('PEXPIRE', KEYS[1], 90) "
        + "return redis.call('NOSUCH')\" 1 \(key)\(number % 9) \(number)"
    case 23: return "HSETEX h PX \(random.below(400)) FIELDS 2 e\(number % 9) 1 f\(number) 2"
    case 24: return "HPEXPIRE \(key) \(random.below(400)) LT FIELDS 2 e\(number % 9) e0"
    case 25: return "\(["HINCRBYFLOAT", "HSET", "HDEL"][number % 3]) h e\(number % 7) 0.5"
    default: return random.chance(1, in: 6) ? "checkpoint" : "RENAME \(key) \(key)2"
    }
  }

  /// Settings under which the engine uses randomness or evicts keys on its own.
  static let settings: [[String]] = [
    [], ["CONFIG SET maxmemory-policy allkeys-lfu"],
    ["CONFIG SET maxmemory-policy allkeys-lru", "CONFIG SET maxmemory 60000"],
  ]

  @Test(arguments: settings)
  func `replay from a disk image is deterministic`(settings: [String]) {
    forAll(seeds: 6) { random in
      let disk = MemoryDisk()
      let live = try Harness(disk: disk, seed: random.next())
      for line in settings { _ = live.run(line) }
      for _ in 0..<random.below(300) { _ = live.run(Self.line(&random)) }
      try live.engine.flushBuffers()
      let image = try disk.image()
      let seed = random.next()
      live.engine.reseed(seed)

      let replayed = try Harness(disk: MemoryDisk(image), seed: seed, clock: live.clock.copy)
      for statement in live.engine.restoreStatements ?? [] { _ = replayed.run(statement) }
      for _ in 0..<random.below(200) {
        let line = Self.line(&random)
        let replies = [live.run(line), replayed.run(line)]
        if replies[0] != replies[1] { return "\(line): \(replies)" }
      }
      return live.contents == replayed.contents ? nil : "the keys differ"
    }
  }
}

extension VirtualClock {
  /// A new clock set to the same time.
  var copy: VirtualClock { VirtualClock(startMilliseconds: nowMilliseconds) }
}

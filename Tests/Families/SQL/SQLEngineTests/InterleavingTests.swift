import EngineAPI
import TestKit
import Testing

@testable import SQLEngine

@Suite struct InterleavingTests {
  private static let start = [0: 100, 1: 200, 2: 300]

  private func step(_ random: inout SeededRandom) -> Interleaving.Step {
    let id = random.below(5)
    switch random.below(8) {
    case 0, 1: return .read(id: id)
    case 2: return .sum
    case 3, 4, 5: return .add(id: id, 1 + random.below(9))
    case 6: return .insert(id: id, random.below(100))
    default: return .delete(id: id)
    }
  }

  private func transactions(_ count: Int, _ random: inout SeededRandom) -> [[Interleaving.Step]] {
    (0..<count).map { _ in (0..<(1 + random.below(4))).map { _ in step(&random) } }
  }

  /// Whether some serial order of the transactions gives the same results and the same final table.
  private func isSerial(_ actors: [Interleaving.Actor], _ end: [Int: Int]) -> Bool {
    func search(_ left: [Interleaving.Actor], _ table: [Int: Int]) -> Bool {
      if left.isEmpty { return table == end }
      return left.indices.contains { index in
        var after = table
        for (step, result) in zip(left[index].steps, left[index].results)
        where step.apply(to: &after) != result {
          return false
        }
        var rest = left
        rest.remove(at: index)
        return search(rest, after)
      }
    }
    return search(actors, Self.start)
  }

  @Test func `serializable transactions are equivalent to a serial order`() throws {
    for seed in Effort.seeds(40) {
      var random = SeededRandom(seed: seed)
      let run = try Interleaving("SERIALIZABLE", transactions(2 + random.below(3), &random))
      let isOver = try run.run(&random)
      let table = try run.table()
      let isSound = isOver && isSerial(run.committed, table)
      #expect(isSound, "seed \(seed): \(run.actors)")
      if !isSound { return }
    }
  }

  @Test(arguments: ["REPEATABLE READ", "READ COMMITTED", "SERIALIZABLE"])
  func `no increment is lost, and no transaction waits forever`(level: String) throws {
    for seed in Effort.seeds(15) {
      var random = SeededRandom(seed: seed)
      let count = 2 + random.below(4)
      let steps = (0..<count).map { _ in
        (0..<(1 + random.below(4))).map { _ in
          Interleaving.Step.add(id: random.below(3), 1 + random.below(9))
        }
      }
      let run = try Interleaving(level, steps)
      let isOver = try run.run(&random)
      var expected = Self.start
      for actor in run.committed { for step in actor.steps { _ = step.apply(to: &expected) } }
      let table = try run.table()
      #expect(isOver && table == expected, "\(level), seed \(seed): \(run.actors)")
      if !isOver || table != expected { return }
    }
  }

  @Test(arguments: ["REPEATABLE READ", "SERIALIZABLE"])
  func `a transaction with a single snapshot has repeatable reads`(level: String) throws {
    for seed in Effort.seeds(15) {
      var random = SeededRandom(seed: seed)
      let writers = transactions(3, &random)
      let run = try Interleaving(level, [[.sum, .sum, .sum]] + writers)
      let isOver = try run.run(&random)
      let sums = Set(run.actors[0].results)
      #expect(isOver && sums.count <= 1, "\(level), seed \(seed): \(run.actors)")
    }
  }
}

import EngineAPI
import TestKit
import Testing
import Topologies

@testable import Workbench

/// The inventory reports real damage, and never that of a crash or a failing disk.
struct InventoryTests {
  private let rule = FileRule(
    StoredFiles(required: ["[a-d]"], optional: ["t"], closeMarkers: ["m\\d"]))

  private func problems(on disk: any Disk) throws -> [String] {
    try InventoryDisk(disk, rule).findDamage().map { "\($0.name) \($0.problem)" }
  }

  private func perform(_ random: inout SeededRandom, on disk: InventoryDisk) throws(DiskError) {
    let (name, other) = (random.choice(["a", "b", "c", "t"]), random.choice(["a", "b", "d"]))
    switch random.below(16) {
    case 0: try disk.remove(name)
    case 1 where name != other: try disk.rename(name, to: other)
    case 2, 3: try disk.syncNames()
    case 4: try disk.open(name, create: false).truncate(toSizeBytes: random.below(9))
    case 5: try disk.open(name, create: false).sync()
    case 6: try disk.close()
    case 7: try disk.restore(DiskImage(files: [other: BlockedBytes([1, 2])]))
    case 8: try disk.crash()
    case 9, 10: disk.recordWrites()
    case 11, 12:
      let file = try disk.open(name, create: true)
      try file.write([7, 8], at: try file.sizeBytes)
    default: try disk.open(name, create: true).write([UInt8(random.below(9))], at: random.below(20))
    }
  }

  @Test func `a kill, a power failure or a disk error is not taken for damage`() throws {
    for seed in Effort.seeds(150) {
      var random = SeededRandom(seed: seed)
      let memory = MemoryDisk()
      for _ in 0..<3 {
        let faulty = FaultyDisk(memory)
        let disk = try InventoryDisk(faulty, rule)
        try disk.recovering(besides: []) {}
        let count = faulty.operationCount + random.below(200)
        faulty.fault = random.choice([
          .failing(at: count), .failingFrom(count), .tearing(at: count),
        ])
        for _ in 0..<random.below(40) {
          try? perform(&random, on: disk)
          #expect(try problems(on: memory) == [], "seed \(seed)")
          #expect(try InventoryDisk(memory, rule).findLosses(besides: []) == [:], "seed \(seed)")
        }
        memory.crash(tearing: &random)
        #expect(try problems(on: memory) == [], "seed \(seed)")
      }
    }
  }

  @Test(arguments: 0..<20)
  func `a write after a failed close is not taken for damage`(operation: Int) throws {
    let memory = MemoryDisk()
    let faulty = FaultyDisk(memory)
    let disk = try InventoryDisk(faulty, rule)
    let file = try disk.open("a", create: true)
    try file.write([1], at: 0)
    faulty.fault = .failingFrom(faulty.operationCount + operation)
    try? disk.close()
    faulty.fault = nil
    try file.write([2], at: 0)
    #expect(try problems(on: memory) == [])
  }

  @Test func `a file that is missing after a kill is found`() throws {
    let memory = MemoryDisk()
    let disk = try InventoryDisk(memory, rule)
    for name in ["a", "b", "t"] { _ = try disk.open(name, create: true) }
    try disk.syncNames()
    try disk.remove("b")
    for name in ["a", "t"] { try memory.remove(name) }
    #expect(try problems(on: memory) == ["a is missing"])
  }

  @Test func `an inventory that an earlier release has outdated is ignored`() throws {
    let memory = MemoryDisk()
    let disk = try InventoryDisk(memory, rule)
    try disk.open("a", create: true).write([1], at: 0)
    try disk.close()
    try memory.rename("a", to: "b")
    #expect(try problems(on: memory) == [])
  }

  @Test func `a reverted disk has its old files`() throws {
    for seed in Effort.seeds(50) {
      var random = SeededRandom(seed: seed)
      let memory = MemoryDisk(
        DiskImage(files: ["a": BlockedBytes([1, 2, 3]), "b": BlockedBytes([4])]))
      let (before, revertible) = (try memory.image(), RevertibleDisk(memory))
      let disk = try InventoryDisk(revertible, rule)
      for _ in 0..<random.below(25) { try? perform(&random, on: disk) }
      try revertible.revert()
      #expect(try memory.image() == before, "seed \(seed)")
    }
  }
}

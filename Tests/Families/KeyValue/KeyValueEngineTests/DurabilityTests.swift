import EngineAPI
import Storage
import TestKit
import Testing

@testable import KeyValueEngine

/// Under `appendfsync always`, acknowledged writes survive any disk fault or crash.
@Suite struct DurabilityTests {
  /// Writes of every type, a transaction, an expiry and two checkpoints.
  static let workload: [String] = {
    var lines = ["CONFIG SET appendfsync always"]
    for round in 0..<6 {
      lines += [
        "SET s\(round) value\(round)", "SET big\(round) \(String(repeating: "x", count: 200))",
        "APPEND s\(round) more", "INCRBY n \(round + 1)", "RPUSH l a b c\(round)", "LPOP l",
        "SADD set \(round) m\(round)", "HSET h f\(round) v\(round)", "ZADD z \(round) m\(round)",
        "XADD x \(round + 1)-1 f v\(round)", "PEXPIRE big\(round) 100000", "SPOP set",
        "DEL s\(round - 2)", "INCRBYFLOAT f 0.1", "BLPOP l 0",
      ]
      if round % 3 == 2 { lines.append("checkpoint") }
    }
    return lines + ["MULTI", "SET t1 a", "SELECT 3", "SET t2 b", "EXEC"]
  }()

  private static var loop: FaultLoop<[String: [UInt8]]> {
    FaultLoop(
      workload, isRefusal: { $0.contains("MISCONF") || $0.contains("on purpose") }
    ) { disk in
      let harness = try Harness(disk: disk)
      return FaultLoop.Trial(run: harness.run, contents: { harness.contents })
    }
  }

  @Test func `no acknowledged write is lost when any one disk operation fails`() throws {
    let report = try Self.loop.failEveryOperation(oneIn: 6)
    #expect(report.failure == nil)
    #expect(report.trialCount > 0)
    print(
      "faults: \(report.trialCount) faults in \(report.operationCount) disk operations")
  }

  @Test func `recovery from every crash point restores the acknowledged writes`() throws {
    let report = try Self.loop.crashEverywhere(tearCount: 12, oneIn: 8)
    #expect(report.failure == nil)
    print("crashes: \(report.trialCount) crash points recovered, nothing acknowledged was lost")
  }

  @Test func `under everysec a crash loses only a suffix of the writes`() throws {
    forAll(seeds: 50) { random in
      let memory = MemoryDisk()
      let harness = try Harness(disk: memory)
      let count = 1 + random.below(60)
      for number in 0..<count {
        _ = harness.run("SET k\(number) v")
        if random.chance(1, in: 8) { _ = harness.run("advance 400") }
        if random.chance(1, in: 30) { try harness.engine.flushBuffers() }
      }
      memory.crash(tearing: &random)
      let recovered = try Harness(disk: memory)
      let left = recovered.contents.count
      for number in 0..<left where recovered.run("EXISTS k\(number)") != "(integer) 1" {
        return "\(left) keys are left, but k\(number) is not among them"
      }
      return nil
    }
  }

  /// Injects a single or lasting failure at each disk operation of a run under `everysec`.
  @Test func `a full disk never rolls back an acknowledged write`() throws {
    let counting = FaultyDisk(MemoryDisk())
    _ = try Self.keysAcknowledged(on: counting)
    for number in Effort.sample(4..<counting.operationCount, oneIn: 3) {
      for fault in [FaultyDisk.Fault.failing(at: number), .failingFrom(number)] {
        let memory = MemoryDisk()
        let faulty = FaultyDisk(memory, fault: fault)
        guard let (harness, keys) = try? Self.keysAcknowledged(on: faulty) else { continue }
        let context = "\(fault), \(counting.operations[number])"
        #expect(Self.missing(keys, in: harness) == [], "in the running engine: \(context)")
        // The disk has free space again.
        faulty.fault = nil
        harness.clock.advance(byMilliseconds: 5000)
        #expect(harness.run("SET late 1") == "OK", "changes go on: \(context)")
        try harness.engine.close()
        try memory.crash()
        let reopened = try Harness(disk: memory)
        #expect(Self.missing(keys + ["late"], in: reopened) == [], "on the disk: \(context)")
      }
    }
  }

  /// Sets keys while advancing the clock, takes one checkpoint, and returns the acknowledged keys.
  private static func keysAcknowledged(on disk: any Disk) throws -> (Harness, [String]) {
    let harness = try Harness(disk: disk)
    var keys: [String] = []
    for number in 0..<24 {
      if harness.run("SET k\(number) \(String(repeating: "x", count: 9000))") == "OK" {
        keys.append("k\(number)")
      }
      if number % 5 == 4 { _ = harness.run("advance 1000") }
      if number == 12 { _ = harness.run("checkpoint") }
      if number % 7 == 6 { _ = try? harness.engine.flushBuffers() }
    }
    return (harness, keys)
  }

  private static func missing(_ keys: [String], in harness: Harness) -> [String] {
    keys.filter { harness.run("EXISTS \($0)") != "(integer) 1" }
  }

  @Test func `a flipped byte is reported as corruption or truncated away, never accepted`() throws {
    let memory = MemoryDisk()
    let harness = try Harness(disk: memory)
    for line in Self.workload { _ = harness.run(line) }
    try harness.engine.close()
    let report = try Self.loop.flipEveryByte(of: try memory.image(), oneIn: 20)
    #expect(report.failure == nil)
    #expect(report.rejectedCount > 0)
  }

  @Test func `a data directory with a missing or truncated file is rejected`() throws {
    let memory = MemoryDisk()
    let harness = try Harness(disk: memory)
    for line in Self.workload { _ = harness.run(line) }
    try harness.engine.close()
    let violation = try undetectedTruncation(in: memory.image()) { disk in
      try Harness(disk: disk).contents
    }
    #expect(violation == nil)
  }

  /// Snapshot format 1 stores no hash table seeds.
  @Test func `an older snapshot format loads, and a newer one is reported as newer`() throws {
    let disk = MemoryDisk()
    let harness = try Harness(disk: disk)
    _ = harness.run("SET k v")
    _ = harness.run("checkpoint")
    let lsn = try #require(try SnapshotFile.format.newest(on: disk))
    let set: [UInt8] = [0, 0, 1, 115, Entry.Kind.tableSet.rawValue, 2, 1, 97, 1, 98]
    for (number, expected) in [(1, "1) \"a\"\n2) \"b\""), (9, nil)] {
      let format = CheckpointFormat(name: "snapshot", magic: "LOUPEKV\(number)")
      try format.write(lsn: lsn, on: disk) { (writer) throws(StorageError) in
        for part in [[1] + [UInt8](repeating: 0, count: Keyspace.databaseCount - 1), set] {
          try writer.add { $0 += part }
          try writer.endChunk()
        }
      }
      if let expected {
        try harness.reopen()
        #expect(harness.run("SORT s ALPHA") == expected)
      } else {
        let error = #expect(throws: EngineError.self) { try harness.reopen() }
        #expect(error?.message.contains("format 9") == true, "\(error?.message ?? "")")
      }
    }
  }
}

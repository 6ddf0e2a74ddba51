import EngineAPI
import Storage
import TestKit
import Testing

@testable import WideColumnEngine

/// Crashes an engine repeatedly at arbitrary points, including between and after flushes.
///
/// Recovery must restore the state after some statement no older than the last durable one. The
/// same must hold for writes made after recovery.
@Suite struct CrashTests {
  enum Step: Equatable {
    /// Large values fill the memtables and force flushes during a run.
    case insert(k: Int, v: Int, isLarge: Bool)
    case delete(k: Int)
    case deleteAll
    /// Writes atomically to both tables.
    case batch(k: Int, v: Int)
    case flush, compact, sync, reopen, crash, tear(seed: UInt64)

    static func any(_ random: inout SeededRandom) -> Step {
      let k = random.below(12)
      let v = random.below(1_000)
      switch random.below(30) {
      case 0..<8: return .insert(k: k, v: v, isLarge: true)
      case 8..<14: return .insert(k: k, v: v, isLarge: false)
      case 14..<18: return .delete(k: k)
      case 18: return .deleteAll
      case 19..<23: return .batch(k: k, v: v)
      case 23: return .flush
      case 24: return .compact
      case 25: return .sync
      case 26: return .reopen
      case 27: return .tear(seed: random.next())
      default: return .crash
      }
    }
  }

  private struct Contents: Equatable {
    var t: [Int: Int] = [:]
    var u: [Int: Int] = [:]

    mutating func apply(_ step: Step) {
      switch step {
      case .insert(let k, let v, _): t[k] = v
      case .delete(let k): t[k] = nil
      case .deleteAll: t = [:]
      case .batch(let k, let v):
        t[k] = v
        u[k] = v
      default: break
      }
    }
  }

  private static let padding = String(repeating: "x", count: 150_000)

  /// An engine and the states that are valid after a crash. The oldest of them is the last durable
  /// one.
  private final class CrashRun {
    let disk = MemoryDisk()
    let harness: Harness
    var states = [Contents()]

    init() throws {
      harness = try Harness(disk: disk)
      for line in [
        "CREATE KEYSPACE ks WITH replication ="
          + " {'class': 'SimpleStrategy', 'replication_factor': 1}",
        "CREATE TABLE ks.t (p int, k int, v int, w text, PRIMARY KEY (p, k))",
        "CREATE TABLE ks.u (k int PRIMARY KEY, v int)",
      ] { try harness.execute(line) }
    }

    func run(_ step: Step) throws -> String? {
      var next = states[states.count - 1]
      next.apply(step)
      switch step {
      case .insert(let k, let v, let isLarge):
        let padding = isLarge ? CrashTests.padding : ""
        try harness.execute(
          "INSERT INTO ks.t (p, k, v, w) VALUES (1, \(k), \(v), '\(padding)')")
      case .delete(let k): try harness.execute("DELETE FROM ks.t WHERE p = 1 AND k = \(k)")
      case .deleteAll: try harness.execute("DELETE FROM ks.t WHERE p = 1")
      case .batch(let k, let v):
        try harness.execute(
          "BEGIN BATCH INSERT INTO ks.t (p, k, v) VALUES (1, \(k), \(v));"
            + " INSERT INTO ks.u (k, v) VALUES (\(k), \(v)); APPLY BATCH")
      case .flush: _ = try harness.engine.perform(.flush)
      case .compact: _ = try harness.engine.perform(.compact(oneStep: false))
      case .sync:
        harness.clock.advance(byMilliseconds: 2_000)
        try harness.engine.advance()
      case .reopen:
        try harness.engine.close()
        try harness.reopen()
      case .crash, .tear: return try crash(step)
      }
      states.append(next)
      if harness.engine.unsyncedWrites.recordCount == 0 { states = [next] }
      let found = try contents()
      return found == next ? nil : "there is \(found), not \(next)"
    }

    private func crash(_ step: Step) throws -> String? {
      if case .tear(let seed) = step {
        var random = SeededRandom(seed: seed)
        disk.crash(tearing: &random)
      } else {
        try disk.crash()
      }
      try harness.reopen()
      let found = try contents()
      guard states.contains(found) else {
        return "after a power cut there is \(found), not one of \(states)"
      }
      states = [found]
      return nil
    }

    private func contents() throws -> Contents {
      func pairs(_ statement: String) throws -> [Int: Int] {
        let rows = try harness.rows(statement).map { $0.compactMap { $0.flatMap { Int($0) } } }
        return Dictionary(uniqueKeysWithValues: rows.map { ($0[0], $0[1]) })
      }
      return Contents(
        t: try pairs("SELECT k, v FROM ks.t"), u: try pairs("SELECT k, v FROM ks.u"))
    }
  }

  @Test func `no durable write is lost across repeated crashes`() {
    forAll(
      seeds: 2, generate: { random in (0..<60).map { _ in Step.any(&random) } }
    ) { steps in
      let life = try CrashRun()
      for (index, step) in steps.enumerated() {
        if let violation = try life.run(step) { return "step \(index), \(step): \(violation)" }
      }
      return nil
    }
  }

  /// Removes the log version marker, which data directories from earlier releases lack.
  private static func removeLogVersion(_ disk: any Disk) throws {
    var options = LSMTreeOptions(name: "schema")
    options.memtableSizeBytesMax = 64 << 10
    let schema = try LSMTree.open(on: disk, options: options)
    try schema.delete(Array("number/log-version".utf8))
    try schema.close()
  }

  private static func record(_ table: TableSchema, k: Int32, keySize: Int = 0) -> [UInt8] {
    let partition = PartitionKey(values: [BigEndian.bytes(k)])
    var row = table.rowPrefix(in: partition.prefix, clustering: [])
    row += [UInt8](repeating: 1, count: keySize)
    var mutation = Mutation()
    mutation.put(
      StorageKey.column(StorageKey.markerID, in: row),
      Cell(timestamp: 2_000_000_000_000_000 + Int64(k), value: []).stored, in: table.id)
    return CommitLogRecord(lastTimestamp: 2_000_000_000_000_000, mutation: mutation).encoded
  }

  @Test func `a log with reused positions is replayed in full and then replaced`()
    throws
  {
    let disk = MemoryDisk()
    let harness = try Harness(disk: disk)
    try harness.reset()
    try harness.execute("CREATE TABLE t (k int PRIMARY KEY)")
    let table = try #require(harness.engine.schema.catalog.table("ks", "t"))
    for k in 0..<8 { try harness.execute("INSERT INTO t (k) VALUES (\(k))") }
    let log = harness.engine.store.log.log
    let name = log.fileName
    // An SSTable was flushed from log records that a crash then lost.
    try harness.engine.store.trees[table.id]?.flush()
    var image = try disk.image()
    image.files[name]?.resize(to: 24)
    try disk.restore(image)
    try Self.removeLogVersion(disk)
    // Other records reused those log positions, one of them with a key that used to crash the
    // process.
    let (old, _) = try WriteAheadLog.open(on: disk, prefix: CommitLog.prefix, from: 0) { _, _ in }
    for k in 100..<103 { old.append(Self.record(table, k: Int32(k))) }
    old.append(Self.record(table, k: 999, keySize: 70_000))
    try old.sync()
    for _ in 0..<3 {
      try harness.reopen()
      let found = try harness.rows("SELECT k FROM ks.t").compactMap { $0[0].flatMap { Int($0) } }
      #expect(found.sorted() == Array(0..<8) + [100, 101, 102])
    }
    try harness.execute("INSERT INTO ks.t (k) VALUES (200)")
    try harness.engine.close()
    try harness.reopen()
    #expect(harness.engine.store.schema.hasSoundLog)
    #expect(try harness.rows("SELECT k FROM ks.t").count == 12)
  }
}

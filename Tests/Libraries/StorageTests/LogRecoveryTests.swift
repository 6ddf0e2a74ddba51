import EngineAPI
import TestKit
import Testing

@testable import Storage

/// Log recovery after a clean shutdown, a torn tail and corruption.
@Suite struct LogRecoveryTests {
  /// Writes `records` to a new log, and syncs the first `durableCount` of them.
  private static func log(
    on disk: MemoryDisk, records: [[UInt8]], durableCount: Int
  ) throws -> WriteAheadLog {
    let (log, _) = try WriteAheadLog.open(on: disk, prefix: "log", from: 0) { _, _ in }
    for (index, record) in records.enumerated() {
      log.append(record)
      if index + 1 == durableCount { try log.sync() }
    }
    try log.write()
    return log
  }

  private static func records(on disk: MemoryDisk) throws -> ([[UInt8]], LogRecovery) {
    var found: [[UInt8]] = []
    let (_, recovery) = try WriteAheadLog.open(on: disk, prefix: "log", from: 0) {
      found.append($1)
    }
    return (found, recovery)
  }

  @Test func `a crash leaves a prefix of the log that includes all synced records`() {
    forAll(seeds: 100) { random in
      let disk = MemoryDisk()
      let records = (0..<random.below(30)).map { _ in [1] + Gen.bytes(&random, countMax: 60) }
      let durableCount = random.below(records.count + 1)
      _ = try Self.log(on: disk, records: records, durableCount: durableCount)
      disk.crash(tearing: &random)
      let (found, _) = try Self.records(on: disk)
      let isPrefix = found == Array(records.prefix(found.count))
      return isPrefix && found.count >= durableCount
        ? nil : "\(found.count) of \(records.count) records, \(durableCount) were synced"
    }
  }

  @Test func `a corrupt byte in a durable record is reported with its position`() throws {
    let records = (0..<6).map { [UInt8](repeating: UInt8($0), count: 10 + $0) }
    let disk = MemoryDisk()
    let log = try Self.log(on: disk, records: Array(records.prefix(5)), durableCount: 5)
    log.append(records[5])
    try log.sync()
    let image = try disk.image()
    let name = try #require(image.files.keys.first)
    let bytes = try #require(image.files[name]?.bytes)
    let lastStart = bytes.count - LogFormat.recordHeaderSize - records[5].count
    for offset in bytes.indices {
      var damaged = image
      var changed = bytes
      changed[offset] ^= 0x10
      damaged.files[name] = BlockedBytes(changed)
      do {
        let (found, recovery) = try Self.records(on: MemoryDisk(damaged))
        // No later record proves that the last one was durable, so it may be treated as a torn
        // tail.
        #expect(offset >= lastStart && found == Array(records.prefix(5)) && recovery.cut != nil)
      } catch let error as StorageError {
        guard case .damaged(let file, _, _) = error else { throw error }
        #expect(file == name)
      }
    }
  }

  @Test func `a file in a newer format is not reported as corrupt`() throws {
    let disk = MemoryDisk()
    let log = try Self.log(on: disk, records: [[1]], durableCount: 1)
    var image = try disk.image()
    let records = Array(try #require(image.files[log.fileName]).bytes[24...])
    image.files[log.fileName] = BlockedBytes(LogFormat.segmentHeader(base: 0, version: 2) + records)
    #expect(throws: StorageError.newerFormat(file: log.fileName, format: 2)) {
      try Self.records(on: MemoryDisk(image))
    }
  }

  @Test func `rolled-back records never reappear`() throws {
    let disk = MemoryDisk()
    let log = try Self.log(on: disk, records: [[1], [2, 2]], durableCount: 1)
    try log.rollBackToDurable()
    log.append([3])
    try log.sync()
    #expect(try Self.records(on: disk).0 == [[1], [3]])
  }

  @Test func `segments are contiguous, and a missing one is reported by name`() throws {
    let disk = MemoryDisk()
    let log = try Self.log(on: disk, records: [[1], [2]], durableCount: 2)
    try log.startSegment()
    let second = log.segmentBase
    log.append([3])
    try log.startSegment()
    log.append([4])
    try log.sync()
    #expect(try Self.records(on: disk).0 == [[1], [2], [3], [4]])
    try disk.remove(LogFormat.fileName(prefix: "log", base: second))
    #expect(throws: StorageError.self) { try Self.records(on: disk) }
  }

  @Test
  func `a log truncated after a clean close opens only if the loss is accepted`()
    throws
  {
    let disk = MemoryDisk()
    let records = (0..<5).map { [UInt8](repeating: UInt8($0), count: 10 + $0) }
    let log = try Self.log(on: disk, records: records, durableCount: 5)
    try log.close()
    let image = try disk.image()
    let name = log.fileName
    let bytes = try #require(image.files[name]?.bytes)
    let note = LogFormat.closeMarkerName(prefix: "log", lsn: log.durableLSN)
    #expect(image.files[note] != nil)
    for size in 0...bytes.count {
      var short = image
      short.files[name] = size > 0 ? BlockedBytes(Array(bytes[..<size])) : nil
      if size == bytes.count {
        #expect(try Self.records(on: MemoryDisk(short)).0 == records)
        continue
      }
      let disk = MemoryDisk(short)
      let error = #expect(throws: StorageError.self) { try Self.records(on: disk) }
      #expect(error?.description.contains(note) == true, "cut to \(size)")
      #expect(try disk.image() == short, "what is refused is not touched")
      try disk.remove(note)
      let (found, _) = try Self.records(on: disk)
      #expect(found == Array(records.prefix(found.count)) && found.count < records.count)
    }
  }

  @Test
  func `each close records the end LSN, and a checkpoint covers a missing segment`()
    throws
  {
    let disk = MemoryDisk()
    let log = try Self.log(on: disk, records: [[1], [2]], durableCount: 2)
    try log.close()
    log.append([3])
    try log.close()
    try log.close()
    #expect(try disk.names().count == 2)
    let end = log.endLSN
    try disk.remove(log.fileName)
    #expect(throws: StorageError.self) { try Self.records(on: disk) }
    // Open as if the owner's snapshot covered the whole log.
    let (next, _) = try WriteAheadLog.open(on: disk, prefix: "log", from: end) { _, _ in }
    #expect(next.endLSN == end)
  }

  @Test(arguments: ["random", "small numbers", "records"])
  func
    `a large torn record is distinguished from corruption in linear time`(
      content: String
    ) throws
  {
    var random = SeededRandom(seed: 3)
    var payload: [UInt8] = []
    while payload.count < 300_000 {
      switch content {
      case "random": payload.append(UInt8(random.below(256)))
      case "small numbers":
        payload += [UInt8(payload.count % 250), UInt8(payload.count / 999 % 8), 0, 0]
      default: payload += [9, 9, 9, 9, 40, 0, 0, 0, 0, 0, 0, 0] + [UInt8](repeating: 7, count: 40)
      }
    }
    let disk = MemoryDisk()
    let log = try Self.log(on: disk, records: [[1], payload], durableCount: 2)
    var image = try disk.image()
    let bytes = try #require(image.files[log.fileName]?.bytes)
    image.files[log.fileName] = BlockedBytes(Array(bytes.dropLast(100)))
    let (found, recovery) = try Self.records(on: MemoryDisk(image))
    #expect(found == [[1]] && recovery.cut != nil)
    // Once a later record proves it durable, a bad byte anywhere in the record is corruption.
    log.append([2])
    try log.sync()
    image = try disk.image()
    let whole = try #require(image.files[log.fileName]?.bytes)
    for offset in [41, 42, 45, 49, 20_000] {
      var changed = whole
      changed[offset] ^= 0x11
      image.files[log.fileName] = BlockedBytes(changed)
      #expect(throws: StorageError.self) { try Self.records(on: MemoryDisk(image)) }
    }
  }

  @Test func `the checksum of any range equals the checksum of its bytes`() {
    forAll(seeds: 30) { random in
      let bytes = (0..<(1 + random.below(20_000))).map { _ in UInt8(random.below(256)) }
      return bytes.withUnsafeBytes { all in
        let index = ChecksumIndex(all)
        for _ in 0..<50 {
          let start = random.below(bytes.count)
          let end = start + random.below(bytes.count - start + 1)
          let initial = UInt32(truncatingIfNeeded: random.next())
          let wanted = CRC32C.checksum(
            UnsafeRawBufferPointer(rebasing: all[start..<end]), after: initial)
          if index.checksum(start, end, after: initial) != wanted { return "\(start)..<\(end)" }
        }
        return nil
      }
    }
  }

  @Test func `a failed write leaves its records in the buffer`() throws {
    let disk = SmallDisk(sizeBytesMax: 1_000)
    let (log, _) = try WriteAheadLog.open(on: disk, prefix: "log", from: 0) { _, _ in }
    try log.write(appending: [1])
    #expect(log.bufferedRecordCount == 0)
    for size in [0, 2_000, 3] { log.append([UInt8](repeating: 2, count: size)) }
    #expect(throws: StorageError.self) { try log.write() }
    #expect(log.bufferedRecordCount == 3 && log.unsyncedRecordCount == 4)
  }

  @Test func `a full disk accepts a write that fits in the spare segment`() throws {
    let disk = SmallDisk(sizeBytesMax: 4_000)
    let (log, _) = try WriteAheadLog.open(on: disk, prefix: "log", from: 0) { _, _ in }
    log.append([UInt8](repeating: 1, count: 3_000))
    try log.startSegment()
    try log.removeSegments(before: log.segmentBase)
    #expect(try disk.names().contains(LogFormat.spareName(prefix: "log")))
    log.append([UInt8](repeating: 2, count: 2_000))
    try log.sync()
    #expect(try !disk.names().contains(LogFormat.spareName(prefix: "log")))
    log.append([UInt8](repeating: 3, count: 2_000))
    #expect(throws: StorageError.self) { try log.sync() }
  }
}

/// A disk with limited capacity.
private final class SmallDisk: Disk {
  private let disk = MemoryDisk()
  private let sizeBytesMax: Int

  init(sizeBytesMax: Int) { self.sizeBytesMax = sizeBytesMax }

  func names() throws(DiskError) -> [String] { try disk.names() }
  func open(_ name: String, create: Bool) throws(DiskError) -> any DiskFile {
    File(try disk.open(name, create: create), name, self)
  }
  func rename(_ name: String, to newName: String) throws(DiskError) {
    try disk.rename(name, to: newName)
  }
  func remove(_ name: String) throws(DiskError) { try disk.remove(name) }
  func syncNames() throws(DiskError) { try disk.syncNames() }
  func image() throws(DiskError) -> DiskImage { try disk.image() }
  func restore(_ image: DiskImage) throws(DiskError) { try disk.restore(image) }
  func crash() throws(DiskError) { try disk.crash() }

  private final class File: DiskFile {
    private let file: any DiskFile
    private let name: String
    private let disk: SmallDisk

    init(_ file: any DiskFile, _ name: String, _ disk: SmallDisk) {
      self.file = file
      self.name = name
      self.disk = disk
    }

    var sizeBytes: Int { get throws(DiskError) { try file.sizeBytes } }
    func read(at offset: Int, count: Int) throws(DiskError) -> [UInt8] {
      try file.read(at: offset, count: count)
    }
    func write(_ bytes: UnsafeRawBufferPointer, at offset: Int) throws(DiskError) {
      let growth = max(0, try offset + bytes.count - file.sizeBytes)
      guard try disk.image().sizeBytes + growth <= disk.sizeBytesMax else {
        throw DiskError(.full, .write, file: name, reason: "no space left")
      }
      try file.write(bytes, at: offset)
    }
    func truncate(toSizeBytes size: Int) throws(DiskError) { try file.truncate(toSizeBytes: size) }
    func sync() throws(DiskError) { try file.sync() }
  }
}

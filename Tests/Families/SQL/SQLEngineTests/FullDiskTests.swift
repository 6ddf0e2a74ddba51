import EngineAPI
import TestKit
import Testing

@testable import SQLEngine

/// A full disk fails only writes, and statements that free space still work.
@Suite struct FullDiskTests {
  private static let block =
    "INSERT INTO big SELECT n, repeat('x', 1000) FROM generate_series(1, 20) AS n"

  @Test func `a full disk rolls back only the statement that failed`() throws {
    let disk = LimitedDisk(sizeBytesMax: 400_000)
    let harness = try Harness(disk: disk)
    for line in [
      "CREATE TABLE big (id int, filler text)", "CREATE TABLE small (id int)",
      "SET durability = group", "INSERT INTO small VALUES (1)", "SET durability = fsync",
      "A: BEGIN", "A: INSERT INTO small VALUES (2)",
    ] { _ = harness.run(line) }
    var count = 0
    while harness.run(Self.block) == "INSERT 0 20" { count += 20 }
    #expect(harness.run(Self.block).hasPrefix("53100: could not write to the log"))
    #expect(count > 100)
    let kept = harness.rows("SELECT count(*) FROM big")
    #expect(kept == ["\(count)"])
    #expect(harness.rows("SELECT * FROM small") == ["1"])
    #expect(harness.run("advance 300") == "")
    // Session A's open transaction is unaffected.
    #expect(harness.run("A: INSERT INTO small VALUES (3)") == "INSERT 0 1")
    #expect(harness.run("TRUNCATE big") == "TRUNCATE TABLE")
    #expect(harness.run("CHECKPOINT") == "CHECKPOINT")
    #expect(harness.run("A: COMMIT") == "COMMIT")
    #expect(harness.run(Self.block) == "INSERT 0 20")
    _ = harness.run("crash")
    #expect(harness.rows("SELECT count(*) FROM big") == ["20"])
    #expect(harness.rows("SELECT * FROM small") == ["1", "2", "3"])
    #expect(try harness.engine.checkInvariants() == nil)
  }

  @Test(arguments: ["DROP TABLE big", "TRUNCATE big"])
  func `space can be freed on a disk that is full to the last byte`(statement: String) throws {
    let disk = LimitedDisk(sizeBytesMax: 3 * DiskReserve.sizeBytes)
    let harness = try Harness(disk: disk)
    _ = harness.run("CREATE TABLE big (id int, filler text)")
    _ = harness.run("CREATE TABLE small (id int)")
    while harness.run(Self.block) == "INSERT 0 20" {}
    let rest = [UInt8](repeating: 0, count: try disk.freeSizeBytes())
    try disk.open("another-program", create: true).write(rest, at: 0)
    #expect(harness.run("INSERT INTO small VALUES (1)").hasPrefix("53100"))
    #expect(harness.run(statement).hasSuffix(" TABLE"))
    #expect(harness.run("CHECKPOINT") == "CHECKPOINT")
    #expect(harness.run("INSERT INTO small VALUES (2)") == "INSERT 0 1")
    _ = harness.run("crash")
    #expect(harness.rows("SELECT * FROM small") == ["2"])
  }
}

/// An in-memory disk with limited capacity.
private final class LimitedDisk: Disk {
  private let disk = MemoryDisk()
  let sizeBytesMax: Int

  init(sizeBytesMax: Int) { self.sizeBytesMax = sizeBytesMax }

  func freeSizeBytes() throws(DiskError) -> Int {
    var size = 0
    for name in try disk.names() { size += try disk.open(name, create: false).sizeBytes }
    return sizeBytesMax - size
  }

  func names() throws(DiskError) -> [String] { try disk.names() }

  func open(_ name: String, create: Bool) throws(DiskError) -> any DiskFile {
    LimitedFile(try disk.open(name, create: create), name, of: self)
  }

  func rename(_ name: String, to newName: String) throws(DiskError) {
    try disk.rename(name, to: newName)
  }

  func remove(_ name: String) throws(DiskError) { try disk.remove(name) }

  func syncNames() throws(DiskError) { try disk.syncNames() }

  func image() throws(DiskError) -> DiskImage { try disk.image() }

  func restore(_ image: DiskImage) throws(DiskError) { try disk.restore(image) }

  func crash() throws(DiskError) { try disk.crash() }
}

private final class LimitedFile: DiskFile {
  private let file: any DiskFile
  private let name: String
  private let disk: LimitedDisk

  init(_ file: any DiskFile, _ name: String, of disk: LimitedDisk) {
    self.file = file
    self.name = name
    self.disk = disk
  }

  var sizeBytes: Int { get throws(DiskError) { try file.sizeBytes } }

  func read(at offset: Int, count: Int) throws(DiskError) -> [UInt8] {
    try file.read(at: offset, count: count)
  }

  /// Writes as many bytes as fit, like a POSIX short write.
  func write(_ bytes: UnsafeRawBufferPointer, at offset: Int) throws(DiskError) {
    let room = try file.sizeBytes + disk.freeSizeBytes() - offset
    let part = min(bytes.count, max(0, room))
    try file.write(UnsafeRawBufferPointer(rebasing: bytes[..<part]), at: offset)
    guard part == bytes.count else {
      throw DiskError(.full, .write, file: name, reason: "No space left on device")
    }
  }

  func truncate(toSizeBytes size: Int) throws(DiskError) { try file.truncate(toSizeBytes: size) }

  func sync() throws(DiskError) { try file.sync() }
}

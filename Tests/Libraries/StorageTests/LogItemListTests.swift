import EngineAPI
import Storage
import TestKit
import Testing

@Suite struct LogItemListTests {
  private let disk = FaultyDisk(MemoryDisk())

  private func open() throws -> WriteAheadLog {
    try WriteAheadLog.open(on: disk, prefix: "log", from: 0) { _, _ in }.0
  }

  private func list(_ log: WriteAheadLog, decoded: @escaping () -> Void = {}) throws -> ItemList? {
    let view = try log.viewModel(subject: "test", policy: "sync=none", countMax: 0) { _ in "" }
    return try log.itemList(of: view, hasSecret: { $0.first == 0xFF }) { _, payload in
      decoded()
      return [payload.first.map { "\($0)" } ?? ""]
    }
  }

  private func window(_ list: ItemList?, from key: String?, isBackward: Bool) throws -> [String] {
    var keys: [String] = []
    try list?.scan(key, isBackward) {
      keys.append($0.key)
      return keys.count < 20
    }
    return keys
  }

  @Test func `the list has exactly the retained records, and never changes the disk`() {
    forAll(seeds: 6) { random in
      let disk = FaultyDisk(MemoryDisk())
      let log = try WriteAheadLog.open(on: disk, prefix: "log", from: 0) { _, _ in }.0
      var model: [(lsn: UInt64, first: String, size: Int)] = []
      for _ in 0..<40 {
        switch random.below(14) {
        case 0: try log.write()
        case 1: try log.sync()
        case 2: try log.mark()
        case 3, 4: try log.startSegment()
        case 5:
          try log.removeSegments(before: log.endLSN)
          model.removeAll { $0.lsn < log.segmentBase }
        case 6: try log.rollBackToDurable()
        case 7:
          if let last = model.last, last.lsn >= log.writtenLSN {
            log.removeBuffered(from: last.lsn)
          }
        case 8 where random.below(3) == 0:
          try log.abandonSegment()
          model = []
        default:
          for _ in 0...random.below(random.below(5) == 0 ? 90 : 4) {
            let (byte, size) = (random.below(200), random.below(random.below(30) == 0 ? 50_000 : 9))
            let lsn = log.append([UInt8](repeating: UInt8(byte), count: size))
            model.append((lsn, size == 0 ? "" : "\(byte)", size + 12))
          }
        }
        model.removeAll { $0.lsn >= log.endLSN }
        let operationCount = disk.operationCount
        let found = try list(log)
        let rows = try found?.rows() ?? []
        #expect(found?.count ?? 0 == model.count)
        #expect(rows.map(\.key) == model.map { "\($0.lsn)" })
        let cells = model.map { lsn, first, size in
          [WriteAheadLog.text(ofLSN: lsn), first, "\(size)", lsn < log.durableLSN ? "✓" : "·"]
        }
        #expect(rows.map(\.content.cells) == cells)
        if let found, random.below(40) == 0 { try FamilyHarness.checkedRows(of: found) }
        let changes = disk.operations.dropFirst(operationCount).filter { operation in
          !["list", "open", "size", "read"].contains { operation.hasPrefix($0) }
        }
        #expect(changes.isEmpty)
      }
      return nil
    }
  }

  @Test func `a window reads only its own records, however long the log is`() throws {
    let log = try open()
    let count = Effort.size(short: 20_000, long: 1_000_000)
    for _ in 0..<count { log.append([1, 2, 3, 4]) }
    try log.sync()
    _ = try list(log)
    log.append([5, 6, 7, 8])
    var decodedCount = 0
    let operationCount = disk.operationCount
    let found = try list(log) { decodedCount += 1 }
    #expect(found?.count == count + 1)
    #expect(try window(found, from: nil, isBackward: true).first == "\(16 * count)")
    #expect(try window(found, from: "8001", isBackward: true).first == "8000")
    #expect(try window(found, from: "0/1F41", isBackward: false).first == "8016")
    #expect(decodedCount == 60)
    #expect(disk.operationCount - operationCount < 75)
  }

  @Test func `a large record is decoded once, until it is rolled back`() throws {
    let log = try open()
    var decodedCount = 0
    for byte: UInt8 in [1, 2] {
      log.append([UInt8](repeating: byte, count: 100_000))
      for _ in 0..<3 {
        let rows = try list(log) { decodedCount += 1 }?.rows()
        #expect(rows?.map { $0.content.cells[1] } == ["\(byte)"])
      }
      try log.rollBackToDurable()
    }
    #expect(decodedCount == 2)
  }

  @Test func `opening a record shows the bytes that the file gets`() throws {
    let log = try open()
    log.append([1])
    log.append(Array("SET city\0Paris".utf8))
    let found = try #require(try list(log))
    #expect(found.panel.consequence == "a power failure now would lose the last 2 records")
    #expect(found.panel.keys.filter(\.isDraft).map(\.command) == ["\\crash test"])
    #expect(try found.open("14") == nil)
    let record = try #require(try found.open("13"))
    #expect(
      try FamilyHarness.checkedRows(of: record).map(\.content.cells) == [
        ["000c", "53 45 54 20 63 69 74 79", "SET city"], ["0014", "00 50 61 72 69 73", ".Paris"],
      ])
    guard case .page(let page) = record.panel.body else { throw StorageError.interrupted }
    #expect(page.fields.dropFirst().map(\.meaning) == ["payload: 14 B", "unsynced before: 13 B"])
    try log.write()
    let written = try disk.open(log.fileName, create: false).read(at: 24 + 13, count: 12)
    #expect(page.fields.flatMap(\.bytes) == written)
  }

  @Test func `a record with a secret shows no bytes, even at the LSN of a harmless one`() throws {
    let log = try open()
    let texts = ["\u{8}passwordaSCRAM", "{\"API_Key\":1}", "amqp://ann:x@host", "pwd"]
    for payload in texts.map({ Array($0.utf8) }) + [[0xFF, 1]] {
      log.append(Array("https://host:80/pass word@".utf8))
      #expect(try list(log)?.open("0")?.count == 4)
      log.removeBuffered(from: 0)
      log.append(payload)
      let record = try #require(try list(log)?.open("0"))
      #expect(try record.rows().isEmpty)
      #expect(
        record.panel.body == .text("The bytes are not shown, because they may contain a password.")
      )
      log.removeBuffered(from: 0)
    }
  }

  @Test func `a damaged record is reported instead of decoded`() throws {
    let log = try open()
    for byte: UInt8 in [1, 2] { log.append([byte]) }
    try log.sync()
    try disk.open(log.fileName, create: false).write([9], at: 24 + 12)
    let found = try #require(try list(log))
    #expect(
      try found.rows().map { $0.content.cells[1] } == ["(damaged: the checksum is wrong)", "2"])
    #expect(try found.open("0")?.count == 0)
  }
}

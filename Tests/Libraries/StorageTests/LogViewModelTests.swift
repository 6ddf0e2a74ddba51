import EngineAPI
import Storage
import TestKit
import Testing

@Suite struct LogViewModelTests {
  private let disk = MemoryDisk()

  private func open() throws -> WriteAheadLog {
    try WriteAheadLog.open(on: disk, prefix: "log", from: 0) { _, _ in }.0
  }

  private func snapshot(_ log: WriteAheadLog, decoded: () -> Void = {}) throws -> LogViewModel {
    try log.viewModel(subject: "test", policy: "", countMax: 3) { payload in
      decoded()
      return "\(payload[0])"
    }
  }

  @Test func `only the listed records are decoded, even after reopening`() throws {
    let log = try open()
    for number in 0..<200 { log.append([UInt8(number)]) }
    try log.sync()
    for log in [log, try open()] {
      var decodedCount = 0
      let found = try snapshot(log) { decodedCount += 1 }
      #expect(found.records.map(\.words) == ["197", "198", "199"])
      #expect(found.olderRecordCount == 197)
      #expect(decodedCount == 3)
    }
  }

  @Test func `a large record is decoded once, until it is rolled back`() throws {
    let log = try open()
    log.append([UInt8](repeating: 1, count: 100_000))
    var decodedCount = 0
    for _ in 0..<3 { _ = try snapshot(log) { decodedCount += 1 } }
    #expect(decodedCount == 1)
    try log.rollBackToDurable()
    log.append([UInt8](repeating: 2, count: 100_000))
    let found = try snapshot(log)
    #expect(found.records.map(\.words) == ["2"])
    #expect(found.olderRecordCount == 0)
  }

  @Test func `a new segment starts without records`() throws {
    let log = try open()
    for number in 0..<20 { log.append([UInt8(number)]) }
    try log.startSegment()
    log.append([20])
    let found = try snapshot(log)
    #expect(found.records.map(\.words) == ["20"])
    #expect(found.olderRecordCount == 0)
  }
}

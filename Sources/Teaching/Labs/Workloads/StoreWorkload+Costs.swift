import EngineAPI
import JavaScript
import Simulation

extension StoreWorkload {
  private static let roundCount = 10

  /// Fills the store, and measures rounds of reads between the last puts. Each round follows a
  /// restart, so that no cache helps it. What recovery writes is not charged to the puts.
  func costs(in run: LabRun) throws(LabViolation) -> [LabCost] {
    let (writeCount, keyCount, padding) = isOrdered ? (1200, 600, 96) : (600, 60, 36)
    let (rounds, getCount) = (Self.roundCount, isOrdered ? 5 : 1)
    var random = SeededRandom(seed: 0)
    var (recovery, read, scanned, space, files, memory) = (0, [0, 0], 0, 0, 0, 0)
    func readBytes(of request: LabOperation.Request) throws(LabViolation) -> Int {
      let before = run.disk.readBytes
      try ask(request, in: run)
      return run.disk.readBytes - before
    }
    for number in 1...writeCount {
      let key = JSON.string(measuredKey(2 * random.below(keyCount)))
      let value = JSON.string(String(repeating: "x", count: padding) + "\(1000 + number)")
      try ask(.init("put", ["key": key, "value": value]), in: run, isProbe: false)
      (space, files) = (max(space, run.disk.sizeBytes), max(files, run.disk.files.count))
      guard number % 7 == 0 else { continue }
      if isOrdered { memory = max(memory, run.nodes[0].memorySizeBytes) }
      for isAbsent in 0...1 where number > writeCount - 7 * rounds {
        let before = run.disk
        if run.settings.faults.contains(.crashes) { try run.perform(.restart(0)) }
        recovery += run.disk.readBytes - before.readBytes
        for _ in 0..<getCount {
          let key = JSON.string(measuredKey(2 * random.below(keyCount) + isAbsent))
          read[isAbsent] += try readBytes(of: .init("get", ["key": key]))
        }
        if isOrdered, isAbsent == 1 {
          let first = 2 * random.below(keyCount - 12)
          scanned += try readBytes(of: scan(measuredKey(first), measuredKey(first + 24)))
          memory = max(memory, run.nodes[0].memorySizeBytes)
        }
        (run.disk.writtenBytes, run.disk.syncCount) = (before.writtenBytes, before.syncCount)
      }
    }
    let costs = [
      LabCost("written", run.disk.writtenBytes, per: writeCount, "bytes written per put"),
      LabCost("syncs", run.disk.syncCount, per: writeCount, "syncs per put"),
      LabCost("recovery", recovery / (2 * rounds), "bytes read by start"),
      LabCost("read", read[0] / (rounds * getCount), "bytes read per get"),
      LabCost("absent", read[1] / (rounds * getCount), "bytes read per get of an absent key"),
      LabCost("space", space, "bytes on disk at the peak"),
      LabCost("files", files, "files at the peak"),
    ]
    try readBack(in: run, countMax: 60)
    guard isOrdered else { return costs }
    return costs + [
      LabCost("scan", scanned / rounds, "bytes read per scan"),
      LabCost("memory", memory, "bytes in memory at the peak"),
    ]
  }

  /// An ordered store's keys are too long for it to keep them all in memory.
  private func measuredKey(_ number: Int) -> String {
    guard isOrdered else { return "k\(number)" }
    return "user\(1000 + number)" + String(StableHash.hash(UInt64(number)) | 1 << 63, radix: 16)
  }
}

import EngineAPI
import Simulation

/// A key-value store on one node, with one client. No power failure loses an acknowledged write.
struct StoreWorkload: LabWorkload {
  let name = "store"
  let hasDisk = true
  let settingNames = ["written", "syncs", "recovery", "read", "absent", "space", "files"]

  static func choice(key: Int, isDelete: Bool) -> Int { key * 2 + (isDelete ? 1 : 0) }

  func request(in run: LabRun, at node: Int, isWrite: Bool, choice: Int) throws(LabViolation) {
    let key = JSON.string("k\(choice / 2)")
    // A value has several digits, so that a torn one looks valid.
    let request: LabOperation.Request =
      !isWrite
      ? .init("get", ["key": key])
      : choice % 2 == 1
        ? .init("delete", ["key": key])
        : .init("put", ["key": key, "value": .string("v\(100 + run.nextValue())")])
    // Look for lost writes before later ones hide them.
    if try ask(request, in: run, isProbe: false).isExcused { try readBack(in: run, countMax: 12) }
  }

  @discardableResult
  private func ask(_ request: LabOperation.Request, in run: LabRun, isProbe: Bool = true)
    throws(LabViolation) -> LabOperation
  {
    repeat { try run.advance(by: 10 * Ticks.millisecond) } while run.runningNodes.isEmpty
    let operation = try run.ask(request, at: 0, isProbe: isProbe)
    if operation.result == nil { try run.checkAvailability() }
    if request.name == "get" { try check(get: operation, in: run) }
    return operation
  }

  /// Reads the keys that were used last.
  private func readBack(in run: LabRun, countMax: Int = .max) throws(LabViolation) {
    var seen: Set<String?> = []
    let keys = run.operations.reversed().map { $0.request["key"] }.filter {
      seen.insert($0.stringValue).inserted
    }
    for key in keys.prefix(countMax) { try ask(.init("get", ["key": key]), in: run) }
  }

  /// A get returns the last acknowledged write of its key, or a later one that was interrupted.
  private func check(get: LabOperation, in run: LabRun) throws(LabViolation) {
    guard let result = get.result else { return }
    let key = get.request["key"]
    let writes = run.operations.reversed().lazy.filter {
      $0.request.name != "get" && $0.request["key"] == key
    }
    let match = writes.first { $0.request["value"] == result || $0.result != nil }
    guard match?.request["value"] ?? .null != result else { return }
    let found = "\(get.request.text) \(get.outcomeText)"
    guard let match, result == .null || writes.contains(where: { $0.request["value"] == result })
    else { throw LabViolation("wrong value", "\(found), which no client had put there.", [get]) }
    throw LabViolation(
      "lost write", "\(match.request.text) was acknowledged, but later \(found).", [match, get])
  }

  /// Each operation is checked when it completes.
  func check(_ run: LabRun) {}

  func finalProblem(in run: LabRun, isLastChance: Bool) throws(LabViolation) -> LabViolation? {
    if run.settings.faults.contains(.crashes) { try run.perform(.restart(0)) }
    try readBack(in: run)
    return nil
  }

  /// Writes 600 times to 60 keys. Each measured get follows a restart, so that no cache helps it.
  /// What recovery writes is not charged to the puts.
  func costs(in run: LabRun) throws(LabViolation) -> [LabCost] {
    let (writeCount, roundCount) = (600, 10)
    var random = SeededRandom(seed: 0)
    var (recovery, read, space, files) = (0, [0, 0], 0, 0)
    for number in 1...writeCount {
      let key = JSON.string("k\(2 * random.below(60))")
      let value = JSON.string(String(repeating: "x", count: 36) + "\(1000 + number)")
      try ask(.init("put", ["key": key, "value": value]), in: run)
      (space, files) = (max(space, run.disk.sizeBytes), max(files, run.disk.files.count))
      guard number > writeCount - 7 * roundCount, number % 7 == 0 else { continue }
      for isAbsent in 0...1 {
        let before = run.disk
        if run.settings.faults.contains(.crashes) { try run.perform(.restart(0)) }
        let started = run.disk.readBytes
        try ask(.init("get", ["key": .string("k\(2 * random.below(60) + isAbsent)")]), in: run)
        recovery += started - before.readBytes
        (run.disk.writtenBytes, run.disk.syncCount) = (before.writtenBytes, before.syncCount)
        read[isAbsent] += run.disk.readBytes - started
      }
    }
    return [
      LabCost("written", run.disk.writtenBytes, per: writeCount, "bytes written per put"),
      LabCost("syncs", run.disk.syncCount, per: writeCount, "syncs per put"),
      LabCost("recovery", recovery / (2 * roundCount), "bytes read by start"),
      LabCost("read", read[0] / roundCount, "bytes read per get"),
      LabCost("absent", read[1] / roundCount, "bytes read per get of an absent key"),
      LabCost("space", space, "bytes on disk at the peak"),
      LabCost("files", files, "files at the peak"),
    ]
  }
}

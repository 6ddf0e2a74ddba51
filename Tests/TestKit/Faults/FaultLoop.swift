import EngineAPI

/// Runs a workload against a faulty disk, injecting a fault at every possible point.
///
///     clean run:   state 0 ─ line ─► state 1 ─ line ─► state 2 …
///     under fault: line, line, failed ✗ ─ crash ─ reopen ─► must be state 2 or state 3
///
/// Acknowledged lines must survive the crash, and the failed line must be applied fully or not at
/// all. The family defines a state: for one with transactions, it is the committed data.
public struct FaultLoop<Contents: Equatable> {
  /// One engine on one disk.
  public struct Trial {
    /// Runs a line and returns its terminal output.
    var run: (String) -> String
    /// Returns the engine's current contents.
    var contents: () -> Contents

    public init(run: @escaping (String) -> String, contents: @escaping () -> Contents) {
      self.run = run
      self.contents = contents
    }
  }

  /// The outcome of a fault sweep.
  public struct Report {
    /// The first failure, or nil if there was none.
    public var failure: String?
    /// The number of disk operations in a run without faults.
    public var operationCount = 0
    /// The number of triggered faults, crash points or corrupted images tested.
    public var trialCount = 0
    /// The number of corrupted images that were rejected.
    public var rejectedCount = 0
  }

  private let workload: [String]
  private let open: (any Disk) throws -> Trial
  private let isRefusal: (String) -> Bool

  /// - Parameters:
  ///   - isRefusal: whether a line's output reports a disk error.
  ///   - open: opens an engine on a disk, and throws if its data is corrupt.
  public init(
    _ workload: [String], isRefusal: @escaping (String) -> Bool,
    open: @escaping (any Disk) throws -> Trial
  ) {
    self.workload = workload
    self.isRefusal = isRefusal
    self.open = open
  }

  /// Returns the contents before the first line and after each line of a run without faults.
  public func states(on disk: any Disk = MemoryDisk()) throws -> [Contents] {
    let trial = try open(disk)
    var states = [trial.contents()]
    for line in workload {
      _ = trial.run(line)
      states.append(trial.contents())
    }
    return states
  }

  /// Fails each disk operation of the workload in turn, in three ways: once, permanently and as a
  /// torn write.
  /// - Parameter stride: a short run tries one in this many faults.
  public func failEveryOperation(oneIn stride: Int = 1) throws -> Report {
    let counting = FaultyDisk(MemoryDisk())
    let states = try states(on: counting)
    var report = Report(operationCount: counting.operationCount)
    let faults = (0..<counting.operationCount).flatMap { number in
      [FaultyDisk.Fault.failing(at: number), .failingFrom(number), .tearing(at: number)]
        .map { (number, $0) }
    }
    for (number, fault) in Effort.sample(faults, oneIn: stride) {
      let (failure, hasTriggered) = try failure(under: fault, at: number, states)
      if hasTriggered { report.trialCount += 1 }
      if let failure {
        report.failure = "\(fault), \(failure)"
        return report
      }
    }
    return report
  }

  /// Runs the workload under one fault until a line fails, then crashes and checks the recovered
  /// state.
  private func failure(under fault: FaultyDisk.Fault, at number: Int, _ states: [Contents])
    throws -> (String?, hasStruck: Bool)
  {
    let memory = MemoryDisk()
    let faulty = FaultyDisk(memory, fault: fault)
    var acknowledged = 0
    var operation: String { faulty.hasTriggered ? faulty.operations[number] : "no operation" }
    if let trial = try? open(faulty) {
      for line in workload {
        if isRefusal(trial.run(line)) { break }
        acknowledged += 1
      }
    }
    try memory.crash()
    let found = failure(after: acknowledged, states, memory)
    return (found.map { "\(operation): \($0)" }, faulty.hasTriggered)
  }

  /// Checks that the recovered state has the acknowledged lines, and at most the one line in flight
  /// besides.
  private func failure(after acknowledged: Int, _ states: [Contents], _ memory: MemoryDisk)
    -> String?
  {
    do {
      let found = try open(memory).contents()
      let next = min(acknowledged + 1, states.count - 1)
      if found == states[acknowledged] || found == states[next] { return nil }
      return "after \(acknowledged) lines there is \(found), not \(states[acknowledged])"
    } catch {
      return "after \(acknowledged) lines it can't be opened: \(error)"
    }
  }

  /// Fails each disk operation once and continues the workload. The final state must survive a
  /// crash.
  /// - Parameter check: returns any invariant that the contents violate.
  public func continueAfterEveryFault(oneIn stride: Int = 1, _ check: (Contents) -> String?) throws
    -> Report
  {
    let counting = FaultyDisk(MemoryDisk())
    _ = try states(on: counting)
    var report = Report(operationCount: counting.operationCount)
    for number in Effort.sample(0..<counting.operationCount, oneIn: stride) {
      let memory = MemoryDisk()
      let faulty = FaultyDisk(memory, fault: .failing(at: number))
      guard let trial = try? open(faulty) else { continue }
      for line in workload {
        _ = trial.run(line)
        guard let failure = check(trial.contents()) else { continue }
        report.failure = "\(counting.operations[number]), then \(line): \(failure)"
        return report
      }
      if faulty.hasTriggered { report.trialCount += 1 }
      let before = trial.contents()
      try memory.crash()
      let after = try open(memory).contents()
      if after != before {
        report.failure = "\(counting.operations[number]): \(before) became \(after)"
        return report
      }
    }
    return report
  }

  /// Simulates a power failure after each line. A random part of the unsynced data survives.
  public func crashEverywhere(tearCount: Int, oneIn stride: Int = 1) throws -> Report {
    let states = try states()
    var report = Report()
    let crashes = (0...workload.count).flatMap { count in (0..<tearCount).map { (count, $0) } }
    for (count, tear) in Effort.sample(crashes, oneIn: stride) {
      let memory = MemoryDisk()
      let trial = try open(memory)
      for line in workload.prefix(count) { _ = trial.run(line) }
      var random = SeededRandom(seed: UInt64(tear))
      memory.crash(tearing: &random)
      report.trialCount += 1
      if let failure = failure(after: count, states, memory) {
        report.failure = "crash after \(count), tearing \(tear): \(failure)"
        return report
      }
    }
    return report
  }

  /// Flips one bit in each byte of an image. Each flip must be reported with the file's name or
  /// truncated as a torn tail, and never accepted as data.
  public func flipEveryByte(of image: DiskImage, oneIn stride: Int = 1) throws -> Report {
    let states = try states()
    var report = Report()
    for name in image.files.keys.sorted() {
      for offset in Effort.sample(0..<(image.files[name]?.count ?? 0), oneIn: stride) {
        var damaged = image
        var bytes = image.files[name]?.bytes ?? []
        bytes[offset] ^= 0x40
        damaged.files[name] = BlockedBytes(bytes)
        report.trialCount += 1
        do {
          let found = try open(MemoryDisk(damaged)).contents()
          guard states.contains(found) else {
            report.failure = "\(name) with byte \(offset) flipped was believed"
            return report
          }
        } catch {
          report.rejectedCount += 1
          let words = "\(error)"
          guard image.files.keys.contains(where: words.contains) || words.contains("log") else {
            report.failure = "\(name) with byte \(offset) flipped: no file is named in \(words)"
            return report
          }
        }
      }
    }
    return report
  }
}

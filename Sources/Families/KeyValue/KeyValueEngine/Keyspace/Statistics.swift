/// The counters that INFO reports.
struct Statistics {
  /// When the engine was opened, as a Unix time in milliseconds.
  var openedMilliseconds: Int64 = 0
  /// The number of changes to keys since the engine was opened.
  var changeCount = 0
  /// ``changeCount`` at the last snapshot.
  var changeCountAtSnapshot = 0
  /// The Unix time of the last snapshot; 0 if there has been none.
  var lastSnapshotSeconds: Int64?
  /// As in Redis, the data counts as saved at startup.
  var lastSaveSeconds: Int64 { lastSnapshotSeconds ?? openedMilliseconds / 1000 }
  /// How long the last snapshot took; -1 if there has been none.
  var lastSnapshotDurationSeconds = -1
  var hasLastSaveFailed = false
  var keyspaceHits = 0
  var keyspaceMisses = 0
  var expiredKeys = 0
  var expiredFields = 0
  var evictedKeys = 0
  var commandsProcessed = 0
  var errorReplies = 0
  var sessionsOpened = 0
  var sessionsRejected = 0
  var peakMemoryBytes = 0
  /// Per-command statistics, indexed like the ``CommandTable``.
  var commands: UnsafeMutablePointer<CommandStatistics>
  private let commandCount: Int
  /// For each command, the number of calls that took up to 1, 2, 4, … microseconds.
  private let latencyCounts: UnsafeMutablePointer<Int>
  /// ``commandsProcessed`` at the start of recent tenths of a second.
  private var samples: [(tenth: Int64, count: Int)] = []
  private var lastTenth = Int64.min
  /// Error counts by code, for INFO errorstats.
  var errorCounts: [String: Int] = [:]

  init(commandCount: Int) {
    self.commandCount = commandCount
    commands = .allocate(capacity: commandCount)
    commands.initialize(repeating: CommandStatistics(), count: commandCount)
    latencyCounts = .allocate(capacity: commandCount * Self.bucketCount)
    latencyCounts.initialize(repeating: 0, count: commandCount * Self.bucketCount)
  }

  /// As in Redis, the last bucket also counts the calls that took longer than about a second.
  private static var bucketCount: Int { 21 }
  /// Redis averages its rate over 16 samples, taken every 100 ms.
  private static var sampleCount: Int64 { 16 }

  @inline(__always)
  mutating func noteCall(of index: Int, nanoseconds: UInt64, now: Int64) {
    if now / 100 != lastTenth { sample(tenth: now / 100) }
    commandsProcessed += 1
    commands[index].calls += 1
    commands[index].nanoseconds += nanoseconds
    let bucket = UInt64.bitWidth - ((max(nanoseconds, 1) - 1) / 1000).leadingZeroBitCount
    latencyCounts[index * Self.bucketCount + min(bucket, Self.bucketCount - 1)] += 1
  }

  @inline(never)
  private mutating func sample(tenth: Int64) {
    samples.removeAll { !(1...Self.sampleCount).contains(tenth - $0.tenth) }
    samples.append((tenth, commandsProcessed))
    lastTenth = tenth
  }

  /// The mean rate over the last 16 complete tenths of a second.
  func commandsPerSecond(now: Int64) -> Int {
    func count(at tenth: Int64) -> Int {
      samples.first { $0.tenth >= tenth }?.count ?? commandsProcessed
    }
    return (count(at: now / 100) - count(at: now / 100 - Self.sampleCount)) * 10
      / Int(Self.sampleCount)
  }

  /// The cumulative number of a command's calls at each bucket that has any.
  func latencyHistogram(of index: Int) -> [(microseconds: Int, count: Int)] {
    var total = 0
    return (0..<Self.bucketCount).compactMap { bucket in
      let count = latencyCounts[index * Self.bucketCount + bucket]
      total += count
      return count == 0 ? nil : (1 << bucket, total)
    }
  }

  mutating func noteError(_ code: String) {
    errorReplies += 1
    errorCounts[code, default: 0] += 1
  }

  /// Frees the per-command tables. Call it exactly once, after the last use.
  func destroy() {
    commands.deallocate()
    latencyCounts.deallocate()
  }

  mutating func reset() {
    sessionsRejected = 0
    keyspaceHits = 0
    keyspaceMisses = 0
    expiredKeys = 0
    expiredFields = 0
    evictedKeys = 0
    commandsProcessed = 0
    errorReplies = 0
    sessionsOpened = 0
    peakMemoryBytes = 0
    errorCounts = [:]
    (samples, lastTenth) = ([], .min)
    latencyCounts.update(repeating: 0, count: commandCount * Self.bucketCount)
    commands.update(repeating: CommandStatistics(), count: commandCount)
  }
}

/// The counters of one command for INFO commandstats.
struct CommandStatistics {
  var calls = 0
  var nanoseconds: UInt64 = 0
  var rejected = 0
  var failed = 0
}

import Simulation

/// Stores each statement's ``DiskStep`` by number until all disks have applied it.
///
/// A node that is down for long does not pin memory: beyond `sizeBytesMax` the oldest steps are
/// released, and that node gets a full disk copy when it returns.
struct StepStore {
  /// The approximate memory overhead of a step, in addition to its data.
  private static let stepOverheadBytes = 256
  /// The number of recent steps whose summaries are kept after their data is released.
  private static let summaryCountMax = 64

  private struct StoredStep {
    var step: DiskStep
    /// The step's index in its leader's log.
    var index: Int
    var sizeBytes: Int
  }

  /// A step's label and size, for views.
  struct Summary: Equatable, Sendable {
    var label: String
    var sizeBytes: Int
  }

  private let sizeBytesMax: Int
  private var stored: [StoredStep] = []
  private var firstNumber = 0
  private(set) var sizeBytes = 0
  /// Summaries of the most recent steps, oldest first.
  private var summaries: [Summary] = []
  /// The highest log index whose step was released. A disk that lags it needs a full copy.
  private(set) var releasedIndex = 0

  init(sizeBytesMax: Int = 64 << 20) { self.sizeBytesMax = sizeBytesMax }

  var count: Int { firstNumber + stored.count }

  /// - Parameter index: the step's log index.
  /// - Returns: the step's number.
  mutating func append(_ step: DiskStep, at index: Int) -> Int {
    let size = step.sizeBytes + Self.stepOverheadBytes
    stored.append(StoredStep(step: step, index: index, sizeBytes: size))
    sizeBytes += size
    if summaries.count == 2 * Self.summaryCountMax { summaries.removeFirst(Self.summaryCountMax) }
    summaries.append(Summary(label: step.label, sizeBytes: step.sizeBytes))
    return count - 1
  }

  /// The step with a given number; nil if it has been released.
  subscript(number: Int) -> DiskStep? {
    let offset = number - firstNumber
    return stored.indices.contains(offset) ? stored[offset].step : nil
  }

  func summary(of number: Int) -> Summary? {
    let offset = number - (count - summaries.count)
    return summaries.indices.contains(offset) ? summaries[offset] : nil
  }

  /// Releases the steps that all disks have applied, and more committed ones if over the size
  /// limit.
  /// - Parameters:
  ///   - everywhere: the last entry that all disks have applied.
  ///   - committed: the last entry that at least one disk has applied.
  mutating func release(everywhere: Int, committed: Int) {
    let isTooMuch = sizeBytes > sizeBytesMax
    var (releasedCount, left) = (0, sizeBytes)
    while releasedCount < stored.count {
      let next = stored[releasedCount]
      let isDue = isTooMuch && left > sizeBytesMax / 2 && next.index <= committed
      guard next.index <= everywhere || isDue else { break }
      left -= next.sizeBytes
      releasedIndex = max(releasedIndex, next.index)
      releasedCount += 1
    }
    guard releasedCount > 0 else { return }
    stored.removeFirst(releasedCount)
    firstNumber += releasedCount
    sizeBytes = left
  }
}

/// The tail of the committed log. Nodes compact their own logs, so this keeps the entries that some
/// disk may still lack, plus the most recent ones.
struct CommittedLog {
  struct Entry: Equatable, Sendable {
    var term: Int
    /// The entry's disk step; nil if it does not change the disk.
    var step: Int?
    /// Whether the entry is a membership change.
    var isMembershipChange = false
  }

  /// The minimum number of entries retained for views.
  private static let countMin = 64

  private var firstIndex = 1
  private var entries: [Entry] = []

  var lastIndex: Int { firstIndex + entries.count - 1 }

  subscript(index: Int) -> Entry? {
    index >= firstIndex && index <= lastIndex ? entries[index - firstIndex] : nil
  }

  /// Records the entries that a node has just applied. Call it after every step of a node, before
  /// the node can compact them away.
  mutating func record(_ node: RaftNode) {
    while lastIndex < node.lastApplied, let entry = node.log[lastIndex + 1] {
      entries.append(Entry(entry))
    }
  }

  /// Discards entries up to `index`, which all disks have applied.
  mutating func discard(upTo index: Int) {
    let count = min(index, lastIndex - Self.countMin) - firstIndex + 1
    // Remove entries in batches, because each removal shifts the remaining ones.
    guard count >= Self.countMin else { return }
    entries.removeFirst(count)
    firstIndex += count
  }
}

extension CommittedLog.Entry {
  init(_ entry: Entry) {
    term = entry.term
    switch entry.command {
    case .step(let number): step = number
    case .change, .endChange: isMembershipChange = true
    default: break
    }
  }
}

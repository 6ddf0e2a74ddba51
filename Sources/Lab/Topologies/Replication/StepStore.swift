import Simulation

/// What statements did to their leaders' disks, by number, until the other disks have it.
///
/// A node that is away for long holds nothing up: of more than `sizeBytesMax` the beginning goes,
/// and that node gets a copy of a disk when it is back.
struct StepStore {
  /// What a step takes besides its bytes, about.
  private static let stepSizeBytes = 256
  /// So many are named yet when their content is gone.
  private static let nameCountMax = 64

  private struct Kept {
    var step: DiskStep
    /// Where its leader put it into its log.
    var index: Int
    var sizeBytes: Int
  }

  /// What people read of a step.
  struct Summary: Equatable, Sendable {
    var label: String
    var sizeBytes: Int
  }

  private let sizeBytesMax: Int
  private var kept: [Kept] = []
  private var firstNumber = 0
  private(set) var sizeBytes = 0
  /// The newest, the last one at the end.
  private var summaries: [Summary] = []
  /// Up to here a disk can't be brought step by step.
  private(set) var releasedIndex = 0

  init(sizeBytesMax: Int = 64 << 20) { self.sizeBytesMax = sizeBytesMax }

  var count: Int { firstNumber + kept.count }

  /// - Parameter index: where it stands in the log.
  /// - Returns: its number.
  mutating func append(_ step: DiskStep, at index: Int) -> Int {
    let size = step.sizeBytes + Self.stepSizeBytes
    kept.append(Kept(step: step, index: index, sizeBytes: size))
    sizeBytes += size
    if summaries.count == 2 * Self.nameCountMax { summaries.removeFirst(Self.nameCountMax) }
    summaries.append(Summary(label: step.label, sizeBytes: step.sizeBytes))
    return count - 1
  }

  /// Nil for one whose content is gone.
  subscript(number: Int) -> DiskStep? {
    let place = number - firstNumber
    return kept.indices.contains(place) ? kept[place].step : nil
  }

  func summary(of number: Int) -> Summary? {
    let place = number - (count - summaries.count)
    return summaries.indices.contains(place) ? summaries[place] : nil
  }

  /// Forgets what nobody needs, and what is too much.
  /// - Parameters:
  ///   - everywhere: the last entry that all disks have.
  ///   - committed: the last entry that some disk has.
  mutating func release(everywhere: Int, committed: Int) {
    let isTooMuch = sizeBytes > sizeBytesMax
    var (releasedCount, left) = (0, sizeBytes)
    while releasedCount < kept.count {
      let next = kept[releasedCount]
      let isDue = isTooMuch && left > sizeBytesMax / 2 && next.index <= committed
      guard next.index <= everywhere || isDue else { break }
      left -= next.sizeBytes
      releasedIndex = max(releasedIndex, next.index)
      releasedCount += 1
    }
    guard releasedCount > 0 else { return }
    kept.removeFirst(releasedCount)
    firstNumber += releasedCount
    sizeBytes = left
  }
}

/// What the nodes have agreed on, entry by entry. Nodes forget the beginnings of their logs; here
/// stands what somebody's disk may lack, and the last that was agreed on.
struct CommittedLog {
  struct Entry: Equatable, Sendable {
    var term: Int
    /// Nil where nothing is done to a disk.
    var step: Int?
    /// It says who takes part.
    var isAboutMembers = false
  }

  /// So many stay for people to look at.
  private static let countMin = 64

  private var firstIndex = 1
  private var entries: [Entry] = []

  var lastIndex: Int { firstIndex + entries.count - 1 }

  subscript(index: Int) -> Entry? {
    index >= firstIndex && index <= lastIndex ? entries[index - firstIndex] : nil
  }

  /// Takes up what a node has just applied. Asked behind each step of a node, so none of it is
  /// forgotten by then.
  mutating func note(_ node: RaftNode) {
    while lastIndex < node.lastApplied, let entry = node.log[lastIndex + 1] {
      entries.append(Entry(entry))
    }
  }

  /// Forgets what all disks have.
  mutating func forget(upTo index: Int) {
    let count = min(index, lastIndex - Self.countMin) - firstIndex + 1
    // Not one by one: each time moves all that stay.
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
    case .change, .endChange: isAboutMembers = true
    default: break
    }
  }
}

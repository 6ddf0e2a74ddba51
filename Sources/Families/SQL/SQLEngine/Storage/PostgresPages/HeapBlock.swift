/// A line pointer of a ``HeapBlock``, with the flags of its tuple's header.
struct LinePointer: Equatable, Sendable {
  /// The values of `lp_flags`.
  enum State: UInt16 { case unused, normal, redirect, dead }

  /// The ``version`` of a line pointer whose row version no longer has an index in the heap.
  static let noVersion = UInt32.max
  static let unused = LinePointer(storedVersion: noVersion, storedSize: 0, bits: 0)

  var storedVersion: UInt32
  var storedSize: UInt16
  /// From the lowest bit: ``link`` (9 bits), ``state`` (2 bits) and the five flags.
  var bits: UInt16

  /// The row version in the ``Heap``. A dead line pointer keeps it, as its index entries do.
  var version: Int { Int(storedVersion) }
  var sizeBytes: Int { Int(storedSize) }

  /// The offset number of the next tuple in the HOT chain, or of a redirect's target; 0 for none.
  var link: Int {
    get { Int(bits & 0x1FF) }
    set { bits = bits & ~0x1FF | UInt16(truncatingIfNeeded: newValue) }
  }

  var state: State {
    get { State(rawValue: bits >> 9 & 3) ?? .unused }
    set { bits = bits & ~(3 << 9) | newValue.rawValue << 9 }
  }

  /// Whether no index entry points to the tuple, because a HOT update created it.
  var isHeapOnly: Bool {
    get { self[bit: 11] }
    set { self[bit: 11] = newValue }
  }

  /// Whether an update created the tuple.
  var isFromUpdate: Bool {
    get { self[bit: 12] }
    set { self[bit: 12] = newValue }
  }

  /// Whether a transaction has deleted or updated the tuple. It may not have committed.
  var isEnded: Bool {
    get { self[bit: 13] }
    set { self[bit: 13] = newValue }
  }

  /// A hint that the inserting transaction has committed.
  var isCommitted: Bool {
    get { self[bit: 14] }
    set { self[bit: 14] = newValue }
  }

  /// A hint that an index scan has found the tuple dead, so later ones skip its entry.
  var isKilled: Bool {
    get { self[bit: 15] }
    set { self[bit: 15] = newValue }
  }

  /// False if the tuple is certainly not dead: it is not normal, or is committed and not ended.
  var mayBeDead: Bool { bits & 0x600 == 0x200 && bits & 0x6000 != 0x4000 }

  private subscript(bit bit: UInt16) -> Bool {
    @inline(__always) get { bits >> bit & 1 == 1 }
    @inline(__always) set { bits = bits & ~(1 << bit) | (newValue ? 1 : 0) << bit }
  }
}

extension LinePointer {
  init(version: Int, sizeBytes: Int) {
    self.init(
      storedVersion: UInt32(truncatingIfNeeded: version),
      storedSize: UInt16(truncatingIfNeeded: sizeBytes), bits: State.normal.rawValue << 9)
  }
}

/// The model of one 8 kB heap page of PostgreSQL. It has line pointers and sizes, but no values.
///
///     ┌ header ┬ line pointers ─► ┬────── free space ──────┬ ◄─ tuples ┐
///     0        24                 lower                    upper    8192
///
/// A page that holds only consecutive row versions, none of them changed, can be a *run*. It then
/// stores their range instead of ``lines``.
///
/// Invariants:
/// 1. ``usedSizeBytes`` is the sum of the aligned tuple sizes.
/// 2. A link leads to a heap-only tuple of this page.
struct HeapBlock: Equatable, Sendable {
  static let sizeBytes = 8192
  static let headerSizeBytes = 24
  static let linePointerSizeBytes = 4
  /// `MaxHeapTuplesPerPage`.
  static let lineCountMax = 291

  /// Offset number `n` is at index `n - 1`. Empty for a run.
  var lines: [LinePointer] = []
  var runStart: UInt32 = 0
  var runCount: UInt16 = 0
  /// The size of all tuples of a run; 0 if they differ.
  var runTupleSizeBytes: UInt16 = 0
  var usedSizeBytes: UInt16 = 0
  var unusedCount: UInt16 = 0
  /// The oldest transaction that has ended a tuple since the last pruning (`pd_prune_xid`).
  var pruneHint = TransactionManager.none
  /// Whether an update has found no room here since the last pruning (`PD_PAGE_FULL`).
  var isFull = false
  /// The page's bit in the visibility map.
  var isAllVisible = false

  var run: Range<Int> { Int(runStart)..<(Int(runStart) + Int(runCount)) }
  var lineCount: Int { lines.count &+ Int(runCount) }
  var lower: Int { Self.headerSizeBytes &+ Self.linePointerSizeBytes &* lineCount }
  var upper: Int { Self.sizeBytes &- Int(usedSizeBytes) }

  /// The size of the largest tuple that fits, like `PageGetHeapFreeSpace`.
  var freeSizeBytes: Int {
    guard lineCount < Self.lineCountMax || unusedCount > 0 else { return 0 }
    return max(0, upper &- lower &- Self.linePointerSizeBytes)
  }

  /// The index of the next line pointer whose tuple may be dead.
  @inline(__always)
  func nextCandidate(from start: Int) -> Int? {
    lines.withUnsafeBufferPointer { lines in
      var index = start
      while index < lines.count, !lines[index].mayBeDead { index &+= 1 }
      return index < lines.count ? index : nil
    }
  }

  /// Adds a tuple at the lowest unused line pointer.
  /// - Precondition: the tuple fits, and the page is not a run.
  /// - Returns: the offset number.
  mutating func add(_ line: LinePointer) -> Int {
    usedSizeBytes &+= UInt16(truncatingIfNeeded: line.sizeBytes.aligned(to: 8))
    isAllVisible = false
    if unusedCount > 0, let index = lines.firstIndex(where: { $0.state == .unused }) {
      lines[index] = line
      unusedCount -= 1
      return index + 1
    }
    // Doubling would waste memory, because most pages stay close to their first length.
    if lines.count == lines.capacity, lines.count > 16 {
      var longer: [LinePointer] = []
      longer.reserveCapacity(lines.count + lines.count / 8)
      longer += lines
      lines = longer
    }
    lines.append(line)
    return lines.count
  }

  /// Frees the dead tuples. The first line pointer of a HOT chain stays, because index entries
  /// point to it: it redirects to the first tuple that is left, or else becomes dead.
  ///
  ///     before   1: v1 ─► 2: v2 ─► 3: v3      4: w1        v1, v2 and w1 are dead
  ///     after    1: redirect to 3    2: unused    3: v3    4: dead
  ///
  /// - Parameter freed: receives the version of each freed tuple.
  @inline(__always)
  mutating func prune(isDead: (LinePointer) -> Bool, freed: (Int) -> Void) {
    var freedBytes = 0
    lines.withUnsafeMutableBufferPointer { buffer in
      let lines = buffer
      func free(_ index: Int) {
        freedBytes &+= lines[index].sizeBytes.aligned(to: 8)
        freed(lines[index].version)
        lines[index] = .unused
      }
      for root in lines.indices {
        let line = lines[root]
        guard line.state == .redirect || line.mayBeDead && !line.isHeapOnly else { continue }
        let first = line.state == .redirect ? line.link : root + 1
        var next = first
        while next != 0, next <= lines.count, lines[next - 1].mayBeDead, isDead(lines[next - 1]) {
          let index = next - 1
          next = lines[index].link
          free(index)
        }
        guard next != first else { continue }
        lines[root].storedVersion = next == 0 ? line.storedVersion : LinePointer.noVersion
        lines[root].state = next == 0 ? .dead : .redirect
        (lines[root].link, lines[root].isKilled) = (next, line.isKilled)
      }
      // An aborted update leaves a heap-only tuple outside any chain.
      func isDeadHeapOnly(_ line: LinePointer) -> Bool {
        line.mayBeDead && line.isHeapOnly && isDead(line)
      }
      guard lines.contains(where: isDeadHeapOnly) else { return }
      let chained = Self.chainMembers(of: UnsafeBufferPointer(lines))
      for index in lines.indices where !chained[index] && isDeadHeapOnly(lines[index]) {
        free(index)
      }
    }
    usedSizeBytes &-= UInt16(truncatingIfNeeded: freedBytes)
    trimUnused()
  }

  /// For each line pointer, whether a HOT chain leads to it.
  private static func chainMembers(of lines: UnsafeBufferPointer<LinePointer>) -> [Bool] {
    var isReached = [Bool](repeating: false, count: lines.count)
    for root in lines where root.state == .redirect || root.mayBeDead && !root.isHeapOnly {
      var next = root.link
      while next != 0, !isReached[next - 1] {
        isReached[next - 1] = true
        next = lines[next - 1].link
      }
    }
    return isReached
  }

  /// Makes the dead line pointers reusable, once no index points to them.
  mutating func removeDeadLines() {
    for index in lines.indices where lines[index].state == .dead { lines[index] = .unused }
    trimUnused()
  }

  mutating func trimUnused() {
    while lines.last?.state == .unused { lines.removeLast() }
    unusedCount = lines.withUnsafeBufferPointer {
      $0.reduce(0) { $0 &+ ($1.state == .unused ? 1 : 0) }
    }
  }

  /// - Returns: the first violated invariant; nil if there is none.
  func checkInvariants() -> String? {
    guard lower <= upper, lineCount <= Self.lineCountMax else { return "it is too full" }
    guard runCount == 0 else { return lines.isEmpty ? nil : "a run has line pointers" }
    let sum = lines.reduce(0) { $0 + $1.sizeBytes.aligned(to: 8) }
    guard sum == usedSizeBytes else { return "\(sum) bytes are used, \(usedSizeBytes) counted" }
    for line in lines where line.link != 0 {
      guard line.link <= lines.count, lines[line.link - 1].isHeapOnly else {
        return "a link leads to no heap-only tuple"
      }
    }
    return nil
  }
}

/// Decides which row versions no snapshot can see any longer.
struct DeadVersions {
  let engine: any SnapshotRegistry
  let transactions: TransactionManager
  /// Computed only for recent transactions, because it visits every session.
  private var limits: VacuumLimits?

  init(_ engine: any SnapshotRegistry) {
    self.engine = engine
    transactions = engine.database.transactions
  }

  /// Whether a transaction has committed, and every snapshot sees that.
  mutating func isVisibleToAll(_ id: TransactionID) -> Bool {
    guard transactions.status(of: id) == .committed else { return false }
    let top = transactions.topLevelID(of: id)
    if top < transactions.knownHorizon { return true }
    if limits == nil {
      limits = engine.vacuumLimits
      transactions.knownHorizon = min(
        limits?.snapshotHorizon ?? .max, transactions.running.first ?? transactions.nextID)
    }
    return limits?.allSee(top) ?? false
  }

  mutating func contains(_ version: RowVersion) -> Bool {
    version.isRemoved || transactions.status(of: version.xmin) == .aborted
      || version.xmax != TransactionManager.none && isVisibleToAll(version.xmax)
  }
}

/// Page pruning, which frees the space of dead tuples within one page.
///
/// **Source:** PostgreSQL 15, `pruneheap.c`.
extension HeapLayout {
  /// The free space below which a page is pruned when a statement reads it.
  private static let pruneBelowSizeBytes = HeapBlock.sizeBytes / 10

  /// Whether a page is nearly full and may have dead tuples.
  @inline(__always)
  func isWorthPruning(_ number: Int) -> Bool {
    guard blocks[number].pruneHint != TransactionManager.none else { return false }
    return blocks[number].isFull
      || blocks[number].freeSizeBytes < max(shape?.reservedSizeBytes ?? 0, Self.pruneBelowSizeBytes)
  }

  /// Prunes a page that ``isWorthPruning(_:)``, unless its oldest deleter is too recent.
  func pruneIfPossible(_ number: Int, _ dead: inout DeadVersions) {
    let hint = blocks[number].pruneHint
    guard !dead.engine.isStandby,
      dead.transactions.status(of: hint) == .aborted || dead.isVisibleToAll(hint)
    else { return }
    prune(number..<(number + 1), &dead)
    file.markDirty(number)
  }

  /// - Returns: the number of tuples that were freed.
  @discardableResult
  func prune(_ range: Range<Int>, _ dead: inout DeadVersions) -> Int {
    var (found, revived) = ([Int](), [Int]())
    var needsRecord = false
    for number in range where !blocks[number].isAllVisible {
      needsRecord = needsRecord || blocks[number].pruneHint != TransactionManager.none
      if blocks[number].runCount > 0, isAllLive(blocks[number].run, dead.transactions) { continue }
      for version in blocks[number].run where dead.contains(header(of: version)) {
        found.append(version)
      }
      var start = 0
      while let index = blocks[number].nextCandidate(from: start) {
        start = index + 1
        let line = blocks[number].lines[index]
        let header = header(of: line.version)
        if dead.contains(header) {
          found.append(line.version)
          continue
        }
        if dead.transactions.status(of: header.xmin) == .committed {
          blocks[number].lines[index].isCommitted = true
        }
        let isAborted =
          header.xmax == TransactionManager.none
          || dead.transactions.status(of: header.xmax) == .aborted
        if line.isEnded, isAborted { revived.append(line.version) }
      }
    }
    guard needsRecord || !found.isEmpty else { return 0 }
    let count = found.count
    commit(.prune(blocks: range, dead: IndexRanges(consume found), revived: IndexRanges(revived)))
    return count
  }

  /// - Parameter revived: the versions whose deletion was rolled back.
  func applyPruning(of range: Range<Int>, dead: IndexRanges, revived: IndexRanges) {
    for number in range.clamped(to: blocks.indices) where !blocks[number].isAllVisible {
      if blocks[number].runCount > 0 {
        guard dead.overlaps(blocks[number].run) else { continue }
        expand(number)
      }
      for index in revived.isEmpty ? 0..<0 : blocks[number].lines.indices {
        let line = blocks[number].lines[index]
        guard line.state == .normal, revived.contains(line.version) else { continue }
        (blocks[number].lines[index].isEnded, blocks[number].lines[index].link) = (false, 0)
      }
      var freed: [Int] = []
      let hasToast = !toast.values.isEmpty
      blocks[number].prune {
        $0.storedVersion == LinePointer.noVersion || dead.contains($0.version)
      } freed: {
        if hasToast { freed.append($0) }
      }
      for version in freed { toast.values[version] = nil }
      resetHint(of: number)
    }
  }

  private func resetHint(of number: Int) {
    var oldest = TransactionID.max
    for line in blocks[number].lines where line.isEnded {
      oldest = min(oldest, max(header(of: line.version).xmax, TransactionManager.frozen))
    }
    if blocks[number].pruneHint != TransactionManager.none { hintedCount -= 1 }
    if oldest != .max { hintedCount += 1 }
    blocks[number].pruneHint = oldest == .max ? TransactionManager.none : oldest
    blocks[number].isFull = false
  }

  /// The line pointer that belongs to a version; nil if pruning has reused or redirected it.
  func line(of version: Int) -> (line: LinePointer, location: TupleLocation)? {
    guard let location = locations[version], location.block < blocks.count else { return nil }
    if blocks[location.block].run.contains(version) {
      return (LinePointer(version: version, sizeBytes: 0), location)
    }
    guard location.offset <= blocks[location.block].lines.count else { return nil }
    let line = blocks[location.block].lines[location.offset - 1]
    return line.version == version ? (line, location) : nil
  }

  /// Whether a version represents its HOT chain in an index. PostgreSQL has one entry for a chain,
  /// where the engine's B+tree has one for each version.
  func endsChain(_ line: LinePointer, _ transactions: TransactionManager) -> Bool {
    guard line.state == .normal else { return true }
    let header = header(of: line.version)
    if line.isHeapOnly, transactions.status(of: header.xmin) == .aborted { return false }
    return line.link == 0 || header.xmax == TransactionManager.none
      || transactions.status(of: header.xmax) == .aborted
  }

  /// Whether PostgreSQL's indexes have no entry for a version: another version represents its HOT
  /// chain, or it has been pruned from the chain.
  func sharesIndexEntry(_ version: Int, _ dead: inout DeadVersions) -> Bool {
    let header: RowVersion = header(of: version)
    let isDead: Bool = dead.contains(header)
    guard isDead || header.xmax != TransactionManager.none else { return false }
    guard let line = line(of: version)?.line else { return isDead }
    return !endsChain(line, dead.transactions)
  }

  /// The location that index entries have for a version: the first line pointer of its HOT chain.
  func indexedLocation(of version: Int) -> TupleLocation? {
    guard var location = locations[version], location.block < blocks.count else { return nil }
    let lines = blocks[location.block].lines
    for _ in lines.indices {
      guard let earlier = lines.firstIndex(where: { $0.link == location.offset }) else { break }
      location.offset = earlier + 1
    }
    return location
  }
}

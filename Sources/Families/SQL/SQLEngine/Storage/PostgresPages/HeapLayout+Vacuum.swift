/// VACUUM's work on the pages, and the counts that the statistics views derive from them.
///
/// **Source:** PostgreSQL 15, `vacuumlazy.c`.
extension HeapLayout {
  /// The tuples of a table by their status now.
  struct Census {
    var liveCount = 0
    /// Tuples that a committed transaction ended, or that an aborted one inserted.
    var deadCount = 0
    var deadLineCount = 0
    /// The number of pages with a dead line pointer.
    var deadLinePageCount = 0
  }

  /// - Parameter own: an open transaction whose changes count as committed.
  func census(_ transactions: TransactionManager, own: TransactionID? = nil) -> Census {
    var census = Census()
    func isOwn(_ id: TransactionID) -> Bool {
      own != nil && id != TransactionManager.none && transactions.status(of: id) == .running
        && transactions.topLevelID(of: id) == own
    }
    func count(_ version: Int) {
      let header = header(of: version)
      if header.isDead(transactions) || isOwn(header.xmax) {
        census.deadCount += 1
      } else if transactions.status(of: header.xmin) == .committed || isOwn(header.xmin) {
        census.liveCount += 1
      }
    }
    for block in blocks {
      if block.runCount > 0, block.isAllVisible || isAllLive(block.run, transactions) {
        census.liveCount += block.lineCount
        continue
      }
      block.run.forEach(count)
      let before = census.deadLineCount
      for line in block.lines {
        if line.state == .normal { count(line.version) }
        if line.state == .dead { census.deadLineCount += 1 }
      }
      if census.deadLineCount > before { census.deadLinePageCount += 1 }
    }
    return census
  }

  func isAllLive(_ run: Range<Int>, _ transactions: TransactionManager) -> Bool {
    [run.lowerBound, run.upperBound - 1].allSatisfy {
      $0 < heap.versionCount && heap.pages[$0 / HeapPage.rowCountMax].isAllLive(transactions)
    }
  }

  /// `n_dead_tup`.
  func deadCount(in census: Census) -> Int {
    max(0, census.deadCount + census.deadLineCount + statistics.deadCountOffset)
  }

  var allVisibleCount: Int { blocks.count(where: \.isAllVisible) }

  /// The pages that will be all-visible once the dead line pointers are removed, if they are.
  func visibleBlocks(removingDeadLines: Bool, _ dead: inout DeadVersions) -> IndexRanges {
    var lastVisible = TransactionManager.none
    func isVisible(_ version: Int) -> Bool {
      let xmin = header(of: version).xmin
      guard xmin != TransactionManager.none, xmin == lastVisible || dead.isVisibleToAll(xmin)
      else { return false }
      lastVisible = xmin
      return true
    }
    func isOld(_ run: Range<Int>) -> Bool {
      guard !run.isEmpty, isAllLive(run, dead.transactions) else { return false }
      return [run.lowerBound, run.upperBound - 1].allSatisfy { version in
        let newest =
          heap.pages[version / HeapPage.rowCountMax].newestInserter(dead.transactions) ?? .max
        return dead.isVisibleToAll(newest) && newest < dead.transactions.knownHorizon
      }
    }
    return IndexRanges(
      blocks.indices.filter { number in
        let block = blocks[number]
        return !block.isAllVisible && (isOld(block.run) || block.run.allSatisfy(isVisible))
          && block.lines.allSatisfy { line in
            line.state == .normal
              ? !line.isEnded && isVisible(line.version) : line.state != .dead || removingDeadLines
          }
      })
  }

  /// Frees the dead line pointers, updates both maps, and cuts off empty pages at the end.
  func applyVacuum(removesDeadLines: Bool, visible: IndexRanges, truncates: Bool) {
    for number in blocks.indices {
      if removesDeadLines, blocks[number].runCount == 0 { blocks[number].removeDeadLines() }
      if visible.contains(number), blocks[number].pruneHint == TransactionManager.none {
        blocks[number].isAllVisible = true
      }
      freeSpace.record(blocks[number].freeSizeBytes, in: number)
    }
    hasVisibilityMap = hasVisibilityMap || !visible.isEmpty
    (targetBlock, freeSpace.nextBlock) = (nil, 0)
    toast.vacuum()
    let kept = blocks.lastIndex { $0.lineCount > 0 }.map { $0 + 1 } ?? 0
    let emptyCount = blocks.count - kept
    // PostgreSQL takes the exclusive lock only if it gains 1,000 pages or a sixteenth.
    guard truncates, emptyCount >= min(1000, blocks.count / 16) else { return }
    blocks.removeLast(emptyCount)
    freeSpace.truncate(to: kept)
    file.cache?.discard(file, from: kept)
  }

  /// Stores the current page and row counts in `pg_class`.
  /// - Parameter change: sets the other figures.
  func storeStatistics(_ census: Census, _ change: (inout Statistics) -> Void = { _ in }) {
    var new = statistics
    (new.pageCount, new.rowCount) = (blocks.count, census.liveCount)
    new.allVisibleCount = allVisibleCount
    change(&new)
    if new != statistics { commit(.statistics(new)) }
  }

  func noteAnalyzed(_ transactions: TransactionManager, by own: TransactionID? = nil) {
    storeStatistics(census(transactions, own: own)) {
      ($0.deadCountOffset, $0.versionCountAtAnalyze) = (0, heap.versionCount)
    }
  }
}

extension RowVersion {
  /// Whether no new snapshot can see the version, now or later.
  func isDead(_ transactions: TransactionManager) -> Bool {
    isRemoved || transactions.status(of: xmin) == .aborted
      || xmax != TransactionManager.none && transactions.status(of: xmax) == .committed
  }
}

import EngineAPI

/// Refreshes and merges, which determine the segments that searches see.
extension SearchIndex {
  /// Whether a refresh would change the data visible to searches.
  var hasChanges: Bool { builder.count > 0 || !pendingDeletions.isEmpty }

  /// - Parameter budget: a merge that exceeds its memory limit is deferred to a later refresh.
  func refresh(now: Int64, _ budget: StatementBudget? = nil) {
    if let access { return access.refresh(self) }
    dirtySinceMilliseconds = nil
    reportChange()
    expireDeletions(now: now)
    guard hasChanges else { return }
    let before = activity?.itemRecorder?.segmentState(of: self)
    refreshCount += 1
    activity?.segmentChangeCount += 1
    for location in pendingDeletions.lazy.compactMap(\.location) {
      guard let reader = localReaders.firstIndex(where: { $0.segment.number == location.segment })
      else {
        continue
      }
      localReaders[reader].delete(location.document)
    }
    pendingDeletions = []
    localReaders.removeAll { $0.live.count == 0 }
    flushBuilder()
    before?.reportChanges(in: self)
    mergeIfNeeded(budget)
  }

  /// Builds a segment from the buffered documents, omitting replaced and deleted ones.
  private func flushBuilder() {
    guard builder.count > 0 else { return }
    var segment = builder.build(number: nextSegmentNumber)
    builder = SegmentBuilder()
    hasOutdatedBufferedDocuments = false
    if staleCount > 0 {
      (staleCount, staleSizeBytes) = (0, 0)
      var reader = SegmentReader(segment)
      for (number, document) in segment.stored.enumerated() {
        if let document, !documents.contains(document) { reader.delete(UInt32(number)) }
      }
      guard reader.live.count > 0 else { return }
      segment = SegmentMerger([reader]).merge(number: nextSegmentNumber)
    }
    segmentCount += 1
    adopt(segment)
  }

  func adopt(_ segment: Segment, at position: Int? = nil) {
    for (number, document) in segment.stored.enumerated() {
      document?.location = (segment.number, UInt32(number))
    }
    var reader = SegmentReader(segment)
    reader.load(mapping.fielddataFields)
    localReaders.insert(reader, at: position ?? localReaders.count)
  }

  /// Merges ten or more adjacent segments up to a size tier (the digit count of their size), which
  /// preserves document order. A large segment is merged only with another of its tier.
  private func mergeIfNeeded(_ budget: StatementBudget?) {
    var digits = 1
    while digits < 12 {
      let sizes = localReaders.map { "\($0.live.count)".count }
      let run = sizes.reversed().prefix { $0 <= digits }
      if run.count >= Self.mergeFactor, run.count(where: { $0 == digits }) > 1 {
        let range = (localReaders.count - run.count)..<localReaders.count
        if case .memory? = budget?.poll(taking: mergeSizeBytes(range)) { return }
        merge(range)
        digits = 1
      } else {
        digits += 1
      }
    }
  }

  /// An estimate of the memory that a merge allocates.
  func mergeSizeBytes(_ range: Range<Int>) -> Int {
    localReaders[range].reduce(0) { $0 + 2 * $1.segment.indexSizeBytes + 32 * $1.segment.count }
  }

  /// Merges a range of adjacent segments into one.
  func merge(_ range: Range<Int>) {
    guard range.count > 1 || range.count == 1 && !localReaders[range.lowerBound].hasNoDeletions
    else {
      return
    }
    let before = activity?.itemRecorder?.segmentState(of: self)
    let merged = SegmentMerger(Array(localReaders[range])).merge(number: nextSegmentNumber)
    segmentCount += 1
    mergeCount += 1
    activity?.segmentChangeCount += 1
    localReaders.removeSubrange(range)
    adopt(merged, at: range.lowerBound)
    before?.reportChanges(in: self)
  }

  /// The number of documents visible to searches.
  var visibleCount: Int { readers.reduce(0) { $0 + $1.rootCount } }

  /// The time from which a search triggers a refresh; nil if there are no changes or automatic
  /// refresh is disabled.
  var refreshDueMilliseconds: Int64? {
    guard hasChanges, let since = dirtySinceMilliseconds else { return nil }
    return refreshIntervalMilliseconds.map { since &+ $0 }
  }

  /// The refresh interval; nil if automatic refresh is disabled.
  var refreshIntervalMilliseconds: Int64? {
    let interval = (settings["index.refresh_interval"]?.text).flatMap(Duration.milliseconds) ?? 1000
    return interval < 0 ? nil : Int64(clampedTo: min(interval, 1e18))
  }

  /// The time of the next background refresh. Unless the index sets its own interval, it waits for
  /// a pause in indexing, because one large segment is faster to build and search than many small
  /// ones.
  ///
  /// **Source:** Elasticsearch, `index.search.idle.after`. Differs: Elasticsearch considers an
  /// index idle 30 seconds after the last search.
  var backgroundRefreshMilliseconds: Int64? {
    guard let due = refreshDueMilliseconds, let interval = refreshIntervalMilliseconds else {
      return nil
    }
    let isEager =
      settings["index.refresh_interval"] != nil || isFull
      || staleSizeBytes >= Self.staleSizeBytesMax
    return isEager ? due : max(due, changedMilliseconds &+ interval)
  }

  /// Whether the buffer has enough tokens to force a new segment.
  var isFull: Bool { builder.wordCount >= Self.bufferedTokenCountMax }

  /// The number of deletions that are not yet visible to searches.
  var pendingDeletionCount: Int { pendingDeletions.count }
}

/// Decides which versions of a key a merge keeps.
///
/// Read views divide the sequence numbers into stripes. Each stripe needs only the version that is
/// visible to its read view:
///
///     views            20          40         (now)
///     stripe      0    │     1     │     2
///     versions   3  17 │  21  39   │  52
///     kept          17 │      39   │  52
///
/// A tombstone in stripe 0 is also dropped if no older data can remain for it to shadow.
///
/// **Source:** LevelDB's `DoCompactionWork`; Cassandra's `PurgeFunction` for cells.
struct RetentionRule {
  let rule: MergeRule
  /// The sequence numbers of the open read views, in ascending order.
  let views: [UInt64]
  /// The current time. Entries whose expiry time is at or before it have expired.
  let nowMilliseconds: Int64
  /// Tombstone cells written before this time may be purged.
  let purgeBeforeMilliseconds: Int64

  /// One version of a key.
  struct Candidate {
    var trailer: UInt64
    var offset: Int
    var count: Int
    var isKept = true

    var sequence: UInt64 { trailer >> 8 }
  }

  /// The stripe of a sequence number: the number of read views that cannot see it.
  @inline(__always)
  func stripe(of sequence: UInt64) -> Int {
    if views.isEmpty { return 0 }
    var low = 0
    var high = views.count
    while low < high {
      let middle = (low + high) / 2
      if views[middle] < sequence { low = middle + 1 } else { high = middle }
    }
    return low
  }

  /// Clears `isKept` on the versions that no reader can see.
  /// - Parameter candidates: the versions of one key, newest first; their values are stored in
  ///   `values`.
  func retain(_ candidates: inout [Candidate], values: UnsafeRawPointer) {
    guard candidates.count > 1 else { return }
    if rule == .newest {
      for index in candidates.indices.dropFirst()
      where stripe(of: candidates[index].sequence) == stripe(of: candidates[index - 1].sequence) {
        candidates[index].isKept = false
      }
      return
    }
    retainCells(&candidates, values)
  }

  /// Keeps the winning cell for each read view, and for current readers, which see all versions.
  private func retainCells(_ candidates: inout [Candidate], _ values: UnsafeRawPointer) {
    for index in candidates.indices { candidates[index].isKept = false }
    // Scan from oldest to newest, keeping the running winner at each view boundary.
    var oldestFirst = candidates.indices.reversed().makeIterator()
    var winner: Int?
    var next = oldestFirst.next()
    for boundary in views + [.max] {
      while let index = next, candidates[index].sequence <= boundary {
        if winner.map({ isWinning(candidates[index], over: candidates[$0], values) }) ?? true {
          winner = index
        }
        next = oldestFirst.next()
      }
      if let winner { candidates[winner].isKept = true }
    }
  }

  /// Whether cell `a` beats `b`. `a` is the newer write, so it also wins a tie.
  private func isWinning(
    _ a: Candidate, over b: Candidate, _ values: UnsafeRawPointer
  ) -> Bool {
    compareBytes(values + a.offset, a.count, values + b.offset, b.count) >= 0
  }

  /// Whether a range tombstone covers an entry in every read view that could see the entry.
  func isHidden(rank: UInt64, sequence: UInt64, by mark: RangeMark) -> Bool {
    EntryVisibility.isCovered(rank, by: mark.rank(rule), rule)
      && stripe(of: mark.sequence) <= stripe(of: sequence)
  }

  /// The marks of a range tombstone fragment that some read view needs: the highest-ranked mark of
  /// each stripe, if it outranks those kept for older stripes.
  func retained(_ marks: [RangeMark]) -> [RangeMark] {
    guard marks.count > 1 else { return marks }
    var kept: [RangeMark] = []
    var highest: UInt64?
    for (index, mark) in marks.enumerated().reversed() {
      if let highest, mark.rank(rule) <= highest { continue }
      // A newer mark in the same stripe with an equal or higher rank makes this one redundant.
      let isSuperseded = marks[..<index].contains {
        stripe(of: $0.sequence) == stripe(of: mark.sequence) && $0.rank(rule) >= mark.rank(rule)
      }
      guard !isSuperseded else { continue }
      highest = mark.rank(rule)
      kept.append(mark)
    }
    return kept.reversed()
  }
}

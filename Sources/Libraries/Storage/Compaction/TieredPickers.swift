extension CompactionPicker {
  /// Picks sorted runs of similar size to merge.
  ///
  /// Under ``MergeRule/newest``, only chronologically adjacent runs are merged, so that level 0
  /// stays ordered by age. Cells have their own timestamps, so their runs are grouped by size
  /// alone.
  static func sizeTiered(
    _ runs: [TableSummary], _ options: SizeTieredOptions, _ rule: MergeRule
  ) -> CompactionPlan? {
    let groups = rule == .newest ? adjacentGroups(runs, options) : buckets(runs, options)
    // Among the eligible groups, the one with the smallest runs is the cheapest to merge.
    let due = groups.filter { $0.count >= max(2, options.runCountMin) }
      .min { average($0) < average($1) }
    return due.map { tables in
      CompactionPlan(
        inputs: Array(tables.prefix(options.runCountMax)), outputLevel: 0,
        tableSizeBytesMax: .max, isMove: false, reason: .likeSize(tables.count))
    }
  }

  /// Groups adjacent runs of similar size.
  private static func adjacentGroups(
    _ runs: [TableSummary], _ options: SizeTieredOptions
  ) -> [[TableSummary]] {
    var groups: [[TableSummary]] = []
    for run in runs {
      if let last = groups.last, isSimilarInSize(run, last, options) {
        groups[groups.count - 1].append(run)
      } else {
        groups.append([run])
      }
    }
    return groups
  }

  private static func buckets(
    _ runs: [TableSummary], _ options: SizeTieredOptions
  ) -> [[TableSummary]] {
    let bySize = runs.sorted { ($0.sizeBytes, $0.number) < ($1.sizeBytes, $1.number) }
    var buckets: [[TableSummary]] = []
    for run in bySize {
      if let index = buckets.firstIndex(where: { isSimilarInSize(run, $0, options) }) {
        buckets[index].append(run)
      } else {
        buckets.append([run])
      }
    }
    return buckets
  }

  private static func isSimilarInSize(
    _ run: TableSummary, _ group: [TableSummary], _ options: SizeTieredOptions
  ) -> Bool {
    let mean = average(group)
    if run.sizeBytes < options.smallRunSizeBytes && mean < options.smallRunSizeBytes {
      return true
    }
    return run.sizeBytes * 100 >= mean * options.bucketLowPercent
      && run.sizeBytes * 100 <= mean * options.bucketHighPercent
  }

  private static func average(_ tables: [TableSummary]) -> Int {
    size(tables) / max(1, tables.count)
  }

  /// Fully merges each closed time window, and applies size-tiered compaction to the newest one.
  static func timeWindow(
    _ runs: [TableSummary], _ options: TimeWindowOptions, _ rule: MergeRule
  ) -> CompactionPlan? {
    let groups = windows(runs, options, rule)
    guard let newest = groups.map(\.window).max() else { return nil }
    for (window, tables) in groups {
      if window == newest {
        if let plan = sizeTiered(tables, options.tiers, rule) { return plan }
      } else if tables.count > 1 {
        return CompactionPlan(
          inputs: tables, outputLevel: 0, tableSizeBytesMax: .max, isMove: false,
          reason: .closedWindow(start: window * options.windowMilliseconds))
      }
    }
    return nil
  }

  /// Groups tables by the time window of their newest entry.
  private static func windows(
    _ runs: [TableSummary], _ options: TimeWindowOptions, _ rule: MergeRule
  ) -> [(window: Int64, tables: [TableSummary])] {
    var groups: [(window: Int64, tables: [TableSummary])] = []
    for run in runs {
      let window = window(of: run, options, rule)
      let groupIndex =
        rule == .newest
        ? (groups.last?.window == window ? groups.count - 1 : nil)
        : groups.firstIndex { $0.window == window }
      if let groupIndex {
        groups[groupIndex].tables.append(run)
      } else {
        groups.append((window, [run]))
      }
    }
    return groups
  }

  private static func window(
    of run: TableSummary, _ options: TimeWindowOptions, _ rule: MergeRule
  ) -> Int64 {
    let time =
      rule == .newest
      ? run.properties.createdAtMilliseconds
      : run.properties.timestampMax / max(1, options.timestampsPerMillisecond)
    let width = max(1, options.windowMilliseconds)
    // Clamp the timestamp first, because the window of the minimum timestamp would start below
    // `Int64.min`.
    return time >= 0 ? time / width : (max(time, .min + width) - width + 1) / width
  }
}

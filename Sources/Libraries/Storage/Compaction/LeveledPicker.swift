extension CompactionPicker {
  /// The target size of a level, above which it is compacted. Level 0 is limited by table count
  /// instead.
  public static func sizeBytesMax(ofLevel level: Int, _ options: LeveledOptions) -> Int {
    var size = options.level1SizeBytesMax
    for _ in 1..<max(1, level) {
      let (product, isTooLarge) = size.multipliedReportingOverflow(by: options.levelSizeFactor)
      if isTooLarge { return .max }
      size = product
    }
    return size
  }

  /// Compacts the level with the highest score. From level 1 down, it picks the table with the
  /// least overlap relative to its size.
  static func leveled(_ levels: [[TableSummary]], _ options: LeveledOptions) -> CompactionPlan? {
    guard let level = fullestLevel(levels, options) else { return nil }
    return level == 0 ? intoLevel1(levels, options) : intoNext(levels, level, options)
  }

  /// The level with the highest score of at least 1; nil if there is none.
  private static func fullestLevel(_ levels: [[TableSummary]], _ options: LeveledOptions) -> Int? {
    var best: (level: Int, score: Double)?
    for (level, tables) in levels.enumerated().prefix(options.levelCount - 1) {
      let score =
        level == 0
        ? Double(tables.count) / Double(options.level0CountMax)
        : Double(size(tables)) / Double(sizeBytesMax(ofLevel: level, options))
      // Level 0 is due on reaching its limit, and the other levels only on exceeding theirs.
      guard level == 0 ? score >= 1 : score > 1 else { continue }
      if score > best?.score ?? 0 { best = (level, score) }
    }
    return best?.level
  }

  private static func intoLevel1(
    _ levels: [[TableSummary]], _ options: LeveledOptions
  ) -> CompactionPlan {
    let upper = levels[0]
    let lower = overlapping(upper, in: levels.count > 1 ? levels[1] : [])
    let isMove = lower.isEmpty && areDisjoint(upper)
    return CompactionPlan(
      inputs: upper + lower, outputLevel: 1, tableSizeBytesMax: options.tableSizeBytesMax,
      isMove: isMove, reason: .level0Count(upper.count))
  }

  private static func intoNext(
    _ levels: [[TableSummary]], _ level: Int, _ options: LeveledOptions
  ) -> CompactionPlan? {
    let next = levels.count > level + 1 ? levels[level + 1] : []
    var best: (table: TableSummary, lower: [TableSummary], ratio: Double)?
    for table in levels[level] {
      let lower = overlapping([table], in: next)
      let ratio = Double(size(lower)) / Double(max(1, table.sizeBytes))
      if ratio < best?.ratio ?? .infinity { best = (table, lower, ratio) }
    }
    return best.map { best in
      CompactionPlan(
        inputs: [best.table] + best.lower, outputLevel: level + 1,
        tableSizeBytesMax: options.tableSizeBytesMax, isMove: best.lower.isEmpty,
        reason: .levelSize(
          level: level, sizeBytes: size(levels[level]),
          sizeBytesMax: sizeBytesMax(ofLevel: level, options)))
    }
  }

  /// The tables in `level` that overlap the combined key range of `tables`.
  private static func overlapping(
    _ tables: [TableSummary], in level: [TableSummary]
  ) -> [TableSummary] {
    guard var hull = tables.first?.properties else { return [] }
    for table in tables.dropFirst() {
      let other = table.properties
      if compareBytes(other.smallest, hull.smallest) < 0 { hull.smallest = other.smallest }
      let order = compareBytes(other.largest, hull.largest)
      if order > 0 || order == 0 && !other.isLargestExcluded {
        hull.largest = other.largest
        hull.isLargestExcluded = other.isLargestExcluded
      }
    }
    return level.filter { $0.properties.overlaps(hull) }
  }

  /// Whether the tables' key ranges are pairwise disjoint.
  private static func areDisjoint(_ tables: [TableSummary]) -> Bool {
    let ordered = tables.sorted { compareBytes($0.properties.smallest, $1.properties.smallest) < 0 }
    return !zip(ordered, ordered.dropFirst()).contains { $0.properties.overlaps($1.properties) }
  }

  static func size(_ tables: [TableSummary]) -> Int { tables.reduce(0) { $0 + $1.sizeBytes } }
}

/// The free space of each heap page, in steps of 32 bytes, as VACUUM or a failed insert last saw
/// it. Pruning does not update it.
///
/// A search starts after the page that the last one found, so successive inserts move through the
/// table.
///
/// **Source:** PostgreSQL 15, `storage/freespace/README`. **Differs:** the tree has one level of
/// upper bounds, and is not stored in pages.
struct FreeSpaceMap: Equatable, Sendable {
  static let stepSizeBytes = 32
  private static let groupSize = 256

  private(set) var categories: [UInt8] = []
  /// At least the highest category in each group of pages. A failed search lowers it.
  private var bounds: [UInt8] = []
  /// At least the highest of ``bounds``.
  private var bound: UInt8 = 0
  var nextBlock = 0

  func freeSizeBytes(in block: Int) -> Int {
    block < categories.count ? Int(categories[block]) * Self.stepSizeBytes : 0
  }

  mutating func record(_ freeSizeBytes: Int, in block: Int) {
    let category = UInt8(clamping: freeSizeBytes / Self.stepSizeBytes)
    while categories.count <= block { categories.append(0) }
    while bounds.count <= block / Self.groupSize { bounds.append(0) }
    categories[block] = category
    bounds[block / Self.groupSize] = max(bounds[block / Self.groupSize], category)
    bound = max(bound, category)
  }

  /// A page that had at least this much free space; nil if there is none.
  mutating func search(for sizeBytes: Int) -> Int? {
    let needed = UInt8(clamping: max(1, (sizeBytes + Self.stepSizeBytes - 1) / Self.stepSizeBytes))
    guard needed <= bound else { return nil }
    guard let found = first(from: nextBlock, needed) ?? first(from: 0, needed) else {
      bound = needed - 1
      return nil
    }
    nextBlock = found + 1
    return found
  }

  private mutating func first(from start: Int, _ needed: UInt8) -> Int? {
    guard start < categories.count else { return nil }
    for group in (start / Self.groupSize)..<bounds.count where bounds[group] >= needed {
      let lower = group * Self.groupSize
      let range = (max(lower, start)..<(lower + Self.groupSize)).clamped(to: categories.indices)
      if let found = range.first(where: { categories[$0] >= needed }) { return found }
      if start <= lower { bounds[group] = needed - 1 }
    }
    return nil
  }

  mutating func truncate(to blockCount: Int) {
    categories.removeLast(max(0, categories.count - blockCount))
  }
}

import EngineAPI
import Storage

/// The cells of a materialized view in a cluster, and the rule that merges their versions.
///
/// A view cell is a copy of its base cell or tombstone, and the newer base cell wins. When a row
/// returns to a view, a cell must supersede the tombstone that removed it. It then gets a higher
/// timestamp in its header, and the base cell becomes its value.
///
/// A single node and earlier releases write cells without ``Cell/Flag/isReplicated``. Their base
/// timestamps are read from their values, and the next write to the row replaces them.
package enum ViewCell {
  private typealias Flag = Cell.Flag
  private static let flagsOffset = 8
  /// A compaction drops the value of a dead cell, and with it the base timestamp. A dead base cell
  /// is therefore wrapped in a cell that lives this much longer: the default `gc_grace_seconds`.
  private static let retentionMilliseconds: Int64 = 864_000_000
  private static let roles = Flag.isViewMarker | Flag.coversColumn

  private static func has(_ flag: UInt8, _ cell: [UInt8]) -> Bool {
    cell.count > flagsOffset && cell[flagsOffset] & flag != 0
  }

  package static func isReplicated(_ cell: [UInt8]) -> Bool { has(Flag.isReplicated, cell) }

  /// Whether a tombstone is one of several that stand for the deletion of a row or a collection.
  package static func isPartOfDeletion(_ cell: [UInt8]) -> Bool {
    has(Flag.coversColumn | Flag.isCleared, cell)
  }

  static func timestamp(of cell: [UInt8]) -> Int64 { StoredCell.Header(cell)?.timestamp ?? .min }

  /// When the cell expires or was deleted; `Int64.max` if it lives forever.
  static func endMilliseconds(of cell: [UInt8]) -> Int64 {
    let baseEnd = has(Flag.wrapsBaseCell, cell) ? base(of: cell).map(endMilliseconds) : nil
    return switch StoredCell.Header(cell)?.kind {
    case .tombstone(let time)?, .expiring(let time, _)?: min(time, baseEnd ?? .max)
    case .live?, nil: .max
    }
  }

  static func isTombstone(_ cell: [UInt8]) -> Bool {
    if case .tombstone? = StoredCell.Header(cell)?.kind { true } else { false }
  }

  /// The view's copy of a stored base cell.
  static func copy(of base: [UInt8], role: UInt8 = 0) -> [UInt8] {
    var cell = base
    cell[flagsOffset] |= Flag.isReplicated | role
    return cell
  }

  /// The stored base cell; nil for a tombstone that only removes the view's copy.
  static func base(of cell: [UInt8]) -> [UInt8]? {
    guard let header = StoredCell.Header(cell) else { return nil }
    if has(Flag.wrapsBaseCell, cell) {
      return cell.count > header.valueOffset ? Array(cell[header.valueOffset...]) : nil
    }
    guard isReplicated(cell) else { return Cell(storedInView: cell, at: .min)?.stored }
    var base = cell
    base[flagsOffset] &= ~(Flag.isReplicated | roles)
    return base
  }

  /// The base timestamp up to which the cell deletes the elements of its column, if it does.
  package static func coveredTimestamp(of cell: [UInt8]) -> Int64? {
    has(Flag.coversColumn, cell) ? base(of: cell).map(timestamp) : nil
  }

  /// The lowest one if there is no base cell. A compaction drops the value of an expired cell.
  package static func baseTimestamp(of cell: [UInt8]) -> Int64 {
    base(of: cell).map(timestamp) ?? .min
  }

  // MARK: - Merging

  /// The newer of two versions, in a form that supersedes both in an LSM tree.
  package static func merged(_ one: [UInt8], _ other: [UInt8]) -> [UInt8] {
    isNewer(other, than: one) ? superseding(one, other) : superseding(other, one)
  }

  static func isNewer(_ one: [UInt8], than other: [UInt8]) -> Bool {
    if has(Flag.isViewMarker, one) || has(Flag.isViewMarker, other) {
      guard isReplicated(one) == isReplicated(other) else { return isReplicated(one) }
      let (own, others) = (baseTimestamp(of: one), baseTimestamp(of: other))
      if own != others { return own > others }
    } else if isReplicated(one) || isReplicated(other) {
      let (own, others) = (base(of: one) ?? [], base(of: other) ?? [])
      if own != others { return others.lexicographicallyPrecedes(own) }
      let (end, otherEnd) = (endMilliseconds(of: one), endMilliseconds(of: other))
      if end != otherEnd { return end > otherEnd }
    }
    return other.lexicographicallyPrecedes(one)
  }

  /// A cell with the contents of `new` that wins against `old` in an LSM tree.
  static func superseding(_ old: [UInt8], _ new: [UInt8]) -> [UInt8] {
    guard new.lexicographicallyPrecedes(old) else { return new }
    let isSame =
      isReplicated(new) && isReplicated(old) && base(of: new) == base(of: old)
      && endMilliseconds(of: new) == endMilliseconds(of: old)
    return isSame ? old : raised(new, above: timestamp(of: old))
  }

  static func raised(_ cell: [UInt8], above timestamp: Int64) -> [UInt8] {
    wrapped(cell, timestamp: min(timestamp, .max - 1) + 1, end: endMilliseconds(of: cell))
  }

  /// The same cell, which expires no later than its row.
  static func limited(_ cell: [UInt8], toRowEnd rowEnd: Int64) -> [UInt8] {
    guard let base = base(of: cell), !isTombstone(base) else { return cell }
    let end = min(endMilliseconds(of: base), rowEnd)
    return end == endMilliseconds(of: cell)
      ? cell : wrapped(cell, timestamp: timestamp(of: cell), end: end)
  }

  /// A tombstone for a copy whose base cell may still be alive.
  static func cleared(_ cell: [UInt8], at milliseconds: Int64) -> [UInt8] {
    guard let base = base(of: cell), !isTombstone(base) else { return cell }
    return StoredCell.bytes(
      .tombstone(deletedAtMilliseconds: milliseconds), timestamp: timestamp(of: cell),
      flags: Flag.isCleared)
  }

  private static func wrapped(_ cell: [UInt8], timestamp: Int64, end: Int64) -> [UInt8] {
    guard let base = base(of: cell) else {
      return StoredCell.bytes(
        .tombstone(deletedAtMilliseconds: end), timestamp: timestamp,
        flags: cell[flagsOffset] & StoredCell.engineFlagsMask)
    }
    let expiry = end == .max || end < endMilliseconds(of: base) ? end : end + retentionMilliseconds
    return StoredCell.bytes(
      end == .max ? .live : .expiring(atMilliseconds: expiry, timeToLiveSeconds: 0),
      timestamp: timestamp,
      flags: cell[flagsOffset] & roles | Flag.isReplicated | Flag.wrapsBaseCell, value: base)
  }
}

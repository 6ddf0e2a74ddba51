import EngineAPI

/// Reads the keys of an index that are within a scan's bounds, and seeks past the others.
///
///     bounds a: (2, inf], b: [7, 7]     (3,1) ─seek─► (3,7) (3,9) ─seek─► (4,0) ─seek─► (4,7)
///
/// Every key that a seek lands on counts as examined. Contiguous bounds need no check, so the key
/// after their end is not examined.
///
/// **Source:** MongoDB 7.0, db/exec/index_scan.cpp and `IndexBoundsChecker`.
struct IndexReader {
  /// The result of examining one key.
  enum Step {
    case inside(KeyEntry)
    case outside
  }

  /// An interval in its stored form.
  private struct Range {
    let bytes: KeyRange
    /// The encoded endpoint that the scan reaches first, if the interval includes it.
    let firstValue: [UInt8]?
  }

  /// Sorts before every byte that can follow a complete value, ascending or descending.
  private static let beforeValue: UInt8 = 0x02

  private let tree: KeyTree
  private let scan: IndexScan
  /// The ranges of each field, in the order of the scan. Empty for contiguous bounds.
  private var ranges: [[Range]] = []
  private var cursor: KeyCursor?
  /// The key up to which all keys are within the bounds, or nil if the next key must be checked.
  private var end: [UInt8]?

  init(_ tree: KeyTree, _ scan: IndexScan) {
    self.tree = tree
    self.scan = scan
    if scan.distinctPosition == nil, let range = scan.singleRange {
      seek(scan.isForward ? range.lower : range.upper)
      end = scan.isForward ? range.upper : range.lower
      return
    }
    ranges = scan.fields.prefix(max(1, scan.boundFieldCount)).map { field in
      let isReversed = field.isDescending == scan.isForward
      return (isReversed ? field.intervals.reversed() : field.intervals).map { interval in
        let start = isReversed ? interval.upperEnd : interval.lowerEnd
        let value = isReversed ? Array(interval.upper.dropLast()) : interval.lower
        return Range(
          bytes: interval.stored(isDescending: field.isDescending),
          firstValue: !start.isInclusive || start.label != nil
            ? nil : field.isDescending ? value.map(~) : value)
      }
    }
    if !ranges.contains(where: \.isEmpty) { seek(after: [], to: ranges[0][0], at: 0) }
  }

  /// Whether the scan must examine one more key to detect its end.
  var examinesLastKey: Bool { !ranges.isEmpty }

  /// - Returns: nil at the end of the scan.
  @inline(__always)
  mutating func next() -> Step? {
    guard let entry = cursor?.entry else { return nil }
    let isForward = scan.isForward
    let isInside = end?.withUnsafeBytes { entry.isBefore(KeyEntry($0, record: -1)) == isForward }
    if isInside != true {
      guard examinesLastKey else { return nil }
      guard check(entry) else { return .outside }
    }
    // A key whose values cannot be decoded may represent several distinct values, such as null and
    // missing.
    if let position = scan.distinctPosition, entry.kinds != KeyDecoder.lost {
      let key = entry.bytes
      let size = scan.fieldEnds(in: key, count: position + 1)[position]
      seek(past: key.prefix(size) + repeatElement(0, count: max(0, size - key.count)))
    } else if isForward {
      cursor?.next()
    } else {
      cursor?.previous()
    }
    return .inside(entry)
  }

  /// Checks a key field by field. If it is outside of the bounds, seeks to the next candidate.
  private mutating func check(_ entry: KeyEntry) -> Bool {
    let key = entry.bytes
    let starts = [0] + scan.fieldEnds(in: key, count: ranges.count - 1)
    for (position, start) in starts.enumerated() {
      let (prefix, rest) = (key[..<start], key[start...])
      guard let range = firstRange(in: ranges[position], notBefore: rest) else {
        if position == 0 { cursor = nil } else { seek(past: prefix) }
        return false
      }
      if Self.precedes(rest, scan.isForward ? range.bytes.lower : range.bytes.upper)
        == scan.isForward
      {
        seek(after: prefix, to: range, at: position)
        return false
      }
      if position == ranges.count - 1 {
        end = prefix + (scan.isForward ? range.bytes.upper : range.bytes.lower)
      }
    }
    return true
  }

  /// Returns the first range that a scan positioned at `value` has not yet passed.
  private func firstRange(in ranges: [Range], notBefore value: ArraySlice<UInt8>) -> Range? {
    var (low, high) = (0, ranges.count)
    while low < high {
      let middle = (low + high) / 2
      let last = scan.isForward ? ranges[middle].bytes.upper : ranges[middle].bytes.lower
      if Self.precedes(value, last) == scan.isForward { high = middle } else { low = middle + 1 }
    }
    return low < ranges.count ? ranges[low] : nil
  }

  /// Compares in the tree's key order, which ignores trailing zeros.
  private static func precedes(_ value: ArraySlice<UInt8>, _ bound: [UInt8]) -> Bool {
    value.lexicographicallyPrecedes(bound.prefix((bound.lastIndex { $0 != 0 } ?? -1) + 1))
  }

  // MARK: - Seeking

  /// Moves a new reader to an entry within its bounds, which the tree may no longer contain.
  mutating func seek(to entry: KeyEntry, isInclusive: Bool) {
    let (key, record) = (entry.bytes + [0], entry.record + (isInclusive == scan.isForward ? 0 : 1))
    cursor =
      scan.isForward
      ? KeyCursor(tree, from: key, record: record) : KeyCursor(tree, below: key, record: record)
  }

  /// Seeks to the start of a range. If that start is an exact value, also seeks to the first range
  /// of each following field.
  private mutating func seek(after prefix: ArraySlice<UInt8>, to range: Range, at position: Int) {
    if let value = range.firstValue, position + 1 < ranges.count {
      return seek(after: prefix + value, to: ranges[position + 1][0], at: position + 1)
    }
    seek(Array(prefix) + (scan.isForward ? range.bytes.lower : range.bytes.upper))
  }

  /// Seeks past all keys that start with the given complete field values.
  private mutating func seek(past values: ArraySlice<UInt8>) {
    seek(Array(values) + [scan.isForward ? KeyInterval.afterValue : Self.beforeValue])
  }

  private mutating func seek(_ key: [UInt8]) {
    cursor = scan.isForward ? KeyCursor(tree, from: key) : KeyCursor(tree, below: key)
    end = nil
  }
}

extension IndexScan {
  /// Returns the end offsets of the first `count` fields of a key.
  func fieldEnds(in key: [UInt8], count: Int) -> [Int] {
    var skipper = KeySkipper(key)
    return fields.prefix(count).map { skipper.skipValue(isDescending: $0.isDescending) }
  }

  /// Returns the bytes by which a merge or sort orders this key.
  func sortKey(of entry: KeyEntry) -> [UInt8] {
    var key = entry.bytes
    let starts = [0] + fieldEnds(in: key, count: fields.count)
    key += repeatElement(0, count: max(0, starts[fields.count] - key.count))
    return sortFields.flatMap { position, isReversed -> [UInt8] in
      let value = key[starts[position]..<starts[position + 1]] + [KeyEncoder.end]
      return isReversed ? value.map(~) : Array(value)
    }
  }
}

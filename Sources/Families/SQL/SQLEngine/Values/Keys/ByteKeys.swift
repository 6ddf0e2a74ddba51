import EngineAPI

/// A hash table that numbers distinct variable-length keys in insertion order.
///
/// Invariant: at least half of the slots are free.
struct ByteKeys {
  private var bytes: [UInt8] = []
  /// The end offset of each key in `bytes`.
  private var ends: [Int] = []
  /// Each slot holds the upper half of the key's hash and the key number plus one, so probes rarely
  /// compare a non-matching key. 0 marks a free slot.
  private var slots = [UInt64](repeating: 0, count: 64)

  var count: Int { ends.count }
  var bucketCount: Int { slots.count }
  var sizeBytes: Int { slots.count * 8 + bytes.count + ends.count * 8 }

  /// The extra memory needed to add `newCount` keys. A growing array briefly exists twice and then
  /// has spare capacity.
  func growthBytes(for newCount: Int) -> Int {
    var size = 0
    if (count + newCount) * 2 > slots.count { size += slots.count * 16 }
    if count + newCount > ends.capacity { size += 16 * ends.capacity }
    if bytes.count + 4 * newCount > bytes.capacity { size += 4 * bytes.capacity }
    return size
  }

  private func isKey(_ number: Int, _ key: [UInt8]) -> Bool {
    let start = number == 0 ? 0 : ends[number - 1]
    return bytes.withUnsafeBufferPointer { bytes in
      key.withUnsafeBufferPointer { TextBytes.areEqual(bytes, start..<ends[number], $0) }
    }
  }

  /// The upper half of a key's hash, positioned as in a slot. It also selects the first slot to
  /// probe.
  private static func hashTag(_ key: [UInt8]) -> UInt64 {
    StableHash.hash(key) & 0xFFFF_FFFF_0000_0000
  }

  /// Probes for a key. Returns its number if present, and the slot where the probe ended.
  @inline(__always)
  private func search(_ key: [UInt8], _ mark: UInt64) -> (number: Int?, slot: Int) {
    let mask = slots.count - 1
    var slotIndex = Int(mark >> 32) & mask
    while slots[slotIndex] != 0 {
      let slot = slots[slotIndex]
      if slot & 0xFFFF_FFFF_0000_0000 == mark {
        let number = Int(slot & 0xFFFF_FFFF) - 1
        if isKey(number, key) { return (number, slotIndex) }
      }
      slotIndex = (slotIndex + 1) & mask
    }
    return (nil, slotIndex)
  }

  /// Returns the number of `key`, assigning the next one if the key is new.
  mutating func insert(_ key: [UInt8]) -> Int {
    let mark = Self.hashTag(key)
    let (number, slotIndex) = search(key, mark)
    if let number { return number }
    bytes += key
    ends.append(bytes.count)
    slots[slotIndex] = mark | UInt64(count)
    if count * 2 > slots.count { grow() }
    return count - 1
  }

  /// - Returns: nil if the key is not in the table.
  func number(of key: [UInt8]) -> Int? { search(key, Self.hashTag(key)).number }

  private mutating func grow() {
    var grown = [UInt64](repeating: 0, count: slots.count * 2)
    let mask = grown.count - 1
    for slot in slots where slot != 0 {
      var slotIndex = Int(slot >> 32) & mask
      while grown[slotIndex] != 0 { slotIndex = (slotIndex + 1) & mask }
      grown[slotIndex] = slot
    }
    slots = grown
  }
}

extension ColumnVector {
  /// Filters `rows` to those whose value equals, as a key, the corresponding value in `other`.
  /// - Parameter otherRows: for each row of this column, the corresponding row of `other`.
  func matchingRows(_ rows: [Int], with other: ColumnVector, at otherRows: [Int], _ type: TypeID)
    -> [Int]
  {
    var (mine, theirs): ([UInt8], [UInt8]) = ([], [])
    func agrees(_ row: Int) -> Bool {
      mine.removeAll(keepingCapacity: true)
      theirs.removeAll(keepingCapacity: true)
      appendKey(row, type, to: &mine)
      other.appendKey(otherRows[row], type, to: &theirs)
      return mine == theirs
    }
    guard !hasNulls, !other.hasNulls else { return rows.filter(agrees) }
    switch (storage, other.storage) {
    case (.ints(let a), .ints(let b)): return rows.filter { a[$0] == b[otherRows[$0]] }
    case (.decimals(let a, let x), .decimals(let b, let y)) where x == y:
      return rows.filter { a[$0] == b[otherRows[$0]] }
    case (.texts(let a), .texts(let b)):
      return a.bytes.withUnsafeBufferPointer { bytes in
        b.bytes.withUnsafeBufferPointer { others in
          rows.filter { row in
            let text = UnsafeBufferPointer(rebasing: others[b.range(at: otherRows[row])])
            return TextBytes.areEqual(bytes, a.range(at: row), text) || agrees(row)
          }
        }
      }
    default: return rows.filter(agrees)
    }
  }

  /// Appends a row's key encoding. Equal values of one type encode identically, regardless of
  /// storage format.
  func appendKey(_ row: Int, _ type: TypeID, to key: inout [UInt8]) {
    if isNull(at: row) {
      key.append(0)
      return
    }
    switch storage {
    case .ints(let values): Self.appendKey(values[row], to: &key)
    case .texts(let arena):
      arena.bytes.withUnsafeBufferPointer { bytes in
        Self.appendKey(
          UnsafeBufferPointer(rebasing: bytes[arena.range(at: row)]), as: type, to: &key)
      }
    case .values(let values):
      switch values[row] {
      case .int(let number): Self.appendKey(number, to: &key)
      case .text(let text):
        text.withUnsafeBufferPointer { Self.appendKey($0, as: type, to: &key) }
      default:
        key.append(1)
        KeyEncoding.append(values[row], as: type, to: &key)
      }
    case .bools(let values):
      key.append(1)
      key.append(values[row] ? 1 : 0)
    case .doubles(let values):
      key.append(1)
      KeyEncoding.append(values[row], to: &key)
    case .decimals(let values, let scale):
      key.append(1)
      KeyEncoding.append(coefficient: values[row], scale: Int(scale), to: &key)
    }
  }

  private static func appendKey(_ number: Int64, to key: inout [UInt8]) {
    key.append(atMost: 9) { part in
      part.put(1)
      part.put(littleEndian: number)
    }
  }

  private static func appendKey(
    _ text: UnsafeBufferPointer<UInt8>, as type: TypeID, to key: inout [UInt8]
  ) {
    if type.hasSortKeys {
      return type.sortKey(of: Array(text)).withUnsafeBufferPointer {
        appendKey($0, as: .text, to: &key)
      }
    }
    let kept = type == .bpchar ? TextBytes.withoutPadding(text, text.indices) : text.indices
    key.append(atMost: 9 + kept.count) { part in
      part.put(1)
      part.put(littleEndian: UInt64(kept.count))
      part.put(UnsafeRawBufferPointer(UnsafeBufferPointer(rebasing: text[kept])))
    }
  }
}

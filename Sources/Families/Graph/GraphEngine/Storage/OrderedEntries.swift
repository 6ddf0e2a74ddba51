import Core

/// The ordered part of a property index: entity IDs sorted bytewise by key.
///
/// Two levels are enough: leaves of up to 512 entries, and above them the first entry of each leaf.
/// A million entries need about 3,000 leaves.
struct OrderedEntries {
  struct Entry: Sendable {
    var key: [UInt8]
    var number: UInt32

    func precedes(_ key: [UInt8], _ number: UInt32) -> Bool {
      self.key == key ? self.number < number : self.key.lexicographicallyPrecedes(key)
    }
  }

  static let leafCountMax = 512

  private(set) var leaves: [[Entry]] = []
  private(set) var count = 0

  /// The leaf that an entry belongs to.
  private func leaf(of key: [UInt8], _ number: UInt32) -> Int {
    let low = leaves.partitionPoint { leaf in
      guard let first = leaf.first else { return true }
      return first.precedes(key, number) || first.key == key && first.number == number
    }
    return max(0, low - 1)
  }

  mutating func insert(_ key: [UInt8], _ number: UInt32) {
    count += 1
    guard !leaves.isEmpty else { return leaves.append([Entry(key: key, number: number)]) }
    let index = leaf(of: key, number)
    let offset = leaves[index].partitionPoint { $0.precedes(key, number) }
    leaves[index].insert(Entry(key: key, number: number), at: offset)
    guard leaves[index].count > Self.leafCountMax else { return }
    // For an append, move only the last entry to the new leaf, so that ascending keys fill leaves.
    let isLast = index == leaves.count - 1 && offset == Self.leafCountMax
    let half = isLast ? Self.leafCountMax : Self.leafCountMax / 2
    leaves.insert(Array(leaves[index][half...]), at: index + 1)
    leaves[index].removeSubrange(half...)
  }

  mutating func remove(_ key: [UInt8], _ number: UInt32) {
    guard !leaves.isEmpty else { return }
    let index = leaf(of: key, number)
    let offset = leaves[index].partitionPoint { $0.precedes(key, number) }
    guard offset < leaves[index].count, leaves[index][offset].key == key,
      leaves[index][offset].number == number
    else { return }
    leaves[index].remove(at: offset)
    count -= 1
    if leaves[index].isEmpty { leaves.remove(at: index) }
  }

  /// A half-open key range: `start` is inclusive and `end` is exclusive.
  typealias KeyRange = (start: [UInt8], end: [UInt8])

  /// A leaf and an index into it, which may be the leaf's end index.
  private typealias Position = (leaf: Int, index: Int)

  /// The position of the first entry whose key does not precede `key`.
  private func position(of key: [UInt8]) -> Position {
    let leaf = leaf(of: key, 0)
    return (leaf, leaves[leaf].partitionPoint { $0.precedes(key, 0) })
  }

  /// Calls `body` with the entries in a range, in order, until it returns false.
  /// - Returns: false if `body` did.
  @discardableResult
  func forEach<Failure: Error>(in keys: KeyRange, _ body: (Entry) throws(Failure) -> Bool)
    throws(Failure) -> Bool
  {
    guard !leaves.isEmpty else { return true }
    return try forEach(from: position(of: keys.start), to: position(of: keys.end), body)
  }

  private func forEach<Failure: Error>(
    from start: Position, to end: Position, _ body: (Entry) throws(Failure) -> Bool
  ) throws(Failure) -> Bool {
    var position = start
    while position < end {
      if position.index == leaves[position.leaf].count {
        position = (position.leaf + 1, 0)
        continue
      }
      guard try body(leaves[position.leaf][position.index]) else { return false }
      position.index += 1
    }
    return true
  }

  /// Like `forEach`, but in descending key order. The IDs of one key still ascend.
  func forEachDescending<Failure: Error>(
    in keys: KeyRange, _ body: (Entry) throws(Failure) -> Bool
  ) throws(Failure) {
    guard !leaves.isEmpty else { return }
    let start = position(of: keys.start)
    var end = position(of: keys.end)
    while start < end {
      if end.index == 0 {
        end = (end.leaf - 1, leaves[end.leaf - 1].count)
        continue
      }
      let key = leaves[end.leaf][end.index - 1].key
      let isSingle = end.index > 1 && leaves[end.leaf][end.index - 2].key != key
      let first = isSingle ? (end.leaf, end.index - 1) : position(of: key)
      guard try forEach(from: first, to: end, body) else { return }
      end = first
    }
  }
}

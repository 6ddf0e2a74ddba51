import Core

/// Keys in the order of their bytes, each with a number: what an index on a property is made of.
///
/// Two levels are enough: leaves of up to 512 entries, and the first entry of each leaf above them.
/// A million entries have some 3,000 leaves.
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
    let place = leaves[index].partitionPoint { $0.precedes(key, number) }
    leaves[index].insert(Entry(key: key, number: number), at: place)
    guard leaves[index].count > Self.leafCountMax else { return }
    // Rising keys fill their leaves: then only the last entry goes to a new one.
    let isLast = index == leaves.count - 1 && place == Self.leafCountMax
    let half = isLast ? Self.leafCountMax : Self.leafCountMax / 2
    leaves.insert(Array(leaves[index][half...]), at: index + 1)
    leaves[index].removeSubrange(half...)
  }

  mutating func remove(_ key: [UInt8], _ number: UInt32) {
    guard !leaves.isEmpty else { return }
    let index = leaf(of: key, number)
    let place = leaves[index].partitionPoint { $0.precedes(key, number) }
    guard place < leaves[index].count, leaves[index][place].key == key,
      leaves[index][place].number == number
    else { return }
    leaves[index].remove(at: place)
    count -= 1
    if leaves[index].isEmpty { leaves.remove(at: index) }
  }

  /// Calls `body` with the numbers of the keys between two bounds, in order, until it answers
  /// false.
  /// - Parameter end: nil for no upper bound; entries from it on are left out.
  func forEach<Failure: Error>(
    from start: [UInt8], to end: [UInt8]?, _ body: (Entry) throws(Failure) -> Bool
  ) throws(Failure) {
    guard !leaves.isEmpty else { return }
    var index = leaf(of: start, 0)
    var place = leaves[index].partitionPoint { $0.precedes(start, 0) }
    while index < leaves.count {
      while place < leaves[index].count {
        let entry = leaves[index][place]
        if let end, !entry.key.lexicographicallyPrecedes(end) { return }
        guard try body(entry) else { return }
        place += 1
      }
      index += 1
      place = 0
    }
  }

  /// The numbers of one key, in order.
  func numbers(of key: [UInt8]) -> [UInt32] {
    var numbers: [UInt32] = []
    forEach(from: key, to: nil) { entry in
      guard entry.key == key else { return false }
      numbers.append(entry.number)
      return true
    }
    return numbers
  }
}

import EngineAPI
import Storage
import TestKit
import Testing

/// Reading a cell that has many versions finds the winning version without visiting all of them.
struct HotCellTests {
  private static func open() throws -> LSMTree {
    var options = LSMTreeOptions(name: "t")
    options.mergeRule = .cell
    return try LSMTree.open(on: MemoryDisk(), options: options, time: VirtualClock())
  }

  private static func values(_ iterator: LSMIterator, isForward: Bool) throws -> [[UInt8]] {
    var values: [[UInt8]] = []
    if isForward { try iterator.seekToFirst() } else { try iterator.seekToLast() }
    while iterator.isValid {
      values.append(iterator.value)
      if isForward { try iterator.next() } else { try iterator.previous() }
    }
    return isForward ? values : values.reversed()
  }

  @Test(arguments: 0..<40 as Range<UInt64>)
  func `the greatest cell wins, whatever the order of timestamps`(seed: UInt64) throws {
    var random = SeededRandom(seed: seed)
    let tree = try Self.open()
    var (winners, timestamp) = ([[UInt8]](repeating: [], count: 3), Int64(1000))
    var earlier: [(iterator: LSMIterator, winners: [[UInt8]])] = []
    for step in 0..<400 {
      timestamp += Int64(random.chance(1, in: 150) ? -random.below(300) : random.below(2))
      let key = step < 3 ? step : random.below(3)
      let cell = StoredCell.bytes(.live, timestamp: timestamp, value: [UInt8(random.below(256))])
      _ = try tree.put([UInt8(key)], cell)
      if winners[key].lexicographicallyPrecedes(cell) { winners[key] = cell }
      if random.chance(1, in: 200) { try tree.flush() }
      if step % 50 == 49 { earlier.append((try tree.iterator(), winners)) }
    }
    for (iterator, winners) in earlier {
      #expect(try Self.values(iterator, isForward: true) == winners)
      #expect(try Self.values(iterator, isForward: false) == winners)
    }
  }

  @Test(arguments: [true, false])
  func `ascending versions are skipped`(isForward: Bool) throws {
    let tree = try Self.open()
    let cells = (0..<1000).map { StoredCell.bytes(.live, timestamp: $0) }
    for cell in cells { _ = try tree.put([1], cell) }
    let iterator = try tree.iterator()
    #expect(try Self.values(iterator, isForward: isForward) == [cells[999]])
    #expect(iterator.counters.versionsSteppedOver < 40)
  }
}

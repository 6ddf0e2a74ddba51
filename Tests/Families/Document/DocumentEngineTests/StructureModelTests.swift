import EngineAPI
import TestKit
import Testing

@testable import DocumentEngine

/// Tests each custom data structure against a plain array or dictionary after every step.
@Suite struct StructureModelTests {
  // MARK: - Record pages

  enum StoreStep {
    case put(record: Int, sizeBytes: Int)
    case remove(record: Int)
    /// Keeps a copy, as a transaction does, and checks the previous one.
    case snapshot
  }

  @Test func `a record store holds what was put into it`() {
    forAll(seeds: 4, generate: Self.storeSteps, holds: Self.storeMismatch)
  }

  private static func storeSteps(_ random: inout SeededRandom) -> [StoreStep] {
    // Few records empty their pages often; many fill them.
    let (first, count) = Gen.oneOf(&random, [(1, 4), (60, 8), (1, 140)])
    return (0..<150).map { _ in
      let record = first + random.below(count)
      let size = random.below(Gen.oneOf(&random, [10, 10, 300, 3000, 40_000]))
      return switch random.below(20) {
      case 0: .snapshot
      case 1...8: .remove(record: record)
      default: .put(record: record, sizeBytes: size)
      }
    }
  }

  private static func storeMismatch(_ steps: [StoreStep]) -> String? {
    var (store, model) = (RecordStore(), [Int: BSONDocument]())
    var saved = (store, model)
    for (number, step) in steps.enumerated() {
      switch step {
      case .put(let record, let size):
        let filling = [UInt8](repeating: UInt8(truncatingIfNeeded: number), count: size)
        let document: BSONDocument = ["_id": .integer(record), "x": .binary(filling, subtype: 0)]
        document.withView { store.put($0.start, at: record) }
        model[record] = document
      case .remove(let record):
        store.remove(record)
        model[record] = nil
      case .snapshot:
        if let wrong = difference(saved.0, saved.1) { return "in a snapshot: \(wrong)" }
        saved = (store, model)
      }
      if let wrong = difference(store, model) { return "after \(step): \(wrong)" }
    }
    return difference(saved.0, saved.1)
  }

  private static func difference(_ store: RecordStore, _ model: [Int: BSONDocument]) -> String? {
    if let broken = store.checkInvariants() { return broken }
    guard store.count == model.count else { return "\(store.count) records, not \(model.count)" }
    var last = -1
    for record in model.keys.sorted() {
      guard let (found, document) = store.next(from: last + 1), found == record,
        BSONDocument(copying: document).bytes == model[record]?.bytes
      else { return "record \(record) is missing or has changed" }
      guard store.previous(from: record - 1)?.record ?? -1 == last else {
        return "record \(record) does not follow \(last) backward"
      }
      last = record
    }
    return nil
  }

  // MARK: - Index trees

  private struct Entry: Comparable {
    var number: Int
    var record: Int

    /// Short and long keys, many with the same first eight bytes, ordered as their numbers are.
    var key: [UInt8] {
      let head = [UInt8(1 + number >> 12)] + [UInt8](repeating: 7, count: number >> 12 & 1 * 9)
      let tail = [UInt8](repeating: 9, count: number % 5 == 0 ? number % 90 : 0)
      return head + [UInt8(1 + number >> 6 & 63), UInt8(1 + number & 63)] + tail
    }

    static func < (a: Entry, b: Entry) -> Bool { (a.number, a.record) < (b.number, b.record) }

    func with<Result>(_ body: (KeyEntry) -> Result) -> Result {
      key.withUnsafeBytes { body(KeyEntry($0, record: record)) }
    }
  }

  @Test func `an index tree holds its keys in order`() {
    forAll(seeds: 2) { random in
      var (tree, model) = (KeyTree(), [Entry]())
      var saved = (tree, model)
      for step in 0..<500 {
        let isInserting = random.chance(step < 250 ? 9 : 1, in: 10)
        let entry = Entry(number: random.below(200) * 61, record: 1 + random.below(9))
        if isInserting, !model.contains(entry) {
          entry.with { tree.insert($0) }
          model.insert(entry, at: model.firstIndex { entry < $0 } ?? model.count)
        } else if !isInserting, !model.isEmpty {
          // Removing at one end empties whole leaves.
          let removed = model.remove(at: random.chance(1, in: 2) ? 0 : random.below(model.count))
          guard removed.with({ tree.remove($0) }) else { return "step \(step): a key is missing" }
        }
        if let broken = tree.checkInvariants() { return "step \(step): \(broken)" }
        let found = entry.key.withUnsafeBytes { tree.record(of: $0) }
        guard tree.count == model.count,
          found == model.first(where: { $0.number == entry.number })?.record
        else { return "step \(step): the lookup of \(entry) gives \(found ?? -1)" }
        guard random.chance(1, in: 25) else { continue }
        if let wrong = Self.difference(tree, model) ?? Self.difference(saved.0, saved.1) {
          return "step \(step): \(wrong)"
        }
        saved = (tree, model)
        if random.chance(1, in: 4) { tree = Self.rebuilt(Gen.shuffled(&random, model)) }
      }
      return Self.difference(tree, model)
    }
  }

  @Test func `an index tree grows to three levels and shrinks to one`() {
    forAll(seeds: 1) { random in
      var (tree, model) = (KeyTree(), (0..<17_000).map { Entry(number: $0, record: 1) })
      for entry in model { entry.with { tree.insert($0) } }
      guard tree.height == 3 else { return "the height is \(tree.height)" }
      if let wrong = Self.difference(tree, model) { return wrong }
      while !model.isEmpty {
        let start = random.below(model.count)
        let range = max(0, start - 2000)..<min(model.count, start + 2000)
        for entry in model[range] where !entry.with({ tree.remove($0) }) { return "lost \(entry)" }
        model.removeSubrange(range)
        if let broken = tree.checkInvariants() { return broken }
      }
      return tree.height == 1 && tree.count == 0 ? nil : "the empty tree has height \(tree.height)"
    }
  }

  /// A bulk-loaded tree, as built at startup.
  private static func rebuilt(_ entries: [Entry]) -> KeyTree {
    var sorter = KeySorter()
    for entry in entries {
      entry.key.withUnsafeBytes { sorter.append($0, kinds: 0, record: entry.record) }
    }
    return sorter.tree()
  }

  private static func difference(_ tree: KeyTree, _ model: [Entry]) -> String? {
    if let broken = tree.checkInvariants() { return broken }
    var (forward, backward) = (KeyCursor(tree, from: [0]), KeyCursor(tree, below: [0xFF]))
    for (first, last) in zip(model, model.reversed()) {
      guard first.with({ $0 == forward.entry }) else { return "forward, \(first) is missing" }
      guard last.with({ $0 == backward.entry }) else { return "backward, \(last) is missing" }
      forward.next()
      backward.previous()
    }
    return forward.entry == nil && backward.entry == nil ? nil : "the tree has extra keys"
  }

  // MARK: - The hash table of groups and joins

  @Test func `a key table numbers keys in insertion order`() {
    forAll(seeds: 4) { random in
      var (table, model) = (KeyTable(), [[UInt8]: Int]())
      for _ in 0..<1000 {
        let key = Gen.bytes(&random, countMax: Gen.oneOf(&random, [1, 2, 40]))
        guard key.withUnsafeBytes({ table.find($0) }) == model[key] else { return "find \(key)" }
        let (index, isNew) = key.withUnsafeBytes { table.insert($0) }
        guard isNew == (model[key] == nil), index == model[key] ?? model.count else {
          return "insert \(key)"
        }
        model[key] = index
        guard table.count == model.count else { return "\(table.count) keys, not \(model.count)" }
      }
      return nil
    }
  }

  // MARK: - The oplog

  @Test func `the oplog keeps the newest entries that fit`() {
    forAll(seeds: 2) { random in
      var (log, model) = (OperationLog(), [(timestamp: BSONTimestamp, sizeBytes: Int)]())
      var total = 0
      for step in 0..<1500 {
        let size = 1 + random.below(random.chance(1, in: 40) ? 6 << 20 : 100)
        let timestamp = log.next(atMilliseconds: Int64(step) * 300)
        log.append([UInt8](repeating: 0, count: size), timestamp, count: 1 + random.below(3))
        model.append((timestamp, size))
        total += size
        while total > OperationLog.sizeBytesMax { total -= model.removeFirst().sizeBytes }
        let index = random.below(model.count)
        let before = BSONTimestamp(model[index].timestamp.word - 1)
        guard log.sizeBytes == total, log.live.count == model.count,
          log.truncatedThrough < model[0].timestamp, log.last >= timestamp,
          log.entries(after: before).count == model.count - index
        else { return "step \(step): the oplog differs from its model" }
      }
      return nil
    }
  }
}

import EngineAPI
import Storage
import TestKit

/// Runs a list of operations on a tree and on its model, and compares them throughout.
final class TreeModelRunner {
  private let disk = MemoryDisk()
  private let clock = VirtualClock(startMilliseconds: 1_000)
  private var configuration = TreeConfiguration(seed: 0)
  private var tree: LSMTree
  private var model: TreeModel
  /// The model after each batch that a crash may roll back to. The oldest is the last durable one.
  private var history: [(sequence: UInt64, model: TreeModel)]
  private var views: [(view: ReadView, model: TreeModel)] = []
  private var timestamp: Int64 = 0
  private var random = SeededRandom(seed: 7)

  init() throws {
    tree = try LSMTree.open(on: disk, options: configuration.options, time: clock)
    model = TreeModel(rule: configuration.options.mergeRule)
    history = [(0, model)]
  }

  /// - Returns: a failure message, or nil on success.
  static func run(_ operations: [TreeOperation]) throws -> String? {
    let runner = try TreeModelRunner()
    for (index, operation) in operations.enumerated() {
      if let failure = try runner.run(operation) {
        return "operation \(index), \(operation): \(failure)"
      }
      if index % 64 == 63, let violation = try runner.checkAll() {
        return "after \(index): \(violation)"
      }
    }
    return try runner.checkAll()
  }

  private var now: Int64 { clock.nowMilliseconds }

  private func run(_ operation: TreeOperation) throws -> String? {
    switch operation {
    case .configure(let seed): try configure(seed)
    case .put(let key, let value): try put(key, value.bytes, lifetime: nil)
    case .putExpiring(let key, let value, let lifetime):
      try put(key, value.bytes, lifetime: lifetime)
    case .delete(let key): try delete(key)
    case .deleteRange(let start, let end): try deleteRange(start, end)
    case .batch(let keys, let value): try write(keys, value.bytes)
    case .get(let key): return try checkGet(key)
    case .scan(let lower, let upper, let isForward):
      return try checkScan(model, nil, lower, upper, isForward)
    case .wander(let seed): return try checkRandomIteration(seed)
    case .view: views.append((tree.readView(), model))
    case .readView(let index): return try checkView(index)
    case .endView(let index): if index < views.count { views.remove(at: index) }
    case .sync:
      try tree.sync()
      markDurable()
    case .close:
      try tree.close()
      markDurable()
    case .advance(let time): clock.advance(byMilliseconds: time)
    case .reopen, .crash, .tear: return try restart(operation)
    default: return try work(operation)
    }
    return nil
  }

  private func configure(_ seed: UInt64) throws {
    configuration = TreeConfiguration(seed: seed)
    try LSMTree.destroy(name: configuration.options.name, on: disk)
    tree = try LSMTree.open(on: disk, options: configuration.options, time: clock)
    model = TreeModel(rule: configuration.options.mergeRule)
    markDurable()
    views = []
  }

  private func work(_ operation: TreeOperation) throws -> String? {
    switch operation {
    case .flush: try tree.flush()
    case .startFlush: try tree.startFlush()
    case .compact: try tree.compact()
    case .startFullCompaction: try tree.startFullCompaction()
    case .step(let count): try tree.step(maxEntries: count)
    default: return nil
    }
    return tree.checkInvariants()
  }

  // MARK: - Writes

  private var isCell: Bool { configuration.options.mergeRule == .cell }

  private func nextTimestamp() -> Int64 {
    timestamp += 1
    return configuration.hasUnorderedTimestamps ? Int64(random.below(40)) - 20 : timestamp
  }

  /// With out-of-order timestamps, tombstones get the latest possible deletion time so that none is
  /// ever purged.
  private var deletionTime: Int64 { configuration.hasUnorderedTimestamps ? .max : now }

  private func cell(_ value: [UInt8], lifetime: Int64?) -> [UInt8] {
    let kind: StoredCell.Kind =
      lifetime.map { .expiring(atMilliseconds: expiry($0), timeToLiveSeconds: 9) } ?? .live
    return StoredCell.bytes(
      kind, timestamp: nextTimestamp(), flags: UInt8(value.count % 64), value: value)
  }

  /// With out-of-order timestamps, cells never expire, since an expired cell could be purged before
  /// an older write arrives.
  private func expiry(_ lifetime: Int64) -> Int64 {
    configuration.hasUnorderedTimestamps ? .max - lifetime : now + lifetime
  }

  private func put(_ key: [UInt8], _ value: [UInt8], lifetime: Int64?) throws {
    var batch = WriteBatch()
    if isCell {
      let cell = cell(value, lifetime: lifetime)
      batch.put(key, cell)
      model.put(key, cell)
    } else if let lifetime {
      batch.put(key, value, expiringAtMilliseconds: now + lifetime)
      model.put(key, value, end: now + lifetime)
    } else {
      batch.put(key, value)
      model.put(key, value)
    }
    try write(batch)
  }

  private func delete(_ key: [UInt8]) throws {
    var batch = WriteBatch()
    if isCell {
      let cell = StoredCell.bytes(
        .tombstone(deletedAtMilliseconds: deletionTime), timestamp: nextTimestamp())
      batch.put(key, cell)
      model.put(key, cell)
    } else {
      batch.delete(key)
      model.delete(key)
    }
    try write(batch)
  }

  private func deleteRange(_ start: [UInt8], _ end: [UInt8]) throws {
    var batch = WriteBatch()
    let timestamp = isCell ? nextTimestamp() : 0
    batch.deleteRange(
      from: start, to: end, timestamp: timestamp, deletedAtMilliseconds: deletionTime)
    model.deleteRange(from: start, to: end, timestamp: timestamp)
    try write(batch)
  }

  private func write(_ keys: [[UInt8]], _ value: [UInt8]) throws {
    var batch = WriteBatch()
    for (index, key) in keys.enumerated() {
      if !isCell, index % 4 == 3 {
        batch.delete(key)
        model.delete(key)
      } else {
        let bytes = isCell ? cell(value, lifetime: nil) : value + [UInt8(index)]
        batch.put(key, bytes)
        model.put(key, bytes)
      }
    }
    try write(batch)
  }

  private func write(_ batch: WriteBatch) throws {
    guard !batch.isEmpty else { return }
    let receipt = try tree.write(batch)
    history.append((receipt.sequence, model))
    if receipt.isDurable { markDurable() }
  }

  /// Records that all writes so far are durable.
  private func markDurable() { history = [(tree.lastSequence, model)] }

  // MARK: - Restarts

  private func restart(_ operation: TreeOperation) throws -> String? {
    views = []
    switch operation {
    case .crash: try disk.crash()
    case .tear(let seed):
      var random = SeededRandom(seed: seed)
      disk.crash(tearing: &random)
    default:
      try tree.close()
      markDurable()
    }
    tree = try LSMTree.open(on: disk, options: configuration.options, time: clock)
    if let violation = tree.checkInvariants() { return violation }
    guard let survivor = history.first(where: { $0.sequence == tree.lastSequence }) else {
      return "after a crash the tree is at \(tree.lastSequence), not one of "
        + "\(history.map(\.sequence))"
    }
    model = survivor.model
    // The recovered writes are in the log, so they are now durable.
    markDurable()
    return try checkScan(model, nil, nil, nil, true)
  }

  // MARK: - Checks

  private func checkAll() throws -> String? {
    if let violation = tree.checkInvariants() { return violation }
    for isForward in [true, false] {
      if let violation = try checkScan(model, nil, nil, nil, isForward) { return violation }
    }
    for index in views.indices {
      if let violation = try checkView(index) { return violation }
    }
    return nil
  }

  private func checkGet(_ key: [UInt8]) throws -> String? {
    let (found, wanted) = (try tree.get(key), model.get(key, at: now))
    return found == wanted ? nil : "found \(text(found)), not \(text(wanted))"
  }

  private func checkView(_ index: Int) throws -> String? {
    guard index < views.count else { return nil }
    let (view, model) = views[index]
    for key in model.entries.keys.sorted(by: { $0.lexicographicallyPrecedes($1) }).prefix(5) {
      var options = ReadOptions()
      options.view = view
      let (found, wanted) = (try tree.get(key, options), model.get(key, at: now))
      if found != wanted { return "a view found \(text(found)) at \(key), not \(text(wanted))" }
    }
    return try checkScan(model, view, nil, nil, index % 2 == 0).map { "a view: \($0)" }
  }

  private func checkScan(
    _ model: TreeModel, _ view: ReadView?, _ lower: [UInt8]?, _ upper: [UInt8]?, _ isForward: Bool
  ) throws -> String? {
    let found = try scan(view, lower, upper, isForward: isForward)
    let wanted = model.all(at: now, from: lower, to: upper)
    let ordered = isForward ? wanted : wanted.reversed()
    if found == ordered { return nil }
    let mismatchIndex = zip(found, ordered).enumerated().first { $0.element.0 != $0.element.1 }?
      .offset
    let index = mismatchIndex ?? min(found.count, ordered.count)
    return "a scan \(isForward ? "forwards" : "backwards") shows \(found.count) keys, "
      + "not \(ordered.count); different at \(index): "
      + "\(text(found.dropFirst(index).first)), not \(text(ordered.dropFirst(index).first))"
  }

  private func scan(
    _ view: ReadView?, _ lower: [UInt8]?, _ upper: [UInt8]?, isForward: Bool
  ) throws -> [Pair] {
    var options = ReadOptions(from: lower, to: upper)
    options.view = view
    let iterator = try tree.iterator(options)
    var pairs: [Pair] = []
    if isForward { try iterator.seekToFirst() } else { try iterator.seekToLast() }
    while iterator.isValid {
      pairs.append(Pair(key: iterator.key, value: iterator.value))
      if isForward { try iterator.next() } else { try iterator.previous() }
    }
    return pairs
  }

  /// Seeks and steps an iterator in both directions while the tree is written to.
  private func checkRandomIteration(_ seed: UInt64) throws -> String? {
    var random = SeededRandom(seed: seed)
    let wanted = model.all(at: now)
    let iterator = try tree.iterator()
    for _ in 0..<30 {
      switch random.below(6) {
      case 0:
        let key = TreeOperation.key(&random)
        try iterator.seek(to: key)
        let expected = wanted.first { !$0.key.lexicographicallyPrecedes(key) }
        if current(iterator) != expected {
          return "seek(to: \(key)) found \(text(current(iterator)))"
        }
      case 1:
        let key = TreeOperation.key(&random)
        try iterator.seek(toLastAtOrBefore: key)
        let expected = wanted.last { !key.lexicographicallyPrecedes($0.key) }
        if current(iterator) != expected {
          return "seek back to \(key) found \(text(current(iterator)))"
        }
      case 2:
        let key = TreeOperation.key(&random)
        try put(key, [1, 2, 3], lifetime: nil)
      default:
        guard let here = current(iterator), let index = wanted.firstIndex(of: here) else {
          continue
        }
        let isForward = random.chance(1, in: 2)
        if isForward { try iterator.next() } else { try iterator.previous() }
        let target = isForward ? index + 1 : index - 1
        let expected = wanted.indices.contains(target) ? wanted[target] : nil
        if current(iterator) != expected {
          return
            "\(isForward ? "next" : "previous") of \(here.key) is \(text(current(iterator)))"
        }
      }
    }
    return nil
  }

  private func current(_ iterator: LSMIterator) -> Pair? {
    iterator.isValid ? Pair(key: iterator.key, value: iterator.value) : nil
  }

  private func text(_ value: (some Any)?) -> String {
    value.map { String(String(describing: $0).prefix(160)) } ?? "nothing"
  }
}

import CPrefetch
import EngineAPI

/// A hash table of entries with open addressing, linear probing and incremental rehashing.
///
///     slot = 16 bits of the hash │ 48 bits of the entry's address        0 = empty, 1 = moved
///     home = the top bits of the hash, so slots are (nearly) in hash order:
///
///     ┌────┬────┬────┬────┬────┬────┬────┬────┐   doubling: home i becomes 2i or 2i + 1,
///     │ 0… │ 1… │    │ 3… │ 3… │ 4… │    │ 7… │   so a position in hash order is stable
///     └────┴────┴────┴────┴────┴────┴────┴────┘   across resizes: that is SCAN's cursor
///
/// During a rehash there are two tables, and each operation migrates a few slots from the old one.
///
/// Invariants:
/// 1. Every slot between an entry's home slot and the entry is full or marked as moved.
/// 2. The main table has no moved slots. The old table has them only before `movedCount` or where
///    an entry was removed.
/// 3. `count` is the number of entries in both tables. The main table is at most 3/4 full.
///
/// **Source:** Knuth, TAOCP vol. 3, §6.4, Algorithms L and R; incremental rehashing as in Redis's
/// dict.c.
/// **Differs:** Redis uses chaining and a reverse-binary SCAN cursor; Loupe's cursor advances
/// through hash space.
struct EntryTable {
  static let slotCountMin = 8
  /// The number of slots that each operation migrates during a rehash.
  static let movedSlotsPerOperation = 8
  private static let addressMask: UInt64 = (1 << 48) - 1
  private static let moved: UInt64 = 1

  /// One array of slots. A hash shifted right by `shift` gives its home slot.
  struct Slots {
    var memory: UnsafeMutablePointer<UInt64>
    var slotCount: Int
    var shift: UInt8

    init(slotCount: Int, heap: Heap) {
      memory = heap.allocate(slotCount * 8).bindMemory(to: UInt64.self, capacity: slotCount)
      memory.initialize(repeating: 0, count: slotCount)
      self.slotCount = slotCount
      shift = UInt8(64 - slotCount.trailingZeroBitCount)
    }

    func free(_ heap: Heap) { heap.free(UnsafeMutableRawPointer(memory), size: slotCount * 8) }
  }

  private(set) var main: Slots
  /// See ``TableValue/isListpackInRedis``. It occupies the padding after ``main``.
  var isListpackInRedis = false
  private(set) var old: Slots?
  /// The number of leading slots of the old table that have been migrated.
  private(set) var movedCount = 0
  private(set) var count = 0
  private(set) var mainCount = 0
  let heap: Heap
  let seed: UInt64

  init(heap: Heap, seed: UInt64, capacity: Int = 0) {
    self.heap = heap
    self.seed = seed
    main = Slots(slotCount: Self.slotCount(for: capacity), heap: heap)
  }

  /// The smallest slot count that can hold `count` entries.
  private static func slotCount(for count: Int) -> Int {
    var slotCount = slotCountMin
    while slotCount * 3 < count * 4 { slotCount *= 2 }
    return slotCount
  }

  /// Frees the slots. The caller must free the entries first.
  func destroy() {
    main.free(heap)
    old?.free(heap)
  }

  @inline(__always)
  func hash(_ key: Word) -> UInt64 { StableHash.hash(key, seed: seed) }

  // MARK: - Lookup

  @inline(__always)
  func find(_ key: Word) -> Entry? { find(key, hash: hash(key)) }

  @inline(__always)
  func find(_ key: Word, hash: UInt64) -> Entry? {
    if let slot = Self.slot(of: key, hash: hash, in: main) { return Self.entry(main.memory[slot]) }
    guard let old else { return nil }
    return Self.slot(of: key, hash: hash, in: old).map { Self.entry(old.memory[$0]) }
  }

  /// A table with at most this many keys stays in the CPU caches without prefetching.
  static let cachedKeyCountMax = 4096

  /// Prefetches a key's home slot.
  func prefetchSlot(hash: UInt64) {
    prefetch_memory(main.memory + Int(truncatingIfNeeded: hash >> main.shift))
  }

  /// Prefetches the entry that most likely holds the key.
  func prefetchEntry(hash: UInt64) {
    var index = Int(truncatingIfNeeded: hash >> main.shift)
    while main.memory[index] != 0, main.memory[index] & ~Self.addressMask != hash << 48 {
      index = (index + 1) & (main.slotCount - 1)
    }
    Self.prefetchEntry(in: main.memory[index])
  }

  /// An entry with a short key and value spans at most two cache lines.
  private static func prefetchEntry(in slot: UInt64) {
    guard isFull(slot) else { return }
    prefetch_memory(entry(slot).base)
    prefetch_memory(entry(slot).base + 40)
  }

  /// Inserts an entry whose key is known to be absent.
  mutating func insert(_ entry: Entry, hash: UInt64) {
    if old != nil { rehashStep() }
    if (mainCount + 1) * 4 > main.slotCount * 3 { resize(to: main.slotCount * 2) }
    insertIntoMain(entry, hash: hash)
    count += 1
  }

  /// Replaces an entry with its reallocated version, which has the same key.
  mutating func replace(_ entry: Entry, with newEntry: Entry, hash: UInt64) {
    let slot = Self.pack(newEntry, hash: hash)
    if let index = Self.slot(ofAddress: entry, hash: hash, in: main) {
      main.memory[index] = slot
    } else if let old, let index = Self.slot(ofAddress: entry, hash: hash, in: old) {
      old.memory[index] = slot
    }
  }

  /// Removes an entry and returns it. The caller must free it.
  mutating func remove(_ key: Word, hash: UInt64) -> Entry? {
    if old != nil { rehashStep() }
    if let slot = Self.slot(of: key, hash: hash, in: main) {
      let entry = Self.entry(main.memory[slot])
      closeGap(at: slot)
      mainCount -= 1
      count -= 1
      shrinkIfSparse()
      return entry
    }
    guard let old, let slot = Self.slot(of: key, hash: hash, in: old) else { return nil }
    let entry = Self.entry(old.memory[slot])
    old.memory[slot] = Self.moved
    count -= 1
    return entry
  }

  // MARK: - Slots

  @inline(__always)
  private static func pack(_ entry: Entry, hash: UInt64) -> UInt64 {
    hash << 48 | UInt64(UInt(bitPattern: entry.base)) & addressMask
  }

  @inline(__always)
  static func entry(_ slot: UInt64) -> Entry {
    // A full slot always holds a non-null address.
    Entry(
      base: UnsafeMutableRawPointer(bitPattern: UInt(slot & addressMask)).unsafelyUnwrapped)
  }

  @inline(__always)
  static func isFull(_ slot: UInt64) -> Bool { slot > moved }

  @inline(__always)
  private static func slot(of key: Word, hash: UInt64, in slots: Slots) -> Int? {
    var index = Int(truncatingIfNeeded: hash >> slots.shift)
    let tag = hash << 48
    while true {
      let slot = slots.memory[index]
      if slot == 0 { return nil }
      if slot & ~addressMask == tag, slot != moved {
        let entry = entry(slot)
        if entry.keySize == key.count, equal(entry.key, key) { return index }
      }
      index = index + 1 == slots.slotCount ? 0 : index + 1
    }
  }

  private static func slot(ofAddress entry: Entry, hash: UInt64, in slots: Slots) -> Int? {
    let wanted = pack(entry, hash: hash)
    var index = Int(truncatingIfNeeded: hash >> slots.shift)
    while slots.memory[index] != 0 {
      if slots.memory[index] == wanted { return index }
      index = index + 1 == slots.slotCount ? 0 : index + 1
    }
    return nil
  }

  private mutating func insertIntoMain(_ entry: Entry, hash: UInt64) {
    var index = Int(truncatingIfNeeded: hash >> main.shift)
    while main.memory[index] != 0 { index = index + 1 == main.slotCount ? 0 : index + 1 }
    main.memory[index] = Self.pack(entry, hash: hash)
    mainCount += 1
  }

  /// Shifts later entries of the run back, so that deletion needs no tombstone (Algorithm R).
  private func closeGap(at slot: Int) {
    var gap = slot
    var index = slot
    let mask = main.slotCount - 1
    while true {
      index = (index + 1) & mask
      let value = main.memory[index]
      if value == 0 { break }
      let home = Int(truncatingIfNeeded: hash(Self.entry(value).key) >> main.shift)
      // The entry may move back only if its home is not between the gap and itself.
      if (index - home) & mask >= (index - gap) & mask {
        main.memory[gap] = value
        gap = index
      }
    }
    main.memory[gap] = 0
  }

  // MARK: - Resizing

  private mutating func resize(to slotCount: Int) {
    while old != nil { rehashStep() }
    old = main
    movedCount = 0
    main = Slots(slotCount: slotCount, heap: heap)
    mainCount = 0
    rehashStep()
  }

  /// Resizes the table to fit its entries and finishes any rehash, like a freshly built table.
  mutating func normalize() {
    let slotCount = Self.slotCount(for: count)
    if main.slotCount != slotCount { resize(to: slotCount) }
    while old != nil { rehashStep() }
  }

  private mutating func shrinkIfSparse() {
    guard old == nil, main.slotCount > Self.slotCountMin, count * 8 < main.slotCount else { return }
    resize(to: main.slotCount / 4 < Self.slotCountMin ? Self.slotCountMin : main.slotCount / 4)
  }

  /// Migrates the next few slots of the old table, and frees it after the last one.
  mutating func rehashStep() {
    guard let source = old else { return }
    let end = min(movedCount + Self.movedSlotsPerOperation, source.slotCount)
    while movedCount < end {
      // Prefetch upcoming entries, because each key must be read to recompute its hash.
      let ahead = min(movedCount + 2 * Self.movedSlotsPerOperation, source.slotCount - 1)
      Self.prefetchEntry(in: source.memory[ahead])
      let slot = source.memory[movedCount]
      if Self.isFull(slot) {
        let entry = Self.entry(slot)
        insertIntoMain(entry, hash: hash(entry.key))
        source.memory[movedCount] = Self.moved
      }
      movedCount += 1
    }
    if movedCount == source.slotCount {
      source.free(heap)
      old = nil
    }
  }

  @inline(__always)
  private static func equal(_ left: Word, _ right: Word) -> Bool {
    guard let a = left.baseAddress, let b = right.baseAddress else {
      return left.count == right.count
    }
    var offset = 0
    let count = left.count
    while offset + 8 <= count {
      if a.loadUnaligned(fromByteOffset: offset, as: UInt64.self)
        != b.loadUnaligned(fromByteOffset: offset, as: UInt64.self)
      {
        return false
      }
      offset += 8
    }
    while offset < count {
      if a.load(fromByteOffset: offset, as: UInt8.self)
        != b.load(fromByteOffset: offset, as: UInt8.self)
      {
        return false
      }
      offset += 1
    }
    return true
  }
}

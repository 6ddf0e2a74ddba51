/// The encoding of a large sorted set: a hash table from member to score, and a tree that orders
/// the members.
///
///     payload ─► ┌─────────────┐      ┌───────────────────────────┐
///                │ members ────┼────► │ "ann" 3.5 │ "bob" 1 │ …   │  entries of kind `.score`
///                │ scores  ────┼──┐   └─────▲───────────▲─────────┘
///                └─────────────┘  └► tree ──┴───────────┘ the same entries, by (score, member)
///
/// Invariants:
/// 1. Table and tree hold the same entries.
/// 2. Each entry's payload is the bit pattern of its score, which is never NaN.
struct TreeSortedSet {
  var members: EntryTable
  var scores: ScoreTree

  init(heap: Heap, seed: UInt64, capacity: Int = 0) {
    members = EntryTable(heap: heap, seed: seed, capacity: capacity)
    scores = ScoreTree(heap: heap)
  }

  /// Frees the set with its members.
  func destroy() {
    members.forEach { $0.free(members.heap) }
    members.destroy()
    scores.destroy()
  }

  var count: Int { scores.count }

  /// Inserts a member that is known to be absent.
  mutating func insert(_ member: Word, _ score: Double, hash: UInt64) {
    let entry = Entry.make(
      key: member, kind: .score, payload: score.bitPattern, heap: members.heap)
    members.insert(entry, hash: hash)
    scores.insert(score, entry)
  }

  /// Inserts a member or updates its score.
  mutating func set(_ member: Word, _ score: Double) {
    let hash = members.hash(member)
    if let entry = members.find(member, hash: hash) {
      setScore(entry, to: score)
    } else {
      insert(member, score, hash: hash)
    }
  }

  @inline(__always)
  mutating func setScore(_ entry: Entry, to score: Double) {
    scores.move(entry, from: entry.score, to: score)
    entry.payload = score.bitPattern
  }

  /// Removes a member and frees its entry.
  mutating func remove(_ entry: Entry) {
    let key = entry.key
    scores.remove(entry.score, entry)
    _ = members.remove(key, hash: members.hash(key))
    entry.free(members.heap)
  }

  // MARK: - Payload allocation

  static func make(heap: Heap, seed: UInt64, capacity: Int = 0) -> UnsafeMutablePointer<Self> {
    let set = heap.allocate(MemoryLayout<Self>.size).bindMemory(to: Self.self, capacity: 1)
    set.initialize(to: Self(heap: heap, seed: seed, capacity: capacity))
    return set
  }

  static func at(payload: UInt64) -> UnsafeMutablePointer<Self> {
    // A sorted set payload always comes from `make`, so it is never null.
    UnsafeMutablePointer(bitPattern: UInt(payload)).unsafelyUnwrapped
  }

  static func free(_ set: UnsafeMutablePointer<Self>) {
    let heap = set.pointee.members.heap
    set.pointee.destroy()
    heap.free(UnsafeMutableRawPointer(set), size: MemoryLayout<Self>.size)
  }
}

extension Entry {
  /// The score of a member of a sorted set.
  @inline(__always)
  var score: Double { Double(bitPattern: payload) }
}

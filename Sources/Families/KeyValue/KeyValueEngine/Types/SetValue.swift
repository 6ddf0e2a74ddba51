import EngineAPI

/// A set value. It is an ``IntegerSet`` while it has only a few members, all integers, and is then
/// converted permanently to a hash table.
///
/// The entry is either a database key or a detached entry that holds an intermediate result.
///
/// **Source:** Redis, t_set.c.
struct SetValue {
  let entry: Entry
  let heap: Heap
  let seed: UInt64
  /// Integer sets with more members become tables: `set-max-intset-entries`.
  let integersMax: Int
  /// The minimum capacity to allocate when converting to a table.
  var expectedCount = 0
  /// `set-max-listpack-entries` and `set-max-listpack-value`.
  var listpackMax = (count: 0, sizeBytes: 0)

  var count: Int {
    entry.kind == .integerSet
      ? IntegerSet(payload: entry.payload).count : table.pointee.count
  }

  @inline(__always)
  private var table: UnsafeMutablePointer<EntryTable> { TableValue(payload: entry.payload).table }

  @inline(__always)
  func contains(_ member: Word) -> Bool {
    guard entry.kind == .integerSet else { return table.pointee.find(member) != nil }
    guard let integer = member.integer else { return false }
    return IntegerSet(payload: entry.payload).contains(integer)
  }

  /// - Returns: whether the member is new.
  @inline(__always)
  func insert(_ member: Word) -> Bool {
    if entry.kind == .integerSet {
      if let integer = member.integer { return insert(integer) }
      convertToTable()
      table.pointee.isListpackInRedis = true
    }
    let hash = table.pointee.hash(member)
    if table.pointee.find(member, hash: hash) != nil { return false }
    table.pointee.insert(Entry.make(key: member, kind: .none, payload: 0, heap: heap), hash: hash)
    if table.pointee.count > listpackMax.count || member.count > listpackMax.sizeBytes {
      table.pointee.isListpackInRedis = false
    }
    return true
  }

  /// - Returns: whether the member was present.
  func remove(_ member: Word) -> Bool {
    if entry.kind == .integerSet {
      guard let integer = member.integer else { return false }
      var integers = IntegerSet(payload: entry.payload)
      defer { entry.payload = integers.payload }
      return integers.remove(integer, heap: heap)
    }
    guard let removed = table.pointee.remove(member, hash: table.pointee.hash(member)) else {
      return false
    }
    removed.free(heap)
    return true
  }

  /// Calls `body` for each member, in ascending order for an intset and in table order otherwise.
  func visit(_ body: (Word) -> Void) {
    entry.forEachElement(body)
  }

  /// Like ``visit(_:)``, but stops when `body` returns false.
  func visitWhile(_ body: (Word) -> Bool) {
    if entry.kind == .tableSet {
      table.pointee.forEachWhile { body($0.key) }
      return
    }
    let integers = IntegerSet(payload: entry.payload)
    for index in 0..<integers.count {
      guard withDigits(integers[index], body) else { return }
    }
  }

  /// A random member. The set must not be empty.
  func randomMember(_ random: inout SeededRandom) -> [UInt8] {
    if entry.kind == .tableSet { return table.pointee.randomEntry(&random)?.key.copied ?? [] }
    let integers = IntegerSet(payload: entry.payload)
    return withDigits(integers[random.below(integers.count)], \.copied)
  }

  /// Distinct random members.
  /// - Parameter wanted: the sample size, which must be less than `count`.
  /// - Complexity: O(wanted).
  func randomMembers(_ wanted: Int, _ random: inout SeededRandom) -> [[UInt8]] {
    if entry.kind == .tableSet, wanted * 2 <= count {
      return table.pointee.randomEntries(wanted, &random).map(\.key.copied)
    }
    return SetSampling.shuffledPrefix(membersInOrder, wanted, &random)
  }

  /// All members, in an order that is independent of the table's physical layout.
  var membersInOrder: [[UInt8]] {
    entry.kind == .tableSet ? table.pointee.entriesByHash.map(\.key.copied) : members
  }

  /// A copy of every member, in storage order.
  var members: [[UInt8]] {
    var result: [[UInt8]] = []
    result.reserveCapacity(count)
    visit { result.append($0.copied) }
    return result
  }

  private func insert(_ integer: Int64) -> Bool {
    var integers = IntegerSet(payload: entry.payload)
    let isNew = integers.insert(integer, heap: heap)
    entry.payload = integers.payload
    if isNew, integers.count > integersMax { convertToTable() }
    return isNew
  }

  private func convertToTable() {
    let integers = IntegerSet(payload: entry.payload)
    // Each table has its own seed. With a shared seed, inserting one set's members into another in
    // table order would cluster them in the low slots of the growing table.
    let converted = TableValue(
      heap: heap, seed: StableHash.hash(entry.key, seed: seed),
      capacity: max(expectedCount, integers.count + 1))
    for index in 0..<integers.count {
      withDigits(integers[index]) { digits in
        converted.table.pointee.insert(
          Entry.make(key: digits, kind: .none, payload: 0, heap: heap),
          hash: converted.table.pointee.hash(digits))
      }
    }
    integers.free(heap)
    entry.kind = .tableSet
    entry.payload = converted.payload
  }

  /// Shrinks a table that was presized for far more members than it received.
  func compact() {
    guard entry.kind == .tableSet, count * 8 < table.pointee.main.slotCount else { return }
    let present = TableValue(payload: entry.payload)
    entry.payload = present.copy(heap: heap).payload
    present.free(heap)
  }

  /// Checks the invariants; for tests.
  func checkInvariants() {
    if entry.kind == .tableSet {
      table.pointee.checkInvariants()
    } else {
      IntegerSet(payload: entry.payload).checkInvariants()
      precondition(count <= integersMax, "big sets are tables")
    }
  }
}

import EngineAPI

/// Reports the keys that commands read and write to an `ItemRecorder`. It exists only while a view
/// is open.
///
/// It compares the state of a command's keys before and after the command, so handlers need no
/// reporting code. Expiry, eviction, FLUSHDB, SWAPDB and DEBUG POPULATE change keys that no
/// argument names, and report them separately.
final class KeyMarker {
  /// A larger value is not hashed, because that would make each write O(n). It counts as changed
  /// when a command signals its key as modified.
  private static let hashedSizeBytesMax = 32 << 10
  /// After this many removals by one command, a removed row keeps only its key and type.
  private static let describedCountMax = 1000
  /// The members of an opened value are compared only up to this count.
  private static let comparedMemberCountMax = 1000

  /// The state of a key that exists.
  private struct State {
    var fingerprint: UInt64
    var isHashed: Bool
    var cells: [String]
    /// Nil unless the key is in `kv.expiry`.
    var expiry: (fingerprint: UInt64, cells: [String])?
    /// Nil unless a view has opened the value.
    var members: [ValueContents.Member]?
    /// Nil for a large value, or after many writes.
    var fields: [ItemField]?
  }

  let recorder: ItemRecorder
  fileprivate var work = (lookups: 0, read: 0, written: 0)
  private unowned let engine: KeyValueEngine
  /// The key whose contents a view opened last.
  var openedKey: DatabaseKey?
  /// The keys of the running command whose values are not hashed, and whether each was modified.
  private var largeKeys: [DatabaseKey: Bool] = [:]

  init(_ recorder: ItemRecorder, engine: KeyValueEngine) {
    self.recorder = recorder
    self.engine = engine
  }

  // MARK: - Events

  /// Runs a command and reports its keys. EXEC and scripts call this for each of their commands.
  @inline(never)
  func run(_ command: Command, _ call: Call) throws(EngineError) -> Reply {
    guard command.flags.isDisjoint(with: [.executionUnit, .publishSubscribe]) else {
      return try command.run(call)
    }
    let keys = command.keyIndexes(in: call.words).map {
      DatabaseKey(databaseIndex: call.client.databaseIndex, key: call[$0].copied)
    }
    defer {
      for key in keys where recorder.acceptsReads { noteRead(of: key) }
      if !keys.isEmpty || command.name == "select" {
        recorder.noteUse(of: KeyList.keyspace.collection(call.client.databaseIndex))
      }
    }
    let scannedCount = scannedCount(of: command.name, keys)
    // PFCOUNT stores the cardinality in the value.
    guard command.flags.contains(.write) || command.name == "pfcount" else {
      let reply = try command.run(call)
      switch reply {
      case _ where command.name == "keys" || command.name == "scan":
        work.read += engine.keyspace.databases[call.client.databaseIndex].pointee.table.count
      case .array(let items), .set(let items), .map(let items):
        work.read += max(keys.count, items.count, scannedCount)
      default: work.read += max(keys.count, scannedCount)
      }
      return reply
    }
    work.read += scannedCount
    work.written += keys.count
    var targets = keys
    if command.name == "move" || command.name == "copy", let key = keys.last?.key {
      let numbers = call.words(from: keys.count + 1).compactMap { $0.integer.map { Int($0) } }
      targets += numbers.filter((0..<Keyspace.databaseCount).contains).map {
        DatabaseKey(databaseIndex: $0, key: key)
      }
    }
    let finish = beginWrite(to: targets)
    defer { finish() }
    return try command.run(call)
  }

  /// The elements that a command may have to examine, however few it returns.
  private func scannedCount(of name: String, _ keys: [DatabaseKey]) -> Int {
    let isStore = name.hasSuffix("store")
    var sizes: [Int] { keys.dropFirst(isStore ? 1 : 0).map { entry(at: $0)?.elementCount ?? 0 } }
    switch name.dropLast(isStore ? 5 : 0) {
    case "sinter", "zinter", "sintercard", "zintercard": return sizes.min() ?? 0
    case "sunion", "zunion": return sizes.reduce(0, +)
    case "sdiff", "zdiff", "sort", "sort_ro", "lpos", "lrem", "linsert", "hscan", "sscan", "zscan":
      return sizes.first ?? 0
    default: return 0
    }
  }

  /// Saves the state of some keys.
  /// - Returns: a function that reports how they have changed since.
  @inline(never)
  func beginWrite(to keys: [DatabaseKey]) -> () -> Void {
    guard recorder.acceptsWrites else { return recorder.noteUnrecordedWrites }
    let (states, changeCount) = (keys.map { state(of: $0) }, engine.keyspace.changeCount)
    for (key, state) in zip(keys, states) where state?.isHashed == false { largeKeys[key] = false }
    return { [self] in
      let version = UInt64(engine.keyspace.changeCount)
      for (key, before) in zip(keys, states) {
        var after = state(of: key)
        // Consumer groups change without a signal.
        let isModified =
          largeKeys[key] == true || version != changeCount && entry(at: key)?.kind == .stream
        if after?.isHashed == false, isModified { after?.fingerprint &+= version + 1 }
        note(key, from: before, to: after)
      }
      for key in keys { largeKeys[key] = nil }
    }
  }

  @inline(never)
  func noteModification(of key: Word, databaseIndex: Int) {
    guard !largeKeys.isEmpty else { return }
    let key = DatabaseKey(databaseIndex: databaseIndex, key: key.copied)
    if largeKeys[key] != nil { largeKeys[key] = true }
  }

  @inline(never)
  func noteCreation(of key: Word, databaseIndex: Int) {
    guard recorder.acceptsWrites else { return recorder.noteUnrecordedWrites() }
    let key = DatabaseKey(databaseIndex: databaseIndex, key: key.copied)
    note(key, from: nil, to: state(of: key, isBrief: true))
  }

  /// Call this before the key is removed.
  @inline(never)
  func noteRemoval(of key: [UInt8], databaseIndex: Int) {
    let key = DatabaseKey(databaseIndex: databaseIndex, key: key)
    note(key, from: state(of: key), to: nil)
  }

  /// Call this before the database is emptied.
  @inline(never)
  func noteFlush(of index: Int) {
    forEachKey(in: index) { key, isBrief in
      note(key, from: state(of: key, isBrief: isBrief), to: nil)
    }
  }

  /// Call this before the databases are exchanged.
  @inline(never)
  func noteSwap(of first: Int, and second: Int) {
    for (index, otherIndex) in [(first, second), (second, first)] {
      forEachKey(in: index) { key, isBrief in
        let other = DatabaseKey(databaseIndex: otherIndex, key: key.key)
        let states = (state(of: key, isBrief: isBrief), state(of: other, isBrief: isBrief))
        note(key, from: states.0, to: states.1)
        note(other, from: states.1, to: states.0)
      }
    }
  }

  /// Reports the written keys again, after a rollback has reloaded the keyspace.
  @inline(never)
  func noteRollback() {
    for index in 0..<Keyspace.databaseCount {
      let collection = KeyList.keyspace.collection(index)
      for name in recorder.keys(in: collection, marked: [.added, .changed, .removed]) {
        let key = DatabaseKey(databaseIndex: index, key: QuotedBytes.bytes(ofPlain: name))
        let restored = state(of: key, isBrief: true)
        // The recorder keeps the first `before` of each item.
        let expiry = ItemID(KeyList.expiry.collection(index), name)
        recorder.noteWrite(
          expiry, before: restored?.expiry?.fingerprint, after: restored?.expiry?.fingerprint)
        recorder.noteWrite(ItemID(collection, name), before: nil, after: restored?.fingerprint)
      }
    }
  }

  // MARK: - States

  private func forEachKey(in index: Int, _ body: (DatabaseKey, _ isBrief: Bool) -> Void) {
    var count = 0
    engine.keyspace.databases[index].pointee.table.forEachWhile { entry in
      guard recorder.acceptsWrites else {
        recorder.noteUnrecordedWrites()
        return false
      }
      count += 1
      body(DatabaseKey(databaseIndex: index, key: entry.key.copied), count > Self.describedCountMax)
      return true
    }
  }

  private func entry(at key: DatabaseKey) -> Entry? {
    withWord(key.key) { engine.keyspace.databases[key.databaseIndex].pointee.find($0) }
  }

  private func state(of key: DatabaseKey, isBrief: Bool = false) -> State? {
    guard let entry = entry(at: key) else { return nil }
    let rows = KeyRows(engine, databaseIndex: key.databaseIndex)
    let isHashed = entry.usageBytes <= Self.hashedSizeBytesMax
    let content = isHashed ? contentHash(of: entry) : UInt64(entry.elementCount)
    let expiryHash = StableHash.hash(UInt64(bitPattern: entry.expiry ?? -1))
    let brief = [QuotedBytes.label(entry.key), entry.typeName]
    var state = State(
      fingerprint: StableHash.hash(content, seed: expiryHash), isHashed: isHashed,
      cells: isBrief ? brief + ["", "", "", "", ""] : rows.keyspaceRow(entry).content.cells)
    if !isBrief, recorder.acceptsOldFields, entry.usageBytes <= ItemRecorder.comparedSizeBytesMax {
      state.fields = rows.contents(of: entry).fields
    }
    if let time = entry.nextExpiry {
      let fields = StableHash.hash(UInt64(entry.expiringFields?.count ?? 0), seed: expiryHash)
      state.expiry = (
        StableHash.hash(UInt64(bitPattern: time), seed: fields),
        isBrief ? brief + ["", ""] : rows.expiryRow(entry, longest: .max).content.cells
      )
    }
    // The rows of a string or list are positions, which do not identify an element.
    if key == openedKey, !entry.isString, entry.kind != .quickList,
      entry.elementCount <= Self.comparedMemberCountMax
    {
      var members: [ValueContents.Member] = []
      rows.contents(of: entry).scan(from: nil, isBackward: false) {
        members.append($0)
        return true
      }
      state.members = members
    }
    return state
  }

  private func contentHash(of entry: Entry) -> UInt64 {
    guard [.tableSet, .tableHash, .expiringHash].contains(entry.kind) else {
      var bytes: [UInt8] = []
      engine.keyspace.codec.encode(entry, into: &bytes)
      return StableHash.hash(bytes)
    }
    // A sum does not depend on the order of the slots.
    var sum: UInt64 = 0
    TableValue(payload: entry.payload).table.pointee.forEach { member in
      let name = StableHash.hash(member.key, seed: UInt64(bitPattern: member.expiry ?? -1))
      sum &+= entry.isHash ? StableHash.hash(HashValue.value(member), seed: name) : name
    }
    return sum
  }

  // MARK: - Reporting

  private func noteRead(of key: DatabaseKey) {
    guard let entry = entry(at: key) else { return }
    let name = QuotedBytes.plain(key.key)
    if entry.nextExpiry != nil {
      recorder.noteRead(ItemID(KeyList.expiry.collection(key.databaseIndex), name))
    }
    recorder.noteRead(ItemID(KeyList.keyspace.collection(key.databaseIndex), name))
  }

  private func note(_ key: DatabaseKey, from before: State?, to after: State?) {
    guard before?.fingerprint != after?.fingerprint else { return }
    let name = QuotedBytes.plain(key.key)
    if let old = before == nil ? [] : before?.members, let new = after == nil ? [] : after?.members
    {
      note(members: old, new, in: KeyList.contentsCollection(name, key.databaseIndex))
    }
    if before?.expiry?.fingerprint != after?.expiry?.fingerprint {
      recorder.noteWrite(
        ItemID(KeyList.expiry.collection(key.databaseIndex), name),
        before: before?.expiry?.fingerprint, after: after?.expiry?.fingerprint,
        removedCells: before?.expiry?.cells ?? [])
    }
    recorder.noteWrite(
      ItemID(KeyList.keyspace.collection(key.databaseIndex), name), before: before?.fingerprint,
      after: after?.fingerprint, removedCells: before?.cells ?? [])
    guard let fields = before?.fields else { return }
    recorder.noteOldFields(of: ItemID(KeyList.keyspace.collection(key.databaseIndex), name), fields)
  }

  private func note(
    members old: [ValueContents.Member], _ new: [ValueContents.Member], in collection: String
  ) {
    let fingerprints = { (members: [ValueContents.Member]) in
      Dictionary(members.map { ($0.key, $0.fingerprint) }) { first, _ in first }
    }
    let (before, after) = (fingerprints(old), fingerprints(new))
    for member in old + new where before[member.key] != after[member.key] {
      recorder.noteWrite(
        ItemID(collection, member.key), before: before[member.key], after: after[member.key],
        removedCells: member.cells)
    }
  }
}

extension Command {
  /// Runs the handler. Without a marker, the only added cost is the test for one.
  @inline(__always)
  func execute(_ call: Call, markedBy marker: KeyMarker?) throws(EngineError) -> Reply {
    guard let marker else { return try run(call) }
    return try marker.run(self, call)
  }
}

/// The keys or elements that an engine has read and written, counted from the first call.
package func keyValueWork(of engine: any Engine) -> (lookups: Int, read: Int, written: Int) {
  guard let engine = engine as? KeyValueEngine else { return (0, 0, 0) }
  engine.itemRecorder = engine.itemRecorder ?? ItemRecorder()
  return engine.keyspace.watches.marker?.work ?? (0, 0, 0)
}

import EngineAPI

/// A hash value. It is a listpack of alternating fields and values while they are few and short,
/// and is then converted permanently to a hash table.
///
///     packedHash    [field│value│field│value]
///     tableHash     field ─► value stored inline after the name, up to 128 bytes; else in a blob
///     expiringHash  the same table, in an ``ExpiringHash``
///
/// **Source:** Redis, t_hash.c.
struct HashValue {
  /// In a table, values up to this size share an allocation with their field name.
  static let inlineValueSizeMax = 128

  let entry: Entry
  let heap: Heap
  let seed: UInt64
  /// Hashes with more fields become tables: `hash-max-listpack-entries`.
  let packedCountMax: Int
  /// Hashes with longer fields or values become tables: `hash-max-listpack-value`.
  let packedSizeMax: Int
  /// Fields that have expired by this time are hidden. Commands find such fields only on a replica.
  var now = Int64.min

  var count: Int {
    entry.kind == .packedHash ? Listpack(payload: entry.payload).count / 2 : table.pointee.count
  }

  @inline(__always)
  var table: UnsafeMutablePointer<EntryTable> { TableValue(payload: entry.payload).table }

  // MARK: - Reading

  /// The value of a field, valid until the hash is modified.
  @inline(__always)
  func value(of field: Word) -> Word? {
    if entry.kind != .packedHash {
      guard let found = table.pointee.find(field), isLive(found) else { return nil }
      return Self.value(found)
    }
    let pack = Listpack(payload: entry.payload)
    return pack.find(field, step: 2).map { pack.element(at: pack.next($0)) }
  }

  @inline(__always)
  func isLive(_ field: Entry) -> Bool { field.expiry.map { $0 > now } ?? true }

  /// When a field expires; nil if it has no TTL or does not exist.
  func expiry(of field: Word) -> Int64? {
    entry.kind == .expiringHash ? table.pointee.find(field)?.expiry : nil
  }

  /// The value stored in a field's table entry.
  @inline(__always)
  static func value(_ field: Entry) -> Word {
    field.kind == .inlineString ? field.inlineValue : Blob(payload: field.payload).bytes
  }

  func visit(_ body: (_ field: Word, _ value: Word) -> Void) {
    if entry.kind != .packedHash {
      for entry in table.pointee.entries where isLive(entry) { body(entry.key, Self.value(entry)) }
      return
    }
    let pack = Listpack(payload: entry.payload)
    var offset = 0
    while offset < pack.endOffset {
      let valueOffset = pack.next(offset)
      body(pack.element(at: offset), pack.element(at: valueOffset))
      offset = pack.next(valueOffset)
    }
  }

  /// A random field and its value. The hash must not be empty.
  func randomField(_ random: inout SeededRandom) -> (field: Word, value: Word) {
    let nothing = Word(start: nil, count: 0)
    if entry.kind != .packedHash {
      guard let field = table.pointee.randomEntry(&random) else { return (nothing, nothing) }
      return (field.key, Self.value(field))
    }
    let pack = Listpack(payload: entry.payload)
    let offset = pack.offset(ofIndex: random.below(count) * 2)
    return (pack.element(at: offset), pack.element(at: pack.next(offset)))
  }

  // MARK: - Mutation

  /// Converts the hash to a table if any of the words is too long for a listpack.
  @inline(__always)
  func prepare(for words: Words) {
    guard entry.kind == .packedHash else { return }
    for word in words where word.count > packedSizeMax {
      convertToTable()
      return
    }
  }

  /// Sets a field. Neither argument may point into the hash's own memory.
  /// - Returns: whether the field is new.
  @inline(__always)
  func set(_ field: Word, to value: Word, keepsExpiry: Bool = false) -> Bool {
    if entry.kind == .packedHash, field.count > packedSizeMax || value.count > packedSizeMax {
      convertToTable()
    }
    return entry.kind == .packedHash
      ? setPacked(field, to: value) : setInTable(field, to: value, keepsExpiry: keepsExpiry)
  }

  /// Sets or removes the TTL of a field of an ``ExpiringHash``.
  func setExpiry(of field: Word, to expiry: Int64?) {
    let hash = table.pointee.hash(field)
    guard let present = table.pointee.find(field, hash: hash) else { return }
    if present.hasExpiry, let expiry {
      present.setExpiry(expiry)
      return ExpiringHash(payload: entry.payload).queue.reorder(present)
    }
    replace(present, with: Self.value(present), expiry: expiry, hash: hash)
  }

  /// - Returns: whether the field existed.
  func remove(_ field: Word) -> Bool {
    if entry.kind != .packedHash {
      guard let removed = table.pointee.remove(field, hash: table.pointee.hash(field)) else {
        return false
      }
      if removed.hasExpiry { ExpiringHash(payload: entry.payload).queue.remove(removed) }
      removed.freeValue(heap)
      removed.free(heap)
      return true
    }
    var pack = Listpack(payload: entry.payload)
    guard let offset = pack.find(field, step: 2) else { return false }
    let end = pack.next(pack.next(offset))
    pack.removeRange(offset..<end, count: 2, heap: heap)
    pack.shrinkIfSparse(heap: heap)
    entry.payload = pack.payload
    return true
  }

  private func setPacked(_ field: Word, to value: Word) -> Bool {
    var pack = Listpack(payload: entry.payload)
    let present = pack.find(field, step: 2)
    if let present {
      pack.replace(at: pack.next(present), with: value, heap: heap)
    } else {
      pack.append(field, heap: heap)
      pack.append(value, heap: heap)
    }
    entry.payload = pack.payload
    if pack.count / 2 > packedCountMax { convertToTable() }
    return present == nil
  }

  private func setInTable(_ field: Word, to value: Word, keepsExpiry: Bool) -> Bool {
    defer {
      if table.pointee.count > packedCountMax || max(field.count, value.count) > packedSizeMax {
        table.pointee.isListpackInRedis = false
      }
    }
    let hash = table.pointee.hash(field)
    guard let present = table.pointee.find(field, hash: hash) else {
      table.pointee.insert(Self.makeField(field, value, heap: heap), hash: hash)
      return true
    }
    let expiry = keepsExpiry ? present.expiry : nil
    if present.kind == .inlineString, present.payload == UInt64(value.count),
      present.expiry == expiry
    {
      if let source = value.baseAddress {
        present.inlineValueAddress.copyMemory(from: source, byteCount: value.count)
      }
      return false
    }
    replace(present, with: value, expiry: expiry, hash: hash)
    return false
  }

  private func replace(_ present: Entry, with value: Word, expiry: Int64?, hash: UInt64) {
    let field = Self.makeField(present.key, value, expiry: expiry, heap: heap)
    table.pointee.replace(present, with: field, hash: hash)
    if present.hasExpiry { ExpiringHash(payload: entry.payload).queue.remove(present) }
    if field.hasExpiry { ExpiringHash(payload: entry.payload).queue.insert(field) }
    present.freeValue(heap)
    present.free(heap)
  }

  /// Allocates a table entry for a field and its value.
  static func makeField(_ field: Word, _ value: Word, expiry: Int64? = nil, heap: Heap) -> Entry {
    let isInline = value.count <= inlineValueSizeMax
    let entry = Entry.make(
      key: field, kind: isInline ? .inlineString : .blobString,
      payload: isInline ? UInt64(value.count) : Blob(value, heap: heap).payload,
      inlineValue: isInline ? value : Word(start: nil, count: 0), expires: expiry != nil, heap: heap
    )
    if let expiry { entry.setExpiry(expiry) }
    return entry
  }

  func convertToTable() {
    let pack = Listpack(payload: entry.payload)
    let converted = TableValue(
      heap: heap, seed: StableHash.hash(entry.key, seed: seed), capacity: count + 1)
    visit { field, value in
      converted.table.pointee.insert(
        Self.makeField(field, value, heap: heap), hash: converted.table.pointee.hash(field))
    }
    pack.free(heap)
    entry.kind = .tableHash
    entry.payload = converted.payload
  }
}

/// The payload of a table-encoded set or hash: a separately allocated ``EntryTable``.
///
/// Set members are entries of kind `.none`. Hash fields are entries of kind `.inlineString`, with
/// the value after the name, or `.blobString` for long values.
struct TableValue {
  let table: UnsafeMutablePointer<EntryTable>

  init(heap: Heap, seed: UInt64, capacity: Int = 0) {
    let memory = heap.allocate(MemoryLayout<EntryTable>.size)
    table = memory.bindMemory(to: EntryTable.self, capacity: 1)
    table.initialize(to: EntryTable(heap: heap, seed: seed, capacity: capacity))
  }

  init(payload: UInt64) {
    // A table payload always comes from `payload` below, so it is never null.
    table = UnsafeMutablePointer(bitPattern: UInt(payload)).unsafelyUnwrapped
  }

  var payload: UInt64 { UInt64(UInt(bitPattern: table)) }

  /// Whether the value has always been within the limits of Redis's compact encoding.
  var isListpackInRedis: Bool {
    get { table.pointee.isListpackInRedis }
    nonmutating set { table.pointee.isListpackInRedis = newValue }
  }

  /// Frees the table and its entries with their values.
  func free(_ heap: Heap) {
    for entry in table.pointee.entries {
      if entry.kind == .blobString { Blob(payload: entry.payload).free(heap) }
      entry.free(heap)
    }
    table.pointee.destroy()
    table.deinitialize(count: 1)
    heap.free(table, size: MemoryLayout<EntryTable>.size)
  }

  /// - Parameter seed: the copy's hash seed, or nil to keep the same one.
  func copy(heap: Heap, seed: UInt64? = nil) -> TableValue {
    let copy = TableValue(
      heap: heap, seed: seed ?? table.pointee.seed, capacity: table.pointee.count)
    for entry in table.pointee.entries {
      let isInline = entry.kind == .inlineString
      let newEntry = Entry.make(
        key: entry.key, kind: entry.kind,
        payload: entry.kind == .blobString
          ? Blob(Blob(payload: entry.payload).bytes, heap: heap).payload : entry.payload,
        inlineValue: isInline ? entry.inlineValue : Word(start: nil, count: 0),
        expires: entry.hasExpiry, heap: heap)
      if let expiry = entry.expiry { newEntry.setExpiry(expiry) }
      copy.table.pointee.insert(newEntry, hash: copy.table.pointee.hash(entry.key))
    }
    copy.isListpackInRedis = isListpackInRedis
    return copy
  }

  /// The heap usage of the table and its entries in bytes.
  var sizeBytes: Int {
    var size = Heap.chunkSize(of: MemoryLayout<EntryTable>.size)
    size += Heap.chunkSize(of: table.pointee.main.slotCount * 8)
    if let old = table.pointee.old { size += Heap.chunkSize(of: old.slotCount * 8) }
    for entry in table.pointee.entries {
      size += Heap.chunkSize(of: entry.sizeBytes)
      if entry.kind == .blobString {
        size += Heap.chunkSize(of: Blob(payload: entry.payload).allocatedSizeBytes)
      }
    }
    return size
  }
}

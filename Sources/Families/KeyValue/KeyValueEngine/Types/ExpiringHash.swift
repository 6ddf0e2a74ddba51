/// The value of a hash in which some fields have a TTL: a table of fields, and an ``ExpiryQueue``
/// of those that expire.
///
///     [ EntryTable │ ExpiryQueue │ index in the database's ExpiringHashQueue ]
///
/// The table comes first, so the payload can also be read as a ``TableValue``.
///
/// Invariants:
/// 1. The queue holds exactly the fields that have an expiry.
/// 2. Between commands the queue is not empty; see ``Database/fieldExpiryChanged(of:)``.
///
/// **Source:** Redis 7.4, t_hash.c. **Differs:** Redis keeps a small hash with TTLs in a listpack
/// (`listpackex`), and groups expiration times into buckets.
struct ExpiringHash {
  private struct Schedule {
    var queue = ExpiryQueue()
    var index = 0
  }

  private static let scheduleOffset = MemoryLayout<EntryTable>.stride
  private static let sizeBytes = scheduleOffset + MemoryLayout<Schedule>.size

  let fields: TableValue

  private var schedule: UnsafeMutablePointer<Schedule> {
    (UnsafeMutableRawPointer(fields.table) + Self.scheduleOffset)
      .assumingMemoryBound(to: Schedule.self)
  }

  init(payload: UInt64) { fields = TableValue(payload: payload) }

  /// Takes ownership of a table in which no field has an expiry.
  init(taking table: TableValue, heap: Heap) {
    let memory = heap.allocate(Self.sizeBytes)
    memory.initializeMemory(as: EntryTable.self, to: table.table.move())
    (memory + Self.scheduleOffset).initializeMemory(as: Schedule.self, to: Schedule())
    heap.free(table.table, size: MemoryLayout<EntryTable>.size)
    self.init(payload: UInt64(UInt(bitPattern: memory)))
  }

  /// Takes ownership of a table that was copied or decoded with its expiration times.
  init(scheduling table: TableValue, heap: Heap) {
    self.init(taking: table, heap: heap)
    for field in fields.table.pointee.entries where field.hasExpiry { queue.insert(field) }
  }

  /// Frees everything but the table, which it returns.
  func releaseTable(_ heap: Heap) -> TableValue {
    let memory = heap.allocate(MemoryLayout<EntryTable>.size)
    memory.initializeMemory(as: EntryTable.self, to: fields.table.move())
    schedule.deinitialize(count: 1)
    heap.free(fields.table, size: Self.sizeBytes)
    return TableValue(payload: UInt64(UInt(bitPattern: memory)))
  }

  var queue: ExpiryQueue {
    get { schedule.pointee.queue }
    nonmutating _modify { yield &schedule.pointee.queue }
  }

  /// The hash's position in the database's ``ExpiringHashQueue``.
  var queueIndex: Int {
    get { schedule.pointee.index }
    nonmutating set { schedule.pointee.index = newValue }
  }

  /// When the next field expires.
  var nextExpiry: Int64 { queue.first?.expiry ?? .max }

  /// The memory used in addition to that of the ``TableValue``.
  var extraSizeBytes: Int {
    Heap.chunkSize(of: Self.sizeBytes) - Heap.chunkSize(of: MemoryLayout<EntryTable>.size)
      + queue.count * 8
  }
}

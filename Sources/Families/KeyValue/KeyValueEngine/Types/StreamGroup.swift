/// A consumer group: its last delivered ID, its consumers and its pending entries list (PEL).
///
///     group ──► pending:  1-1   1-2   1-3          the group's PEL, ordered by ID
///       │                  │     │     │
///       └─ consumers: ann ─┴─────┼─────┘ pending:  1-1  1-3
///                     bob ───────┘       pending:  1-2
///
/// Invariants:
/// 1. Each entry in the group's PEL is also in its owning consumer's PEL, and consumers have no
///    other entries.
/// 2. Consumers are sorted by name.
struct StreamGroup: Named {
  let name: Blob
  var lastID: StreamID
  /// The number of entries ever added up to ``lastID``, or nil if unknown.
  var entriesRead: Int64?
  var pending: PendingList
  var consumers = NameList<StreamConsumer>()

  static func make(
    name: Word, lastID: StreamID, entriesRead: Int64?, heap: Heap
  ) -> UnsafeMutablePointer<StreamGroup> {
    let group = heap.allocate(MemoryLayout<Self>.size).bindMemory(to: Self.self, capacity: 1)
    group.initialize(
      to: StreamGroup(
        name: Blob(name, heap: heap), lastID: lastID, entriesRead: entriesRead,
        pending: PendingList(heap: heap)))
    return group
  }

  /// Frees a group with its consumers and pending entries.
  static func free(_ group: UnsafeMutablePointer<StreamGroup>, _ heap: Heap) {
    group.pointee.pending.forEach { $1.free(heap) }
    group.pointee.pending.destroy()
    for index in 0..<group.pointee.consumers.count {
      StreamConsumer.free(group.pointee.consumers[index], heap)
    }
    group.pointee.consumers.destroy(heap)
    group.pointee.name.free(heap)
    heap.free(UnsafeMutableRawPointer(group), size: MemoryLayout<Self>.size)
  }

  var sizeBytes: Int {
    var size = Heap.chunkSize(of: MemoryLayout<Self>.size) + consumers.sizeBytes
    size += Heap.chunkSize(of: name.allocatedSizeBytes) + pending.sizeBytes
    size += pending.count * PendingEntry.sizeBytes
    for index in 0..<consumers.count { size += consumers[index].pointee.sizeBytes }
    return size
  }

  mutating func addConsumer(
    _ name: Word, now: Int64, heap: Heap
  ) -> UnsafeMutablePointer<StreamConsumer> {
    let consumer = StreamConsumer.make(name: name, now: now, heap: heap)
    consumers.insert(consumer, heap: heap)
    return consumer
  }

  /// Removes a consumer and its pending entries.
  mutating func removeConsumer(at index: Int, heap: Heap) {
    let consumer = consumers[index]
    consumer.pointee.pending.forEach { id, entry in
      pending.remove(id)
      entry.free(heap)
    }
    consumers.remove(at: index)
    StreamConsumer.free(consumer, heap)
  }

  /// Records a delivery to a consumer, reassigning the entry if it is already pending.
  mutating func deliver(
    _ id: StreamID, to consumer: UnsafeMutablePointer<StreamConsumer>, at now: Int64, heap: Heap
  ) {
    if let entry = pending.find(id) {
      assign(id, entry, to: consumer)
      entry.deliveryTime = now
      entry.deliveryCount = 1
      return
    }
    let entry = PendingEntry(
      deliveryTime: now, deliveryCount: 1, consumer: consumer, heap: heap)
    pending.insert(id, entry)
    consumer.pointee.pending.insert(id, entry)
  }

  /// Transfers a pending entry to another consumer.
  func assign(
    _ id: StreamID, _ entry: PendingEntry, to consumer: UnsafeMutablePointer<StreamConsumer>
  ) {
    guard entry.consumer != consumer else { return }
    entry.consumer.pointee.pending.remove(id)
    consumer.pointee.pending.insert(id, entry)
    entry.consumer = consumer
  }

  /// Removes an entry from the PEL.
  /// - Returns: whether the entry was pending.
  mutating func acknowledge(_ id: StreamID, heap: Heap) -> Bool {
    guard let entry = pending.remove(id) else { return false }
    entry.consumer.pointee.pending.remove(id)
    entry.free(heap)
    return true
  }
}

/// A consumer in a consumer group.
struct StreamConsumer: Named {
  let name: Blob
  /// The time of its last read attempt, in milliseconds since the Unix epoch.
  var seenTime: Int64
  /// The time at which it last read or claimed an entry; -1 if it never has.
  var activeTime: Int64 = -1
  var pending: PendingList

  static func make(name: Word, now: Int64, heap: Heap) -> UnsafeMutablePointer<StreamConsumer> {
    let consumer = heap.allocate(MemoryLayout<Self>.size).bindMemory(to: Self.self, capacity: 1)
    consumer.initialize(
      to: StreamConsumer(
        name: Blob(name, heap: heap), seenTime: now, pending: PendingList(heap: heap)))
    return consumer
  }

  /// Frees a consumer, but not its pending entries.
  static func free(_ consumer: UnsafeMutablePointer<StreamConsumer>, _ heap: Heap) {
    consumer.pointee.pending.destroy()
    consumer.pointee.name.free(heap)
    heap.free(UnsafeMutableRawPointer(consumer), size: MemoryLayout<Self>.size)
  }

  var sizeBytes: Int {
    Heap.chunkSize(of: MemoryLayout<Self>.size) + pending.sizeBytes
      + Heap.chunkSize(of: name.allocatedSizeBytes)
  }
}

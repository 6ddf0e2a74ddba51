/// Totals of the messages that exist only in memory. They decide whether a ``TransientState`` is
/// small enough to capture, without a scan of the queues.
///
/// Invariant: each method changes a total and the queue's own counter by the same amount.
struct MemoryUsage {
  /// The total size of queued transient messages, which a disk image does not include.
  private(set) var transientSizeBytes = 0
  /// The number of unacknowledged messages in all queues except streams.
  private(set) var unackedCount = 0

  /// The approximate per-message overhead in bytes.
  static let entrySizeBytes = 128

  /// Updates the transient byte counts after an in-memory-only message is added or removed.
  mutating func noteTransient(_ entry: QueuedMessage, in queue: Queue, isRemoved: Bool = false) {
    let size = (entry.sizeBytes + Self.entrySizeBytes) * (isRemoved ? -1 : 1)
    queue.transientSizeBytes += size
    transientSizeBytes += size
  }

  /// Resets a queue's transient byte count to that of `entries`, its remaining unacknowledged
  /// messages.
  mutating func resetTransientSize(_ entries: [QueuedMessage], in queue: Queue) {
    transientSizeBytes -= queue.transientSizeBytes
    queue.transientSizeBytes = 0
    for entry in entries where !queue.stores(entry.message) { noteTransient(entry, in: queue) }
  }

  mutating func countUnacked(_ entry: QueuedMessage, of queue: Queue) {
    if queue.stream == nil { unackedCount += 1 }
    queue.countUnacked(entry)
  }

  mutating func noteReleased(_ deliveries: [Delivery], of queue: Queue) {
    if queue.stream == nil { unackedCount -= deliveries.count }
    queue.noteReleased(deliveries)
  }
}

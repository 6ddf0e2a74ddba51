/// The messages requeued to a quorum queue, in requeue order.
struct ReturnedMessages {
  private(set) var entries = Deque<QueuedMessage>()
  private(set) var sizeBytes = 0

  var count: Int { entries.count }

  var first: QueuedMessage? { entries.first }

  var elements: [QueuedMessage] { entries.elements }

  func prefix(_ countMax: Int) -> [QueuedMessage] { entries.prefix(countMax) }

  mutating func append(_ entry: QueuedMessage) {
    entries.append(entry)
    sizeBytes += entry.sizeBytes
  }

  mutating func popFirst() -> QueuedMessage? {
    guard let entry = entries.popFirst() else { return nil }
    sizeBytes -= entry.sizeBytes
    return entry
  }

  mutating func removeAll() { self = ReturnedMessages() }
}

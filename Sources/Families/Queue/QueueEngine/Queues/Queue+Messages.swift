import EngineAPI
import Storage

/// Access to the ready messages, some of which may be paged out, and the limits on new ones.
extension Queue {
  /// The first ready message, without removing it.
  func firstReady(_ pages: PageStore) throws(EngineError) -> QueuedMessage? {
    if let entry = returned.first { return entry }
    for level in levels.indices.reversed() where !levels[level].isEmpty {
      return try withEngineError { () throws(StorageError) in try levels[level].first(pages) }
    }
    return nil
  }

  /// Dequeues the first ready message. It stays in the journal and the size accounting until it is
  /// discarded.
  func takeFirst(_ pages: PageStore) throws(EngineError) -> QueuedMessage? {
    if let entry = returned.popFirst() { return entry }
    for level in levels.indices.reversed() where !levels[level].isEmpty {
      return try withEngineError { () throws(StorageError) in
        try levels[level].popFirst(pages)
      }
    }
    return nil
  }

  /// A message's expiration time, from the smaller of its own TTL and the queue's.
  func expiry(of message: Message, at now: Int64) -> Int64 {
    let messageTTL = message.properties.fields.isEmpty ? nil : message.properties.expiration
    guard let lifetime = settings.messageLifetime else {
      return messageTTL.flatMap { Int64($0) }.map(now.later(by:)) ?? QueuedMessage.never
    }
    return now.later(by: min(lifetime, messageTTL.flatMap { Int64($0) } ?? lifetime))
  }

  /// Whether the queue's length limit rejects this message.
  func isFull(for message: Message, from publisher: Channel?, isDeadLetter: Bool) -> Bool {
    // A quorum queue rejects publishes per channel, so dead letters, which have no channel, are
    // accepted.
    if usesFifoRules { return blocks(publisher) && !isDeadLetter }
    if kind == .quorum { return isOverLimit }
    if let countMax = settings.countMax, readyCount >= countMax { return true }
    guard let sizeMax = settings.sizeBytesMax else { return false }
    return readySizeBytes + message.body.count > sizeMax
  }

  /// The first ready messages, without removing them.
  func ready(_ countMax: Int, _ pages: PageStore) throws(EngineError) -> [QueuedMessage] {
    if let log = stream {
      return try withEngineError { () throws(StorageError) in try log.prefix(countMax, pages) }
    }
    var found = returned.prefix(countMax)
    for level in levels.indices.reversed() where found.count < countMax {
      found += try withEngineError { () throws(StorageError) in
        try levels[level].prefix(countMax - found.count, pages)
      }
    }
    return found
  }

  /// A message as a consumer receives it. A stream adds its offset as a header, and a quorum queue
  /// the number of earlier deliveries.
  /// - Parameter isFetched: true for `basic.get`, which includes the count even if it is 0.
  func deliveredMessage(_ entry: QueuedMessage, isFetched: Bool = false) -> Message {
    let header: (name: String, value: Int64)
    switch kind {
    case .stream: header = ("x-stream-offset", Int64(clamping: entry.sequence))
    case .quorum where entry.deliveryCount > 0 || isFetched:
      header = ("x-delivery-count", Int64(entry.deliveryCount))
    default: return entry.message
    }
    let message = entry.message
    var properties = message.properties
    properties.headers.setAndSort(header.name, .integer(header.value, .int64))
    return Message(
      exchange: message.exchange, routingKey: message.routingKey, properties: properties,
      body: message.body)
  }
}

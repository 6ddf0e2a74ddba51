import EngineAPI
import Storage

/// All messages of a queue: the unacknowledged ones by channel and delivery tag, and then the ready
/// ones in delivery order. Reading them changes nothing.
///
///     channel A │ channel B │ returned │ priority 1: front, pages, back │ priority 0: …
///
/// Each of these sections is read in chunks, and a message is found by binary search. Only a
/// message that a redelivery has put out of sequence order needs a scan of its section.
final class QueueMessages {
  private struct Section {
    var chunkCount: Int
    /// Whether sequence numbers always increase, so that `locate` cannot miss a message.
    var isSorted: Bool
    /// Returns the chunk that should have a sequence number; -1 if it precedes all of them.
    var locate: (UInt64) throws(EngineError) -> Int
    var chunk: (Int) throws(EngineError) -> [ListedMessage]
  }

  private struct Position {
    var section: Int
    var chunk: Int
    var messages: [ListedMessage]
    var index: Int
  }

  private static let chunkSize = 64

  private let queue: Queue
  private var sections: [Section] = []

  init(_ queue: Queue, _ broker: Broker) {
    self.queue = queue
    let store = broker.wal.pages
    if let log = queue.stream {
      add(log.pages, in: store, from: log.firstOffset)
      add(log.tail)
      return
    }
    if queue.unackedCount > 0 {
      for channel in broker.connections.sorted.flatMap(\.sortedChannels) {
        let isClient = broker.connections.sessions.isRemote(channel.session)
        add(channel, isRemote: isClient || channel.connection.origin != nil)
      }
    }
    add(queue.returned.entries, isSorted: false)
    for level in queue.levels.reversed() where !level.isEmpty {
      add(level.front)
      add(level.pages.elements, in: store)
      add(level.back)
    }
  }

  // MARK: - Sections

  private func add(_ channel: Channel, isRemote: Bool) {
    let listed = { [queue] (delivery: Delivery?) -> ListedMessage? in
      guard let delivery, delivery.queue === queue else { return nil }
      return ListedMessage(
        entry: delivery.entry, holder: (channel, delivery.tag), isRemote: isRemote)
    }
    let uncommitted = channel.transaction?.dispositions.flatMap(\.deliveries) ?? []
    add(slotCount: uncommitted.count, isSorted: false) { listed(uncommitted[$0]) }
    add(slotCount: channel.unacked.span, isSorted: false) { listed(channel.unacked[slot: $0]) }
  }

  private func add(_ entries: Deque<QueuedMessage>, isSorted: Bool = true) {
    add(slotCount: entries.count, isSorted: isSorted) { slot in
      entries[slot].map { ListedMessage(entry: $0) }
    }
  }

  /// - Parameter message: returns nil for a slot that is empty or belongs to another queue.
  private func add(slotCount: Int, isSorted: Bool, _ message: @escaping (Int) -> ListedMessage?) {
    guard slotCount > 0 else { return }
    let size = Self.chunkSize
    let chunkCount = (slotCount + size - 1) / size
    let slots = { (chunk: Int) in chunk * size..<min(slotCount, (chunk + 1) * size) }
    let locate = { (sequence: UInt64) -> Int in
      let following = (0..<chunkCount).partitionPoint { chunk in
        (slots(chunk).lazy.compactMap(message).first?.entry.sequence ?? 0) <= sequence
      }
      return following - 1
    }
    sections.append(
      Section(
        chunkCount: chunkCount, isSorted: isSorted, locate: locate,
        chunk: { slots($0).compactMap(message) }))
  }

  /// - Parameter first: a stream's first page can have messages that retention has deleted.
  private func add(_ pages: [Page], in store: PageStore, from first: UInt64 = 0) {
    guard !pages.isEmpty else { return }
    var lastRead: (number: Int, messages: [ListedMessage])?
    let chunk = { (number: Int) throws(EngineError) -> [ListedMessage] in
      if let lastRead, lastRead.number == number { return lastRead.messages }
      let entries = try withEngineError { () throws(StorageError) in try store.read(pages[number]) }
      let messages = entries.filter { $0.sequence >= first }.map {
        ListedMessage(entry: $0, isPagedOut: true)
      }
      lastRead = (number, messages)
      return messages
    }
    let locate = { (sequence: UInt64) -> Int in
      // A page that cannot be read is chosen, so that reading its chunk reports the error.
      pages.partitionPoint { (store.firstSequence(of: $0) ?? 0) <= sequence } - 1
    }
    sections.append(Section(chunkCount: pages.count, isSorted: true, locate: locate, chunk: chunk))
  }

  // MARK: - Reading

  func message(_ sequence: UInt64) throws(EngineError) -> ListedMessage? {
    try position(of: sequence).map { $0.messages[$0.index] }
  }

  private func position(of sequence: UInt64) throws(EngineError) -> Position? {
    func search(_ section: Int, _ chunk: Int) throws(EngineError) -> Position? {
      let messages = chunk < 0 ? [] : try sections[section].chunk(chunk)
      return messages.firstIndex { $0.entry.sequence == sequence }.map {
        Position(section: section, chunk: chunk, messages: messages, index: $0)
      }
    }
    for (number, section) in sections.enumerated().reversed() {
      if let found = try search(number, try section.locate(sequence)) { return found }
    }
    for (number, section) in sections.enumerated() where !section.isSorted {
      for chunk in 0..<section.chunkCount {
        if let found = try search(number, chunk) { return found }
      }
    }
    return nil
  }

  func scan(from sequence: UInt64?, isBackward: Bool, _ visit: (ItemList.Row) -> Bool)
    throws(EngineError)
  {
    var start: Position?
    if let sequence { start = try position(of: sequence) }
    let step = isBackward ? -1 : 1
    var number = start?.section ?? (isBackward ? sections.count - 1 : 0)
    while sections.indices.contains(number) {
      let section = sections[number]
      var chunk = start?.chunk ?? (isBackward ? section.chunkCount - 1 : 0)
      while (0..<section.chunkCount).contains(chunk) {
        let messages = try section.chunk(chunk)
        var index = start?.index ?? (isBackward ? messages.count - 1 : 0)
        start = nil
        while messages.indices.contains(index) {
          guard visit(messages[index].row(in: queue)) else { return }
          index += step
        }
        chunk += step
      }
      number += step
    }
  }
}

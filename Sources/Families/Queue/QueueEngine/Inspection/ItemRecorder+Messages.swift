import EngineAPI

extension Queue {
  /// The name of this queue's messages in an ``ItemRecorder``.
  var collection: String {
    let suffix = host.name == VirtualHost.defaultName ? "" : " \(QuotedWord.text(of: host.name))"
    return "queue \(QuotedWord.text(of: name))\(suffix)"
  }
}

/// Reports the messages that commands touch. None of these functions reads the disk.
extension ItemRecorder {
  /// The fingerprint of a ready message. A delivery and a requeue each add 1 to it, and a recreated
  /// queue's messages have different ones.
  private func fingerprint(_ entry: QueuedMessage, in queue: Queue) -> UInt64 {
    queue.number << 40 &+ 2 * UInt64(entry.deliveryCount)
  }

  private func id(_ sequence: UInt64, in queue: Queue) -> ItemID {
    ItemID(queue.collection, "\(sequence)")
  }

  @inline(never)
  func noteArrival(of entry: QueuedMessage, in queue: Queue) {
    noteWrite(id(entry.sequence, in: queue), before: nil, after: fingerprint(entry, in: queue))
  }

  @inline(never)
  func noteAppend(at offset: UInt64, to stream: Queue) {
    noteWrite(id(offset, in: stream), before: nil, after: stream.number << 40)
  }

  /// Reports a delivery that awaits an acknowledgment. It does not change a stream's message.
  @inline(never)
  func noteDelivery(of entry: QueuedMessage, from queue: Queue) {
    guard queue.remote == nil, queue.kind != .stream else { return }
    let ready = fingerprint(entry, in: queue)
    noteWrite(id(entry.sequence, in: queue), before: ready, after: ready &+ 1)
  }

  /// - Parameter entry: the message after its delivery count was incremented.
  @inline(never)
  func noteRequeue(of entry: QueuedMessage, to queue: Queue) {
    let ready = fingerprint(entry, in: queue)
    noteWrite(id(entry.sequence, in: queue), before: ready &- 1, after: ready)
  }

  @inline(never)
  func noteRead(of entry: QueuedMessage, in queue: Queue) {
    if acceptsReads { noteRead(id(entry.sequence, in: queue)) }
  }

  @inline(never)
  func noteRemoval(of entry: QueuedMessage, from queue: Queue) {
    func cells() -> [String] {
      var cells = ListedMessage(entry: entry).row(in: queue).content.cells
      if queue.kind != .stream { (cells[1], cells[cells.count - 1]) = ("removed", "") }
      return cells
    }
    noteWrite(
      id(entry.sequence, in: queue), before: fingerprint(entry, in: queue), after: nil,
      removedCells: cells())
  }

  /// Reports the ready messages before they are removed. Paged-out ones are not reported.
  @inline(never)
  func notePurge(of queue: Queue) {
    if queue.levels.contains(where: { !$0.pages.isEmpty }) { noteUnrecordedWrites() }
    let lists = [queue.returned.entries] + queue.levels.reversed().flatMap { [$0.front, $0.back] }
    for entries in lists {
      for index in 0..<entries.count {
        guard acceptsWrites else { return noteUnrecordedWrites() }
        if let entry = entries[index] { noteRemoval(of: entry, from: queue) }
      }
    }
  }

  /// Reports all messages of a queue that is about to be deleted.
  @inline(never)
  func noteDeletion(of queue: Queue, _ connections: ConnectionRegistry) {
    guard queue.remote == nil else { return }
    if queue.kind == .stream { return noteTruncation(of: queue, before: .max) }
    notePurge(of: queue)
    // The owner of an exclusive queue is no longer registered while it closes.
    let owned = queue.owner?.sortedChannels.flatMap(\.unacked.all) ?? []
    for delivery in connections.deliveries(of: queue) + owned where delivery.queue === queue {
      noteRemoval(of: delivery.entry, from: queue)
    }
  }

  /// Reports a stream's oldest messages before they are removed. Paged-out ones have no body.
  @inline(never)
  func noteTruncation(of stream: Queue, before end: UInt64) {
    guard let log = stream.stream else { return }
    let firstInMemory = log.tail.first?.sequence ?? log.nextOffset
    for offset in log.firstOffset..<max(log.firstOffset, min(end, log.nextOffset)) {
      guard acceptsWrites else { return noteUnrecordedWrites() }
      let entry = offset < firstInMemory ? nil : log.tail[Int(offset - firstInMemory)]
      noteWrite(
        id(offset, in: stream), before: stream.number << 40, after: nil,
        removedCells: ["\(offset)", entry?.message.excerpt ?? "(deleted)"])
    }
  }
}

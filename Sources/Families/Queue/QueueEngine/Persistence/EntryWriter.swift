import EngineAPI

/// Encodes journal records and checkpoint bodies.
///
/// A record is a list of entries, each a kind byte followed by its fields:
///
/// | kind | meaning | fields |
/// | --- | --- | --- |
/// | 1 | a message, referred to by later entries | exchange, routing key, other keys, properties, body |
/// | 2 | message enqueued | queue, level, sequence, expiry, deliveries |
/// | 3 | message removed | queue, level, sequence |
/// | 4 | message delivered | queue, level, sequence |
/// | 5 | queue purged, except for the listed messages | queue, list of level and sequence |
/// | 6, 7 | definition added, or removed | its kind, JSON as in `definitions.json` |
/// | 8 | message delayed by an exchange | number, time, virtual host, exchange |
/// | 9 | delayed message released | number |
/// | 10 | a page of a queue (in checkpoints) | queue, level, see ``PageStore`` |
/// | 11 | sequence counter (in checkpoints) | queue, last sequence |
/// | 12 | message appended to a stream | queue, time |
/// | 13, 14 | a stream started a segment, or deleted its oldest one | queue |
/// | 15 | a whole stream (in checkpoints) | queue, see ``StreamLog/encode(to:)`` |
struct EntryWriter {
  /// The entry type tag.
  enum Kind: UInt8 {
    case message = 1
    case enqueue, remove, deliver, purge, define, drop, delay, release, page, counter
    case append, startSegment, removeSegment, stream
  }

  private(set) var bytes: [UInt8] = []
  private var lastMessage: Message?

  /// Begins a new record.
  mutating func removeAll() {
    bytes.removeAll(keepingCapacity: true)
    lastMessage = nil
  }

  /// Returns and clears the bytes written so far, without ending the record.
  mutating func take() -> [UInt8] {
    defer { bytes.removeAll(keepingCapacity: true) }
    return bytes
  }

  private mutating func begin(_ kind: Kind, _ queue: Queue, _ level: Int, _ sequence: UInt64) {
    bytes.append(kind.rawValue)
    bytes.append(number: queue.number)
    bytes.append(UInt8(truncatingIfNeeded: level))
    bytes.append(number: sequence)
  }

  private mutating func writeMessageIfNeeded(_ message: Message) {
    guard message !== lastMessage else { return }
    bytes.append(Kind.message.rawValue)
    bytes.append(message: message)
    lastMessage = message
  }

  mutating func enqueue(_ entry: QueuedMessage, level: Int, in queue: Queue) {
    writeMessageIfNeeded(entry.message)
    begin(.enqueue, queue, level, entry.sequence)
    bytes.append(number: entry.expiry)
    bytes.append(number: entry.deliveryCount)
  }

  mutating func remove(_ entry: QueuedMessage, level: Int, from queue: Queue) {
    begin(.remove, queue, level, entry.sequence)
  }

  mutating func deliver(_ entry: QueuedMessage, level: Int, from queue: Queue) {
    begin(.deliver, queue, level, entry.sequence)
  }

  mutating func purge(_ queue: Queue, keeping kept: [QueuedMessage]) {
    bytes.append(Kind.purge.rawValue)
    bytes.append(number: queue.number)
    bytes.append(list: kept) { bytes, entry in
      bytes.append(UInt8(truncatingIfNeeded: queue.level(of: entry.message)))
      bytes.append(number: entry.sequence)
    }
  }

  mutating func define(_ definition: Definition) {
    bytes.append(Kind.define.rawValue)
    bytes.append(definition: definition)
  }

  mutating func drop(_ definition: Definition) {
    bytes.append(Kind.drop.rawValue)
    bytes.append(definition: definition)
  }

  mutating func delay(_ delayed: DelayedMessage, number: UInt64) {
    writeMessageIfNeeded(delayed.message)
    bytes.append(Kind.delay.rawValue)
    bytes.append(number: number)
    bytes.append(number: delayed.due)
    bytes.append(text: delayed.host)
    bytes.append(text: delayed.exchange)
  }

  mutating func release(delayed number: UInt64) {
    bytes.append(Kind.release.rawValue)
    bytes.append(number: number)
  }

  /// Logs a queue's last sequence number, so that none is reused after recovery.
  mutating func counter(_ queue: Queue, lastSequence: UInt64) {
    begin(.counter, queue, 0, lastSequence)
  }

  mutating func page(_ page: Page, level: Int, of queue: Queue) {
    begin(.page, queue, level, page.file)
    bytes.append(extentOf: page)
  }

  /// Starts an entry about a stream.
  mutating func change(_ kind: Kind, of queue: Queue) {
    bytes.append(kind.rawValue)
    bytes.append(number: queue.number)
  }

  mutating func append(_ message: Message, at now: Int64, to queue: Queue) {
    writeMessageIfNeeded(message)
    change(.append, of: queue)
    bytes.append(number: now)
  }

  mutating func stream(_ log: StreamLog, of queue: Queue) {
    change(.stream, of: queue)
    log.encode(to: &bytes)
  }
}

extension [UInt8] {
  /// Encodes a page without its file number. Only the messages that survive a restart are counted.
  mutating func append(extentOf page: Page) {
    for number in [page.offset, page.sizeBytes, page.persistentCount, page.persistentSizeBytes] {
      append(number: number)
    }
    append(flag: page.isFiltered || page.persistentCount < page.count)
  }

  mutating func append(message: Message) {
    append(text: message.exchange)
    append(text: message.routingKey)
    append(list: message.additionalKeys) { $0.append(text: $1) }
    append(table: message.properties.fields)
    append(sized: message.body)
  }

  mutating func append(definition: Definition) {
    append(definition.kind.rawValue)
    append(text: definition.json.serialized())
  }
}

extension RecordReader {
  mutating func page(in file: UInt64) throws(RecordError) -> Page {
    let offset: Int = try number()
    let size: Int = try number()
    let count: Int = try number()
    let bodySize: Int = try number()
    return Page(
      file: file, offset: offset, sizeBytes: size, count: count, bodySizeBytes: bodySize,
      persistentCount: count, persistentSizeBytes: bodySize, isFiltered: try flag())
  }

  mutating func message() throws(RecordError) -> Message {
    Message(
      exchange: try text(), routingKey: try text(),
      additionalKeys: try list { (reader) throws(RecordError) in try reader.text() },
      properties: MessageProperties(try table()), body: try array())
  }

  mutating func definition() throws(RecordError) -> Definition {
    guard let kind = Definition.Kind(rawValue: try byte()) else {
      throw makeError("a definition of an unknown kind")
    }
    let text = try text()
    do throws(JSON.SyntaxError) { return Definition(kind, try JSON(parsing: text)) } catch {
      throw makeError("a definition that is no JSON")
    }
  }
}

import Core
import Storage

/// Does again what ``EntryWriter`` wrote down.
struct EntryReader {
  private let broker: Broker
  private var lastMessage: Message?

  init(_ broker: Broker) { self.broker = broker }

  /// - Returns: what can't be read, and where; nil if all could.
  /// - Throws: where a page can't be read.
  mutating func apply(_ payload: [UInt8]) throws(StorageError) -> RecordFault? {
    var offset = 0
    while offset < payload.count {
      let result = payload.withUnsafeBytes { bytes in
        step(UnsafeRawBufferPointer(rebasing: bytes[offset...]))
      }
      switch result {
      case .read(let size): offset += size
      case .unreadable(let fault):
        return RecordFault(offset: offset + fault.offset, reason: fault.reason)
      case .refused(let error): throw error
      }
    }
    return nil
  }

  private enum Result {
    case read(sizeBytes: Int)
    case unreadable(RecordFault)
    case refused(StorageError)
  }

  private mutating func step(_ bytes: UnsafeRawBufferPointer) -> Result {
    var reader = RecordReader(bytes)
    do throws(RecordFault) {
      guard let kind = EntryWriter.Kind(rawValue: try reader.byte()) else {
        throw reader.fault("an entry of an unknown kind")
      }
      let change = try change(kind, &reader)
      do throws(StorageError) { try change() } catch { return .refused(error) }
      return .read(sizeBytes: reader.offset)
    } catch { return .unreadable(error) }
  }

  private typealias Change = () throws(StorageError) -> Void

  private mutating func change(_ kind: EntryWriter.Kind, _ reader: inout RecordReader)
    throws(RecordFault) -> Change
  {
    let broker = broker
    switch kind {
    case .message:
      lastMessage = try reader.message()
      return {}
    case .define, .drop:
      let definition = try reader.definition()
      do throws(EngineError) {
        try kind == .define ? broker.add(definition) : broker.drop(definition)
      } catch { throw reader.fault(error.message) }
      return {}
    case .purge: return try purge(&reader)
    case .delay:
      guard let message = lastMessage else { throw reader.fault("no message stands before this") }
      let number: UInt64 = try reader.number()
      let due: Int64 = try reader.number()
      let host = try reader.text()
      broker.add(
        DelayedMessage(message: message, exchange: try reader.text(), host: host, due: due),
        number: number)
      return {}
    case .release:
      broker.delayed[try reader.number()] = nil
      return {}
    case .place, .remove, .handOut, .page, .counter: return try queueChange(kind, &reader)
    }
  }

  private func queueChange(_ kind: EntryWriter.Kind, _ reader: inout RecordReader)
    throws(RecordFault) -> Change
  {
    let number: UInt64 = try reader.number()
    let level = Int(try reader.byte())
    let sequence: UInt64 = try reader.number()
    let pages = broker.journal.pages
    let found = broker.queuesByNumber[number]
    if kind == .page {
      let page = try page(file: sequence, &reader)
      pages.adopt(page)
      return { () throws(StorageError) in
        guard let found, found.levels.indices.contains(level) else { return }
        try found.levels[level].append(page, found.limits, pages)
      }
    }
    var entry: QueuedMessage?
    if kind == .place {
      guard let message = lastMessage else { throw reader.fault("no message stands before this") }
      let expiry: Int64 = try reader.number()
      entry = QueuedMessage(
        message: message, sequence: sequence, expiry: expiry, deliveryCount: try reader.number())
    }
    guard let queue = found, queue.levels.indices.contains(level) else {
      throw reader.fault("a message of a queue that is not there")
    }
    queue.skipSequences(to: sequence)
    return { () throws(StorageError) in
      switch kind {
      case .remove: _ = try queue.levels[level].remove(sequence, pages)
      case .handOut: try queue.levels[level].noteDelivery(of: sequence, pages)
      default:
        guard let entry else { return }
        queue.levels[level].append(entry)
        if queue.levels[level].isLong(queue.limits) {
          try queue.levels[level].writePages(queue.limits, to: pages)
        }
      }
    }
  }

  private func page(file: UInt64, _ reader: inout RecordReader) throws(RecordFault) -> Page {
    let offset: Int = try reader.number()
    let size: Int = try reader.number()
    let count: Int = try reader.number()
    let bodySize: Int = try reader.number()
    return Page(
      file: file, offset: offset, sizeBytes: size, count: count, bodySizeBytes: bodySize,
      persistentCount: count, persistentSizeBytes: bodySize, isFiltered: try reader.flag())
  }

  private func purge(_ reader: inout RecordReader) throws(RecordFault) -> Change {
    let queue = broker.queuesByNumber[try reader.number()]
    let kept = try reader.list { (reader) throws(RecordFault) in
      (level: Int(try reader.byte()), sequence: try reader.number(UInt64.self))
    }
    let pages = broker.journal.pages
    return { () throws(StorageError) in
      guard let queue else { return }
      var left: [(level: Int, entry: QueuedMessage)] = []
      for (level, sequence) in kept where queue.levels.indices.contains(level) {
        if let entry = try queue.levels[level].remove(sequence, pages) {
          left.append((level, entry))
        }
      }
      for level in queue.levels.indices { queue.levels[level].removeAll(pages) }
      for (level, entry) in left { queue.levels[level].append(entry) }
    }
  }
}

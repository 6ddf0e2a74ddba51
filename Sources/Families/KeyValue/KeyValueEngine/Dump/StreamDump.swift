/// Reads and writes a stream in Redis's DUMP format.
///
/// | | |
/// | --- | --- |
/// | nodes: count, then each | ID of the master entry (16 bytes), listpack |
/// | length, last ID, first ID, highest deleted ID, entries added | lengths |
/// | groups: count, then each | name, last ID, entries read |
/// | … pending: count, then each | ID (16 bytes), delivery time (8), delivery count |
/// | … consumers: count, then each | name, seen time (8), count of its entries, their IDs |
///
/// A listpack holds the master entry (entry count, deleted count, fields, 0) and then each entry:
/// flags, the ID as a delta from the master ID, the fields unless they equal the master's, the
/// values, and the entry's element count.
///
/// Loupe writes type 19, or 21 if a consumer's active time differs from its seen time. It reads:
///
/// | type | since Redis | adds |
/// | --- | --- | --- |
/// | 15 | 5.0 | |
/// | 19 | 7.0 | first ID, highest deleted ID, entries added and read |
/// | 21 | 7.2 | after each consumer's seen time, its active time (8) |
/// | 26 | 8.6 | after the groups, the state of idempotent producers, which is dropped |
/// | 27 | 8.8 | after a group's consumers, the IDs that XNACK released |
///
/// **Source:** Redis, t_stream.c and rdb.c, the comments on the format.
enum StreamDump {
  private static let isDeleted = 1
  private static let hasMasterFields = 2

  static let types: [UInt8] = [15, 19, 21, 26, 27]

  /// A decoded stream: the commands that create it, and the state that no command can set.
  struct Contents {
    var commands: [[[UInt8]]] = []
    fileprivate var type: UInt8
    fileprivate var consumers: [ConsumerTimes] = []
    fileprivate var maxDeletedID = StreamID.zero

    /// Completes the stream that ``commands`` have created.
    func complete(_ stream: UnsafeMutablePointer<Stream>) {
      for times in consumers {
        let group = withWord(times.group) { stream.pointee.groups.find($0) }
        let consumer = withWord(times.name) { group?.pointee.consumers.find($0) }
        consumer?.pointee.seenTime = times.seen
        consumer?.pointee.activeTime = times.active
      }
      stream.pointee.maxDeletedID = maxDeletedID
      guard type < 19 else { return }
      // These payloads have no counters, so Redis estimates them.
      for index in 0..<stream.pointee.groups.count {
        let group = stream.pointee.groups[index]
        group.pointee.entriesRead = stream.pointee.entryCount(upTo: group.pointee.lastID)
      }
    }
  }

  fileprivate struct ConsumerTimes {
    var group: [UInt8]
    var name: [UInt8]
    var seen: Int64
    var active: Int64
  }

  /// - Returns: the oldest format version that has the payload's type.
  static func append(_ stream: Stream, to output: inout [UInt8]) -> UInt16 {
    let hasActiveTimes = stream.consumers.contains { $0.pointee.activeTime != $0.pointee.seenTime }
    output.append(hasActiveTimes ? 21 : 19)
    DumpWriter.append(length: stream.nodes.count, to: &output)
    for index in 0..<stream.nodes.count {
      let node = stream.node(index)
      DumpWriter.append(length: 16, to: &output)
      append(node.firstID, to: &output)
      packed(node).withUnsafeBytes { DumpWriter.append(string: $0, to: &output) }
    }
    DumpWriter.append(length: stream.length, to: &output)
    for id in [stream.lastID, stream.firstID, stream.maxDeletedID] {
      DumpWriter.append(length: Int(truncatingIfNeeded: id.milliseconds), to: &output)
      DumpWriter.append(length: Int(truncatingIfNeeded: id.sequence), to: &output)
    }
    DumpWriter.append(length: Int(stream.entriesAdded), to: &output)
    DumpWriter.append(length: stream.groups.count, to: &output)
    for index in 0..<stream.groups.count {
      append(stream.groups[index].pointee, hasActiveTimes: hasActiveTimes, to: &output)
    }
    return hasActiveTimes ? 11 : DumpWriter.version
  }

  private static func append(_ id: StreamID, to output: inout [UInt8]) {
    withUnsafeBytes(of: id.milliseconds.bigEndian) { output.append(contentsOf: $0) }
    withUnsafeBytes(of: id.sequence.bigEndian) { output.append(contentsOf: $0) }
  }

  /// Encodes a node as a listpack, omitting its deleted entries.
  private static func packed(_ node: StreamNode) -> [UInt8] {
    var pack = RedisListpack()
    let elements = node.offsets.map(node.element).filter { !$0.isDeleted }
    pack.append(Int64(elements.count))
    pack.append(0)
    // The master entry has no fields, so each entry lists its own.
    pack.append(0)
    pack.append(0)
    for element in elements {
      pack.append(0)
      pack.append(
        Int64(truncatingIfNeeded: element.id.milliseconds &- node.firstID.milliseconds))
      pack.append(Int64(truncatingIfNeeded: element.id.sequence &- node.firstID.sequence))
      pack.append(Int64(element.pairCount))
      element.forEachPair { field, value in
        pack.append(field)
        pack.append(value)
      }
      pack.append(Int64(element.pairCount * 2 + 4))
    }
    return pack.encoded
  }

  private static func append(_ group: StreamGroup, hasActiveTimes: Bool, to output: inout [UInt8]) {
    DumpWriter.append(string: group.name.bytes, to: &output)
    DumpWriter.append(length: Int(truncatingIfNeeded: group.lastID.milliseconds), to: &output)
    DumpWriter.append(length: Int(truncatingIfNeeded: group.lastID.sequence), to: &output)
    DumpWriter.append(length: Int(group.entriesRead ?? -1), to: &output)
    DumpWriter.append(length: group.pending.count, to: &output)
    group.pending.forEach { id, entry in
      append(id, to: &output)
      DumpWriter.append(littleEndian: entry.deliveryTime, to: &output)
      DumpWriter.append(length: Int(entry.deliveryCount), to: &output)
    }
    DumpWriter.append(length: group.consumers.count, to: &output)
    for index in 0..<group.consumers.count {
      let consumer = group.consumers[index].pointee
      DumpWriter.append(string: consumer.name.bytes, to: &output)
      DumpWriter.append(littleEndian: consumer.seenTime, to: &output)
      if hasActiveTimes { DumpWriter.append(littleEndian: consumer.activeTime, to: &output) }
      DumpWriter.append(length: consumer.pending.count, to: &output)
      consumer.pending.forEach { id, _ in append(id, to: &output) }
    }
  }

  // MARK: - Reading

  static func contents(_ reader: inout DumpReader, key: [UInt8], type: UInt8) -> Contents? {
    guard let nodeCount = reader.count() else { return nil }
    var entries: [Entry] = []
    for _ in 0..<nodeCount {
      guard let master = reader.string(), master.count == 16, let pack = reader.string(),
        let elements = RedisListpack.elements(of: pack),
        let own = Self.entries(elements, master: id(master))
      else { return nil }
      entries += own
    }
    guard reader.length() != nil, let lastID = reader.id() else { return nil }
    var contents = Contents(type: type)
    var end = words("XSETID", key, lastID.bytes)
    if type >= 19 {
      guard reader.id() != nil, let deletedID = reader.id(), let added = reader.length() else {
        return nil
      }
      end += words("ENTRIESADDED", String(added), "MAXDELETEDID", min(deletedID, lastID).bytes)
      contents.maxDeletedID = deletedID
    }
    var pendingIDs: Set<StreamID> = []
    guard let groups = groups(&reader, key: key, &contents, &pendingIDs),
      type < 26 || skipProducers(&reader), reader.isAtEnd
    else { return nil }
    // A deleted entry can still be pending, but XCLAIM needs it to exist, so add placeholder
    // entries.
    let deleted = pendingIDs.subtracting(entries.map(\.id)).sorted()
    let (firstID, length) = (entries.first?.id ?? lastID, entries.count)
    if !deleted.isEmpty {
      entries += deleted.map { Entry(id: $0, pairs: words("x", "y")) }
      entries.sort { $0.id < $1.id }
    }
    var commands = entries.map { [Array("XADD".utf8), key, $0.id.bytes] + $0.pairs }
    if commands.isEmpty { commands = empty(key, lastID) }
    // XSETID checks its arguments against the entries, so the placeholders must be gone first.
    if lastID > .zero, deleted.isEmpty { commands.append(end) }
    commands += groups
    if type < 19 { end += words("ENTRIESADDED", String(length)) }
    // Unlike XDEL, a trim leaves the highest deleted ID alone.
    let inner = deleted.filter { $0 > firstID }
    if !inner.isEmpty { commands.append(words("XDEL", key) + inner.map(\.bytes)) }
    if !deleted.isEmpty { commands += [words("XTRIM", key, "MAXLEN", String(length)), end] }
    contents.commands = commands
    return contents
  }

  /// The commands that create an empty stream. Like Redis, they add an entry and trim it at once.
  private static func empty(_ key: [UInt8], _ lastID: StreamID) -> [[[UInt8]]] {
    guard lastID == .zero else {
      return [words("XADD", key, "MAXLEN", "0", lastID.bytes, "x", "y")]
    }
    return [
      words("XGROUP", "CREATE", key, "none", "0", "MKSTREAM"),
      words("XGROUP", "DESTROY", key, "none"),
    ]
  }

  private struct Entry {
    var id: StreamID
    var pairs: [[UInt8]]
  }

  private static func id(_ bytes: [UInt8]) -> StreamID {
    bytes.withUnsafeBytes { bytes in
      StreamID(
        milliseconds: UInt64(bigEndian: bytes.loadUnaligned(as: UInt64.self)),
        sequence: UInt64(bigEndian: bytes.loadUnaligned(fromByteOffset: 8, as: UInt64.self)))
    }
  }

  /// Decodes the entries of a node, skipping deleted ones.
  private static func entries(_ elements: [[UInt8]], master: StreamID) -> [Entry]? {
    var cursor = 0
    func number() -> Int? {
      guard cursor < elements.count else { return nil }
      defer { cursor += 1 }
      return withWord(elements[cursor]) { $0.integer }.map { Int($0) }
    }
    guard number() != nil, number() != nil, let fieldCount = number(), fieldCount >= 0,
      fieldCount <= elements.count - cursor
    else { return nil }
    let fields = Array(elements[cursor..<cursor + fieldCount])
    cursor += fieldCount + 1
    var entries: [Entry] = []
    while cursor < elements.count {
      guard let flags = number(), let milliseconds = number(), let sequence = number() else {
        return nil
      }
      var pairs: [[UInt8]] = []
      if flags & hasMasterFields != 0 {
        guard fieldCount <= elements.count - cursor else { return nil }
        for (field, value) in zip(fields, elements[cursor...]) { pairs += [field, value] }
        cursor += fieldCount
      } else {
        guard let count = number(), count >= 0, count <= (elements.count - cursor) / 2 else {
          return nil
        }
        pairs = Array(elements[cursor..<cursor + count * 2])
        cursor += count * 2
      }
      cursor += 1
      guard flags & isDeleted == 0 else { continue }
      entries.append(
        Entry(
          id: StreamID(
            milliseconds: master.milliseconds &+ UInt64(bitPattern: Int64(milliseconds)),
            sequence: master.sequence &+ UInt64(bitPattern: Int64(sequence))), pairs: pairs))
    }
    return entries
  }

  /// - Parameters:
  ///   - contents: receives the consumers' times.
  ///   - pendingIDs: receives the IDs of all pending entries.
  private static func groups(
    _ reader: inout DumpReader, key: [UInt8], _ contents: inout Contents,
    _ pendingIDs: inout Set<StreamID>
  ) -> [[[UInt8]]]? {
    let type = contents.type
    var commands: [[[UInt8]]] = []
    guard let count = reader.count() else { return nil }
    for _ in 0..<count {
      guard let name = reader.string(), let lastID = reader.id() else { return nil }
      var create = words("XGROUP", "CREATE", key, name, lastID.bytes)
      if type >= 19 {
        guard let read = reader.length() else { return nil }
        create += words("ENTRIESREAD", String(Int64(bitPattern: read)))
      }
      commands.append(create)
      guard let pending = pendingEntries(&reader), let consumerCount = reader.count() else {
        return nil
      }
      func claim(by consumer: [UInt8], _ reader: inout DumpReader) -> Bool {
        guard let count = reader.count() else { return false }
        for _ in 0..<count {
          guard let bytes = reader.take(16)?.copied, let entry = pending[bytes] else {
            return false
          }
          pendingIDs.insert(id(bytes))
          commands.append(
            words(
              "XCLAIM", key, name, consumer, "0", id(bytes).bytes, "TIME", String(entry.time),
              "RETRYCOUNT", String(entry.count), "FORCE", "JUSTID"))
        }
        return true
      }
      for _ in 0..<consumerCount {
        guard let consumer = reader.string(), let seen = reader.number(Int64.self),
          let active = type >= 21 ? reader.number(Int64.self) : seen, seen >= 0, active >= -1
        else { return nil }
        contents.consumers.append(.init(group: name, name: consumer, seen: seen, active: active))
        commands.append(words("XGROUP", "CREATECONSUMER", key, name, consumer))
        guard claim(by: consumer, &reader) else { return nil }
      }
      // In Loupe a pending entry needs an owner. Redis also lists released entries under the empty
      // name.
      guard type < 27 || claim(by: [], &reader) else { return nil }
    }
    return commands
  }

  /// Skips two settings, each producer's recent IDs, and two counters.
  private static func skipProducers(_ reader: inout DumpReader) -> Bool {
    guard reader.length() != nil, reader.length() != nil, let producerCount = reader.count() else {
      return false
    }
    for _ in 0..<producerCount {
      guard reader.string() != nil, let count = reader.count(),
        (0..<count).allSatisfy({ _ in reader.string() != nil && reader.id() != nil })
      else { return false }
    }
    return reader.length() != nil && reader.length() != nil
  }

  private static func pendingEntries(
    _ reader: inout DumpReader
  ) -> [[UInt8]: (time: Int64, count: UInt64)]? {
    guard let count = reader.count() else { return nil }
    var entries: [[UInt8]: (time: Int64, count: UInt64)] = [:]
    for _ in 0..<count {
      guard let id = reader.take(16)?.copied, let time = reader.number(Int64.self),
        let deliveryCount = reader.length()
      else { return nil }
      entries[id] = (time, deliveryCount)
    }
    return entries
  }

  /// Builds a command's words from strings and byte arrays.
  private static func words(_ parts: any CommandPart...) -> [[UInt8]] { parts.map(\.commandBytes) }
}

/// A value that can be used as a word of a command.
protocol CommandPart {
  var commandBytes: [UInt8] { get }
}

extension String: CommandPart {
  var commandBytes: [UInt8] { Array(utf8) }
}

extension [UInt8]: CommandPart {
  var commandBytes: [UInt8] { self }
}

extension DumpReader {
  fileprivate mutating func id() -> StreamID? {
    guard let milliseconds = length(), let sequence = length() else { return nil }
    return StreamID(milliseconds: milliseconds, sequence: sequence)
  }
}

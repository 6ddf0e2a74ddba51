/// Reads and writes values in Redis's DUMP format, so that a real server can restore them.
///
/// The first byte is the RDB type. Loupe writes the simplest encoding of each data type; the
/// restoring server converts it according to its own settings.
///
/// | byte | type | payload |
/// | --- | --- | --- |
/// | 0 | string | the string |
/// | 1, 2 | list, set | count, elements |
/// | 4 | hash | count, alternating fields and values |
/// | 5 | sorted set | count, members, each with its score (8 bytes) |
/// | 19, 21 | stream | see ``StreamDump`` |
/// | 24 | hash with field TTLs | see ``HashExpiryDump`` |
enum ValueDump {
  static func payload(of entry: Entry) -> [UInt8] {
    var output: [UInt8] = []
    var version = entry.kind == .expiringHash ? HashExpiryDump.version : DumpWriter.version
    switch entry.kind {
    case .none, .score, .inlineString, .integerString, .blobString:
      output.append(0)
      entry.withString { string in
        if string.count <= 11, let number = string.integer, append(number, to: &output) { return }
        DumpWriter.append(string: string, to: &output)
      }
    case .quickList: append(1, QuickList(payload: entry.payload).count, entry, to: &output)
    case .integerSet: append(2, IntegerSet(payload: entry.payload).count, entry, to: &output)
    case .tableSet:
      append(2, TableValue(payload: entry.payload).table.pointee.count, entry, to: &output)
    case .packedHash:
      let pack = Listpack(payload: entry.payload)
      output.append(4)
      DumpWriter.append(length: pack.count / 2, to: &output)
      var offset = 0
      while offset < pack.endOffset {
        DumpWriter.append(string: pack.element(at: offset), to: &output)
        offset = pack.next(offset)
      }
    case .tableHash:
      let table = TableValue(payload: entry.payload).table
      output.append(4)
      DumpWriter.append(length: table.pointee.count, to: &output)
      for field in table.pointee.entries {
        DumpWriter.append(string: field.key, to: &output)
        DumpWriter.append(string: HashValue.value(field), to: &output)
      }
    case .expiringHash: HashExpiryDump.append(ExpiringHash(payload: entry.payload), to: &output)
    case .packedSortedSet, .treeSortedSet:
      output.append(5)
      DumpWriter.append(length: entry.sortedSetCount, to: &output)
      entry.forEachScored { member, score in
        DumpWriter.append(string: member, to: &output)
        DumpWriter.append(littleEndian: score.bitPattern, to: &output)
      }
    case .stream:
      version = StreamDump.append(Stream.at(payload: entry.payload).pointee, to: &output)
    }
    DumpWriter.appendFooter(&output, version: version)
    return output
  }

  private static func append(
    _ letter: UInt8, _ count: Int, _ entry: Entry, to output: inout [UInt8]
  ) {
    output.append(letter)
    DumpWriter.append(length: count, to: &output)
    entry.forEachElement { DumpWriter.append(string: $0, to: &output) }
  }

  /// Appends the integer encoding of a string. Returns false if the number needs more than 32 bits.
  private static func append(_ number: Int64, to output: inout [UInt8]) -> Bool {
    if let number = Int8(exactly: number) {
      output.append(0xC0)
      DumpWriter.append(littleEndian: number, to: &output)
    } else if let number = Int16(exactly: number) {
      output.append(0xC1)
      DumpWriter.append(littleEndian: number, to: &output)
    } else if let number = Int32(exactly: number) {
      output.append(0xC2)
      DumpWriter.append(littleEndian: number, to: &output)
    } else {
      return false
    }
    return true
  }

  // MARK: - Reading

  /// The commands that recreate the value at a key; nil if the payload is not in a known format.
  static func commands(_ body: Word, key: [UInt8]) -> [[[UInt8]]]? {
    var reader = DumpReader(body)
    guard let kind = reader.byte() else { return nil }
    let elements: (command: String, words: [[UInt8]])?
    switch kind {
    case 0: return reader.string().map { [[Array("SET".utf8), key, $0]] }
    case 1: elements = reader.strings(perItem: 1).map { ("RPUSH", $0) }
    case 2: elements = reader.strings(perItem: 1).map { ("SADD", $0) }
    case 4: elements = reader.strings(perItem: 2).map { ("HSET", $0) }
    case 3, 5: elements = reader.scored(isText: kind == 3).map { ("ZADD", $0) }
    case 10: elements = reader.string().flatMap(Ziplist.elements).map { ("RPUSH", $0) }
    case 11: elements = reader.string().flatMap(integers).map { ("SADD", $0) }
    case 12: elements = reader.string().flatMap(Ziplist.elements).map { ("ZADD", swapped($0)) }
    case 13: elements = reader.string().flatMap(Ziplist.elements).map { ("HSET", $0) }
    case 14, 18: elements = reader.listNodes(areListpacks: kind == 18).map { ("RPUSH", $0) }
    case _ where StreamDump.types.contains(kind):
      return StreamDump.contents(&reader, key: key, type: kind)?.commands
    case 16: elements = reader.string().flatMap(RedisListpack.elements).map { ("HSET", $0) }
    case 17:
      elements = reader.string().flatMap(RedisListpack.elements).map { ("ZADD", swapped($0)) }
    case 20: elements = reader.string().flatMap(RedisListpack.elements).map { ("SADD", $0) }
    case 24, 25: return HashExpiryDump.commands(&reader, key: key, isListpack: kind == 25)
    default: return nil
    }
    guard let elements, reader.isAtEnd, !elements.words.isEmpty,
      elements.words.count % 2 == 0 || !["HSET", "ZADD"].contains(elements.command)
    else { return nil }
    return batches(elements.command, key, elements.words)
  }

  /// The batch size of the generated commands, because a long command doubles the memory needed.
  private static let batchCountMax = 1000

  static func batches(
    _ command: String, _ key: [UInt8], _ words: [[UInt8]]
  ) -> [[[UInt8]]] {
    stride(from: 0, to: words.count, by: batchCountMax).map { start in
      [Array(command.utf8), key] + words[start..<min(start + batchCountMax, words.count)]
    }
  }

  /// Swaps each pair: scores precede members in commands but follow them in dumps.
  private static func swapped(_ words: [[UInt8]]) -> [[UInt8]] {
    guard words.count % 2 == 0 else { return [] }
    return stride(from: 0, to: words.count, by: 2).flatMap { [words[$0 + 1], words[$0]] }
  }

  /// Decodes an intset: the member size (4 bytes), the count (4 bytes), then the members.
  private static func integers(_ bytes: [UInt8]) -> [[UInt8]]? {
    bytes.withUnsafeBytes { bytes in
      var reader = DumpReader(bytes)
      guard let size = reader.number(UInt32.self), let count = reader.number(UInt32.self),
        [2, 4, 8].contains(size), bytes.count == 8 + Int(size) * Int(count)
      else { return nil }
      return (0..<count).compactMap { _ in
        let number: Int64? =
          switch size {
          case 2: reader.number(Int16.self).map(Int64.init)
          case 4: reader.number(Int32.self).map(Int64.init)
          default: reader.number(Int64.self)
          }
        return number.map { Array(String($0).utf8) }
      }
    }
  }
}

extension DumpReader {
  /// Reads a count followed by strings; nil if the input is truncated.
  mutating func strings(perItem: Int) -> [[UInt8]]? {
    guard let count = count() else { return nil }
    var strings: [[UInt8]] = []
    for _ in 0..<count * perItem {
      guard let string = string() else { return nil }
      strings.append(string)
    }
    return strings
  }

  /// Reads members and scores, and returns them in ZADD's argument order.
  /// - Parameter isText: whether scores are stored as text with a one-byte length.
  mutating func scored(isText: Bool) -> [[UInt8]]? {
    guard let count = count() else { return nil }
    var words: [[UInt8]] = []
    for _ in 0..<count {
      guard let member = string(), let score = isText ? textScore() : score() else { return nil }
      words += [score, member]
    }
    return words
  }

  private mutating func score() -> [UInt8]? {
    number(UInt64.self).map { Array(NumberText.text(Double(bitPattern: $0)).utf8) }
  }

  private mutating func textScore() -> [UInt8]? {
    switch byte() {
    case nil, 253: nil
    case 254: Array("inf".utf8)
    case 255: Array("-inf".utf8)
    case let size?: take(Int(size))?.copied
    }
  }

  /// Reads the elements of a quicklist. Each node is one large element or a pack of small ones.
  mutating func listNodes(areListpacks: Bool) -> [[UInt8]]? {
    guard let count = count() else { return nil }
    var elements: [[UInt8]] = []
    for _ in 0..<count {
      let isPlain = areListpacks ? length() == 1 : false
      guard let node = string() else { return nil }
      if isPlain {
        elements.append(node)
      } else {
        let found = areListpacks ? RedisListpack.elements(of: node) : Ziplist.elements(of: node)
        guard let found else { return nil }
        elements += found
      }
    }
    return elements
  }
}

import EngineAPI

/// `\view kv.encoding KEY`: how one value is stored in memory.
struct EncodingViewModel: ViewModel {
  /// The maximum number of bytes drawn.
  static let bytesShownMax = 64
  /// The maximum number of listpack elements drawn.
  static let listpackElementsShownMax = 16

  var key: String
  var type: String
  /// Redis's name for the encoding, as OBJECT ENCODING returns it.
  var encoding: String
  /// A description of the data structure that Loupe uses.
  var structure: String
  var elementCount: Int?
  var sizeBytes: Int
  var fields: [Field]
  /// The first elements of a small hash's or sorted set's listpack; empty for other encodings.
  var listpackFields: [Field]
  var databaseIndex: Int
  /// The encoding's maximum element count; nil if it has no limit.
  var elementCountMax: Int?
  /// The encoding's maximum element size; nil if it has no limit.
  var elementSizeBytesMax: Int?
  var bound: MemoryLimit

  struct Field: Equatable, Sendable {
    var offset: Int
    var bytes: [UInt8]
    var meaning: String
  }

  func figure() -> Figure {
    let page = { (fields: [Field]) in
      Figure.page(BytePage(fields.map { .init(at: $0.offset, $0.bytes, $0.meaning) }))
    }
    var parts = [.text(structure), page(fields)]
    if !listpackFields.isEmpty {
      parts += [.text("The listpack stores a length before and after each element:")]
      parts += [page(listpackFields)]
      let omittedCount = (elementCount ?? 0) - listpackFields.count / 2
      if omittedCount > 0 { parts.append(.text("… and \(counted(omittedCount, "more pair"))")) }
    }
    return .panel(
      Figure.Panel(
        title: "encoding", subject: "kv:\(key)",
        facts: [
          "\(type) as \(encoding)", elementCount.map { counted($0, "element") } ?? "",
          "\(sizeBytes) B",
        ].filter { !$0.isEmpty },
        body: .stack(parts), claim: claim))
  }
}

extension EncodingViewModel {
  init(_ entry: Entry, _ keyspace: Keyspace, databaseIndex: Int) {
    self.databaseIndex = databaseIndex
    bound = MemoryLimit(keyspace)
    key = QuotedBytes.plain(entry.key.copied)
    type = entry.typeName
    encoding = entry.encodingName
    sizeBytes = entry.usageBytes
    elementCount = entry.isString ? nil : entry.elementCount
    structure = Self.structure(of: entry)
    fields = Self.fields(of: entry)
    listpackFields = Self.listpackFields(of: entry)
    let settings = keyspace.settings.pointee
    switch entry.kind {
    case .integerSet:
      elementCountMax = settings.setIntegersMax
      elementSizeBytesMax = settings.setListpackValueMax
    case .tableSet:
      elementCountMax = settings.setListpackEntriesMax
      elementSizeBytesMax = settings.setListpackValueMax
    case .packedHash, .tableHash, .expiringHash:
      elementCountMax = settings.hashListpackEntriesMax
      elementSizeBytesMax = settings.hashListpackValueMax
    case .packedSortedSet, .treeSortedSet:
      elementCountMax = settings.sortedSetListpackEntriesMax
      elementSizeBytesMax = settings.sortedSetListpackValueMax
    default: break
    }
  }

  private static func structure(of entry: Entry) -> String {
    switch entry.kind {
    case .none, .score, .inlineString:
      "key and value in one allocation, after a 16-byte header"
    case .integerString: "the integer is stored directly in the 8-byte pointer field"
    case .blobString: "a separate allocation, with room to grow in place"
    case .quickList:
      "a chain of listpacks: each element has its length before and after its bytes"
    case .integerSet: "sorted integers of one width, found by binary search"
    case .tableSet: "a hash table of members (Redis uses a listpack if small)"
    case .packedHash: "one listpack of alternating fields and values, searched from the front"
    case .tableHash:
      "a hash table; a field and its value share one allocation if the value is short"
    case .expiringHash:
      "a hash table, and a heap of the fields that have a TTL (Redis uses listpackex if small)"
    case .packedSortedSet: "one listpack of alternating members and scores, sorted by score"
    case .treeSortedSet:
      "a hash table of members, and a B+tree ordered by score, with counts for ranks"
    case .stream: "listpack nodes indexed by ID, plus the consumer groups"
    }
  }

  private static func fields(of entry: Entry) -> [Field] {
    let header = Word(start: entry.base, count: 16)
    var fields = [
      payloadField(of: entry, bytes: Array(header[0..<8])),
      Field(offset: 8, bytes: Array(header[8..<12]), meaning: "key size \(entry.keySize)"),
      Field(offset: 12, bytes: [header[12]], meaning: "kind \(entry.encodingName)"),
      Field(
        offset: 13, bytes: Array(header[13..<16]), meaning: "access clock \(entry.accessClock)"),
    ]
    var offset = 16
    if let expiry = entry.expiry {
      fields.append(
        Field(
          offset: 16, bytes: Array(Word(start: entry.base + 16, count: 8)),
          meaning: "expires at \(expiry)"))
      offset = 32
    }
    let key = Array(entry.key.prefix(bytesShownMax))
    fields.append(Field(offset: offset, bytes: key, meaning: "key \(QuotedBytes.plain(key))"))
    if entry.kind == .inlineString {
      let value = Array(entry.inlineValue.prefix(bytesShownMax))
      fields.append(
        Field(
          offset: offset + entry.keySize, bytes: value,
          meaning: "value \(QuotedBytes.plain(value))"))
    }
    return fields
  }

  /// An address differs from run to run, so a pointer is drawn as zeros.
  private static func payloadField(of entry: Entry, bytes: [UInt8]) -> Field {
    let meaning: String? =
      switch entry.kind {
      case .none: "nothing"
      case .score: "score \(Double(bitPattern: entry.payload))"
      case .inlineString: "value size \(entry.payload)"
      case .integerString: "the integer \(Int64(bitPattern: entry.payload))"
      default: nil
      }
    if let meaning { return Field(offset: 0, bytes: bytes, meaning: meaning) }
    return Field(
      offset: 0, bytes: bytes.map { _ in 0 }, meaning: "pointer to the value (shown as zeros)")
  }

  private static func listpackFields(of entry: Entry) -> [Field] {
    guard entry.kind == .packedHash || entry.kind == .packedSortedSet else { return [] }
    let pack = Listpack(payload: entry.payload)
    var fields: [Field] = []
    var offset = 0
    while offset < pack.endOffset, fields.count < listpackElementsShownMax {
      let end = pack.next(offset)
      let text = QuotedBytes.plain(Array(pack.element(at: offset).prefix(bytesShownMax)))
      let meaning =
        switch (entry.kind == .packedHash, fields.count.isMultiple(of: 2)) {
        case (true, true): "field \(text)"
        case (true, false): "value \(text)"
        case (false, true): "member \(text)"
        case (false, false): "score \(pack.score(at: offset))"
        }
      let bytes = Word(start: pack.blob.start + offset, count: min(end - offset, bytesShownMax))
      fields.append(Field(offset: offset, bytes: Array(bytes), meaning: meaning))
      offset = end
    }
    return fields
  }
}

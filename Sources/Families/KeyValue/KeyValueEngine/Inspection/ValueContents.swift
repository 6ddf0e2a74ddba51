import EngineAPI

/// The contents of one value as rows, read from any position without visiting the rows before it.
///
/// | type | row | order |
/// | --- | --- | --- |
/// | string | 32 bytes | offset |
/// | list | element | index |
/// | set, hash | member, field | as stored if small, otherwise by hash |
/// | sorted set | member | rank |
/// | stream | entry | ID |
struct ValueContents {
  private static let rowSizeBytes = 32
  private static let previewSizeMax = 60

  /// A row. It holds no pointer into the value.
  struct Member {
    var key: String
    var cells: [String]
    /// The member as part of a one-line preview of the value.
    var summary: String
    /// A hash of what can change while the member exists.
    var fingerprint: UInt64 = 0
  }

  let entry: Entry
  let keyspace: Keyspace
  let now: Int64
  /// Whether cells hold whole values, without quotes or escapes.
  var isWhole: Bool = false

  private var table: EntryTable { TableValue(payload: entry.payload).table.pointee }

  var headings: [FigureTable.Heading] {
    switch entry.typeName {
    case "string": [.init("offset", alignsRight: true), .init("bytes")]
    case "list": [.init("index", alignsRight: true), .init("element")]
    case "set": [.init("member")]
    case "hash": [.init("field"), .init("value")] + (entry.kind == .expiringHash ? [.ttl] : [])
    case "zset":
      [.init("rank", alignsRight: true), .init("member"), .init("score", alignsRight: true)]
    default: [.init("id"), .init("fields")]
    }
  }

  var rowCount: Int {
    guard entry.isString else { return entry.elementCount }
    return max(1, (entry.stringSize + Self.rowSizeBytes - 1) / Self.rowSizeBytes)
  }

  /// The size of the value, such as `3 fields`.
  var sizeText: String {
    switch entry.typeName {
    case "string": counted(entry.stringSize, "byte")
    case "list": counted(entry.elementCount, "element")
    case "hash": counted(entry.elementCount, "field")
    case "stream": counted(entry.elementCount, "entry", "entries")
    default: counted(entry.elementCount, "member")
    }
  }

  /// The start of the value on one line.
  var preview: String {
    if entry.isString { return entry.withString(QuotedBytes.quotedLabel) }
    var (text, count) = ("", 0)
    scan(from: nil, isBackward: false) { member in
      text += (count == 0 ? "" : ", ") + member.summary
      count += 1
      return text.utf8.count < Self.previewSizeMax
    }
    if count == 0 { return "(\(sizeText))" }
    return KeyspaceViewModel.label(text) + (count < rowCount ? ", … (\(sizeText))" : "")
  }

  /// The whole value.
  var fields: [ItemField] {
    guard entry.isString else { return members(from: nil, countMax: .max) }
    return [ItemField("", entry.withString { String(decoding: $0, as: UTF8.self) })]
  }

  /// The whole text of a row; nil if its cells neither cut nor escape anything.
  func wholeValue(of member: Member) -> WholeValue? {
    guard !entry.isString,
      let column = member.cells.lastIndex(where: { $0.contains("…") || $0.contains("\\") })
    else { return nil }
    return WholeValue(column: column) { members(from: member.key, countMax: 1) }
  }

  private func members(from start: String?, countMax: Int) -> [ItemField] {
    var (whole, fields): (ValueContents, [ItemField]) = (self, [])
    whole.isWhole = true
    // An index or a rank does not identify a member.
    let first: Int = entry.kind == .quickList || entry.isSortedSet ? 1 : 0
    whole.scan(from: start, isBackward: false) { member in
      let cells: [String] = member.cells
      fields.append(
        cells.count > first + 1
          ? ItemField(cells[first], cells[first + 1]) : ItemField("", cells[first]))
      return fields.count < countMax
    }
    return fields
  }

  private func label(_ word: Word) -> String {
    isWhole ? String(decoding: word, as: UTF8.self) : QuotedBytes.label(word)
  }

  private func quoted(_ word: Word) -> String {
    isWhole ? String(decoding: word, as: UTF8.self) : QuotedBytes.quotedLabel(word)
  }

  /// Visits rows as `ItemList.Scan` specifies.
  func scan(from start: String?, isBackward: Bool, _ visit: (Member) -> Bool) {
    let name = start.map(QuotedBytes.bytes(ofPlain:))
    func visitRows(from first: Int?, _ member: (Int) -> Member) {
      let count = rowCount
      var index = first.map { min(max($0, 0), count - 1) } ?? (isBackward ? count - 1 : 0)
      while (0..<count).contains(index), visit(member(index)) { index += isBackward ? -1 : 1 }
    }
    switch entry.kind {
    case .none, .score, .inlineString, .blobString, .integerString:
      visitRows(from: start.flatMap { Int($0) }.map { $0 / Self.rowSizeBytes }, stringRow)
    case .quickList: scanList(from: start.flatMap { Int($0) }, isBackward: isBackward, visit)
    case .integerSet:
      let integers = IntegerSet(payload: entry.payload)
      let first = start.flatMap { Int64($0) }.flatMap { wanted in
        (0..<integers.count).first { integers[$0] >= wanted }
      }
      visitRows(from: first) { withDigits(integers[$0], setRow) }
    case .tableSet: table.scanByHash(from: name, isBackward: isBackward) { visit(setRow($0.key)) }
    case .packedHash:
      var pairs: [(field: Word, value: Word)] = []
      keyspace.hash(of: entry, now: now).visit { pairs.append(($0, $1)) }
      let first = name.flatMap { name in pairs.firstIndex { $0.field.elementsEqual(name) } }
      visitRows(from: first) { hashRow(pairs[$0].field, pairs[$0].value, expiry: nil) }
    case .tableHash, .expiringHash:
      table.scanByHash(from: name, isBackward: isBackward) {
        visit(hashRow($0.key, HashValue.value($0), expiry: $0.expiry))
      }
    case .packedSortedSet, .treeSortedSet:
      let set = keyspace.sortedSet(of: entry)
      visitRows(from: name.flatMap { withWord($0, set.rank)?.rank }) { sortedSetRow(set, rank: $0) }
    case .stream:
      let id = name.flatMap { name in withWord(name) { StreamID($0) } }
      Stream.at(payload: entry.payload).pointee.forEach(
        from: isBackward ? .zero : id ?? .zero, to: isBackward ? id ?? .highest : .highest,
        reversed: isBackward
      ) { element, _ in visit(streamRow(element)) }
    }
  }

  private func scanList(from start: Int?, isBackward: Bool, _ visit: (Member) -> Bool) {
    let list = QuickList(payload: entry.payload)
    var index = start.map { min(max($0, 0), list.count - 1) } ?? (isBackward ? list.count - 1 : 0)
    var next = list.position(ofIndex: index)
    while let position = next {
      let text = quoted(list.element(at: position))
      guard visit(Member(key: "\(index)", cells: ["\(index)", text], summary: text)) else { return }
      next = list.position(from: position, isBackward ? .backwards : .forwards)
      index += isBackward ? -1 : 1
    }
  }

  private func stringRow(_ index: Int) -> Member {
    let offset = index * Self.rowSizeBytes
    let bytes = entry.withString { Array($0[offset...].prefix(Self.rowSizeBytes)) }
    let text = QuotedBytes.text(of: bytes)
    return Member(key: "\(offset)", cells: ["\(offset)", text], summary: text)
  }

  private func setRow(_ member: Word) -> Member {
    let text = quoted(member)
    return Member(key: QuotedBytes.plain(member.copied), cells: [text], summary: text)
  }

  private func hashRow(_ field: Word, _ value: Word, expiry: Int64?) -> Member {
    let (name, text) = (label(field), quoted(value))
    let ttl = entry.kind == .expiringHash ? [KeyRows.ttl(expiry, now: now).plain] : []
    let seed = UInt64(bitPattern: expiry ?? -1) &+ UInt64(value.count) << 44
    return Member(
      key: QuotedBytes.plain(field.copied), cells: [name, text] + ttl, summary: "\(name) \(text)",
      fingerprint: StableHash.hash(Word(rebasing: value.prefix(4096)), seed: seed))
  }

  private func sortedSetRow(_ set: SortedSet, rank: Int) -> Member {
    let (member, score) = set.member(atRank: rank)
    let (text, scoreText) = (withWord(member, quoted), NumberText.text(score))
    return Member(
      key: QuotedBytes.plain(member), cells: ["\(rank)", text, scoreText],
      summary: "\(text) \(scoreText)", fingerprint: score.bitPattern)
  }

  private func streamRow(_ element: StreamNode.Element) -> Member {
    var text = ""
    element.forEachPair { field, value in
      guard isWhole || text.utf8.count <= 200 else { return }
      text += (text.isEmpty ? "" : " ") + label(field)
      text += " " + quoted(value)
    }
    let id = String(decoding: element.id.bytes, as: UTF8.self)
    return Member(
      key: id, cells: [id, isWhole ? text : KeyspaceViewModel.label(text)], summary: "\(id) \(text)"
    )
  }
}

extension Keyspace {
  func sortedSet(of entry: Entry) -> SortedSet {
    SortedSet(entry: entry, heap: heap, settings: settings, seed: hashSeed)
  }
}

extension SortedSet {
  /// A copy of the member at a valid rank, and its score.
  func member(atRank rank: Int) -> (member: [UInt8], score: Double) {
    var found: (member: [UInt8], score: Double) = ([], 0)
    forEach(rank..<rank + 1) { found = ($0.copied, $1) }
    return found
  }
}

import EngineAPI

/// `\view sql.gin [INDEX]`: the keys of a GIN index with their posting lists, beginning with those
/// that the last search read.
struct GINViewModel: ViewModel {
  static let keysShownMax = 10
  static let rowsShownMax = 5
  private static let updatesSearchedMax: Int = 256

  struct Entry: Equatable, Sendable {
    var column: String
    var key: String
    /// The length of the posting list, which includes dead row versions until VACUUM.
    var rowCount: Int
    /// The `ctid` values at the start of the list.
    var rows: [String]
    var isSearched: Bool
  }

  struct Search: Equatable, Sendable {
    var listCount: Int
    var candidateCount: Int
  }

  var index: String
  var table: String
  var columns: [String]
  var keyCount: Int
  var postingCount: Int
  var entries: [Entry]
  var lastSearch: Search?

  init(_ engine: SQLEngine, _ definition: IndexDefinition) throws(EngineError) {
    let reader = try LossyIndexReader<InvertedIndex>(engine, definition, method: "gin")
    var lists = reader.index.postingLists
    let layout: HeapLayout = reader.heap.layout
    var dead = DeadVersions(engine)
    // As in PostgreSQL, a HOT chain has one posting.
    for number in lists.indices where layout.hintedCount > 0 {
      lists[number].versions.removeAll { layout.sharesIndexEntry($0, &dead) }
    }
    let searched = Set(reader.index.lastSearch?.lists ?? [])
    let used = lists.indices.filter { !lists[$0].versions.isEmpty }
    func rank(_ number: Int) -> (Int, Int, Int) {
      (searched.contains(number) ? 0 : 1, -lists[number].versions.count, number)
    }
    index = definition.name
    table = reader.relation.name
    columns = reader.columns
    keyCount = used.count
    postingCount = lists.reduce(0) { $0 + $1.versions.count }
    lastSearch = reader.index.lastSearch.map {
      Search(listCount: searched.count, candidateCount: $0.candidateCount)
    }
    entries = used.sorted { rank($0) < rank($1) }.prefix(Self.keysShownMax).map { number in
      let list = lists[number]
      return Entry(
        column: reader.columns[list.keyPosition], key: Self.key(ofList: number, list, reader),
        rowCount: list.versions.count,
        rows: Self.firstRows(of: list.versions, layout),
        isSearched: searched.contains(number))
    }
  }

  /// The lowest `ctid` values of a list. A HOT update's version is near the end of the list, but
  /// has the `ctid` of its chain.
  private static func firstRows(of versions: [Int], _ layout: HeapLayout) -> [String] {
    let updated: [Int] = versions.dropFirst(rowsShownMax).suffix(updatesSearchedMax).filter {
      layout.line(of: $0)?.line.isHeapOnly == true
    }
    let locations: [TupleLocation] = (versions.prefix(rowsShownMax) + updated).compactMap {
      layout.indexedLocation(of: $0)
    }
    return locations.sorted { ($0.block, $0.offset) < ($1.block, $1.offset) }.prefix(rowsShownMax)
      .map { TupleID.text(of: $0) }
  }

  /// Finds a list's key among the keys of its first row.
  private static func key(
    ofList number: Int, _ list: InvertedIndex.PostingList,
    _ reader: LossyIndexReader<InvertedIndex>
  ) -> String {
    let position = list.keyPosition
    guard let value = reader.values(of: list.versions[0])?[position],
      let key = reader.index.classes[position].storedKeys(of: value).first(where: {
        reader.index.list(of: $0, atKey: position) == number
      })
    else { return "·" }
    switch key.kind {
    case .empty: return "(no keys)"
    case .null: return "(NULL)"
    case .path: return "hash " + String(key.value.integer, radix: 16)
    case .name: return "key " + reader.text(key.value, .text)
    case .value:
      guard case .jsonb = key.value else { return "value " + reader.text(key.value, .text) }
      return "value " + reader.text(key.value, SQLType(.jsonb))
    case .element:
      let text = reader.text(key.value, key.type.isCollated ? .text : SQLType(key.type))
      if case .trigrams = reader.index.classes[position] { return "\"\(text)\"" }
      return text
    }
  }

  func figure() -> Figure {
    let hasColumns = columns.count > 1
    let rows = entries.map { entry in
      let list = entry.rows + (entry.rowCount > entry.rows.count ? ["…"] : [])
      return FigureTable.Row(
        (hasColumns ? [entry.column] : [])
          + [entry.key + (entry.isSearched ? " ◂" : ""), "\(entry.rowCount)"]
          + [list.joined(separator: " ")], role: entry.isSearched ? .accent : .plain)
    }
    let headings: [FigureTable.Heading] =
      (hasColumns ? [.init("column")] : [])
      + [.init("key"), .init("rows", alignsRight: true), .init("posting list")]
    var parts: [Figure] = [
      rows.isEmpty
        ? .text("The index is empty.")
        : .table(
          FigureTable(
            headings, rows: rows, omittedCount: keyCount - rows.count, omittedWhat: "keys"))
    ]
    if let lastSearch {
      let words =
        "read \(counted(lastSearch.listCount, "posting list")) (◂) and found "
        + "\(counted(lastSearch.candidateCount, "candidate")) to recheck"
      parts.append(.notes([FigureNote("last search", FigureText(words))]))
    }
    return .panel(
      Figure.Panel(
        title: "gin", subject: "sql:\(index)",
        facts: [
          "\(table) (\(columns.joined(separator: ", ")))", counted(keyCount, "key"),
          counted(postingCount, "posting"),
        ], body: .stack(parts), claim: claim))
  }

  var claim: Claim? {
    Claim(
      "a search reads only the posting lists of its keys, but an insert adds to one list for each "
        + "key of the row", .rule(source: "PostgreSQL 15, manual, GIN Indexes"))
  }
}

import EngineAPI
import Storage

/// The lists inside an opened SSTable: its parts, and the contents of each.
struct SSTableLists {
  let items: TableItems
  let contents: SortedTableContents

  private var properties: Storage.TableProperties { contents.summary.properties }

  /// A scan of rows that are computed from their index.
  static func scan(
    count: Int, index: @escaping (String) -> Int? = { Int($0) },
    row: @escaping (Int) throws(EngineError) -> ItemList.Row
  ) -> ItemList.Scan {
    { (start, isBackward, visit) throws(EngineError) in
      let found = start.flatMap(index).flatMap { (0..<count).contains($0) ? $0 : nil }
      var next = found ?? (isBackward ? count - 1 : 0)
      while (0..<count).contains(next), visit(try row(next)) { next += isBackward ? -1 : 1 }
    }
  }

  private func panel(_ part: String, facts: [String] = [], body: Figure = .stack([]), claim: Claim?)
    -> Figure.Panel
  {
    let subject = "\(items.table.qualifiedName) #\(contents.summary.number) \(part)"
    return Figure.Panel(
      title: "lsm", subject: part.isEmpty ? String(subject.dropLast()) : subject, facts: facts,
      body: body, claim: claim)
  }

  /// The Bloom filter and the range tombstones, if there are any, and then the data blocks.
  var parts: ItemList {
    var first: [ItemList.Row] = []
    var notes = [FigureNote("bloom", FigureText(contents.filterSummary ?? "no filter"))]
    if let bits = contents.filterRow(0) {
      notes.append(FigureNote("", "\(bits.text)…"))
      let size = "\(contents.filterBitCount / 8)"
      first.append(.init("filter", .init(["bloom", "all bits of the filter", "", size])))
    }
    if properties.rangeTombstoneCount > 0 {
      let text = counted(properties.rangeTombstoneCount, "range tombstone")
      first.append(.init("ranges", .init(["✝", text, "", ""])))
    }
    let facts = [
      "L\(contents.summary.level)", contents.summary.sizeText,
      counted(properties.blockCount, "block"),
    ]
    let count = first.count + properties.blockCount
    let scan = Self.scan(
      count: count,
      index: { [first] key in
        first.firstIndex { $0.key == key } ?? block(key).map { $0 + first.count }
      },
      row: { [first] (index) throws(EngineError) in
        guard index >= first.count else { return first[index] }
        return try row(ofBlock: index - first.count)
      })
    return ItemList(
      panel("", facts: facts, body: .notes(notes), claim: nil), collection: "",
      headings: [
        .init("block"), .init("contents"), .init("cells", alignsRight: true),
        .init("bytes", alignsRight: true, isOptional: true),
      ], count: count, scan: scan, open: open)
  }

  private func block(_ key: String) -> Int? {
    Int(key).flatMap { (0..<properties.blockCount).contains($0) ? $0 : nil }
  }

  private func entries(ofBlock index: Int) throws(EngineError) -> [MemtableEntryState] {
    try withStorageErrors { () throws(StorageError) in try contents.entries(ofBlock: index) }
  }

  private func row(ofBlock index: Int) throws(EngineError) -> ItemList.Row {
    let entries = try entries(ofBlock: index)
    let keys = items.rangeText(from: entries.first?.key ?? [], to: entries.last?.key ?? [])
    let cells = ["\(index)", keys, "\(entries.count)", "\(contents.sizeBytes(ofBlock: index))"]
    return ItemList.Row("\(index)", .init(cells))
  }

  private func open(_ key: String) throws(EngineError) -> ItemList? {
    if key == "filter" { return filter }
    if key == "ranges" { return properties.rangeTombstoneCount > 0 ? fragments : nil }
    guard let index = block(key) else { return nil }
    let rows = try entries(ofBlock: index).map { items.row(of: $0) }
    let claim = Claim(
      "reading any of these cells requires reading this entire block",
      .rule(source: "LevelDB, doc/index.md, Block size: a block is the unit of transfer"))
    return ItemList(
      panel("block \(index)", facts: [counted(rows.count, "cell")], claim: claim),
      headings: TableItems.entryHeadings, rows: rows)
  }

  private var filter: ItemList? {
    guard let summary = contents.filterSummary else { return nil }
    return ItemList(
      panel("Bloom filter", body: .text(summary), claim: nil), collection: "",
      headings: [.init("bit", alignsRight: true), .init("1 set, · not set")],
      count: contents.filterRowCount,
      scan: Self.scan(
        count: contents.filterRowCount,
        row: { index in
          let texts = contents.filterRow(index).map { [FigureText($0.label, .dim), $0.text] }
          return ItemList.Row("\(index)", .init(styled: texts ?? []))
        }))
  }

  private var fragments: ItemList {
    ItemList(
      panel("range tombstones", claim: nil), collection: "", headings: TableItems.entryHeadings,
      count: nil,
      scan: { start, isBackward, visit in
        let position = items.position(of: start, isBackward: isBackward)
        contents.scanFragments(from: position, isBackward: isBackward) { visit(items.row(of: $0)) }
      })
  }
}

import EngineAPI

/// An index on a real server. Only the pages on one path, and the leaves beside it, are read.
///
/// **Source:** PostgreSQL 15, `src/backend/access/nbtree/README`.
extension BTreeViewModel {
  @Sendable static func read(_ reader: PostgresReader, _ arguments: [String]) throws(EngineError)
    -> ServerReading
  {
    let schema = try reader.schema(ofExtension: "pageinspect")
    let session = try reader.inspection.session(named: nil)
    let plan = (try? reader.planLines(of: session)) ?? []
    let used = plan.compactMap { $0.firstMatch(of: /(?:Scan using|Index Scan on) (\S+)/)?.1 }.first
    var id = try arguments.first.flatMap { (name) throws(EngineError) in
      try reader.relation(named: name, kinds: "i")?.id
    }
    if id == nil {
      guard let table = try reader.relation(named: nil) else {
        return ServerReading(NoTableViewModel(view: "btree"))
      }
      id = try reader.row(
        """
        SELECT indexrelid FROM pg_index JOIN pg_class c ON c.oid = indexrelid
        WHERE indrelid = \(table.id) AND relam = 403
        ORDER BY relname = \(PostgresReader.literal(String(used ?? ""))) DESC,
          indisprimary DESC, c.oid LIMIT 1
        """
      ).number(0)
      guard id != nil else {
        return ServerReading(NoTableViewModel(view: "btree", table: table.name))
      }
    }
    var tree = try PostgresTree(id ?? 0, schema: schema, reader)
    tree.bound = tree.searchBound(in: plan)
    let model = try BTreeViewModel(tree)
    return ServerReading(
      model, gaps: [model.height > 1 ? "the other leaves" : nil, "which entries are dead"],
      conclusion: model.fanOut > 0 ? model.serverConclusion(deduplicates: tree.deduplicates) : nil)
  }

  /// Before a leaf splits, PostgreSQL removes its dead entries and merges its equal keys.
  private func serverConclusion(deduplicates: Bool) -> String {
    let free = counted(fanOut - growth.usedCount, "more entry", "more entries")
    return
      "looking up any key takes \(counted(height, "page read")); p\(growth.leaf) has free space "
      + "for \(free) of this size, and takes more if it can remove dead entries"
      + (deduplicates ? " or merge equal keys (deduplication)" : "")
  }

  private init(_ tree: PostgresTree) throws(EngineError) {
    (index, table, isUnique) = (tree.name, tree.table.name, tree.isUnique)
    (columns, typedTable) = (tree.columns.map(\.name), tree.table.fullName)
    let meta = try tree.reader.row(
      """
      SELECT root, level, pg_relation_size(\(tree.id)) / current_setting('block_size')::int - 1
      FROM \(tree.schema).bt_metap(\(tree.literal))
      """)
    (height, pageCount) = ((meta.number(1) ?? 0) + 1, meta.number(2) ?? 0)
    var path: [(page: PostgresTree.Page, position: Int)] = []
    var number = meta.number(0) ?? 0
    for _ in 0..<height {
      let page = try tree.page(number)
      path.append((page, try tree.position(in: page)))
      number = page.items.dropFirst(path[path.count - 1].position).first?.child ?? 0
    }
    let (last, position) = path[path.count - 1]
    (fanOut, root) = (last.capacity, try tree.drawing(of: path[...]))
    if height == 1 {
      entryCount = last.items.reduce(0) { $0 + $1.rowCount }
      fill = Double(last.items.count) / Double(max(1, fanOut))
    }
    growth = Growth(leaf: last.number, usedCount: last.items.count, pageCount: pageCount + 1)
    let start = max(
      0, min(position - Self.entriesShownMax / 2, last.items.count - Self.entriesShownMax))
    let shown = last.items.enumerated().dropFirst(start).prefix(Self.entriesShownMax)
    leaf = Leaf(
      number: last.number,
      entries: shown.map {
        .init(
          key: $1.text + ($1.rowCount > 1 ? "×\($1.rowCount)" : ""),
          isTouched: tree.bound != nil && $0 == position, isDead: false)
      }, omittedBefore: start, omittedAfter: last.items.count - start - shown.count)
    touch = tree.bound.map { _ in
      Touch(
        kind: BTreeIndex.LastAccess.Kind.search.rawValue,
        key: last.items.dropFirst(position).first?.text ?? last.highKey?.text,
        pages: path.map(\.page.number), splitCount: 0)
    }
  }
}

private struct PostgresTree {
  struct Item {
    /// Nil for a value that cannot be decoded.
    var values: [String?]
    var text: String
    var child: Int
    /// Whether a separator has only the first column, so that no equal key is to its left.
    var isSharp: Bool
    /// More than one for a posting list, into which deduplication has merged equal keys.
    var rowCount: Int
  }

  struct Page {
    var number: Int
    var isLeaf = true
    /// The first item of an inner page has no key.
    var items: [Item] = []
    var highKey: Item?
    /// The entries that a leaf has, and those of their average size that still fit.
    var capacity = 0
  }

  let id: Int
  let schema: String
  let reader: PostgresReader
  let (name, literal): (String, String)
  let table: PostgresReader.Table
  let columns: [StoredDatum]
  let isUnique: Bool
  /// Whether the index may merge equal keys. In a unique index, they are only versions of a row.
  let deduplicates: Bool
  /// The type of the first column if `<` gives its order in the index.
  private let orderedType: String?
  /// Where the last query's search of this index begins.
  var bound: (value: String, isExclusive: Bool)?

  init(_ id: Int, schema: String, _ reader: PostgresReader) throws(EngineError) {
    let row = try reader.row(
      """
      SELECT c.relname, c.oid::regclass, t.oid, t.relname, t.oid::regclass, indisunique,
        indnkeyatts, amname,
        CASE WHEN opcdefault AND indoption[0] = 0 AND indcollation[0] IN (0, 100)
          THEN format_type(opcintype, -1) END,
        coalesce((SELECT option_value::bool FROM pg_options_to_table(c.reloptions)
          WHERE option_name = 'deduplicate_items'), true)
      FROM pg_index JOIN pg_class c ON c.oid = indexrelid JOIN pg_class t ON t.oid = indrelid
        JOIN pg_am a ON a.oid = c.relam JOIN pg_opclass o ON o.oid = indclass[0]
      WHERE indexrelid = \(id)
      """)
    guard row[7] == "btree" else {
      throw EngineError("view", .reference, "'\(row[0])' is a \(row[7]) index, not a B+tree")
    }
    (self.id, self.schema, self.reader) = (id, schema, reader)
    (name, literal, isUnique) = (row[0], PostgresReader.literal(row[1]), row.flag(5))
    table = .init(id: row.number(2) ?? 0, name: row[3], fullName: row[4], kind: "r")
    try reader.expectReadable(table, try PostgresActivity(reader))
    columns = Array(try StoredDatum.columns(of: id, reader).prefix(row.number(6) ?? 1))
    let meta = try reader.row(
      "SELECT to_jsonb(m) ->> 'allequalimage' FROM \(schema).bt_metap(\(literal)) m")
    deduplicates = row.flag(9) && !isUnique && meta[0] == "true"
    orderedType = row[8].isEmpty ? nil : row[8]
  }

  /// The constant with which a plan compares the first column of this index.
  func searchBound(in plan: [String]) -> (value: String, isExclusive: Bool)? {
    let condition =
      #/
      Cond:\s\(+ (?:\w+\.)? "?([^"()\s]+)"? \)? (?:::text)? \s(=|>=|>)\s
      ('(?:[^']|'')*' (?:::[a-z\s]+)? | [\d.]+) \)
      /#
    guard orderedType != nil,
      let node = plan.firstIndex(where: {
        $0.contains("Scan using \(name) ") || $0.contains("Index Scan on \(name) ")
      }), let line = plan[(node + 1)...].prefix(2).first(where: { $0.contains("Index Cond: ") }),
      let match = line.firstMatch(of: condition),
      match.1 == columns.first?.name ?? ""
    else { return nil }
    return (String(match.3), match.2 == ">")
  }

  /// An index without entries has no root, and gives an empty page.
  func page(_ number: Int) throws(EngineError) -> Page {
    var page = Page(number: number)
    guard number > 0 else { return page }
    let header = try reader.row(
      "SELECT btpo_flags & 1 = 1, btpo_next, free_size, avg_item_size "
        + "FROM \(schema).bt_page_stats(\(literal), \(number))")
    page.isLeaf = header.flag(0)
    page.items = try reader.rows(
      "SELECT ctid, nulls, data, jsonb_array_length(nullif(to_jsonb(i) -> 'tids', 'null')) "
        + "FROM \(schema).bt_page_items(\(literal), \(number)) i"
    ).map { row in
      let pointer = row[0].split { !$0.isNumber }.compactMap { Int($0) }
      let data = Hexadecimal.bytes(of: row[2].utf8.filter { $0 != 0x20 }) ?? []
      // The offset of a separator's tuple ID counts its columns.
      let count = page.isLeaf ? columns.count : (pointer.last ?? 0) & 0xFFF
      let values =
        row.flag(1) ? [nil] : StoredDatum.values(in: data, of: Array(columns.prefix(count)))
      let hexadecimal = "\\x" + Hexadecimal.text(of: data.prefix(6)) + "…"
      let text =
        row.flag(1)
        ? columns.count == 1 ? "null" : "(has null)"
        : values.map { String(($0 ?? hexadecimal).prefix(24)) }.joined(separator: ",")
      return Item(
        values: values, text: text, child: pointer.first ?? 0, isSharp: pointer.last == 1,
        rowCount: row.number(3) ?? 1)
    }
    if header.number(1) != 0, !page.items.isEmpty { page.highKey = page.items.removeFirst() }
    // `free_size` has already set aside one line pointer of 4 bytes.
    let size = max(16, header.number(3) ?? 0).aligned(to: 8) + 4
    page.capacity = page.items.count + ((header.number(2) ?? 0) + 4) / size
    return page
  }

  /// The child that the search follows, or the first entry that it finds. The server compares the
  /// keys, because only it knows the collation.
  func position(in page: Page) throws(EngineError) -> Int {
    let items = page.items.dropFirst(page.isLeaf ? 0 : 1)
    guard let bound, let orderedType, !items.isEmpty else { return 0 }
    let keys = items.map { $0.values.first.flatMap(\.self).map(PostgresReader.literal) ?? "NULL" }
    let counts = try reader.row(
      """
      SELECT count(*) FILTER (WHERE key < \(bound.value)),
        count(*) FILTER (WHERE key <= \(bound.value))
      FROM unnest(ARRAY[\(keys.joined(separator: ", "))]::\(orderedType)[]) AS key
      """)
    let below = counts.number(0) ?? 0
    let isPassed =
      bound.isExclusive || !page.isLeaf && items.dropFirst(below).first?.isSharp == true
    return isPassed ? counts.number(1) ?? 0 : below
  }

  func drawing(of path: ArraySlice<(page: Page, position: Int)>, isOnPath: Bool = true)
    throws(EngineError) -> BTreeViewModel.Page
  {
    let (page, position) = path[path.startIndex]
    let (texts, count) = (page.items.map(\.text), page.items.count)
    var drawn = BTreeViewModel.Page(
      number: page.number, keys: count <= 3 ? texts : [texts[0], texts[count - 1]],
      usedCount: count,
      isLeaf: page.isLeaf, isOnPath: isOnPath && bound != nil, children: [], omittedBefore: 0,
      omittedAfter: 0)
    guard path.count > 1 else { return drawn }
    let keyCount = BTreeViewModel.separatorsShownMax
    drawn.omittedKeyCount = max(0, min(position - 1, count - 1 - keyCount))
    drawn.keys = Array(texts.dropFirst(1 + drawn.omittedKeyCount).prefix(keyCount))
    let shownCount = BTreeViewModel.innerShownMax
    let start = max(0, min(position - shownCount / 2, count - shownCount))
    for (index, item) in page.items.enumerated().dropFirst(start).prefix(shownCount) {
      let child = index == position ? path.dropFirst() : [(try self.page(item.child), 0)]
      drawn.children.append(try drawing(of: child, isOnPath: index == position))
    }
    (drawn.omittedBefore, drawn.omittedAfter) = (start, count - start - drawn.children.count)
    return drawn
  }
}

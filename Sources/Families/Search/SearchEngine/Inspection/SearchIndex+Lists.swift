import EngineAPI

/// The lists that panes show for an index.
extension SearchIndex {
  private static let idHeading = DocumentsViewModel.idHeading
  private static let sourceHeading = DocumentsViewModel.sourceHeading

  private func panel(
    _ title: String, _ subject: String, facts: [String] = [], keys: [Figure.Key] = []
  ) -> Figure.Panel {
    Figure.Panel(
      title: title, subject: "search:\(name) \(subject)", facts: facts, body: .stack([]),
      claim: nil, keys: keys)
  }

  // Documents.

  func documentList(now: Int64) -> ItemList? {
    guard !documents.isEmpty else { return nil }
    return ItemList(
      DocumentsViewModel(self, now: now, countMax: 0).panel(body: .stack([])),
      collection: documentCollection, headings: DocumentsViewModel.headings, count: documents.count,
      scan: { [self] start, isBackward, visit in
        scanDocuments(from: start, isBackward: isBackward) {
          visit(
            ItemList.Row(
              $0.id, DocumentsViewModel.Row($0, mapping).content, whole: whole($0, column: 1)))
        }
      }, open: { [self] in fieldList(of: documents[$0]) })
  }

  func itemFields(of document: StoredDocument?) -> [ItemField] {
    document.flatMap(mapping.visibleSource).map { ItemField.fields(of: $0) } ?? []
  }

  private func whole(_ document: StoredDocument?, column: Int) -> WholeValue {
    WholeValue(column: column) { [self] in itemFields(of: document) }
  }

  private func fieldList(of document: StoredDocument?) -> ItemList? {
    guard let document, let source = mapping.visibleSource(of: document) else { return nil }
    let facts =
      ["version \(document.version)", "seq_no \(document.sequenceNumber)"]
      + (isCurrent(document) ? [] : ["deleted or replaced"])
    return Self.list(of: source, panel("document", document.id, facts: facts))
  }

  /// The members of an object, the elements of an array, or the whole text of a string.
  private static func list(of json: JSON, _ panel: Figure.Panel) -> ItemList? {
    let members: [JSON.Member]
    switch json {
    case .object: members = json.members
    case .array(let elements): members = elements.enumerated().map { .init("\($0)", $1) }
    case .string(let text):
      var panel = panel
      panel.body = .text(Excerpt.line(of: Array(text.utf8)[...], lengthMax: 10_000))
      return ItemList(panel)
    default: return nil
    }
    func value(at key: String) -> JSON.Member? {
      Int(key).flatMap { members.indices.contains($0) ? members[$0] : nil }
    }
    return ItemList(
      panel, collection: "", headings: [.init("field"), .init("value")], count: members.count,
      scan: { start, isBackward, visit in
        let first = start.flatMap { Int($0) }.map { (part: 0, offset: $0) }
        ChainedRanges([members.indices]).scan(from: first, isBackward: isBackward) { _, offset in
          let member: JSON.Member = members[offset]
          let whole = WholeValue(column: 1) { ItemField.fields(of: member.value) }
          return visit(
            .init("\(offset)", .init([member.name, member.value.excerpt]), whole: whole))
        }
      },
      open: { key in
        guard let member = value(at: key) else { return nil }
        var inner = panel
        inner.subject += " \(member.name)"
        return list(of: member.value, inner)
      })
  }

  /// The ID and the source of a segment's document, after a label if it is deleted or nested.
  private func cells(of number: UInt32, in reader: SegmentReader) -> (FigureText, FigureText) {
    let root = reader.segment.root(of: number)
    var text = FigureText("")
    if !reader.live[number] {
      text.append("deleted ", .bad)
    } else if let root, !isCurrent(root) {
      text.append("delete pending ", .warning)
    }
    if let object = reader.segment.nested[number] {
      text.append("nested \(object.path)[\(object.offset)] of ", .dim)
    }
    text.append(root?.excerpt(mapping) ?? "", reader.live[number] ? .plain : .dim)
    return (FigureText(root?.id ?? "?"), text)
  }

  // Terms.

  func termList(of field: Field, prefix: String, search: SearchRecord?, now: Int64) -> ItemList? {
    let reader = TermReader(self, field, postingCountMax: 8, checkCountMax: 5000)
    let prefixBytes = Array(prefix.utf8)
    guard !reader.firstTerms(withPrefix: prefixBytes, countMax: 1).isEmpty else { return nil }
    let queried = search?.lookups.filter { $0.field == field.name }.map(\.bytes) ?? []
    func row(_ bytes: [UInt8]) -> FigureTable.Row {
      // Each row gets the same budget, so that it does not depend on where the scan began.
      var reader = reader
      guard var term = reader.term(bytes) else {
        return .init([field.text(ofTerm: bytes), "0", "only in deleted documents"], role: .dim)
      }
      term.isQueried = queried.contains(bytes)
      return TermsViewModel.row(term)
    }
    let only = reader.parts.count == 1 ? reader.parts.first : nil
    return ItemList(
      TermsViewModel(self, field, prefix: prefix, search: search, now: now).listPanel,
      collection: termCollection(of: field.name),
      headings: TermsViewModel.headings(
        hasPositions: reader.parts.contains { $0.terms.hasPositions }),
      count: only?.terms.terms(withPrefix: prefixBytes).count,
      scan: { start, isBackward, visit in
        reader.scan(prefix: prefixBytes, from: start.map(ItemKey.bytes), isBackward: isBackward) {
          visit(ItemList.Row(ItemKey.text(of: $0), row($0)))
        }
      }, open: { [self] in postingList(of: ItemKey.bytes(of: $0), field, reader) })
  }

  /// Keyed by segment and document number: `_0:12`.
  private func postingList(of term: [UInt8], _ field: Field, _ reader: TermReader) -> ItemList? {
    let parts = reader.parts
    let ranges = parts.map { part in part.terms.find(term).map(part.terms.postings) ?? 0..<0 }
    let count = ranges.reduce(0) { $0 + $1.count }
    guard count > 0 else { return nil }
    func document(at key: String?) -> (part: Int, number: UInt32)? {
      guard let words = key?.split(separator: ":"), words.count == 2, let number = UInt32(words[1]),
        let part = parts.firstIndex(where: { $0.reader.segment.name == words[0] }),
        number < parts[part].reader.segment.count
      else { return nil }
      return (part, number)
    }
    func row(_ part: Int, _ posting: Int) -> ItemList.Row {
      let (reader, terms) = parts[part]
      let (id, source) = cells(of: terms.documents[posting], in: reader)
      let positions = terms.hasPositions ? terms.positions(of: posting) : []
      let text =
        positions.prefix(6).map { "\($0)" }.joined(separator: ",")
        + (positions.count > 6 ? ",…" : "")
      let key = "\(reader.segment.name):\(terms.documents[posting])"
      let quote = id.plain.contains("'") ? "\"" : "'"
      let texts = [id, "\(terms.frequency(of: posting))", .init(text), source, .init(key)]
      return .init(
        key, .init(styled: texts, item: quote + id.plain + quote),
        whole: whole(reader.segment.root(of: terms.documents[posting]), column: 3))
    }
    let headings: [FigureTable.Heading] = [
      Self.idHeading, .init("tf", alignsRight: true, meaning: "how often the term occurs there"),
      .init("positions", meaning: "where the term occurs in the field, counted from 0"),
      Self.sourceHeading,
      .init("doc", isOptional: true, meaning: "the segment, and the document's number in it"),
    ]
    let explain = Figure.Key("e", "explain score", "\\view search.score \(Figure.Key.selection)")
    return ItemList(
      panel(
        "postings", "\(field.name):\(field.text(ofTerm: term))", facts: [counted(count, "posting")],
        keys: [explain]), collection: "", headings: headings, count: count,
      scan: { start, isBackward, visit in
        let first = document(at: start).map { part, number -> ChainedRanges.Position in
          (part, ranges[part].partitionPoint { parts[part].terms.documents[$0] < number })
        }
        ChainedRanges(ranges).scan(from: first, isBackward: isBackward) { visit(row($0, $1)) }
      },
      open: { [self] key in
        fieldList(of: document(at: key).flatMap { parts[$0].reader.segment.root(of: $1) })
      })
  }

  // Segments.

  func segmentList(now: Int64) -> ItemList? {
    let model = SegmentsViewModel(self, now: now, countMax: .max)
    let table = model.table
    let rows = table.rows.filter { !$0.isDivider }.map { ItemList.Row($0.cells[0], $0) }
    guard !rows.isEmpty else { return nil }
    return ItemList(
      model.panel(body: .stack([])), collection: segmentCollection, headings: table.headings,
      rows: rows
    ) { [self] key in
      if key == "buffer" { return Self.changeList(of: [self], now: now) }
      return localReaders.first { $0.segment.name == key }.map(documentList(in:))
    }
  }

  /// Keyed by document number.
  private func documentList(in reader: SegmentReader) -> ItemList {
    let segment = reader.segment
    let facts = [counted(reader.live.count, "doc"), "\(segment.count - reader.live.count) deleted"]
    let number = FigureTable.Heading(
      "doc", alignsRight: true, meaning: "the document's number, which postings refer to")
    return ItemList(
      panel("segment", segment.name, facts: facts), collection: "",
      headings: [number, Self.idHeading, Self.sourceHeading], count: segment.count,
      scan: { [self] start, isBackward, visit in
        let first = start.flatMap { Int($0) }.map { (part: 0, offset: $0) }
        ChainedRanges([0..<segment.count]).scan(from: first, isBackward: isBackward) { _, offset in
          let (id, source) = cells(of: UInt32(offset), in: reader)
          return visit(
            .init(
              "\(offset)", .init(styled: ["\(offset)", id, source]),
              whole: whole(segment.root(of: UInt32(offset)), column: 2)))
        }
      },
      open: { [self] key in
        guard let number = UInt32(key), number < segment.count else { return nil }
        return fieldList(of: segment.root(of: number))
      })
  }

  // Changes that wait for a refresh.

  /// Each index's pending deletes, then its buffered documents. Keyed like `books/delete/0`.
  static func changeList(of indices: [SearchIndex], now: Int64) -> ItemList? {
    let model = RefreshViewModel(rows: indices.map { .init($0, now: now) })
    let count = model.rows.reduce(0) { $0 + $1.waitingCount + $1.deletionCount }
    guard count > 0 else { return nil }
    let parts = indices.flatMap { [(index: $0, change: "delete"), (index: $0, change: "add")] }
    let ranges = indices.flatMap { [0..<$0.pendingDeletions.count, 0..<$0.builder.count] }
    func position(of key: String?) -> ChainedRanges.Position? {
      guard let words = key?.split(separator: "/"), words.count == 3, let offset = Int(words[2]),
        let part = parts.firstIndex(where: { $0.index.name == words[0] && $0.change == words[1] }),
        ranges[part].contains(offset)
      else { return nil }
      return (part, offset)
    }
    func document(_ part: Int, _ offset: Int) -> StoredDocument? {
      let (index, change) = parts[part]
      guard change == "add" else { return index.pendingDeletions[offset] }
      return index.builder.stored[offset].flatMap { index.isCurrent($0) ? $0 : nil }
    }
    let change = FigureTable.Heading(
      "change", meaning: "what the next refresh does; an update is a delete and an add")
    var panel = model.panel(body: .stack([]))
    panel.facts = [counted(count, "change")]
    return ItemList(
      panel, collection: "refresh", headings: [.init("index"), change, idHeading, sourceHeading],
      count: count,
      scan: { start, isBackward, visit in
        ChainedRanges(ranges).scan(from: position(of: start), isBackward: isBackward) {
          guard let document = document($0, $1) else { return true }
          let (index, change) = parts[$0]
          let cells = [index.name, change, document.id, document.excerpt(index.mapping)]
          return visit(
            .init(
              "\(index.name)/\(change)/\($1)", .init(cells, item: index.name),
              whole: index.whole(document, column: 3)))
        }
      },
      open: { key in position(of: key).flatMap { parts[$0].index.fieldList(of: document($0, $1)) } }
    )
  }
}

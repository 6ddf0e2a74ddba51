import EngineAPI

/// The newest version of each document of an index, in the order in which they were written.
struct DocumentsViewModel: ViewModel {
  static let cellLengthMax = 200
  static let idHeading = FigureTable.Heading("_id", meaning: "the ID of the document")
  static let sourceHeading = FigureTable.Heading("_source", meaning: "the JSON that was indexed")
  static let headings: [FigureTable.Heading] = [
    idHeading, sourceHeading,
    .init(
      "segment", isOptional: true,
      meaning: "the segment that holds the document, or the buffer until the next refresh"),
    .init("version", alignsRight: true, isOptional: true, meaning: "increases with every write"),
  ]

  struct Row: Equatable {
    var id: String
    /// The start of the source.
    var source: String
    /// Nil while the document is buffered.
    var segment: String?
    var version: Int64

    init(_ document: StoredDocument, _ mapping: Mapping) {
      (id, source, version) = (document.id, document.excerpt(mapping), document.version)
      segment = document.location.map { "_\($0.segment)" }
    }

    var content: FigureTable.Row {
      FigureTable.Row(
        [id, source, segment ?? "buffer", "\(version)"], role: segment == nil ? .warning : .plain,
        item: ItemKey.text(of: id.utf8))
    }
  }

  var index: String
  var documentCount: Int
  var rows: [Row] = []
  var pending: RefreshViewModel.Row

  init(_ index: SearchIndex, now: Int64, countMax: Int = 12) {
    (self.index, documentCount) = (index.name, index.documents.count)
    pending = RefreshViewModel.Row(index, now: now)
    guard countMax > 0 else { return }
    index.scanDocuments(from: nil, isBackward: false) { document in
      rows.append(Row(document, index.mapping))
      return rows.count < countMax
    }
  }

  var claim: Claim? {
    guard documentCount > 0 else { return pending.claim }
    return pending.claim
      ?? Claim(
        "an update indexes the whole document again, and marks the old version as deleted",
        .rule(source: "Elasticsearch reference, Update API"))
  }

  func panel(body: Figure) -> Figure.Panel {
    let id = Figure.Key.selection
    let keys: [Figure.Key] = [
      .init("u", "update", "POST /\(index)/_update/\(id) {\"doc\": {", isDraft: true),
      .init("d", "delete", "DELETE /\(index)/_doc/\(id)", isDraft: true),
      .init("r", "refresh", "POST /\(index)/_refresh"),
    ]
    return Figure.Panel(
      title: "documents", subject: "search:\(index)", facts: [counted(documentCount, "doc")],
      body: body, claim: claim, keys: keys)
  }

  func figure() -> Figure {
    guard documentCount > 0 else {
      let example = FigureText("PUT /\(index)/_doc/1 {\"title\": \"The Quick Brown Fox\"}", .accent)
      return .panel(
        panel(
          body: .stack([.text("The index has no documents."), .notes([.init("try", example)])])))
    }
    let table = FigureTable(
      Self.headings, rows: rows.map(\.content), omittedCount: documentCount - rows.count,
      omittedWhat: "newer documents")
    return .panel(panel(body: .table(table)))
  }
}

extension StoredDocument {
  /// The start of the source on one line, without the fields that the mapping hides.
  func excerpt(_ mapping: Mapping) -> String {
    if source.count > 4096, mapping.description["_source"] == nil {
      return Excerpt.line(of: source[...], lengthMax: DocumentsViewModel.cellLengthMax)
    }
    return mapping.visibleSource(of: self)?.excerpt ?? "(_source is disabled)"
  }
}

extension JSON {
  /// The start of the value on one line.
  var excerpt: String {
    let text = serialized(spaced: true)
    let start = text.prefix(DocumentsViewModel.cellLengthMax)
    return start.endIndex == text.endIndex ? text : start + "…"
  }
}

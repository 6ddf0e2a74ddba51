import EngineAPI

extension TermsViewModel {
  func figure() -> Figure {
    let top = [sampleNote, pendingNote].compactMap { $0 }
    var bottom: [FigureNote] = []
    if !segments.isEmpty {
      let older = segmentCount > segments.count ? ["\(segmentCount - segments.count) older"] : []
      bottom.append(
        FigureNote("segments", FigureText((older + segments).joined(separator: " · "), .dim)))
    }
    bottom += query?.notes ?? []
    let parts: [Figure?] = [
      top.isEmpty ? nil : .notes(top), termTable, bottom.isEmpty ? nil : .notes(bottom),
      query?.hitTable,
    ]
    let explain = Figure.Key("e", "explain hit", "\\view search.score \(Figure.Key.selection)")
    return .panel(panel(body: .stack(parts.compactMap { $0 }), hitKey: explain))
  }

  /// The panel above the list of all terms, which has room for two lines.
  var listPanel: Figure.Panel {
    let searchNotes = (query?.notes ?? []) + [query?.scoreNote].compactMap { $0 }
    let notes = [pendingNote].compactMap { $0 } + searchNotes + [sampleNote].compactMap { $0 }
    return panel(
      body: notes.isEmpty ? .stack([]) : .notes(Array(notes.prefix(2))),
      hitKey: .init("e", "explain top hit", "\\view search.score"))
  }

  private var sampleNote: FigureNote? {
    guard let sample else { return nil }
    let tokens = sample.terms.isEmpty ? "no terms" : sample.terms.joined(separator: " ")
    return FigureNote("analyze", "\"\(sample.text)\" \("→", .dim) \(tokens, .accent)")
  }

  private var pendingNote: FigureNote? {
    pending.summary.map { FigureNote("refresh", FigureText($0, .warning)) }
  }

  private func panel(body: Figure, hitKey: Figure.Key) -> Figure.Panel {
    let termsFact = (isTermCountExact ? "" : "at least ") + counted(termCount, "term")
    var keys: [Figure.Key] = [
      .init("s", "search", "GET /\(index)/_search?q=\(field):", isDraft: true),
      .init("a", "analyze", "\\view search.analyze \(analyzer ?? "keyword") ", isDraft: true),
    ]
    if query?.hits.isEmpty == false { keys.append(hitKey) }
    return Figure.Panel(
      title: "index", subject: "search:\(index) \(field)",
      facts: [counted(documentCount, "doc"), termsFact] + (analyzer.map { [$0] } ?? []), body: body,
      claim: claim, keys: keys + SegmentsViewModel.keys(for: index))
  }

  private var termTable: Figure {
    guard !terms.isEmpty else {
      let text = prefix.isEmpty ? "no searchable terms" : "no term starts with '\(prefix)'"
      return .notes([FigureNote("terms", FigureText(text, .dim))])
    }
    let hasPositions = terms.contains { $0.postings.first?.positions.isEmpty == false }
    let omitted = prefix.isEmpty ? max(0, termCount - terms.count) : 0
    return .table(
      FigureTable(
        Self.headings(hasPositions: hasPositions), rows: terms.map(Self.row), omittedCount: omitted,
        omittedWhat: isTermCountExact ? "terms" : "or more other terms"))
  }

  static func headings(hasPositions: Bool) -> [FigureTable.Heading] {
    [
      .init("term", meaning: "a word as the analyzer indexed it"),
      .init("df", alignsRight: true, meaning: "document frequency: the documents with the term"),
      .init(
        hasPositions ? "postings (doc:tf@positions)" : "postings (doc)",
        meaning: "each document with the term, how often it occurs there (tf), and at which "
          + "positions, counted from 0"),
    ]
  }

  static func row(_ term: Term) -> FigureTable.Row {
    // Generated IDs have 20 characters, so show fewer postings to keep each term on one line.
    let countMax = term.postings.contains { $0.id.count > 10 } ? 2 : term.postings.count
    var postings = term.postings.prefix(countMax).map { posting -> FigureText in
      guard !posting.positions.isEmpty else { return FigureText(posting.id) }
      let positions =
        posting.positions.map { "\($0)" }.joined(separator: ",")
        + (posting.frequency > posting.positions.count ? ",…" : "")
      return "\(posting.id)\(":\(posting.frequency)@\(positions)", .dim)"
    }
    if term.documentCount > postings.count { postings.append(FigureText("…", .dim)) }
    return FigureTable.Row(
      styled: [
        FigureText(term.text, term.isQueried ? .accent : .plain),
        FigureText((term.countsDeleted ? "≤" : "") + "\(term.documentCount)"),
        FigureText(joining: postings, separator: "  "),
      ])
  }
}

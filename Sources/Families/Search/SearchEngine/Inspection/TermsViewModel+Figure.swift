import EngineAPI

extension TermsViewModel {
  func figure() -> Figure {
    var top: [FigureNote] = []
    if let sample {
      let tokens = sample.terms.isEmpty ? "no terms" : sample.terms.joined(separator: " ")
      top.append(FigureNote("analyze", "\"\(sample.text)\" \("→", .dim) \(tokens, .accent)"))
    }
    if let text = pending.summary { top.append(FigureNote("refresh", FigureText(text, .warning))) }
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
    let termsFact = (isTermCountExact ? "" : "at least ") + counted(termCount, "term")
    return .panel(
      Figure.Panel(
        title: "index", subject: "search:\(index) \(field)",
        facts: [counted(documentCount, "doc"), termsFact] + (analyzer.map { [$0] } ?? []),
        body: .stack(parts.compactMap { $0 }), claim: claim, keys: keys))
  }

  private var keys: [Figure.Key] {
    let explain = Figure.Key("e", "explain hit", "\\view search.score \(Figure.Key.selection)")
    return [
      .init("s", "search", "GET /\(index)/_search?q=\(field):", isDraft: true),
      .init("a", "analyze", "\\view search.analyze \(analyzer ?? "keyword") ", isDraft: true),
    ] + (query?.hits.isEmpty == false ? [explain] : []) + SegmentsViewModel.keys(for: index)
  }

  private var termTable: Figure {
    guard !terms.isEmpty else {
      let text = prefix.isEmpty ? "no searchable terms" : "no term starts with '\(prefix)'"
      return .notes([FigureNote("terms", FigureText(text, .dim))])
    }
    let hasPositions = terms.contains { $0.postings.first?.positions.isEmpty == false }
    let headings: [FigureTable.Heading] = [
      .init("term", meaning: "a word as the analyzer indexed it"),
      .init("df", alignsRight: true, meaning: "document frequency: the documents with the term"),
      .init(
        hasPositions ? "postings (doc:tf@positions)" : "postings (doc)",
        meaning: "each document with the term, how often it occurs there (tf), and at which "
          + "positions, counted from 0"),
    ]
    let omitted = prefix.isEmpty ? max(0, termCount - terms.count) : 0
    return .table(
      FigureTable(
        headings, rows: terms.map(Self.row), omittedCount: omitted,
        omittedWhat: isTermCountExact ? "terms" : "or more other terms"))
  }

  private static func row(_ term: Term) -> FigureTable.Row {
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

import EngineAPI

/// The changes that are stored, but not yet visible to searches.
struct RefreshViewModel: ViewModel {
  struct Row: Equatable {
    var index: String
    /// The number of new documents and new versions that are not yet searchable.
    var waitingCount: Int
    /// Deleted documents and old versions that searches still return.
    var deletionCount: Int
    /// The time from which a search refreshes the index first; nil if no refresh is scheduled.
    var dueMilliseconds: Int64?
  }

  var rows: [Row]

  init(rows: [Row]) { self.rows = rows }

  init(_ catalog: Catalog, now: Int64) {
    rows = catalog.indices.values.sorted { $0.name < $1.name }.map { Row($0, now: now) }
  }

  var claim: Claim? {
    let claims = rows.sorted { $0.dueMilliseconds != 0 && $1.dueMilliseconds == 0 }
      .compactMap(\.claim)
    return claims.first ?? Claim("every change is visible to searches", .observation)
  }

  func figure() -> Figure {
    let lines = rows.map { row in
      FigureTable.Row(
        [row.index, "\(row.waitingCount)", "\(row.deletionCount)", row.isPending ? row.due : ""],
        role: row.isPending ? .warning : .plain, item: row.index)
    }
    let headings: [FigureTable.Heading] = [
      .init("index"),
      .init("buffered", alignsRight: true, meaning: "new documents that searches do not find yet"),
      .init(
        "deletes", alignsRight: true,
        meaning: "deleted or replaced documents that searches still find"),
      .init("refresh"),
    ]
    return .panel(panel(body: .table(FigureTable(headings, rows: lines))))
  }

  func panel(body: Figure) -> Figure.Panel {
    Figure.Panel(
      title: "refresh", subject: "search", body: body, claim: claim,
      keys: [.init("r", "refresh", "POST /\(Figure.Key.selection)/_refresh")])
  }
}

extension RefreshViewModel.Row {
  init(_ index: SearchIndex, now: Int64) {
    let copies = index.access?.broadcast(.query, to: index) ?? [ShardReply(index)]
    let due = copies.compactMap(\.pending.dueMilliseconds).min()
    self.init(
      index: index.name, waitingCount: copies.reduce(0) { $0 + $1.pending.waitingCount },
      deletionCount: copies.reduce(0) { $0 + $1.pending.deletionCount },
      dueMilliseconds: due.map { max(0, $0 - now) })
  }

  var isPending: Bool { waitingCount > 0 || deletionCount > 0 }

  /// A description of when the next refresh happens.
  var due: String {
    dueMilliseconds.map { $0 == 0 ? "before the next search" : "in \($0) ms" } ?? "on request only"
  }

  /// One line for another view; nil if nothing is pending.
  var summary: String? {
    guard isPending else { return nil }
    let parts =
      (waitingCount > 0 ? ["\(counted(waitingCount, "doc")) not searchable yet"] : [])
      + (deletionCount > 0 ? ["\(counted(deletionCount, "delete")) not applied yet"] : [])
    return parts.joined(separator: ", ") + " (refresh \(due))"
  }

  var claim: Claim? {
    guard isPending else { return nil }
    let basis = Claim.Basis.rule(source: "Elasticsearch reference, Near real-time search")
    guard dueMilliseconds != 0 else {
      return Claim("a refresh of \(index) is due, so the next search will see every change", basis)
    }
    var effects: [String] = []
    if waitingCount > 0 {
      effects.append("miss \(counted(waitingCount, "document")) that GET by ID already returns")
    }
    if deletionCount > 0 {
      effects.append("still find \(counted(deletionCount, "deleted or replaced document"))")
    }
    return Claim(
      "until the next refresh, searches on index '\(index)' will "
        + "\(effects.joined(separator: ", and "))",
      basis)
  }
}

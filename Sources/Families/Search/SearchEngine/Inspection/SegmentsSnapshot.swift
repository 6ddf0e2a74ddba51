import EngineAPI

/// The segments of an index.
struct SegmentsSnapshot: Snapshot {
  static let countMax = 16

  struct Row: Equatable {
    var name: String
    var documentCount: Int
    var deletedCount: Int
    var termCount: Int
    var sizeBytes: Int
  }

  var index: String
  var rows: [Row]
  var segmentCount: Int
  var mergeCount: Int
  var waitingCount: Int

  init(_ index: SearchIndex) {
    self.index = index.name
    segmentCount = index.readers.count
    mergeCount = index.mergeCount
    waitingCount = index.waitingCount
    rows = index.readers.suffix(Self.countMax).map { reader in
      Row(
        name: "_\(reader.segment.number)", documentCount: reader.live.count,
        deletedCount: reader.segment.count - reader.live.count,
        termCount: reader.segment.fields.values.reduce(0) { $0 + $1.terms.count },
        sizeBytes: reader.segment.sizeBytes)
    }
  }

  var claim: Claim? {
    Claim(
      segmentCount > 1
        ? "a search asks each of \(segmentCount) segments; ten of a size become one"
        : "a refresh adds a segment, and changes none that is there",
      .rule(source: "Lucene, LogMergePolicy"))
  }

  func figure() -> Figure {
    let lines = rows.map { row in
      FigureTable.Row([
        row.name, "\(row.documentCount)", "\(row.deletedCount)", "\(row.termCount)",
        ByteText.text(row.sizeBytes),
      ])
    }
    return .panel(
      Figure.Panel(
        title: "segments", subject: "search:\(index)",
        facts: [
          counted(segmentCount, "segment"), counted(mergeCount, "merge"), "\(waitingCount) waiting",
        ],
        body: .table(
          FigureTable(
            [
              .init("segment"), .init("docs", alignsRight: true),
              .init("deleted", alignsRight: true), .init("terms", alignsRight: true),
              .init("size", alignsRight: true),
            ], rows: lines, omittedCount: segmentCount - rows.count,
            omittedWhat: "older segments")),
        claim: claim))
  }
}

/// Changes that are kept but not found yet.
struct RefreshSnapshot: Snapshot {
  struct Row: Equatable {
    var index: String
    var waitingCount: Int
    var deletionCount: Int
    /// When they are found by themselves; nil if never.
    var dueMilliseconds: Int64?
  }

  var rows: [Row]

  init(_ catalog: Catalog, now: Int64) {
    rows = catalog.indices.values.sorted { $0.name < $1.name }.map { index in
      Row(
        index: index.name, waitingCount: index.waitingCount,
        deletionCount: index.pendingDeletionCount,
        dueMilliseconds: index.refreshDueMilliseconds.map { max(0, $0 - now) })
    }
  }

  var claim: Claim? {
    guard let first = rows.first(where: { $0.waitingCount > 0 }) else {
      return Claim("every search sees every document", .observation)
    }
    return Claim(
      "\(counted(first.waitingCount, "document")) of \(first.index) can be read by "
        + "\(agreeing(first.waitingCount, "its id", "their ids")), and no search "
        + "finds \(agreeing(first.waitingCount, "it", "them")) yet",
      .rule(source: "Elasticsearch reference, Near real-time search"))
  }

  func figure() -> Figure {
    let lines = rows.map { row in
      FigureTable.Row([
        row.index, "\(row.waitingCount)", "\(row.deletionCount)",
        row.dueMilliseconds.map { "in \($0) ms" } ?? (row.waitingCount > 0 ? "when asked" : ""),
      ])
    }
    return .panel(
      Figure.Panel(
        title: "refresh", subject: "search", facts: [],
        body: .table(
          FigureTable(
            [
              .init("index"), .init("new", alignsRight: true),
              .init("replaced", alignsRight: true), .init("found"),
            ], rows: lines)), claim: claim))
  }
}

import EngineAPI

/// `\view sql.pages TABLE`: a table's heap pages, their live and dead row versions, and each
/// column's storage format.
struct PagesViewModel: ViewModel {
  static let pagesShownMax = 8
  static let columnsShownMax = 5

  struct Page: Equatable, Sendable {
    var number: Int
    /// The number of row versions visible to a new snapshot.
    var liveCount: Int
    /// The number of row versions that no snapshot can see, and that VACUUM may remove.
    var deadCount: Int
    /// The number of deleted or superseded row versions that an older snapshot may still see.
    var retainedCount = 0
    /// The number of row versions inserted or deleted by a transaction in progress.
    var doubtfulCount: Int
    /// The number of row versions already removed by VACUUM, of which only the slots remain.
    var removedCount: Int
    /// True if every version is visible to all transactions.
    var isAllVisible: Bool

    var usedCount: Int { liveCount + deadCount + retainedCount + doubtfulCount + removedCount }
  }

  struct Column: Equatable, Sendable {
    var name: String
    var type: String
    /// The number of pages per storage format, such as `ints` or `texts`, or `all NULL` for pages
    /// that store no values.
    var storages: [Storage]
    var nullCount: Int

    struct Storage: Equatable, Sendable {
      var kind: String
      var pageCount: Int
    }
  }

  var table: String
  var pages: [Page]
  var columns: [Column]
  var pageSizeRows: Int
  var versionCount: Int
  /// The number of dead row versions that no active snapshot can see.
  var removableCount: Int
  /// The number of rows visible to a new session.
  var rowCount: Int
  /// The total number of removed row versions across all pages.
  var removedCount: Int
  var reach: ProofTable

  init(_ engine: SQLEngine, _ arguments: [String]) throws(EngineError) {
    guard let name = arguments.first else {
      throw EngineError(
        "view", .usage, "sql.pages needs a table", hint: "\\view sql.pages stock")
    }
    let relation = try engine.table(named: name)
    guard let heap = engine.database.heaps[relation.heap] else {
      throw EngineError("view", .reference, "'\(name)' stores no rows of its own")
    }
    let session = SQLSession(name: "view", number: 0, engine: engine)
    let visibility = session.visibility()
    table = relation.name
    pageSizeRows = HeapPage.rowCountMax
    versionCount = heap.versionCount
    pages = heap.pages.enumerated().map { number, page in
      Self.page(page, number, visibility, engine)
    }
    removableCount = pages.reduce(0) { $0 + $1.deadCount }
    rowCount = heap.pages.reduce(0) { count, page in
      count + page.versions.count { visibility.sees($0) }
    }
    removedCount = heap.pages.reduce(0) { $0 + $1.removedCount }
    reach = ProofTable(relation, engine)
    columns = relation.liveColumns.map { attribute, column in
      Self.column(
        column.name, session.access.displayName(of: column.type), attribute, heap.pages)
    }
  }

  static func page(_ page: HeapPage, _ number: Int, _ visibility: Visibility, _ engine: SQLEngine)
    -> Page
  {
    let (limits, snapshots) = (engine.vacuumLimits, engine.activeSnapshots)
    var isSeenByAll = true
    var result = Page(
      number: number, liveCount: 0, deadCount: 0, doubtfulCount: 0,
      removedCount: page.removedCount, isAllVisible: false)
    for version in page.versions where !version.isRemoved {
      switch visibility.state(of: version, index: -1) {
      case .live:
        result.liveCount += 1
        let writer = visibility.manager.topLevelID(of: version.xmin)
        if !snapshots.allSatisfy({ $0.includes(writer) }) { isSeenByAll = false }
      case .inProgress: result.doubtfulCount += 1
      case .dead, .deleted, .replaced, .selfModified:
        if limits.allowRemoval(of: version, visibility.manager) {
          result.deadCount += 1
        } else {
          result.retainedCount += 1
        }
      }
    }
    result.isAllVisible = page.count > 0 && result.liveCount == page.count && isSeenByAll
    return result
  }

  /// Summarizes a column's storage across pages, ignoring removed row versions.
  private static func column(
    _ name: String, _ type: String, _ attribute: Int, _ pages: [HeapPage]
  ) -> Column {
    var storages: [Column.Storage] = []
    var nullCount = 0
    for page in pages where page.removedCount < page.count {
      let vector = page.storedColumn(attribute)
      let kind =
        vector.map { page.packedColumn(attribute)?.storageName ?? $0.storageName } ?? "all NULL"
      nullCount += page.versions.enumerated().count { slot, version in
        !version.isRemoved && vector.map { $0.isNull(at: slot) } ?? true
      }
      if let storageIndex = storages.firstIndex(where: { $0.kind == kind }) {
        storages[storageIndex].pageCount += 1
      } else {
        storages.append(Column.Storage(kind: kind, pageCount: 1))
      }
    }
    return Column(name: name, type: type, storages: storages, nullCount: nullCount)
  }

  func figure() -> Figure {
    let shown = pages.count > Self.pagesShownMax ? Array(pages.suffix(Self.pagesShownMax)) : pages
    var parts: [Figure] = []
    if pages.isEmpty {
      parts.append(.text("The table has no pages: nothing has been written to it."))
    } else {
      parts.append(.bars(shown.map { bar(of: $0) }))
    }
    if pages.count > shown.count {
      parts.append(.text("… \(counted(pages.count - shown.count, "page")) before them"))
    }
    let rows = columns.prefix(Self.columnsShownMax).map { column in
      FigureTable.Row([
        column.name, column.type, Self.describe(column.storages), "\(column.nullCount)",
      ])
    }
    parts.append(
      .table(
        FigureTable(
          [.init("column"), .init("type"), .init("stored as"), .init("NULLs", alignsRight: true)],
          rows: Array(rows), omittedCount: max(0, columns.count - rows.count),
          omittedWhat: "columns")))
    let live = pages.reduce(0) { $0 + $1.liveCount }
    return .panel(
      Figure.Panel(
        title: "pages", subject: "sql:\(table)",
        facts: [
          counted(pages.count, "page"), "\(pageSizeRows) rows per page",
          "\(live) live of \(versionCount)",
        ], body: .stack(parts), claim: claim))
  }

  private func bar(of page: Page) -> Bar {
    let used = page.usedCount
    var words = ["\(page.liveCount) live"]
    if page.deadCount > 0 { words.append("\(page.deadCount) dead") }
    if page.retainedCount > 0 { words.append("\(page.retainedCount) kept for a snapshot") }
    if page.doubtfulCount > 0 { words.append("\(page.doubtfulCount) in doubt") }
    if page.removedCount > 0 { words.append("\(page.removedCount) removed") }
    if page.isAllVisible { words.append("all visible") }
    return Bar(
      "page \(page.number)", fraction: Double(used) / Double(pageSizeRows),
      secondFraction: used == 0 ? 0 : Double(used - page.liveCount) / Double(used),
      text: words.joined(separator: " · "),
      role: page.deadCount + page.retainedCount > page.liveCount ? .warning : .plain)
  }

  private static func describe(_ storages: [Column.Storage]) -> String {
    guard storages.count > 1 else { return storages.first?.kind ?? "-" }
    return storages.map { "\($0.kind) ×\($0.pageCount)" }.joined(separator: ", ")
  }

  var claim: Claim? {
    if let claim = reach.claim { return claim }
    let old = pages.reduce(0) { $0 + $1.deadCount + $1.retainedCount }
    guard old > 0 else { return scanClaim }
    let versions = counted(old, removableCount == old ? "dead version" : "old version")
    guard reach.vacuumWaitsFor.isEmpty else {
      return Claim(
        "a sequential scan must skip \(versions), and VACUUM would wait for "
          + reach.vacuumWaitsFor.joined(separator: " and "),
        shownBy: [.run("VACUUM \(reach.name)", due: "waits")])
    }
    let words =
      if removableCount == old {
        "a sequential scan must skip \(versions); VACUUM would remove "
          + "\(old == 1 ? "it" : "them")"
      } else if removableCount > 0 {
        "a sequential scan must skip \(versions); VACUUM would remove only "
          + "\(removableCount), because an open transaction may still need the others"
      } else {
        "VACUUM cannot remove \(versions), because an open transaction may still need "
          + "\(old == 1 ? "it" : "them")"
      }
    return Claim(
      words,
      shownBy: [
        .run("VACUUM \(reach.name)", due: "VACUUM"),
        .inspect("removedCount", of: "sql.pages", [reach.name], due: removedCount + removableCount),
      ])
  }

  private var scanClaim: Claim {
    let count = Experiment.Step.run("SELECT count(*) FROM ONLY \(reach.name)", due: "\(rowCount)")
    guard !pages.isEmpty else {
      return Claim("a sequential scan reads no pages and returns no rows", shownBy: [count])
    }
    return Claim(
      "a full sequential scan reads \(counted(pages.count, "page")) to return "
        + "\(counted(rowCount, "row"))",
      shownBy: [
        .run("SET enable_indexonlyscan = off"), .run("SET enable_indexscan = off"), count,
        .inspect("run.work.heapPages", of: "sql.plan", ["proof"], due: pages.count),
      ])
  }
}

extension ColumnVector {
  /// The display name of the column's storage format.
  var storageName: String {
    switch storage {
    case .bools: "bools"
    case .ints: "64-bit ints"
    case .doubles: "doubles"
    case .decimals(_, let scale): "decimals, scale \(scale)"
    case .texts: "text arena"
    case .values: "mixed values"
    }
  }
}

extension PackedColumn {
  fileprivate var storageName: String {
    if case .dictionary = encoding { "dictionary" } else { "\(8 * codeSizeBytes)-bit offsets" }
  }
}

extension HeapPage {
  /// Returns a column in its stored format, or nil if all its values are NULL.
  func storedColumn(_ attribute: Int) -> ColumnVector? {
    guard attribute < width else { return nil }
    let column = column(attribute)
    return column.nulls.count == count && column.nulls.allSatisfy(\.self) ? nil : column
  }
}

import EngineAPI
import SQLSyntax

/// `\view sql.mvcc TABLE KEY`: the versions of one row, and which session sees which.
struct VersionsSnapshot: Snapshot {
  static let versionsShownMax = 10
  static let viewersShownMax = 4

  struct Version: Equatable, Sendable {
    /// From 1, in the order in which they were made.
    var number: Int
    var xmin: TransactionID
    var xmax: TransactionID
    /// Of `xmin` and `xmax`: `?` while it runs, `✗` if it was rolled back, nothing once committed.
    var xminMark: String
    var xmaxMark: String
    /// Its place in the table: `(0,1)`.
    var ctid: String
    var text: String
    /// VACUUM may remove it.
    var isRemovable: Bool
  }

  /// A session that looks at the row.
  struct Viewer: Equatable, Sendable {
    var session: String
    var transaction: TransactionID?
    var isolation: String
    /// The versions that it sees, by number: one, or none.
    var sees: [Int]
    /// Where they are, as a query finds them.
    var ctids: [String]
    /// It would answer a query now.
    var answers: Bool
  }

  /// What was asked for: the table, the parts of the key.
  var arguments: [String]
  var table: String
  var key: String
  /// The newest.
  var versions: [Version]
  var versionCount: Int
  var removableCount: Int
  var viewers: [Viewer]
  /// A session that would begin now.
  var newcomer: Viewer
  var waits: [String]
  var nextID: TransactionID
  /// What finds the row.
  var query: String
  var reach: ProofTable

  init(_ engine: SQLEngine, _ arguments: [String]) throws(EngineError) {
    guard arguments.count >= 2 else {
      throw EngineError(
        "view", .usage, "sql.mvcc needs a table and a key", hint: "\\view sql.mvcc stock A1")
    }
    self.arguments = arguments
    let relation = try engine.table(named: arguments[0])
    let reader = try VersionReader(engine, relation)
    table = relation.name
    key = arguments.dropFirst().joined(separator: ",")
    let found = reader.versions(withKey: Array(arguments.dropFirst()))
    guard let first = found.first else {
      throw EngineError(
        "view", .reference, "no version of table '\(table)' has the key \(key)")
    }
    reach = ProofTable(relation, engine)
    query =
      "SELECT ctid FROM ONLY \(reach.name) WHERE "
      + reader.condition(for: first, partCount: arguments.count - 1) + " ORDER BY 1"
    versionCount = found.count
    removableCount = found.count { reader.isRemovable($0) }
    versions = found.enumerated().suffix(Self.versionsShownMax).map { place, index in
      reader.describe(index, number: place + 1)
    }
    viewers = engine.sessions.map { reader.viewer($0, found) }
    newcomer = reader.viewer(nil, found)
    waits = Waits(engine).all.map {
      "\($0.session) waits for \($0.blockers.joined(separator: ", "))"
    }
    nextID = engine.database.transactions.nextID
  }

  func figure() -> Figure {
    let shown = viewers.prefix(Self.viewersShownMax)
    let rows = versions.map { version in
      FigureTable.Row(
        [
          "v\(version.number)", "\(version.xmin)\(version.xminMark)",
          version.xmax == 0 ? "-" : "\(version.xmax)\(version.xmaxMark)", version.text,
        ] + shown.map { $0.sees.contains(version.number) ? "◉ sees" : "·" }
          + [version.isRemovable ? "✝" : ""],
        role: version.isRemovable ? .dim : .plain)
    }
    let headings: [FigureTable.Heading] =
      [
        .init("ver"), .init("xmin", alignsRight: true), .init("xmax", alignsRight: true),
        .init("row"),
      ]
      + shown.map { viewer in
        FigureTable.Heading(
          viewer.transaction.map { "\(viewer.session) T\($0)" } ?? viewer.session)
      } + [.init("")]
    let table = FigureTable(
      headings, rows: rows, omittedCount: versionCount - versions.count,
      omittedWhat: "older versions")
    let lines = waits.prefix(2).map { Figure.text("locks   \($0)") }
    return .panel(
      Figure.Panel(
        title: "mvcc", subject: "sql:\(self.table) (\(key))", facts: ["next T\(nextID)"],
        body: .stack([.table(table)] + lines), claim: claim))
  }

  var claim: Claim? {
    if let claim = reach.claim { return claim }
    let others = viewers.filter { $0.sees != newcomer.sees }
    var words = ""
    if others.isEmpty {
      words = "every session \(Self.words(newcomer.sees))"
    } else {
      let groups = others.prefix(Self.viewersShownMax).map {
        "\($0.session) \(Self.words($0.sees))"
      }
      words =
        groups.joined(separator: ", ")
        + (others.count > groups.count ? "; a new session " : "; every other session ")
        + Self.words(newcomer.sees)
    }
    var steps = others.filter(\.answers).map { step(of: $0, in: $0.session) }
    steps.append(step(of: newcomer, in: "proof"))
    let keptCount = versionCount - removableCount
    if removableCount > 0, keptCount > 0, reach.vacuumWaitsFor.isEmpty {
      words += "; VACUUM may remove \(removableCount) of \(counted(versionCount, "version"))"
      steps += [
        Experiment.Step(.housekeeping(.compact(oneStep: false))),
        .look("versionCount", of: "sql.mvcc", arguments, due: keptCount),
      ]
    }
    return Claim(words, shownBy: steps)
  }

  private static func words(_ versions: [Int]) -> String {
    versions.isEmpty
      ? "sees no such row" : "sees " + versions.map { "v\($0)" }.joined(separator: " and ")
  }

  private func step(of viewer: Viewer, in session: String) -> Experiment.Step {
    let due = viewer.ctids.isEmpty ? "SELECT 0" : viewer.ctids.joined(separator: "; ")
    return .run(query, in: session, due: due)
  }
}

/// Finds and describes the versions of rows.
struct VersionReader {
  private let engine: SQLEngine
  private let relation: Relation
  private let heap: Heap
  private let text: TableText
  private let scribe: SQLSession
  private let keyColumns: [Int]

  init(_ engine: SQLEngine, _ relation: Relation) throws(EngineError) {
    guard let heap = engine.database.heaps[relation.heap] else {
      throw EngineError("view", .reference, "'\(relation.name)' has no rows of its own")
    }
    self.engine = engine
    self.relation = relation
    self.heap = heap
    scribe = SQLSession(name: "view", number: 0, engine: engine)
    text = TableText(relation.heap, engine.database, scribe)
    let primary = relation.constraints.lazy.compactMap { constraint -> [Int]? in
      if case .primaryKey = constraint.kind { constraint.columns } else { nil }
    }.first
    keyColumns = primary ?? relation.liveColumns.prefix(1).map(\.index)
  }

  /// Versions whose key has some text, oldest first.
  func versions(withKey key: [String]) -> [Int] {
    guard key.count <= keyColumns.count else { return [] }
    return (0..<heap.versionCount).filter { index in
      guard !heap.version(index).isRemoved else { return false }
      return zip(keyColumns, key).allSatisfy { column, wanted in
        text.whole(heap.value(index, column), attribute: column) == wanted
      }
    }
  }

  /// What a query asks that wants the rows with the key of a version.
  /// - Parameter partCount: how many parts of the key matter.
  func condition(for index: Int, partCount: Int) -> String {
    keyColumns.prefix(partCount).map { attribute in
      let column = relation.columns[attribute]
      let name = Deparser.quoted(column.name)
      let value = heap.value(index, attribute)
      if value.isNull { return "\(name) IS NULL" }
      // JSON has no equality.
      let isComparable = column.type.id != .json
      return (isComparable ? name : "\(name)::text") + " = "
        + Deparser.literal(text.whole(value, attribute: attribute))
    }.joined(separator: " AND ")
  }

  func isRemovable(_ index: Int) -> Bool { engine.isRemovable(heap.version(index)) }

  func describe(_ index: Int, number: Int) -> VersionsSnapshot.Version {
    let version = heap.version(index)
    return VersionsSnapshot.Version(
      number: number, xmin: engine.database.transactions.top(of: version.xmin),
      xmax: engine.database.transactions.top(of: version.xmax), xminMark: mark(version.xmin),
      xmaxMark: version.xmax == 0 ? "" : mark(version.xmax), ctid: ctid(index),
      text: text.text(of: heap.row(index)), isRemovable: isRemovable(index))
  }

  private func ctid(_ index: Int) -> String {
    String(decoding: TupleID.printed(TupleID.value(ofVersion: index)), as: UTF8.self)
  }

  private func mark(_ id: TransactionID) -> String {
    switch engine.database.transactions.status(of: id) {
    case .committed: ""
    case .running: "?"
    case .aborted: "✗"
    }
  }

  /// - Parameter session: nil for one that would begin now.
  func viewer(_ session: SQLSession?, _ versions: [Int]) -> VersionsSnapshot.Viewer {
    let seen = versions.enumerated().filter { sees(session, heap.version($1)) }
    let transaction = session?.transaction
    return VersionsSnapshot.Viewer(
      session: session?.name ?? "", transaction: transaction?.id,
      isolation: (transaction?.isolation ?? .readCommitted).rawValue, sees: seen.map { $0.0 + 1 },
      ctids: seen.map { ctid($0.1) },
      answers: session?.run == nil && transaction?.isFailed != true
        && transaction?.isolation != .serializable)
  }

  /// Whether a session's next statement would see a version.
  private func sees(_ session: SQLSession?, _ version: RowVersion) -> Bool {
    let manager = engine.database.transactions
    let view = session?.transaction?.readView ?? session?.run?.readView ?? manager.readView()
    return Visibility(
      manager: manager, view: view, own: session?.transaction?.id ?? 0,
      command: (session?.transaction?.commandID ?? 0) + 1
    ).sees(version)
  }
}

import EngineAPI
import SQLSyntax

/// Finds and describes row versions for the MVCC view.
struct VersionReader {
  /// The maximum number of heap slots, counted from the newest, searched for recent rows.
  private static let slotsSearchedMax = 512
  /// The number of a row's newest versions to examine, and the number to list even if no session
  /// sees them.
  private static let chainLengthMax = 64
  private static let chainShownMax = 4

  let engine: SQLEngine
  let relation: Relation
  let heap: Heap
  let text: TableText
  private let formattingSession: SQLSession
  private let keyColumns: [Int]

  init(_ engine: SQLEngine, _ relation: Relation) throws(EngineError) {
    guard let heap = engine.database.heaps[relation.heap] else {
      throw EngineError("view", .reference, "'\(relation.name)' stores no rows of its own")
    }
    self.engine = engine
    self.relation = relation
    self.heap = heap
    formattingSession = SQLSession(name: "view", number: 0, engine: engine)
    text = TableText(relation.heap, engine.database, formattingSession)
    let primary = relation.constraints.lazy.compactMap { constraint -> [Int]? in
      if case .primaryKey = constraint.kind { constraint.columns } else { nil }
    }.first
    keyColumns = primary ?? relation.liveColumns.prefix(1).map(\.index)
  }

  /// Returns the row versions whose key matches the given text values, oldest first.
  func versions(withKey key: [String]) -> [Int] {
    guard key.count <= keyColumns.count else { return [] }
    return (0..<heap.versionCount).filter { index in
      guard !heap.version(index).isRemoved else { return false }
      return zip(keyColumns, key).allSatisfy { column, wanted in
        text.fullText(heap.value(index, column), attribute: column) == wanted
      }
    }
  }

  /// Returns the versions of the most recently written rows, grouped by row.
  /// - Complexity: O(`countMax` · log n).
  func recentVersions(countMax: Int) -> (versions: [Int], isPartial: Bool) {
    let start = max(0, heap.versionCount - Self.slotsSearchedMax)
    var candidates = (start..<heap.versionCount).reversed().filter(exists)
    let storedCount = candidates.count
    let last = engine.database.log.lastChange
    if last.heap == heap.id, exists(last.version) { candidates.insert(last.version, at: 0) }
    let sessions: [SQLSession?] = [nil] + engine.sessions.filter { $0.transaction != nil }
    var (rows, examined, room) = ([[Int]](), Set<Int>(), countMax)
    for candidate in candidates where room > 0 && !examined.contains(candidate) {
      let chain = chain(of: candidate, among: candidates).filter { !examined.contains($0) }
      examined.formUnion(chain)
      let shown = chain.filter { index in
        chain.suffix(Self.chainShownMax).contains(index)
          || sessions.contains { sees($0, heap.version(index)) }
      }
      guard shown.count <= room || rows.isEmpty else { break }
      rows.append(shown.suffix(room))
      room -= shown.count
    }
    let versions = rows.sorted { $0.lexicographicallyPrecedes($1) }.flatMap { $0 }
    return (versions, start > 0 || versions.count < storedCount)
  }

  func exists(_ index: Int) -> Bool {
    index >= 0 && index < heap.versionCount && !heap.version(index).isRemoved
  }

  /// Returns the newest versions of the same row, oldest first. Uses the primary key index if there
  /// is one, and otherwise follows the update links among `candidates`.
  func chain(of index: Int, among candidates: [Int]) -> [Int] {
    var found = [index]
    if let definition = relation.primaryKeyIndex.flatMap(engine.database.catalog.index),
      let tree = engine.database.indexes[definition.storage]
    {
      let key = keyColumns.map { heap.value(index, $0) }
      let touched = tree.lastAccess
      defer { tree.lastAccess = touched }
      var upper: TreeKey? = tree.upperKey(key, isInclusive: true)
      while let below = upper, found.count < Self.chainLengthMax {
        upper = tree.collectDescending(
          below: below, downTo: tree.lowerKey(key, isInclusive: true), limit: Self.chainLengthMax,
          into: &found)
      }
    } else {
      // Links point forward and the candidates descend, so one pass finds the predecessors.
      for other in candidates where found.count < Self.chainLengthMax {
        if other < index, found.contains(heap.version(other).next) { found.append(other) }
      }
    }
    return Set(found).filter(exists).sorted()
  }

  /// Builds a WHERE condition that selects the rows with this version's key.
  /// - Parameter partCount: the number of leading key columns to compare.
  func condition(for index: Int, partCount: Int) -> String {
    keyColumns.prefix(partCount).map { attribute in
      let column = relation.columns[attribute]
      let name = Deparser.quoted(column.name)
      let value = heap.value(index, attribute)
      if value.isNull { return "\(name) IS NULL" }
      // The json type has no equality operator.
      let isComparable = column.type.id != .json
      return (isComparable ? name : "\(name)::text") + " = "
        + Deparser.literal(text.fullText(value, attribute: attribute))
    }.joined(separator: " AND ")
  }

  func isRemovable(_ index: Int) -> Bool { engine.isRemovable(heap.version(index)) }

  func describe(_ index: Int, number: Int) -> VersionsViewModel.Version {
    let version = heap.version(index)
    return VersionsViewModel.Version(
      number: number, xmin: engine.database.transactions.topLevelID(of: version.xmin),
      xmax: engine.database.transactions.topLevelID(of: version.xmax), xminMark: mark(version.xmin),
      xmaxMark: version.xmax == 0 ? "" : mark(version.xmax), ctid: ctid(index),
      text: text.text(of: heap.row(index)), isRemovable: isRemovable(index),
      isDead: version.xmax != 0
        && engine.database.transactions.status(of: version.xmax) == .committed)
  }

  func ctid(_ index: Int) -> String {
    TupleID.text(of: heap.layout.locations[index])
  }

  private func mark(_ id: TransactionID) -> String {
    switch engine.database.transactions.status(of: id) {
    case .committed: ""
    case .running: "?"
    case .aborted: "✗"
    }
  }

  /// - Parameter session: nil for a hypothetical new session.
  func viewer(_ session: SQLSession?, _ versions: [(number: Int, index: Int)])
    -> VersionsViewModel.Viewer
  {
    let seen = versions.filter { sees(session, heap.version($0.index)) }
    // A newer version may reuse an earlier line pointer.
    let locations = seen.compactMap { heap.layout.locations[$0.index] }
      .sorted { ($0.block, $0.offset) < ($1.block, $1.offset) }
    let transaction = session?.transaction
    return VersionsViewModel.Viewer(
      session: session?.name ?? "", transaction: transaction?.id,
      isolation: (transaction?.isolation ?? .readCommitted).rawValue, sees: seen.map(\.number),
      ctids: locations.map { TupleID.text(of: $0) },
      canQuery: session?.run == nil && transaction?.isFailed != true
        && transaction?.isolation != .serializable,
      snapshot: (transaction?.snapshot ?? session?.run?.snapshot).map { view in
        VersionsViewModel.Bounds(
          xmin: view.running.first ?? view.xmax, xmax: view.xmax,
          running: view.running.filter {
            $0 != transaction?.id && engine.database.transactions.topLevelID(of: $0) == $0
          })
      })
  }

  /// Whether a session's next statement would see a version.
  func sees(_ session: SQLSession?, _ version: RowVersion) -> Bool {
    let manager = engine.database.transactions
    let view = session?.transaction?.snapshot ?? session?.run?.snapshot ?? manager.takeSnapshot()
    return Visibility(
      manager: manager, snapshot: view, transactionID: session?.transaction?.id ?? 0,
      command: (session?.transaction?.commandID ?? 0) + 1
    ).sees(version)
  }
}

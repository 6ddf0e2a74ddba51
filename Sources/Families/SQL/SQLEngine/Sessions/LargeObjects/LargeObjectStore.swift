import EngineAPI
import SQLSyntax

/// The contents of a database's large objects, in two ordinary tables of a hidden schema.
///
///     pg_storage.pg_largeobject_owner   (loid, owner)          one row per object
///     pg_storage.pg_largeobject         (loid, pageno, data)   2,048 bytes per row at most
///
/// As rows, large objects get MVCC, lock waits, the WAL and replication without further code. A
/// write changes only the pages that it covers. Missing bytes before the last page read as zeros.
///
/// Invariants:
/// 1. The tables are created on first use, by a transaction of their own, so that two transactions
///    that create a database's first objects do not wait for each other. A gateway has only
///    one transaction at a time, so there they are part of the user's transaction.
/// 2. A writer locks the object's row first, so no page outlives its object.
///
/// **Source:** PostgreSQL 15, manual, "Large Objects". **Differs:** two transactions that write
/// different pages of one object do not wait for each other there.
struct LargeObjectStore {
  static let pagesName = "pg_largeobject"
  static let ownersName = "pg_largeobject_owner"
  static let pageSizeBytes: Int64 = 2048
  static let sizeMaxBytes = Int64(Int32.max) * pageSizeBytes

  /// Cached plans for the store's internal statements, keyed by statement text.
  final class Plans {
    fileprivate var byText: [String: PreparedPlan] = [:]
    fileprivate var catalogVersion = -1
  }

  let session: SQLSession
  var plans = Plans()

  /// - Returns: nil until the database has had a large object.
  func table(_ name: String) -> Relation? {
    guard
      let schema = session.catalog.schema(
        named: Catalog.largeObjectSchemaName, in: session.databaseID),
      case .relation(let table)? = session.catalog.find(.relation, name, in: schema)
    else { return nil }
    return table
  }

  // MARK: - Objects

  /// - Parameter wanted: the OID to assign, or 0 to choose an unused one.
  func create(_ wanted: Int64) throws(EngineError) -> Int64 {
    if table(Self.ownersName) == nil { try createTables() }
    while true {
      let id = wanted == 0 ? Int64(session.database.newObjectID()) : wanted
      let added = try run(
        "INSERT INTO pg_storage.pg_largeobject_owner VALUES ($1, $2) ON CONFLICT DO NOTHING "
          + "RETURNING loid", [.oid, .oid], [.int(id), .int(Int64(session.roles.current.id))])
      if !added.isEmpty { return id }
      guard wanted == 0 else {
        throw .sql(
          .uniqueViolation,
          "duplicate key value violates unique constraint \"pg_largeobject_metadata_oid_index\"",
          detail: "Key (oid)=(\(id)) already exists.")
      }
    }
  }

  /// - Parameter locks: waits for other writers of the object, and makes later ones wait.
  /// - Throws: 42704.
  func owner(of id: Int64, locks: Bool = false) throws(EngineError) -> ObjectID {
    let rows = try run(Self.ownerQuery + (locks ? " FOR UPDATE" : ""), [.oid], [.int(id)])
    guard case .int(let owner)? = rows.first?.first else {
      throw .sql(.undefinedObject, "large object \(id) does not exist")
    }
    return ObjectID(truncatingIfNeeded: owner)
  }

  func exists(_ id: Int64, in snapshot: Visibility) throws(EngineError) -> Bool {
    try !run(Self.ownerQuery, [.oid], [.int(id)], in: snapshot).isEmpty
  }

  private static let ownerQuery =
    "SELECT owner FROM pg_storage.pg_largeobject_owner WHERE loid = $1"

  func setOwner(of id: Int64, to owner: ObjectID) throws(EngineError) {
    try run(
      "UPDATE pg_storage.pg_largeobject_owner SET owner = $2 WHERE loid = $1", [.oid, .oid],
      [.int(id), .int(Int64(owner))])
  }

  func remove(_ id: Int64) throws(EngineError) {
    for table in [Self.ownersName, Self.pagesName] {
      try run("DELETE FROM pg_storage.\(table) WHERE loid = $1", [.oid], [.int(id)])
    }
  }

  /// The large objects visible to the statement in an owners table, ordered by OID.
  func objects(in owners: Relation?) -> [(id: Int64, owner: ObjectID)] {
    guard let owners, let heap = session.database.heaps[owners.heap] else { return [] }
    let visibility = session.visibility()
    var found: [(id: Int64, owner: ObjectID)] = []
    for index in 0..<heap.versionCount where visibility.sees(heap.version(index)) {
      let row = heap.row(index)
      guard case .int(let id)? = row.first, case .int(let owner)? = row.last else { continue }
      found.append((id, ObjectID(truncatingIfNeeded: owner)))
    }
    return found.sorted { $0.id < $1.id }
  }

  // MARK: - Contents

  func size(of id: Int64, in snapshot: Visibility? = nil) throws(EngineError) -> Int64 {
    let last = try run(
      "SELECT pageno::int8 * \(Self.pageSizeBytes) + length(data) FROM pg_storage.pg_largeobject "
        + "WHERE loid = $1 ORDER BY loid DESC, pageno DESC LIMIT 1", [.oid], [.int(id)],
      in: snapshot)
    guard case .int(let size)? = last.first?.first else { return 0 }
    return size
  }

  /// Reads `count` bytes, or fewer at the end of the object.
  func read(_ id: Int64, at offset: Int64, count: Int64, in snapshot: Visibility? = nil)
    throws(EngineError) -> [UInt8]
  {
    let count = min(count, try size(of: id, in: snapshot) - offset)
    guard count > 0 else { return [] }
    guard count < 0x3FFF_FFFC else {
      throw .sql(.programLimitExceeded, "large object read request is too large")
    }
    try session.evaluation.budget.check(taking: Int(count))
    var bytes = [UInt8](repeating: 0, count: Int(count))
    let pages = try run(
      "SELECT pageno, data FROM pg_storage.pg_largeobject "
        + "WHERE loid = $1 AND pageno >= $2 AND pageno <= $3", [.oid, .int4, .int4],
      [
        .int(id), .int(offset / Self.pageSizeBytes),
        .int((offset + count - 1) / Self.pageSizeBytes),
      ],
      in: snapshot)
    for page in pages {
      guard case .int(let number) = page[0], case .text(let data) = page[1] else { continue }
      let start = Int(number * Self.pageSizeBytes - offset)
      let target = (start..<start + data.count).clamped(to: bytes.indices)
      guard !target.isEmpty else { continue }
      bytes.replaceSubrange(target, with: data[(target.lowerBound - start)...].prefix(target.count))
    }
    return bytes
  }

  func write(_ id: Int64, at offset: Int64, _ bytes: [UInt8]) throws(EngineError) {
    guard offset <= Self.sizeMaxBytes - Int64(bytes.count) else {
      throw .invalidParameter("invalid large object write request size: \(bytes.count)")
    }
    _ = try owner(of: id, locks: true)
    var rest = bytes[...]
    while !rest.isEmpty {
      try session.evaluation.budget.check()
      let (number, start) = (offset + Int64(rest.startIndex))
        .quotientAndRemainder(dividingBy: Self.pageSizeBytes)
      let part = rest.prefix(Int(Self.pageSizeBytes - start))
      let old = part.count == Self.pageSizeBytes ? [] : try page(number, of: id)
      let data = Self.resized(old, to: Int(start)) + part + old.dropFirst(Int(start) + part.count)
      try put(data, page: number, of: id)
      rest = rest.dropFirst(part.count)
    }
  }

  /// Shortens an object, or extends it with zeros.
  func truncate(_ id: Int64, to size: Int64) throws(EngineError) {
    guard (0...Self.sizeMaxBytes).contains(size) else {
      throw .invalidParameter("invalid large object truncation target: \(size)")
    }
    _ = try owner(of: id, locks: true)
    let (number, count) = size.quotientAndRemainder(dividingBy: Self.pageSizeBytes)
    try run(
      "DELETE FROM pg_storage.pg_largeobject WHERE loid = $1 AND pageno > $2", [.oid, .int4],
      [.int(id), .int(number)])
    try put(Self.resized(try page(number, of: id), to: Int(count)), page: number, of: id)
  }

  private static func resized(_ data: [UInt8], to count: Int) -> [UInt8] {
    Array(data.prefix(count)) + [UInt8](repeating: 0, count: max(0, count - data.count))
  }

  private func page(_ number: Int64, of id: Int64) throws(EngineError) -> [UInt8] {
    let rows = try run(
      "SELECT data FROM pg_storage.pg_largeobject WHERE loid = $1 AND pageno = $2", [.oid, .int4],
      [.int(id), .int(number)])
    guard case .text(let data)? = rows.first?.first else { return [] }
    return data
  }

  private func put(_ data: [UInt8], page number: Int64, of id: Int64) throws(EngineError) {
    try run(
      "INSERT INTO pg_storage.pg_largeobject VALUES ($1, $2, $3) "
        + "ON CONFLICT (loid, pageno) DO UPDATE SET data = excluded.data", [.oid, .int4, .bytea],
      [.int(id), .int(number), .text(data)])
  }

  // MARK: - Statements

  /// - Parameter snapshot: nil to run as a separate command that sees the latest data.
  @discardableResult
  private func run(
    _ text: String, _ types: [SQLType], _ values: [SQLValue], in snapshot: Visibility? = nil
  ) throws(EngineError) -> [[SQLValue]] {
    session.security.seesHiddenSchema = true
    defer { session.security.seesHiddenSchema = false }
    guard let plan = try plan(text, types) else { return [] }
    return try session.nested(snapshot) { (visibility) throws(EngineError) in
      let cursor = try plan.open(values, session, visibility)
      var rows: [[SQLValue]] = []
      while let row = try cursor.row() { rows.append(row) }
      return rows
    }
  }

  /// - Returns: nil if the tables do not exist yet.
  private func plan(_ text: String, _ types: [SQLType]) throws(EngineError) -> PreparedPlan? {
    // These plans are bound in a fixed context, in which only the catalog can change.
    for lock in plans.byText[text]?.locks ?? [] { try session.lock(lock.relation, lock.mode) }
    if plans.catalogVersion != session.catalogVersion {
      (plans.byText, plans.catalogVersion) = ([:], session.catalogVersion)
    }
    if let known = plans.byText[text] { return known }
    guard table(Self.ownersName) != nil,
      let statement = try SQLText.statements(text, for: session).first?.statement
    else { return nil }
    let before = (session.settings, session.security)
    defer { (session.settings, session.security) = before }
    session.security = SecurityContext(definers: [Role.superuserID], seesHiddenSchema: true)
    // The plan stays cached as the tables grow, so force index scans even while they are small.
    for name in ["enable_seqscan", "enable_bitmapscan", "enable_sort"] {
      session.settings.put(name, "off", isLocal: false)
    }
    let plan = try PreparedPlan(statement, session, parameterTypes: types)
    plans.byText[text] = plan
    return plan
  }

  private func createTables() throws(EngineError) {
    guard session.gateway == nil else { return try Self.defineTables(in: session, for: session) }
    let creator = SQLSession(name: session.name, number: 0, engine: session.engine)
    defer { creator.tearDown() }
    creator.settings = session.settings
    creator.stack = session.stack
    try creator.begin(isExplicit: false)
    guard let transaction = creator.transaction else { return }
    transaction.isReadOnly = false
    do throws(EngineError) {
      try Self.defineTables(in: creator, for: session)
      try creator.completeCommit(transaction)
    } catch {
      creator.rollBack()
      throw error
    }
  }

  private static func defineTables(in creator: SQLSession, for session: SQLSession)
    throws(EngineError)
  {
    guard let transaction = creator.transaction else { return }
    let (security, first) = (creator.security, transaction.catalogChanges.count)
    defer { creator.security = security }
    creator.security = SecurityContext(definers: [Role.superuserID], seesHiddenSchema: true)
    let schema = SchemaDefinition(
      id: session.database.newObjectID(), name: Catalog.largeObjectSchemaName,
      database: session.databaseID)
    creator.catalogEditor.put(.schema(schema))
    for parsed in try SQLText.statements(definitions, for: creator) {
      _ = try creator.perform(parsed.statement, [])
    }
    // Default privileges must not expose the pages.
    for case .entry(let entry)? in transaction.catalogChanges[first...].map(\.after) {
      creator.catalogEditor.remove(entry.id)
    }
  }

  private static let definitions = """
    CREATE TABLE pg_storage.pg_largeobject (
      loid pg_catalog.oid, pageno integer, data pg_catalog.bytea NOT NULL,
      CONSTRAINT pg_largeobject_loid_pn_index PRIMARY KEY (loid, pageno));
    CREATE TABLE pg_storage.pg_largeobject_owner (
      loid pg_catalog.oid PRIMARY KEY, owner pg_catalog.oid NOT NULL)
    """
}

extension SchemaDefinition {
  /// Whether this is the schema of ``LargeObjectStore``, which catalogs and dumps omit.
  var isHidden: Bool { name == Catalog.largeObjectSchemaName }
}

import EngineAPI
import SQLSyntax

/// The `lo_*` functions, `loread` and `lowrite`.
///
/// **Source:** PostgreSQL 15, manual, "Large Objects". **Differs:** `lo_import` and `lo_export` are
/// refused, because an engine opens no files.
struct LargeObjectFunctions {
  let store: LargeObjectStore
  /// The snapshot of the calling statement.
  var statementSnapshot: Visibility?

  private var session: SQLSession { store.session }
  private var access: LargeObjectAccess { LargeObjectAccess(store: store) }

  /// The functions, with PostgreSQL's OIDs, which the protocol's FunctionCall message uses.
  static let routines: [CatalogObject] = [
    routine(715, "lo_create", [.oid], .oid), routine(764, "lo_import", [.text], .oid),
    routine(765, "lo_export", [.oid, .text], .int4),
    routine(767, "lo_import", [.text, .oid], .oid),
    routine(952, "lo_open", [.oid, .int4], .int4), routine(953, "lo_close", [.int4], .int4),
    routine(954, "loread", [.int4, .int4], .bytea),
    routine(955, "lowrite", [.int4, .bytea], .int4),
    routine(956, "lo_lseek", [.int4, .int4, .int4], .int4), routine(957, "lo_creat", [.int4], .oid),
    routine(958, "lo_tell", [.int4], .int4), routine(964, "lo_unlink", [.oid], .int4),
    routine(1004, "lo_truncate", [.int4, .int4], .int4),
    routine(3170, "lo_lseek64", [.int4, .int8, .int4], .int8),
    routine(3171, "lo_tell64", [.int4], .int8),
    routine(3172, "lo_truncate64", [.int4, .int8], .int4),
    routine(3457, "lo_from_bytea", [.oid, .bytea], .oid), routine(3458, "lo_get", [.oid], .bytea),
    routine(3459, "lo_get", [.oid, .int8, .int4], .bytea),
    routine(3460, "lo_put", [.oid, .int8, .bytea], .void),
  ]

  private static func routine(_ id: ObjectID, _ name: String, _ types: [TypeID], _ result: TypeID)
    -> CatalogObject
  { .routine(.native(id, name, in: Catalog.systemSchema, types, result: result, symbol: name)) }

  private static let writers: Set<String> = [
    "lo_create", "lo_creat", "lo_from_bytea", "lo_put", "lo_unlink", "lowrite", "lo_truncate",
    "lo_truncate64",
  ]

  func call(_ name: String, _ a: [SQLValue]) throws(EngineError) -> SQLValue {
    if Self.writers.contains(name) { try session.requireReadWrite(name + "()") }
    switch name {
    case "lo_create": return .int(try store.create(a[0].integer))
    case "lo_creat": return .int(try store.create(0))
    case "lo_from_bytea":
      let id = try store.create(a[0].integer)
      try store.write(id, at: 0, a[1].bytes)
      return .int(id)
    case "lo_get":
      let (offset, count) = a.count > 1 ? (a[1].integer, a[2].integer) : (0, Int64.max)
      guard count >= 0 else { throw .invalidParameter("requested length cannot be negative") }
      try access.require([.select], on: a[0].integer)
      let snapshot = try readSnapshot(of: a[0].integer)
      return .text(
        try store.read(a[0].integer, at: try Self.position(offset), count: count, in: snapshot))
    case "lo_put":
      try access.require([.select, .update], on: a[0].integer)
      try store.write(a[0].integer, at: try Self.position(a[1].integer), a[2].bytes)
      return .text([])
    case "lo_unlink":
      try unlink(a[0].integer)
      return .int(1)
    case "lo_open": return .int(try open(a[0].integer, mode: a[1].integer))
    case "lo_import", "lo_export":
      throw .sql(
        .featureNotSupported, "\(name)() with a file on the server is not supported",
        hint: "Use the client-side \(name)() of your driver, or psql's \\\(name).")
    default: return try call(name, descriptor: Int(a[0].integer), a)
    }
  }

  func unlink(_ id: Int64) throws(EngineError) {
    try access.requireOwner(of: id)
    try access.remove(id)
    guard let transaction = session.transaction else { return }
    transaction.largeObjects = transaction.largeObjects.map { $0?.object == id ? nil : $0 }
  }

  /// A read does not see the writes of its own statement. An object that is newer than the
  /// statement, which PostgreSQL would not find, is read as it is now.
  private func readSnapshot(of id: Int64) throws(EngineError) -> Visibility {
    guard let statementSnapshot, try store.exists(id, in: statementSnapshot) else {
      return session.freshVisibility()
    }
    return statementSnapshot
  }

  private static func position(_ offset: Int64) throws(EngineError) -> Int64 {
    guard (0...LargeObjectStore.sizeMaxBytes).contains(offset) else {
      throw .invalidParameter("invalid large object seek target: \(offset)")
    }
    return offset
  }

  // MARK: - Descriptors

  private func isOpen(_ descriptor: LargeObjectDescriptor?) -> Bool {
    descriptor.map { session.database.transactions.status(of: $0.subtransaction) != .aborted }
      ?? false
  }

  /// - Returns: the lowest unused descriptor.
  private func open(_ id: Int64, mode: Int64) throws(EngineError) -> Int {
    let writes = mode & LargeObjectDescriptor.writeMode != 0
    guard writes || mode & LargeObjectDescriptor.readMode != 0 else {
      throw .invalidParameter("invalid flags for opening a large object: \(mode)")
    }
    guard let transaction = session.transaction else { throw .internalError("no transaction") }
    try access.require(writes ? [.select, .update] : [.select], on: id)
    let snapshot = writes ? nil : try readSnapshot(of: id)
    if let view = snapshot?.snapshot, transaction.heldSnapshots.last != view {
      transaction.heldSnapshots.append(view)
    }
    let free = transaction.largeObjects.firstIndex { !isOpen($0) } ?? transaction.largeObjects.count
    if free == transaction.largeObjects.count { transaction.largeObjects.append(nil) }
    transaction.largeObjects[free] = LargeObjectDescriptor(
      object: id, subtransaction: transaction.writerID, snapshot: snapshot)
    return free
  }

  private func call(_ name: String, descriptor number: Int, _ a: [SQLValue]) throws(EngineError)
    -> SQLValue
  {
    guard let transaction = session.transaction, transaction.largeObjects.indices.contains(number),
      var file = transaction.largeObjects[number], isOpen(file)
    else { throw .sql(.undefinedObject, "invalid large-object descriptor: \(number)") }
    guard file.snapshot == nil || !Self.writers.contains(name) else {
      throw .sql(
        .objectNotInPrerequisiteState,
        "large object descriptor \(number) was not opened for writing")
    }
    var result = SQLValue.int(0)
    switch name {
    case "loread":
      let bytes = try store.read(
        file.object, at: file.position, count: a[1].integer, in: file.snapshot)
      file.position += Int64(bytes.count)
      result = .text(bytes)
    case "lowrite":
      try store.write(file.object, at: file.position, a[1].bytes)
      file.position += Int64(a[1].bytes.count)
      result = .int(a[1].bytes.count)
    case "lo_truncate", "lo_truncate64": try store.truncate(file.object, to: a[1].integer)
    case "lo_lseek", "lo_lseek64", "lo_tell", "lo_tell64":
      if a.count > 1 {
        file.position = try Self.position(try origin(a[2].integer, of: file) &+ a[1].integer)
      }
      guard name.hasSuffix("64") || file.position <= Int32.max else {
        throw .sql(
          .numericValueOutOfRange,
          "\(name) result out of range for large-object descriptor \(number)")
      }
      result = .int(file.position)
    default: break
    }
    transaction.largeObjects[number] = name == "lo_close" ? nil : file
    return result
  }

  private func origin(_ whence: Int64, of file: LargeObjectDescriptor) throws(EngineError) -> Int64
  {
    switch whence {
    case 0: return 0
    case 1: return file.position
    case 2: return try store.size(of: file.object, in: file.snapshot)
    default: throw .invalidParameter("invalid whence setting: \(whence)")
    }
  }
}

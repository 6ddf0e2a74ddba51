import SQLSyntax

/// The functions that a stored query calls, and the objects that literals of `regclass` and similar
/// types name.
///
/// ``NameTable/types`` holds their IDs under keys that no type has. Definitions from earlier
/// releases have no such keys.
extension NameTable {
  /// Overloads share a name, so the key includes the function's original ID.
  mutating func record(_ routine: Routine) {
    objects.insert(routine.id)
    types["FUNCTION \(routine.id) \(routine.name)"] = TypeID(routine.id)
  }

  mutating func record(_ id: ObjectID, literal: String, _ type: TypeID) {
    guard let key = Self.key(literal: literal, type), id >= Catalog.firstUserID else { return }
    if type != .regtype { objects.insert(id) }
    types[key] = TypeID(id)
  }

  func object(literal: String, _ type: TypeID) -> ObjectID? {
    Self.key(literal: literal, type).flatMap { types[$0]?.rawValue }
  }

  static func namesObjects(_ type: TypeID) -> Bool {
    type == .regclass || type == .regtype || type == .regproc || type == .regprocedure
  }

  private static func key(literal: String, _ type: TypeID) -> String? {
    namesObjects(type) ? "LITERAL \(type.rawValue) \(literal)" : nil
  }

  /// The functions that the name resolved to when the query was stored.
  func routines(named name: String, in catalog: Catalog) -> [Routine] {
    var recorded: Set<ObjectID> = []
    var found: [Routine] = []
    for (key, id) in types where key.hasPrefix("FUNCTION ") {
      recorded.insert(id.rawValue)
      let written = key.split(separator: " ", maxSplits: 2, omittingEmptySubsequences: false).last
      if written == name[...], let routine = catalog.routine(id.rawValue) { found.append(routine) }
    }
    found += catalog.routines(named: name).filter {
      objects.contains($0.id) && !recorded.contains($0.id)
    }
    return found.sorted { $0.id < $1.id }
  }
}

import EngineAPI
import SQLSyntax

/// Resolves and locks the catalog objects that one statement names, and remembers them.
final class ObjectLookup {
  private let session: any BindingContext
  /// The relations referenced so far, which become a view's dependencies.
  var dependencies: [ObjectID] = []
  /// The table locks acquired during binding.
  private(set) var locks: [(relation: ObjectID, mode: LockMode)] = []
  /// The strength of the first row-locking clause, such as FOR UPDATE.
  var firstRowLockStrength: LockingClause.Strength?
  /// While a view's query is being bound, the name resolutions stored with that view.
  var storedNames: NameTable?
  /// The name resolutions of this statement, to be stored if it creates a view.
  var resolvedNames = NameTable()
  /// Whether the statement will read rows. False if it only defines a view.
  var readsRows = true
  /// The user-defined types that the statement names.
  private var namedTypes: [TypeID] = []

  init(_ session: any BindingContext) { self.session = session }

  /// Records a dependency on a user-defined object, such as a function or sequence.
  func recordDependency(_ id: ObjectID) {
    if storedNames == nil, id >= Catalog.firstUserID { resolvedNames.objects.insert(id) }
  }

  /// Locks a table and records the lock, so that a cached plan can reacquire it.
  func lock(_ relation: ObjectID, _ mode: LockMode) throws(EngineError) {
    if readsRows, mode == .accessShare, session.isReplayingLog,
      session.catalog.relation(relation)?.isUnlogged == true
    {
      throw .sql(
        .featureNotSupported, "cannot access temporary or unlogged relations during recovery")
    }
    locks.append((relation, mode))
    try readsRows ? session.lockWithIndexes(relation, mode) : session.lock(relation, mode)
  }

  /// Resolves a relation name, and returns the definition that holds once the relation is locked.
  func relation(named name: QualifiedName, lockedIn mode: LockMode) throws(EngineError) -> Relation
  {
    try session.resolving { () throws(EngineError) in
      let relation = try relation(named: name)
      try lock(relation.id, mode)
      return relation
    }
  }

  /// Resolves a relation name in the current context.
  func relation(named name: QualifiedName) throws(EngineError) -> Relation {
    session.backingRelation(of: try declaredRelation(named: name))
  }

  private func declaredRelation(named name: QualifiedName) throws(EngineError) -> Relation {
    let key = NameTable.key(name)
    if let kept = storedNames, let id = kept.relations[key] {
      guard let relation = session.catalog.relation(id) else {
        throw .undefinedTable(key, at: name.span)
      }
      return relation
    }
    let relation = try session.names.relation(named: name)
    guard storedNames == nil else { return relation }
    dependencies.append(relation.id)
    resolvedNames.relations[key] = relation.id
    resolvedNames.columns[relation.id] = relation.liveColumns.map {
      NameTable.Column(name: $0.column.name, attribute: $0.index)
    }
    return relation
  }

  /// A relation's columns. Inside a view, they keep the names they had when it was created.
  func columns(of relation: Relation) -> [NameTable.Column] {
    if let kept = storedNames?.columns[relation.id] {
      return kept.filter { relation.columns.indices.contains($0.attribute) }
    }
    return relation.liveColumns.map {
      NameTable.Column(name: $0.column.name, attribute: $0.index)
    }
  }

  /// A type that the statement names, and that another session dropped during a lock wait.
  var droppedType: TypeID? { namedTypes.first { session.typeCatalog.typeInfo($0) == nil } }

  /// Resolves a type name in the current context.
  func type(named name: TypeName) throws(EngineError) -> SQLType {
    let key = NameTable.key(name.name)
    let type = try session.names.resolve(name, resolvedID: storedNames?.types[key])
    if storedNames == nil, type.id >= .firstUserDefined {
      let element = session.typeCatalog.typeInfo(type.id)?.elementID
      resolvedNames.types[key] = name.isArray ? element ?? type.id : type.id
      namedTypes.append(type.id)
    }
    return type
  }
}

import EngineAPI
import SQLSyntax

/// Checks that the current role owns the objects that a statement changes.
///
/// The check runs before the statement takes its locks, so a denied statement never waits. The
/// statement itself reports missing objects.
///
/// **Source:** PostgreSQL 15, objectaddress.c (check_object_ownership) and the reference page of
/// each statement.
struct OwnershipCheck {
  let session: SQLSession

  func requireOwnership(for statement: Statement) throws(EngineError) {
    guard !session.roles.isSuperuser else { return }
    switch statement {
    case .alterTable(let alter): try requireOwnership(for: alter)
    case .alterSequence(let alter): try requireOwner(ofRelation: alter.name)
    case .alterDomain(let alter): try requireOwner(ofType: alter.name)
    case .alterEnum(let alter): try requireOwner(ofType: alter.name)
    case .alterFunction(let alter):
      try requireOwner(of: .function(alter.function), alter.kind, as: alter.kind.rawValue)
    case .alterDatabase(let alter):
      try session.privileges.requireOwner(
        of: try session.databases.databaseObject(named: alter.name))
    case .searchMapping(let alter):
      try requireOwner(of: .name(alter.configuration), .textSearchConfiguration)
    case .alterStatistics(let name, _, _): try requireOwner(ofNamed: name, .statistics)
    case .rename(let rename):
      try requireOwner(of: rename.object, rename.kind)
      if case .name(let name) = rename.object, let found = session.names.findRelation(name) {
        try session.privileges.requireCreate(in: found.schemaID)
      }
    case .setSchema(let change):
      try requireOwner(of: change.object, change.kind)
      if let schema = session.names.schema(named: change.schema.text) {
        try session.privileges.requireCreate(in: schema)
      }
    case .setOwner(let change): try requireOwner(of: change.object, change.kind)
    case .comment(let comment):
      try requireOwner(of: comment.object, comment.kind, as: comment.kind.routineWord)
    case .drop(let drop): try requireOwnership(for: drop)
    case .createIndex(let index): try requireOwner(ofRelation: index.table)
    case .createRule(let rule): try requireOwner(ofRelation: rule.table)
    case .policy(let policy): try requireOwner(ofRelation: policy.table)
    case .refresh(let refresh): try requireOwner(ofRelation: refresh.name)
    case .cluster(let cluster):
      if let table = cluster.table { try requireOwner(ofRelation: table) }
    case .reindex(let reindex):
      switch reindex.target {
      case .index(let name), .table(let name): try requireOwner(ofRelation: name)
      case .schema(let name): try requireOwner(ofNamed: QualifiedName(name), .schema)
      case .database(let name), .system(let name):
        try session.privileges.requireOwner(
          of: try session.databases.databaseObject(named: name ?? Identifier(session.databaseName)))
      }
    case .createCast(let cast): try requireOwner(ofOneOf: cast.source, cast.target)
    case .createTrigger(let trigger):
      if let found = session.names.findRelation(trigger.table) {
        try session.privileges.require(.trigger, on: found)
      }
    case .checkpoint:
      guard session.roles.rolesHeld(by: session.roles.current.id).contains(Role.checkpointID) else {
        throw .sql(
          .insufficientPrivilege,
          "must be superuser or have privileges of pg_checkpoint to do CHECKPOINT")
      }
    default: break
    }
  }

  private func requireOwnership(for alter: AlterTableStatement) throws(EngineError) {
    let name = alter.table.name
    if alter.kind == .type {
      try requireOwner(ofType: name, as: "table")
    } else {
      try requireOwner(ofRelation: name)
    }
    for action in alter.actions {
      switch action {
      case .attachPartition(let other, _), .detachPartition(let other, _, _), .inherit(let other):
        try requireOwner(ofRelation: other)
      case .setOwner(let role):
        let owner = try session.owners.ownerID(role)
        if let found = session.names.findRelation(name) {
          try session.privileges.requireCreate(in: found.schemaID, as: owner)
        }
      default: continue
      }
    }
  }

  /// Checks ownership for DROP. A schema's owner may also drop the objects in it.
  private func requireOwnership(for drop: DropStatement) throws(EngineError) {
    for object in drop.objects where session.missingType(of: object) == nil {
      if case .name(let name) = object, let found = session.names.findRelation(name),
        let schema = session.catalog.objects[found.schemaID], session.privileges.owns(schema)
      {
        continue
      }
      try requireOwner(of: object, drop.kind, as: drop.kind.routineWord)
    }
  }

  /// - Parameter word: the object kind for the error message; see `routineWord`.
  private func requireOwner(of address: ObjectAddress, _ kind: ObjectKind, as word: String? = nil)
    throws(EngineError)
  {
    switch address {
    case .name(let name): try requireOwner(ofNamed: name, kind)
    case .on(_, let table): try requireOwner(ofRelation: table, as: word)
    case .column(let table, _):
      if session.names.findRelation(table) == nil {
        return try requireOwner(ofType: table, as: "table")
      }
      try requireOwner(ofRelation: table, as: word)
    case .type(let type), .constraintOnDomain(_, let type): try requireOwner(ofType: type.name)
    case .function(let signature):
      guard let routine = try session.routineCommands.findRoutine(signature, kind) else { return }
      try session.privileges.requireOwner(of: .routine(routine), as: word ?? "function")
    case .cast(let source, let target): try requireOwner(ofOneOf: source, target)
    case .number(let id): try session.largeObjects.requireOwner(of: id)
    case .operatorName, .using: break
    }
  }

  private func requireOwner(ofNamed name: QualifiedName, _ kind: ObjectKind) throws(EngineError) {
    let found: CatalogObject?
    switch kind {
    case .schema:
      found = session.names.schema(named: name.name.text).flatMap { session.catalog.objects[$0] }
    case .extension: found = session.installedExtensions.findExtension(name.name.text)
    case .database:
      // Ignore a missing database, which DROP … IF EXISTS allows.
      found = try? session.databases.databaseObject(named: name.name)
    case _ where kind.entryKind != nil:
      found = session.namedEntries.find(name, kind).map { .entry($0) }
    case .collation: found = session.collationCommands.findEntry(name)
    case .type, .domain: return try requireOwner(ofType: name)
    case .table, .view, .materializedView, .sequence, .index, .foreignTable:
      return try requireOwner(ofRelation: name)
    default: return
    }
    if let found { try session.privileges.requireOwner(of: found) }
  }

  private func requireOwner(ofRelation name: QualifiedName, as word: String? = nil)
    throws(EngineError)
  {
    try session.names.rejectOtherDatabase(name)
    try session.privileges.requireUsage(of: name.schema)
    if let found = session.names.findRelation(name) {
      try session.privileges.requireOwner(of: found, as: word)
    }
  }

  private func requireOwner(ofType name: QualifiedName, as word: String? = nil)
    throws(EngineError)
  {
    try session.privileges.requireUsage(of: name.schema)
    guard let id = session.access.typeID(named: name.name.text, schema: name.schema?.text),
      let type = session.access.userType(id)
    else { return }
    if let table = type.relation.flatMap({ session.catalog.relation($0) }) {
      return try session.privileges.requireOwner(of: .relation(table))
    }
    try session.privileges.requireOwner(of: .type(type), as: word)
  }

  /// Checks ownership for a cast, which requires owning its source or its target type.
  private func requireOwner(ofOneOf source: TypeName, _ target: TypeName) throws(EngineError) {
    let types = [try session.names.resolve(source), try session.names.resolve(target)]
    let isOwned = types.contains { type in
      session.access.userType(type.id).map { session.privileges.owns(.type($0)) } ?? false
    }
    guard !isOwned else { return }
    let names = types.map { session.access.displayName(of: $0) }
    throw .sql(.insufficientPrivilege, "must be owner of type \(names[0]) or type \(names[1])")
  }
}

extension ObjectKind {
  /// The object kind in ownership errors: "relation" for parts of a table, and a routine's own
  /// kind.
  fileprivate var routineWord: String? {
    switch self {
    case .column, .trigger, .policy, .rule, .constraint: "relation"
    case .function, .procedure, .routine, .aggregate: rawValue
    default: nil
    }
  }
}

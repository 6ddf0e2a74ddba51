import Core
import SQLSyntax

/// Who may change what is there. Every statement passes here before it takes its locks: who may not
/// need not wait. What a statement names and does not find, it says itself.
///
/// **Source:** PostgreSQL 15, objectaddress.c (check_object_ownership) and the reference page of
/// each statement.
extension SQLSession {
  func requireOwnership(for statement: Statement) throws(EngineError) {
    guard !isSuperuser else { return }
    switch statement {
    case .alterTable(let alter): try requireOwnership(for: alter)
    case .alterSequence(let alter): try requireOwner(ofRelation: alter.name)
    case .alterDomain(let alter): try requireOwner(ofType: alter.name)
    case .alterEnum(let alter): try requireOwner(ofType: alter.name)
    case .alterFunction(let alter):
      try requireOwner(of: .function(alter.function), alter.kind, as: alter.kind.rawValue)
    case .alterDatabase(let alter):
      try requireOwner(of: try databaseObject(named: alter.name))
    case .searchMapping(let alter):
      try requireOwner(of: .name(alter.configuration), .textSearchConfiguration)
    case .rename(let rename):
      try requireOwner(of: rename.object, rename.kind)
      if case .name(let name) = rename.object, let found = findRelation(name) {
        try requireCreation(in: found.schemaID)
      }
    case .setSchema(let change):
      try requireOwner(of: change.object, change.kind)
      if let schema = schema(named: change.schema.text) { try requireCreation(in: schema) }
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
        try requireOwner(of: try databaseObject(named: name ?? Identifier(databaseName)))
      }
    case .createCast(let cast): try requireOwner(ofOneOf: cast.source, cast.target)
    case .createTrigger(let trigger):
      if let found = findRelation(trigger.table) { try require(.trigger, on: found) }
    case .checkpoint:
      guard rolesHeld(by: currentRole.id).contains(Role.checkpointID) else {
        throw .sql(
          "42501", "must be superuser or have privileges of pg_checkpoint to do CHECKPOINT")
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
        let owner = try ownerID(role)
        if let found = findRelation(name) { try requireCreation(in: found.schemaID, as: owner) }
      default: continue
      }
    }
  }

  /// Whoever owns a schema may drop what is in it.
  private func requireOwnership(for drop: DropStatement) throws(EngineError) {
    for object in drop.objects {
      if case .name(let name) = object, let found = findRelation(name),
        let schema = catalog.objects[found.schemaID], owns(schema)
      {
        continue
      }
      try requireOwner(of: object, drop.kind, as: drop.kind.routineWord)
    }
  }

  /// - Parameter word: how the error calls a function; the relation of a part is called one.
  private func requireOwner(of address: ObjectAddress, _ kind: ObjectKind, as word: String? = nil)
    throws(EngineError)
  {
    switch address {
    case .name(let name): try requireOwner(ofNamed: name, kind)
    case .on(_, let table): try requireOwner(ofRelation: table, as: word)
    case .column(let table, _):
      if findRelation(table) == nil { return try requireOwner(ofType: table, as: "table") }
      try requireOwner(ofRelation: table, as: word)
    case .type(let type), .constraintOnDomain(_, let type): try requireOwner(ofType: type.name)
    case .function(let signature):
      guard let routine = try findRoutine(signature, kind) else { return }
      try requireOwner(of: .routine(routine), as: word ?? "function")
    case .cast(let source, let target): try requireOwner(ofOneOf: source, target)
    case .operatorName, .using, .number: break
    }
  }

  private func requireOwner(ofNamed name: QualifiedName, _ kind: ObjectKind) throws(EngineError) {
    let found: CatalogObject?
    switch kind {
    case .schema: found = schema(named: name.name.text).flatMap { catalog.objects[$0] }
    case .extension: found = findExtension(name.name.text)
    case .database:
      // One that is not there may be dropped IF EXISTS.
      found = try? databaseObject(named: name.name)
    case .textSearchConfiguration:
      found = findSearchObject(name, .searchConfiguration).map { .entry($0) }
    case .textSearchDictionary:
      found = findSearchObject(name, .searchDictionary).map { .entry($0) }
    case .type, .domain: return try requireOwner(ofType: name)
    case .table, .view, .materializedView, .sequence, .index, .foreignTable:
      return try requireOwner(ofRelation: name)
    default: return
    }
    if let found { try requireOwner(of: found) }
  }

  private func requireOwner(ofRelation name: QualifiedName, as word: String? = nil)
    throws(EngineError)
  {
    try refuseOtherDatabase(name)
    try requireUsage(of: name.schema)
    if let found = findRelation(name) { try requireOwner(of: found, as: word) }
  }

  private func requireOwner(ofType name: QualifiedName, as word: String? = nil)
    throws(EngineError)
  {
    try requireUsage(of: name.schema)
    guard let id = access.typeID(named: name.name.text, schema: name.schema?.text),
      let type = access.userType(id)
    else { return }
    if let table = type.relation.flatMap({ catalog.relation($0) }) {
      return try requireOwner(of: .relation(table))
    }
    try requireOwner(of: .type(type), as: word)
  }

  /// Of a cast.
  private func requireOwner(ofOneOf source: TypeName, _ target: TypeName) throws(EngineError) {
    let types = [try resolve(source), try resolve(target)]
    let isOwned = types.contains { type in
      access.userType(type.id).map { owns(.type($0)) } ?? false
    }
    guard !isOwned else { return }
    let names = types.map { access.displayName(of: $0) }
    throw .sql("42501", "must be owner of type \(names[0]) or type \(names[1])")
  }
}

extension ObjectKind {
  /// How errors call what a part of such a kind belongs to, and functions by their own kind.
  fileprivate var routineWord: String? {
    switch self {
    case .column, .trigger, .policy, .rule, .constraint: "relation"
    case .function, .procedure, .routine, .aggregate: rawValue
    default: nil
    }
  }
}

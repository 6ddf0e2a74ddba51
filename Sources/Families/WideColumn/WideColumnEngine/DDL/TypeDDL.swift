import EngineAPI

/// CREATE, ALTER and DROP TYPE.
///
/// **Source:** Cassandra 4.0, `CreateTypeStatement` and related classes, for the validation rules
/// and error messages.
struct TypeDDL {
  let schema: SchemaManager

  func create(
    _ definition: UserTypeDefinition, _ context: StatementContext
  ) throws(EngineError) {
    let name = definition.name.name
    var keyspace = try schema.keyspace(of: definition.name, context)
    guard keyspace.types[name] == nil else {
      if definition.toleratesExisting { return }
      throw .invalidRequest(
        "A user type with name '\(name)' already exists", at: definition.name.span)
    }
    var type = UserType(keyspace: keyspace.name, name: name, fields: [], isFrozen: false)
    for field in definition.fields {
      guard type.index(of: field.name.text) == nil else {
        throw .invalidRequest(
          "Duplicate field name '\(field.name.text)' in type '\(name)'", at: field.name.span)
      }
      type.fields.append(try self.field(field, keyspace))
    }
    try type.checkSize()
    keyspace.types[name] = type
    keyspace.typeOrder.append(name)
    try schema.replace(keyspace)
  }

  private func field(
    _ field: UserTypeDefinition.Field, _ keyspace: KeyspaceSchema
  ) throws(EngineError) -> UserType.Field {
    let catalog = schema.catalog
    let type = try CQLType.resolved(
      field.type, keyspace: keyspace.name, userType: { catalog.userType($0, $1) })
    if type == .counter {
      throw .invalidRequest("A user type cannot contain counters", at: field.name.span)
    }
    if case .user = type, type.isMultiCell {
      throw .invalidRequest(
        "A user type cannot contain non-frozen UDTs", at: field.name.span)
    }
    try SchemaCodec.checkReadable([type], in: keyspace)
    return UserType.Field(name: field.name.text, type: type)
  }

  func alter(
    _ alteration: UserTypeAlteration, _ context: StatementContext
  ) throws(EngineError) {
    let (name, isTolerant) = (alteration.name.name, alteration.isChangeTolerant)
    if alteration.toleratesAbsence,
      schema.lacks(alteration.name, context, { $0.types[name] != nil })
    {
      return
    }
    var keyspace = try schema.keyspace(of: alteration.name, context)
    guard var type = keyspace.types[name] else {
      throw .invalidRequest(
        "Type \(keyspace.name).\(name) doesn't exist", at: alteration.name.span)
    }
    switch alteration.change {
    case .alterType(let field, _):
      throw .invalidRequest("Altering field types is no longer supported", at: field.span)
    case .add(let definition):
      guard type.index(of: definition.name.text) == nil else {
        if isTolerant { return }
        throw .invalidRequest(
          "Cannot add field \(definition.name.text) to type \(CQLType.quotedIfNeeded(name)): a"
            + " field with name \(definition.name.text) already exists", at: definition.name.span)
      }
      let field = try field(definition, keyspace)
      let addition =
        "Cannot add new field \(field.name) of type \(definition.type.text) to user type"
        + " \(CQLType.quotedIfNeeded(name))"
      guard !field.type.contains(userType: keyspace.name, name) else {
        throw .invalidRequest(
          "\(addition) as it would create a circular reference", at: definition.name.span)
      }
      // Altering a type used in a partition key would change the key's encoding, so old and new
      // keys would not match.
      let tables = (keyspace.sortedTables + keyspace.sortedViews).filter { table in
        table.partitionColumns.contains { $0.type.contains(userType: keyspace.name, name) }
      }
      guard tables.isEmpty else {
        throw .invalidRequest(
          "\(addition) as the type is being used in partition key by the following tables: "
            + tables.map(\.qualifiedName).joined(separator: ", "), at: definition.name.span)
      }
      type.fields.append(field)
      keyspace.order(name, after: field.type)
    case .rename(let renamings):
      for renaming in renamings where !isTolerant || type.index(of: renaming.old.text) != nil {
        try rename(renaming, in: &type)
        try checkUnused(renaming.old, of: type, in: keyspace)
      }
    }
    keyspace.replace(type)
    for name in keyspace.typeOrder { try keyspace.types[name]?.checkSize() }
    try schema.replace(keyspace)
  }

  /// A view stores its WHERE clause as text, whose meaning would change with a field's name.
  private func checkUnused(_ field: Identifier, of type: UserType, in keyspace: KeyspaceSchema)
    throws(EngineError)
  {
    for view in keyspace.sortedViews {
      let columns = view.columns.filter { $0.type.contains(userType: type.keyspace, type.name) }
      guard try view.view?.mayUse(field: field.text, of: columns.map(\.name)) == true else {
        continue
      }
      throw .invalidRequest(
        "Cannot rename field \(field.text) of type \(type.keyspace).\(type.name), because the WHERE"
          + " clause of materialized view \(view.name) depends on it",
        hint: "Drop the view, rename the field, and create the view again.")
    }
  }

  private func rename(
    _ renaming: Renaming, in type: inout UserType
  ) throws(EngineError) {
    guard let index = type.index(of: renaming.old.text) else {
      throw .invalidRequest(
        "Unkown field \(renaming.old.text) in user type \(type.keyspace).\(type.name)",
        at: renaming.old.span)
    }
    type.fields[index].name = renaming.new.text
    guard type.fields.count(where: { $0.name == renaming.new.text }) == 1 else {
      throw .invalidRequest(
        "Duplicate field name \(renaming.new.text) in type \(type.keyspace).\(type.name)",
        at: renaming.new.span)
    }
  }

  func drop(_ drop: DropStatement, _ context: StatementContext) throws(EngineError) {
    let name = drop.name.name
    guard let keyspaceName = drop.name.keyspace ?? context.evaluation.keyspace else {
      throw .noKeyspace(at: drop.name.span)
    }
    guard var keyspace = schema.catalog.keyspaces[keyspaceName], keyspace.types[name] != nil else {
      if drop.toleratesAbsence { return }
      throw .invalidRequest(
        "Type '\(keyspaceName).\(name)' doesn't exist", at: drop.name.span)
    }
    let types = keyspace.typeOrder.filter { other in
      other != name
        && keyspace.types[other]?.fields.contains {
          $0.type.contains(userType: keyspaceName, name)
        } == true
    }
    guard types.isEmpty else {
      throw .invalidRequest(
        "Cannot drop user type '\(keyspaceName).\(name)' as it is still used by user types"
          + " \(types.joined(separator: ", "))", at: drop.name.span)
    }
    let tables = (keyspace.sortedTables + keyspace.sortedViews).filter { table in
      table.columns.contains { $0.type.contains(userType: keyspaceName, name) }
    }
    guard tables.isEmpty else {
      throw .invalidRequest(
        "Cannot drop user type '\(keyspaceName).\(name)' as it is still used by tables"
          + " \(tables.map(\.name).joined(separator: ", "))", at: drop.name.span)
    }
    keyspace.types[name] = nil
    keyspace.typeOrder.removeAll { $0 == name }
    try schema.replace(keyspace)
  }
}

extension KeyspaceSchema {
  /// Moves a type and its dependents to the end if its new field uses a later type.
  fileprivate mutating func order(_ altered: String, after field: CQLType) {
    let later = typeOrder.drop { $0 != altered }
    guard later.contains(where: { field.contains(userType: name, $0) }) else { return }
    let moved = later.filter { other in
      types[other].map(CQLType.user)?.contains(userType: name, altered) == true
    }
    typeOrder = typeOrder.filter { !moved.contains($0) } + moved
  }

  /// Replaces an altered user type, including its uses in other types and in tables.
  mutating func replace(_ type: UserType) {
    types[type.name] = type
    for name in typeOrder where name != type.name {
      guard var other = types[name] else { continue }
      for index in other.fields.indices {
        other.fields[index].type = other.fields[index].type.replacing(type)
      }
      types[name] = other
    }
    for name in tables.keys.sorted() { tables[name]?.replace(type) }
  }
}

extension CQLType {
  /// Returns this type with every use of an altered user type updated.
  func replacing(_ new: UserType) -> CQLType {
    switch self {
    case .list(let element, let isFrozen): return .list(element.replacing(new), isFrozen: isFrozen)
    case .set(let element, let isFrozen): return .set(element.replacing(new), isFrozen: isFrozen)
    case .map(let key, let value, let isFrozen):
      return .map(
        key: key.replacing(new), value: value.replacing(new), isFrozen: isFrozen)
    case .tuple(let fields): return .tuple(fields.map { $0.replacing(new) })
    case .vector(let element, let dimension):
      return .vector(element.replacing(new), dimension: dimension)
    case .user(var type):
      if type.keyspace == new.keyspace, type.name == new.name {
        type.fields = new.fields
        return type.isFrozen ? CQLType.user(type).frozen : .user(type)
      }
      for index in type.fields.indices {
        type.fields[index].type = type.fields[index].type.replacing(new)
      }
      return .user(type)
    default: return self
    }
  }
}

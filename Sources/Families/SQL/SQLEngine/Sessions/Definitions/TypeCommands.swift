import EngineAPI
import SQLSyntax

/// Runs CREATE TYPE and ALTER TYPE for enums, and maintains the row type of each relation and the
/// array type of each type.
struct TypeCommands {
  let session: SQLSession

  func createType(_ statement: CreateTypeStatement) throws(EngineError) -> Outcome {
    let schema = try session.names.creationSchema(statement.name, isTemporary: false)
    let name = statement.name.name.text
    if session.catalog.find(.type, name, in: schema) != nil {
      throw .sql(.duplicateObject, "type \"\(name)\" already exists")
    }
    let id = TypeID(session.database.newObjectID())
    let arrayID = TypeID(session.database.newObjectID())
    switch statement.kind {
    case .enumeration(let labels):
      var result: [UserType.Label] = []
      for (index, label) in labels.enumerated() {
        if result.contains(where: { $0.name == label.text }) {
          throw .sql(.uniqueViolation, "enum label \"\(label.text)\" used more than once")
        }
        result.append(UserType.Label(value: Int64(index + 1) * UserType.labelGap, name: label.text))
      }
      putType(
        name: name, schema: schema, id: id, arrayID: arrayID, kind: .enumeration,
        category: .enumeration, labels: result)
    case .composite(let columns):
      var fields: [TypeInfo.Field] = []
      for column in columns {
        if fields.contains(where: { $0.name == column.name.text }) {
          throw .sql(.duplicateColumn, "column \"\(column.name.text)\" specified more than once")
        }
        fields.append(
          TypeInfo.Field(
            name: column.name.text,
            type: try session.collations.declared(
              try session.names.resolve(column.type), column.collation)))
      }
      putType(
        name: name, schema: schema, id: id, arrayID: arrayID, kind: .composite(fields: fields),
        category: .composite)
    case .range(let settings):
      try RangeTypeCommand(session: session, name: name, schema: schema)
        .create(settings, id: id, arrayID: arrayID)
    case .shell, .base: throw .unsupported("this form of CREATE TYPE")
    }
    return session.tag("CREATE TYPE")
  }

  // MARK: - Enums

  func alter(_ statement: AlterEnumStatement) throws(EngineError) -> Outcome {
    var type = try session.names.userType(statement.name)
    guard type.info.isEnumeration else {
      throw .sql(
        .wrongObjectType, "\(NameTable.key(statement.name)) is not an enum", at: statement.name.span
      )
    }
    switch statement.action {
    case .rename(let old, let new):
      guard let index = type.labels.firstIndex(where: { $0.name == old.text }) else {
        throw .sql(
          .invalidParameterValue, "\"\(old.text)\" is not an existing enum label", at: old.span)
      }
      if type.labels.contains(where: { $0.name == new.text }) {
        throw .sql(.duplicateObject, "enum label \"\(new.text)\" already exists", at: new.span)
      }
      type.labels[index].name = new.text
      return try RenameFollower.following(old.text, in: session) {
        session.catalogEditor.put(.type(type))
        return session.tag("ALTER TYPE")
      }
    case .add(let label, let ifNotExists, let placement):
      if type.labels.contains(where: { $0.name == label.text }) {
        let message = "enum label \"\(label.text)\" already exists"
        guard ifNotExists else { throw .sql(.duplicateObject, message, at: label.span) }
        session.notice(message + ", skipping", code: .duplicateObject)
        return session.tag("ALTER TYPE")
      }
      guard label.text.utf8.count <= Catalog.nameByteCountMax else {
        throw .sql(
          .invalidName, "invalid enum label \"\(label.text)\"", at: label.span,
          detail: "Labels must be \(Catalog.nameByteCountMax) bytes or less.")
      }
      try add(label, at: placement, to: &type)
    }
    session.catalogEditor.put(.type(type))
    return session.tag("ALTER TYPE")
  }

  private func add(
    _ label: EnumLabel, at placement: AlterEnumStatement.LabelPosition, to type: inout UserType
  ) throws(EngineError) {
    func index(of neighbor: EnumLabel) throws(EngineError) -> Int {
      guard let found = type.labels.firstIndex(where: { $0.name == neighbor.text }) else {
        throw .sql(
          .invalidParameterValue, "\"\(neighbor.text)\" is not an existing enum label",
          at: neighbor.span)
      }
      return found
    }
    let position: Int =
      switch placement {
      case .last: type.labels.count
      case .before(let neighbor): try index(of: neighbor)
      case .after(let neighbor): try index(of: neighbor) + 1
      }
    // Stored values keep their numbers, so the new label gets one between its neighbors.
    let low = position > 0 ? type.labels[position - 1].value : 0
    let high =
      position < type.labels.count ? type.labels[position].value : low + UserType.labelGap * 2
    let value = Self.labelValue(between: low, and: high)
    guard value > low else {
      throw .sql(
        .programLimitExceeded, "there is no room between the neighbors of label \"\(label.text)\"")
    }
    type.labels.insert(UserType.Label(value: value, name: label.text), at: position)
    session.transaction?.addedEnumValues.append((type.info.id, value))
  }

  /// Usually the midpoint, which allows only 32 additions next to one label. Such a series shows in
  /// the neighbors' trailing zeros, and then continues in small steps, for over 1,000 labels.
  private static func labelValue(between low: Int64, and high: Int64) -> Int64 {
    let zeros = [low, high].map { ($0 | UserType.labelGap).trailingZeroBitCount }
    guard high - low > 1, abs(zeros[0] - zeros[1]) >= 12 else { return low + (high - low) / 2 }
    let step = max(1, (high - low) / 128)
    return zeros[0] < zeros[1] ? low + step : high - step
  }

  /// A new relation's row type would hide another type of that name.
  func requireUnusedRowTypeName(_ name: String, in schema: ObjectID) throws(EngineError) {
    guard case .type(let type)? = session.catalog.find(.type, name, in: schema), !type.info.isArray
    else { return }
    throw .sql(
      .duplicateObject, "type \"\(name)\" already exists",
      hint: "A relation has a row type of the same name. Choose a name that no type has.")
  }

  /// Gives a view's row type, and its stored values, the columns that the view has gained.
  func extendRowType(of view: Relation) throws(EngineError) {
    refreshRowType(of: view.id)
    guard let type = session.catalog.rowType(of: view.id) else { return }
    let isStored = session.catalog.relations.contains { table in
      table.heap != 0 && table.liveColumns.contains { holds($0.column.type.id, type.info.id) }
    }
    if isStored { try CompositeChange(session: session, type: type).apply() }
  }

  /// Creates the composite type of a table's rows.
  func makeRowType(_ relation: Relation) {
    let id = TypeID(session.database.newObjectID())
    let arrayID = TypeID(session.database.newObjectID())
    let fields = relation.liveColumns.map {
      TypeInfo.Field(name: $0.column.name, type: $0.column.type)
    }
    putType(
      name: relation.name, schema: relation.schema, id: id, arrayID: arrayID,
      kind: .composite(fields: fields), category: .composite, relation: relation.id)
  }

  /// Updates a relation's row type and whole-row references to match its current definition.
  func refreshRowType(of id: ObjectID) {
    guard let relation = session.catalog.relation(id), var type = session.catalog.rowType(of: id)
    else { return }
    type.info.kind = .composite(
      fields: relation.liveColumns.map {
        TypeInfo.Field(name: $0.column.name, type: $0.column.type)
      })
    rename(&type, to: relation.name, schema: relation.schema)
    if let updated = WholeRowReferences(relation, session).updatedTable {
      session.catalogEditor.put(.relation(updated))
    }
  }

  /// Sets the name and schema of a type and of its array type.
  func rename(_ type: inout UserType, to name: String, schema: ObjectID) {
    if case .type(var array)? = session.catalog.objects[type.info.arrayID.rawValue] {
      array.schema = schema
      if type.info.name != name {
        array.info.name = unusedTypeName("_" + name, in: schema)
        array.info.displayName = name + "[]"
      }
      session.catalogEditor.put(.type(array))
    }
    type.schema = schema
    type.info.name = name
    type.info.displayName = name
    session.catalogEditor.put(.type(type))
  }

  /// An unused array type name, made by prepending underscores as needed.
  func unusedTypeName(_ name: String, in schema: ObjectID) -> String {
    var result = name
    while session.catalog.find(.type, result, in: schema) != nil { result = "_" + result }
    return result
  }

  /// Adds a type and its array type to the catalog.
  func putType(
    name: String, schema: ObjectID, id: TypeID, arrayID: TypeID, kind: TypeInfo.Kind,
    category: TypeInfo.Category, relation: ObjectID? = nil, labels: [UserType.Label] = [],
    domain: UserType.Domain? = nil, range: UserType.RangeOptions = .init()
  ) {
    let info = TypeInfo(
      id: id, name: name, displayName: name, category: category, isPreferred: false, kind: kind,
      arrayID: arrayID, length: -1)
    var type = UserType(schema: schema, info: info)
    type.relation = relation
    type.labels = labels
    type.domain = domain
    type.range = range
    session.catalogEditor.put(.type(type))
    let array = TypeInfo(
      id: arrayID, name: unusedTypeName("_" + name, in: schema), displayName: name + "[]",
      category: .array,
      isPreferred: false, kind: .array(element: id), arrayID: .none, length: -1)
    session.catalogEditor.put(.type(UserType(schema: schema, info: array)))
  }

  /// Rejects the change if a column uses the row type, because stored values keep the old fields.
  func rejectRowTypeUsers(of relation: Relation) throws(EngineError) {
    guard let type = session.catalog.rowType(of: relation.id) else { return }
    for other in session.catalog.relations where other.heap != 0 && other.kind != .sequence {
      for (_, column) in other.liveColumns where holds(column.type.id, type.info.id) {
        throw .sql(
          .featureNotSupported,
          "cannot alter table \"\(relation.name)\" because column \"\(other.name).\(column.name)\" "
            + "uses its row type")
      }
    }
  }

  /// Whether a type is or contains another type, at any depth.
  func holds(_ id: TypeID, _ part: TypeID) -> Bool {
    if id == part { return true }
    guard id >= .firstUserDefined, let info = session.access.typeInfo(id) else { return false }
    switch info.kind {
    case .array(let element): return holds(element, part)
    case .domain(let base): return holds(base.id, part)
    case .range(let inner, _), .multirange(let inner): return holds(inner, part)
    case .composite(let fields): return fields.contains { holds($0.type.id, part) }
    default: return false
    }
  }

  /// Rejects the change if a column uses the type, because stored values keep the old fields.
  func rejectUsers(of type: UserType) throws(EngineError) {
    for relation in session.catalog.relations {
      for (_, column) in relation.liveColumns where holds(column.type.id, type.info.id) {
        throw .sql(
          .featureNotSupported,
          "cannot alter type \"\(type.name)\" because column \"\(relation.name).\(column.name)\" "
            + "uses it")
      }
    }
  }
}

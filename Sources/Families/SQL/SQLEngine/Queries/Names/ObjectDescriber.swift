import SQLSyntax

/// Names catalog objects in errors and notices, with a schema only where the search path requires
/// it.
struct ObjectDescriber {
  let session: any BindingContext

  /// The object's name, quoted if necessary and schema-qualified if it is not visible.
  func displayName(_ object: CatalogObject) -> String {
    let name = Deparser.quoted(object.name)
    guard !isVisible(object) else { return name }
    return Deparser.quoted(session.catalog.schemaName(object.schemaID)) + "." + name
  }

  /// Whether the unqualified name resolves to this object.
  func isVisible(_ object: CatalogObject) -> Bool {
    let scoped = object.scopedName
    if scoped.space == .schema { return true }
    if case .entry(let entry) = object, !entry.isInSchema { return true }
    for schema in session.names.searchPath {
      if let found = session.catalog.find(scoped.space, scoped.name, in: schema) {
        return found.id == object.id
      }
    }
    return false
  }

  /// Describes a part for messages, such as `column a of table t`.
  func describe(_ part: CatalogPart) -> String {
    guard let object = session.catalog.objects[part.object] else { return "object \(part.object)" }
    let whole = describe(object)
    switch part {
    case .object: return whole
    case .column(_, let index):
      guard let relation = session.catalog.relation(part.object) else { return whole }
      return "column \(relation.columns[index].name) of \(whole)"
    case .columnDefault(_, let index):
      guard let relation = session.catalog.relation(part.object) else { return whole }
      return "default value for column \(relation.columns[index].name) of \(whole)"
    case .constraint(_, let id):
      let found = session.catalog.relation(part.object)?.constraints.first { $0.id == id }
      return "constraint \(found?.name ?? "?") on \(whole)"
    case .trigger(_, let id):
      let found = session.catalog.relation(part.object)?.triggers.first { $0.id == id }
      return "\(found?.rule == nil ? "trigger" : "rule") \(found?.name ?? "?") on \(whole)"
    case .field(_, let index):
      guard case .type(let type) = object, case .composite(let fields) = type.info.kind else {
        return whole
      }
      return "column \(fields[index].name) of composite \(whole)"
    case .domainCheck(_, let name): return "constraint \(name)"
    }
  }

  /// A routine's signature for messages, such as `f(integer,text)`.
  private func displaySignature(_ routine: Routine) -> String {
    let types = routine.parameters.filter(\.isInput).map {
      session.typeCatalog.displayName(of: $0.type)
    }
    let name = Deparser.quoted(routine.name)
    let isFound = session.names.searchPath.contains(routine.schema)
    return
      (isFound ? name : "\(Deparser.quoted(session.catalog.schemaName(routine.schema))).\(name)")
      + "(\(types.joined(separator: ",")))"
  }

  func describe(_ object: CatalogObject) -> String {
    switch object {
    case .schema(let schema): "schema \(Deparser.quoted(schema.name))"
    case .index: "index \(displayName(object))"
    case .relation(let relation):
      "\(relation.kind.objectKind.rawValue) \(displayName(object))"
    case .routine(let routine):
      "\(routine.kind.displayName) \(displaySignature(routine))"
    case .extension(let found): "extension \(Deparser.quoted(found.name))"
    case .entry(let entry): describe(entry)
    case .type(let type): "type \(session.typeCatalog.displayName(of: SQLType(type.info.id)))"
    }
  }

  private func describe(_ entry: CatalogEntry) -> String {
    let home = session.catalog.objects[entry.container].map { describe($0) } ?? ""
    return switch entry.kind {
    case .policy: "policy \(Deparser.quoted(entry.name)) on \(home)"
    case .largeObject: "large object \(entry.name)"
    case .publishedTable, .publishedSchema: "publication of \(home)"
    case .access: "privileges for \(home)"
    case .cast:
      UserCast(entry).map {
        "cast from \(session.typeCatalog.displayName(of: SQLType($0.source))) to "
          + session.typeCatalog.displayName(of: SQLType($0.target))
      } ?? "cast"
    default: "\(entry.kind.rawValue) \(Deparser.quoted(entry.name))"
    }
  }
}

extension Routine.Kind {
  var displayName: String {
    switch self {
    case .function: "function"
    case .procedure: "procedure"
    case .aggregate: "aggregate"
    }
  }
}

extension Relation.Kind {
  var objectKind: ObjectKind {
    switch self {
    case .table: .table
    case .view: .view
    case .materializedView: .materializedView
    case .sequence: .sequence
    case .composite: .type
    }
  }
}

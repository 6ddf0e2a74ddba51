import SQLSyntax

/// Comments, and the settings that CREATE statements cannot express.
extension DumpScript {
  /// Whether a column appears in its CREATE TABLE statement. Purely inherited columns do not.
  func isWritten(_ column: RelationColumn, of table: Relation) -> Bool {
    table.isPartition || column.isAlsoLocal
      || session.catalog.parentCount(ofColumn: column.name, in: table) == 0
  }

  /// A NOT VALID check is added after the rows, because they may violate it.
  func isDeferred(_ constraint: Constraint) -> Bool {
    constraint.sqlName == "CHECK" && !constraint.isValidated
  }

  mutating func addUnvalidatedChecks(of type: UserType) {
    for (position, check) in (type.domain?.checks ?? []).enumerated() where !check.isValidated {
      var context = session.evaluation
      let query = CatalogQuery.constraintDefinition(CatalogReader.checkID(type, position), .catalog)
      guard let text = try? session.access.evaluate(query, &context) else { continue }
      add(
        "ALTER DOMAIN \(session.printer.qualifiedName(.type(type))) ADD CONSTRAINT "
          + "\(Deparser.quoted(check.name)) \(text.string)")
    }
  }

  mutating func addSettings(of column: RelationColumn, in table: Relation) {
    var actions: [String] = []
    if !isWritten(column, of: table) {
      if !column.isGenerated {
        actions.append(
          session.printer.defaultText(of: column, in: table).map { "SET DEFAULT " + $0 }
            ?? "DROP DEFAULT")
      }
      if column.isNotNull { actions.append("SET NOT NULL") }
    }
    if column.isAlsoLocal, !table.parents.isEmpty, column.defaultValue == nil {
      actions.append("DROP DEFAULT")
    }
    if let target = column.statisticsTarget { actions.append("SET STATISTICS \(target)") }
    if let storage = column.storage { actions.append("SET STORAGE " + storage.rawValue) }
    if let method = column.compression { actions.append("SET COMPRESSION " + method) }
    if !column.options.isEmpty { actions.append("SET (\(StorageOptions.text(column.options)))") }
    for action in actions {
      add("ALTER TABLE ONLY \(name(table)) ALTER COLUMN \(Deparser.quoted(column.name)) \(action)")
    }
  }

  /// Emits the replica identity, and the state of triggers and rules that are not enabled normally.
  mutating func addSettings(of table: Relation) {
    let index = table.replicaIndex.flatMap(session.catalog.index)
    let identity: String? =
      switch table.replicaIdentity {
      case .primaryKey: nil
      case .full: "FULL"
      case .nothing, .index: index.map { "USING INDEX " + Deparser.quoted($0.name) } ?? "NOTHING"
      }
    if let identity { add("ALTER TABLE ONLY \(name(table)) REPLICA IDENTITY \(identity)") }
    for index in table.indexes.compactMap(session.catalog.index) where index.parent == nil {
      let start = "ALTER INDEX " + session.printer.qualifiedName(.index(index))
      if index.isConstraint, index.exclusion.isEmpty, !index.options.isEmpty {
        add("\(start) SET (\(StorageOptions.text(index.options)))")
      }
      for (number, target) in index.statisticsTargets.sorted(by: { $0.key < $1.key }) {
        add("\(start) ALTER COLUMN \(number) SET STATISTICS \(target)")
      }
    }
    let verbs: [Trigger.State: String] = [
      .disabled: "DISABLE", .replica: "ENABLE REPLICA", .always: "ENABLE ALWAYS",
    ]
    for trigger in table.triggers {
      guard let verb = verbs[trigger.state] else { continue }
      add(
        "ALTER TABLE \(name(table)) \(verb) \(word(for: trigger)) \(Deparser.quoted(trigger.name))")
    }
  }

  private func word(for trigger: Trigger) -> String { trigger.rule == nil ? "TRIGGER" : "RULE" }

  /// The kind and name of a catalog entry, as written in COMMENT and ALTER.
  func title(of entry: CatalogEntry) -> String {
    if entry.kind == .cast, let cast = UserCast(entry) {
      return "CAST (\(typeName(SQLType(cast.source))) AS \(typeName(SQLType(cast.target))))"
    }
    guard entry.isInSchema else { return "PUBLICATION " + Deparser.quoted(entry.name) }
    let word = entry.kind == .statistics ? "STATISTICS" : entry.kind.rawValue.uppercased()
    return word + " " + session.printer.qualifiedName(.entry(entry))
  }

  mutating func comment(_ text: String?, on title: String) {
    if let text { add("COMMENT ON \(title) IS \(Deparser.literal(text))") }
  }

  mutating func comment(on object: CatalogObject) {
    switch object {
    case .relation(let relation): comment(on: relation)
    case .type(let type):
      let name = session.printer.qualifiedName(object)
      comment(type.comment, on: "\(type.info.isDomain ? "DOMAIN" : "TYPE") \(name)")
      for (part, text) in type.partComments.sorted(by: { $0.key < $1.key }) {
        let quoted = Deparser.quoted(part)
        comment(
          text,
          on: type.info.isDomain
            ? "CONSTRAINT \(quoted) ON DOMAIN \(name)" : "COLUMN \(name).\(quoted)")
      }
    case .routine(let routine):
      let isBare = routine.kind == .aggregate && routine.parameters.isEmpty
      let name = isBare ? session.printer.qualifiedName(object) + "(*)" : signature(of: routine)
      comment(routine.comment, on: "\(routine.kind.displayName.uppercased()) \(name)")
    case .schema(let schema) where schema.comment != Catalog.publicComment:
      comment(schema.comment, on: "SCHEMA " + Deparser.quoted(schema.name))
    case .entry(let entry): comment(entry.comment, on: title(of: entry))
    case .index(let index):
      comment(index.comment, on: "INDEX " + session.printer.qualifiedName(object))
    case .extension(let found) where found.comment != ExtensionLibrary.named(found.name)?.comment:
      comment(found.comment, on: "EXTENSION " + Deparser.quoted(found.name))
    case .schema, .extension: break
    }
  }

  private mutating func comment(on relation: Relation) {
    let name = name(relation)
    comment(relation.comment, on: "\(relation.kind.objectKind.rawValue.uppercased()) \(name)")
    for (_, column) in relation.liveColumns {
      comment(column.comment, on: "COLUMN \(name).\(Deparser.quoted(column.name))")
    }
    let parts =
      relation.constraints.map { ("CONSTRAINT", $0.name, $0.comment) }
      + relation.triggers.map { (word(for: $0), $0.name, $0.comment) }
      + session.catalog.policies(of: relation.id).map { ("POLICY", $0.name, $0.comment) }
    for (word, part, text) in parts {
      comment(text, on: "\(word) \(Deparser.quoted(part)) ON \(name)")
    }
    for index in relation.indexes.compactMap(session.catalog.index) { comment(on: .index(index)) }
  }
}

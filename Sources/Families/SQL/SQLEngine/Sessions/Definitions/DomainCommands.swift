import EngineAPI
import SQLSyntax

/// Runs CREATE and ALTER DOMAIN, and validates stored values against new constraints.
struct DomainCommands {
  let session: SQLSession

  func createDomain(_ statement: CreateDomainStatement) throws(EngineError) -> Outcome {
    let schema = try session.names.creationSchema(statement.name, isTemporary: false)
    let name = statement.name.name.text
    if session.catalog.find(.type, name, in: schema) != nil {
      throw .sql(.duplicateObject, "type \"\(name)\" already exists")
    }
    let base = try session.collations.declared(
      try session.names.resolve(statement.type), statement.collation)
    var domain = UserType.Domain(isNotNull: false, checks: [])
    for constraint in statement.constraints {
      switch constraint.kind {
      case .notNull: domain.isNotNull = true
      case .null: break
      case .defaultValue(let value): try setDefault(of: &domain, to: value, name, base, in: schema)
      case .check(let expression, _):
        domain.checks.append(
          try domainCheck(
            expression, name: constraint.name?.text, of: name, base, in: schema,
            taken: domain.checks.map(\.name)))
      default: throw .unsupported("this constraint of a domain", at: constraint.span)
      }
    }
    session.types.putType(
      name: name, schema: schema, id: TypeID(session.database.newObjectID(), over: base.id),
      arrayID: TypeID(session.database.newObjectID()), kind: .domain(base: base),
      category: session.access.typeInfo(base.id)?.category ?? .user, domain: domain)
    return session.tag("CREATE DOMAIN")
  }

  private func setDefault(
    of domain: inout UserType.Domain, to value: Expression, _ name: String, _ base: SQLType,
    in schema: ObjectID
  ) throws(EngineError) {
    let binder = Binder(session: session)
    binder.level.clause = .defaults
    _ = try binder.coercion.assigned(try binder.bind(value), to: name, base, at: value.span)
    var resolver = DefinitionResolver(session)
    domain.defaultValue = try resolver.resolved(
      value, DefinitionContext(homeSchema: schema, type: base))
    domain.needs = resolver.needs
  }

  // MARK: - ALTER DOMAIN

  func alter(_ statement: AlterDomainStatement) throws(EngineError) -> Outcome {
    var type = try session.names.userType(statement.name)
    guard var domain = type.domain, case .domain(let base) = type.info.kind else {
      throw session.names.wrongKind(type.name, .domain, at: statement.name.span)
    }
    switch statement.action {
    case .setDefault(let value):
      try setDefault(of: &domain, to: value, type.name, base, in: type.schema)
      if case .literal(.null) = value.kind { domain.defaultValue = nil }
    case .dropDefault: (domain.defaultValue, domain.needs) = (nil, DefinitionDependencies())
    case .setNotNull:
      domain.isNotNull = true
      try validate(type, message: "contains null values", code: .notNullViolation) { $0.isNull }
    case .dropNotNull: domain.isNotNull = false
    case .addConstraint(let constraint): try add(constraint, to: &domain, type, base)
    case .dropConstraint(let name, let ifExists, _):
      guard domain.checks.contains(where: { $0.name == name.text }) else {
        let message = "constraint \"\(name.text)\" of domain \"\(type.name)\" does not exist"
        guard ifExists else { throw .sql(.undefinedObject, message, at: name.span) }
        session.notice(message + ", skipping")
        return session.tag("ALTER DOMAIN")
      }
      domain.checks.removeAll { $0.name == name.text }
      type.partComments[name.text] = nil
    case .validateConstraint(let name):
      guard let position = domain.checks.firstIndex(where: { $0.name == name.text }) else {
        throw .sql(
          .undefinedObject, "constraint \"\(name.text)\" of domain \"\(type.name)\" does not exist",
          at: name.span)
      }
      try validate(domain.checks[position], of: type, base)
      domain.checks[position].isValidated = true
    }
    type.domain = domain
    session.catalogEditor.put(.type(type))
    return session.tag("ALTER DOMAIN")
  }

  private func add(
    _ constraint: TableConstraint, to domain: inout UserType.Domain, _ type: UserType,
    _ base: SQLType
  ) throws(EngineError) {
    guard case .check(let expression, _) = constraint.kind else {
      throw .sql(
        .syntaxError, "only CHECK constraints are possible for domains", at: constraint.span)
    }
    var check = try domainCheck(
      expression, name: constraint.name?.text, of: type.name, base, in: type.schema,
      taken: domain.checks.map(\.name))
    check.isValidated = !constraint.isNotValid
    if check.isValidated { try validate(check, of: type, base) }
    domain.checks.append(check)
  }

  /// Binds a domain's CHECK constraint.
  private func domainCheck(
    _ expression: Expression, name: String?, of domain: String, _ base: SQLType,
    in schema: ObjectID, taken: [String]
  ) throws(EngineError) -> UserType.Domain.Check {
    let binder = Binder(session: session)
    binder.level.clause = .check
    binder.level.source = Source(
      SourceTable(
        alias: "", columns: [SourceColumn(name: "value", expression: .column(0, base))]))
    let bound = try binder.asBoolean(try binder.bind(expression), of: "CHECK", at: expression.span)
    if bound.hasSubquery {
      throw .sql(
        .featureNotSupported, "cannot use subquery in check constraint", at: expression.span)
    }
    if let name, taken.contains(name) {
      throw .sql(.duplicateObject, "constraint \"\(name)\" for domain \"\(domain)\" already exists")
    }
    return UserType.Domain.Check(
      name: name ?? session.names.unusedName([domain, "check"], in: schema, taken: taken),
      syntax: expression,
      bound: bound)
  }

  private func validate(_ check: UserType.Domain.Check, of type: UserType, _ base: SQLType)
    throws(EngineError)
  {
    let condition = try ExpressionCompiler([0], session.plainPlanner()).compile(check.bound)
    let context = session.plainContext()
    try validate(
      type, message: "contains values that violate the new constraint", code: .checkViolation
    ) { (value) throws(EngineError) in
      let row = Batch(columns: [ColumnVector([value], type: base)], count: 1)
      let truth = try condition.evaluate(row, context)
      return !truth.isNull(at: 0) && !truth.isTrue(at: 0)
    }
  }

  /// Scans every stored value of a domain, and throws if one violates the constraint.
  private func validate(
    _ type: UserType, message: String, code: SQLState,
    where isViolation: (SQLValue) throws(EngineError) -> Bool
  ) throws(EngineError) {
    for relation in session.catalog.relations where relation.heap != 0 {
      for (index, column) in relation.liveColumns
      where session.types.holds(column.type.id, type.info.id) {
        guard isDomain(column.type.id, over: type.info.id) else {
          throw .sql(
            .featureNotSupported,
            "cannot alter type \"\(type.name)\" because column "
              + "\"\(relation.name).\(column.name)\" uses it")
        }
        try session.lock(relation.id, .share)
        session.notePass(over: relation.id, .constraints)
        let binder = Binder(session: session, firstColumn: 1)
        let rows = try session.collect(
          .scan(
            TableScan(
              relation: relation.id, outputs: [TableScan.Output(id: 0, attribute: index)])), 1,
          binder)
        for row in 0..<rows.count where try isViolation(rows.columns[0][row]) {
          throw EngineError.sql(
            code, "column \"\(column.name)\" of table \"\(relation.name)\" \(message)"
          ).about(relation, in: session, column: column.name)
        }
      }
    }
  }

  /// Whether a type is `domain` or is a domain based on it.
  private func isDomain(_ id: TypeID, over domain: TypeID) -> Bool {
    if id == domain { return true }
    guard case .domain(let base)? = session.access.typeInfo(id)?.kind else { return false }
    return isDomain(base.id, over: domain)
  }

  func renameCheck(_ name: Identifier, of domain: QualifiedName, to new: String)
    throws(EngineError)
  {
    var type = try session.names.userType(domain)
    guard let position = type.domain?.checks.firstIndex(where: { $0.name == name.text }) else {
      throw .sql(
        .undefinedObject, "constraint \"\(name.text)\" of domain \"\(type.name)\" does not exist",
        at: name.span)
    }
    if type.domain?.checks.contains(where: { $0.name == new }) == true {
      throw .sql(
        .duplicateObject, "constraint \"\(new)\" for domain \"\(type.name)\" already exists")
    }
    type.domain?.checks[position].name = new
    type.partComments[new] = type.partComments.removeValue(forKey: name.text)
    session.catalogEditor.put(.type(type))
  }
}

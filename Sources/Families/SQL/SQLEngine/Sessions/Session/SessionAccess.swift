import EngineAPI
import SQLSyntax

/// Gives a session's expressions access to the catalog.
final class SessionAccess: TypeCatalog {
  /// Unowned, because the session owns this object.
  unowned let session: SQLSession

  init(session: SQLSession) { self.session = session }

  private var catalog: Catalog { session.catalog }
  /// User-defined casts, cached at bind time. Most databases have none, but every conversion checks
  /// for them, even for a row that is read after its session has ended.
  private var casts: (catalogVersion: Int, database: String, byName: [String: UserCast]) = (
    -1, "", [:]
  )

  /// The operators that were resolved under the same catalog version, by operand types and name.
  private var operators: [[TypeID?]: [String: OverloadResolution.Resolved<OperatorDefinition>]] =
    [:]

  func binaryOperator(_ name: String, left: TypeID?, right: TypeID) throws(EngineError)
    -> OverloadResolution.Resolved<OperatorDefinition>
  {
    // Which of the extensions' operators are visible depends on the search path.
    let bundled = session.installedExtensions.bundledOperators(named: name)
    if bundled.isEmpty, let known = operators[[left, right]]?[name] { return known }
    let found = try OverloadResolution.binaryOperator(
      name, left: left, right: right, catalog: self, among: bundled)
    if bundled.isEmpty { operators[[left, right], default: [:]][name] = found }
    return found
  }

  func refreshCasts() {
    guard casts.catalogVersion != session.catalogVersion || casts.database != session.databaseName
    else { return }
    operators = [:]
    let known = session.casts.all.map { (UserCast.name($0.source, $0.target), $0) }
    casts = (
      session.catalogVersion, session.databaseName,
      Dictionary(known, uniquingKeysWith: { first, _ in first })
    )
  }

  func userCast(from source: TypeID, to target: TypeID) -> UserCast? {
    casts.byName.isEmpty ? nil : casts.byName[UserCast.name(source, target)]
  }

  func typeInfo(_ id: TypeID) -> TypeInfo? {
    if let builtin = BuiltinTypes.byID[id] { return builtin }
    if case .type(let type)? = catalog.objects[id.rawValue] { return type.info }
    return nil
  }

  func userType(_ id: TypeID) -> UserType? {
    if case .type(let type)? = catalog.objects[id.rawValue] { return type }
    return nil
  }

  func typeID(named name: String, schema: String?) -> TypeID? {
    if let schema {
      if let builtin = session.installedExtensions.builtinType(named: name, schema: schema) {
        return builtin
      }
      guard let id = session.names.schema(named: schema),
        case .type(let type)? = catalog.find(.type, name, in: id)
      else { return nil }
      return type.info.id
    }
    if let builtin = session.installedExtensions.builtinType(named: name, schema: nil) {
      return builtin
    }
    for id in session.names.searchPath {
      if case .type(let type)? = catalog.find(.type, name, in: id) { return type.info.id }
    }
    return nil
  }

  func shownName(of type: TypeInfo) -> String {
    guard case .type(let user)? = catalog.objects[type.id.rawValue] else {
      return session.installedExtensions.displayName(
        type.displayName, ofMemberOf: ExtensionLibrary.owner(of: type.id))
    }
    let object = CatalogObject.type(user)
    return session.describer.isVisible(object)
      ? Deparser.quoted(object.name) : session.printer.qualifiedName(object)
  }

  /// The type's name as PostgreSQL prints it, without the type modifier.
  func displayName(of type: SQLType) -> String { typeInfo(type.id)?.displayName ?? "???" }

  /// The domain's default expression, or else that of its base domain.
  func domainDefault(_ id: TypeID) -> Expression? {
    guard let user = userType(id), let domain = user.domain else { return nil }
    if let value = domain.defaultValue { return value }
    if case .domain(let base) = user.info.kind { return domainDefault(base.id) }
    return nil
  }

  func enumValue(of label: String, in type: TypeID) -> Int64? {
    userType(type)?.labels.first { $0.name == label }?.value
  }

  func enumLabel(of value: Int64, in type: TypeID) -> String? {
    userType(type)?.labels.first { $0.value == value }?.name
  }

  func enumValues(of type: TypeID) -> [Int64] { userType(type)?.labels.map(\.value) ?? [] }

  func checkDomain(_ value: SQLValue, type: TypeID, _ context: inout EvaluationContext)
    throws(EngineError)
  {
    guard let user = userType(type), let domain = user.domain else { return }
    if case .domain(let base) = user.info.kind { try checkDomain(value, type: base.id, &context) }
    if domain.isNotNull, value.isNull {
      throw EngineError.sql(
        .notNullViolation, "domain \(displayName(of: SQLType(type))) does not allow null values"
      ).about(
        user, in: session)
    }
    for check in domain.checks {
      let compiler = ExpressionCompiler([0], session.plainPlanner())
      let evaluator = try compiler.compile(check.bound)
      if case .bool(false) = try evaluator.value([value], session.plainContext()) {
        throw EngineError.domainCheck(displayName(of: SQLType(type)), check.name).about(
          user, in: session, constraint: check.name)
      }
    }
  }

  func relationID(named name: String) throws(EngineError) -> UInt32? {
    let parts = try path(of: name)
    guard let last = parts.last else { return nil }
    if parts.first == "pg_toast", let oid = ObjectID(last.dropFirst("pg_toast_".count)) {
      return catalog.relation(session.oids.id(of: oid)).flatMap(session.toastID)
    }
    if parts.count > 1 { try session.privileges.requireUsage(of: Identifier(parts[0])) }
    let schemas =
      parts.count > 1
      ? session.names.schema(named: parts[0]).map { [$0] } ?? [] : session.names.searchPath
    for schema in schemas {
      if let found = catalog.find(.relation, last, in: schema) { return found.id }
    }
    return nil
  }

  func relationName(_ id: UInt32) -> String? {
    guard let object = catalog.objects[id] else {
      return session.owner(ofToastID: id).map { "pg_toast.pg_toast_\(session.oids.oid(of: $0.id))" }
    }
    return session.describer.isVisible(object)
      ? Deparser.quoted(object.name) : session.printer.qualifiedName(object)
  }

  /// Throws unless the current role has at least one of the privileges on the sequence. Identity
  /// sequences are exempt, because the table's privileges apply.
  private func require(_ privileges: AccessRules.Privilege..., on sequence: Relation)
    throws(EngineError)
  {
    guard !session.roles.isSuperuser else { return }
    let isIdentity = sequence.owner.map { owner in
      catalog.relation(owner.relation)?.columns[owner.attribute].identity != nil
    }
    let role = session.roles.current.id
    let isAllowed = privileges.contains {
      session.privileges.hasPrivilege($0, sequence.id, as: role)
    }
    guard isIdentity == true || isAllowed else {
      throw session.privileges.denied(.relation(sequence))
    }
  }

  func nextSequenceValue(_ id: UInt32) throws(EngineError) -> Int64 {
    if let relation = catalog.relation(id), relation.sequence != nil {
      try require(.usage, .update, on: relation)
      if !session.catalog.isTemporary(relation: id) {
        try session.requireReadWrite("nextval()")
        session.transaction?.hasChangedSequence = true
      }
    }
    try session.lockWhileRunning(id, .rowExclusive)
    let value = try advanceSequence(id)
    session.sequences.values[id] = value
    session.sequences.last = id
    return value
  }

  private func advanceSequence(_ id: UInt32) throws(EngineError) -> Int64 {
    guard let relation = catalog.relation(id), let parameters = relation.sequence else {
      throw notSequence(id)
    }
    session.database.sequenceAccessCounts[relation.heap, default: 0] += 1
    try session.gateway?.reserveValue(of: relation)
    var state =
      session.database.sequences[relation.heap]
      ?? SequenceState(last: parameters.start, isCalled: false)
    if state.isCalled {
      let (next, overflow) = state.last.addingReportingOverflow(parameters.increment)
      let isUp = parameters.increment > 0
      if overflow || (isUp ? next > parameters.maximum : next < parameters.minimum) {
        guard parameters.cycles else {
          let limit = isUp ? parameters.maximum : parameters.minimum
          throw .sql(
            .sequenceGeneratorLimitExceeded,
            "nextval: reached \(isUp ? "maximum" : "minimum") value of sequence "
              + "\"\(relation.name)\" (\(limit))")
        }
        state.last = isUp ? parameters.minimum : parameters.maximum
      } else {
        state.last = next
      }
    }
    state.isCalled = true
    store(state, of: relation)
    return state.last
  }

  private func store(_ state: SequenceState, of sequence: Relation) {
    session.database.setSequence(sequence.heap, state, isTemporary: sequence.isTemporary)
    // The change of a permanent sequence is counted through its WAL record.
    if sequence.isTemporary { session.database.changeCount += 1 }
  }

  private func notSequence(_ id: UInt32) -> EngineError {
    guard let name = catalog.objects[id]?.name else { return .undefinedRelation(id: id) }
    return .sql(.wrongObjectType, "\"\(name)\" is not a sequence")
  }

  func currentSequenceValue(_ id: UInt32) throws(EngineError) -> Int64 {
    guard let relation = catalog.relation(id), relation.sequence != nil else {
      throw notSequence(id)
    }
    try require(.select, .usage, on: relation)
    guard let value = session.sequences.values[id] else {
      throw .sql(
        .objectNotInPrerequisiteState,
        "currval of sequence \"\(relation.name)\" is not yet defined in this session")
    }
    return value
  }

  func lastSequenceValue() throws(EngineError) -> Int64 {
    guard let id = session.sequences.last, let value = session.sequences.values[id] else {
      throw .sql(.objectNotInPrerequisiteState, "lastval is not yet defined in this session")
    }
    if let relation = catalog.relation(id) { try require(.select, .usage, on: relation) }
    return value
  }

  func setSequenceValue(_ id: UInt32, to value: Int64, isCalled: Bool) throws(EngineError) {
    guard let relation = catalog.relation(id), let parameters = relation.sequence else {
      throw notSequence(id)
    }
    try require(.update, on: relation)
    if !session.catalog.isTemporary(relation: id) {
      try session.requireReadWrite("setval()")
      try session.branches?.willSetSequence()
      session.transaction?.hasChangedSequence = true
    }
    guard value >= parameters.minimum, value <= parameters.maximum else {
      throw .sql(
        .numericValueOutOfRange,
        "setval: value \(value) is out of bounds for sequence \"\(relation.name)\" "
          + "(\(parameters.minimum)..\(parameters.maximum))")
    }
    let state = SequenceState(last: value, isCalled: isCalled)
    try session.gateway?.set(relation, to: state)
    store(state, of: relation)
    if isCalled { session.sequences.values[id] = value }
  }

  func sessionInfo(_ name: String) -> String? {
    switch name {
    case "current_user", "user", "current_role": session.roles.currentUser
    case "session_user": session.roles.sessionUser
    case "current_database", "current_catalog": session.databaseName
    case "trigger_depth": "\(session.routines.triggerDepth)"
    case "current_schema":
      session.names.listedSchemas.first { !Catalog.isTemporary($0) }.map { catalog.schemaName($0) }
    default: nil
    }
  }

  func setting(_ name: String) -> String? {
    let key = name.lowercased()
    return session.settingCommands.transactionMode(named: key) ?? session.setting(key)
  }

  func changeSetting(_ name: String, to value: String?, isLocal: Bool) throws(EngineError)
    -> SQLSettings
  {
    try session.changeWhileEvaluating(try SettingNames.key(of: name), value, isLocal: isLocal)
  }
}

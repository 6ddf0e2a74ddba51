import EngineAPI

/// Parses GRANT and REVOKE, for both privileges and roles.
extension Parser {
  mutating func grant() throws(EngineError) -> Statement {
    advance()
    let privileges = try self.privileges()
    guard take(.on) else {
      try expect(.to)
      let roles = try roleIdentifiers(privileges)
      let grantees = try roleNames()
      var withAdmin = false
      if take(.with) {
        try expect(.admin, .option)
        withAdmin = true
      }
      return .grantRole(
        GrantRoleStatement(
          isGrant: true, roles: roles, grantees: grantees, withAdminOption: withAdmin,
          grantor: try grantorIfAny()))
    }
    var grant = try grantTarget(isGrant: true, privileges)
    try expect(.to)
    grant.grantees = try grantees()
    if take(.with) {
      try expect(.grant, .option)
      grant.withGrantOption = true
    }
    grant.grantor = try grantorIfAny()
    return .grant(grant)
  }

  mutating func revoke() throws(EngineError) -> Statement {
    advance()
    var isOptionOnly = false
    if at(.grant, .option) || at(.admin, .option) {
      advance()
      advance()
      try expect(.for)
      isOptionOnly = true
    }
    let privileges = try self.privileges()
    guard take(.on) else {
      try expect(.from)
      let roles = try roleIdentifiers(privileges)
      let grantees = try roleNames()
      let grantor = try grantorIfAny()
      return .grantRole(
        GrantRoleStatement(
          isGrant: false, roles: roles, grantees: grantees, withAdminOption: isOptionOnly,
          grantor: grantor, behavior: dropBehavior()))
    }
    var grant = try grantTarget(isGrant: false, privileges)
    grant.withGrantOption = isOptionOnly
    try expect(.from)
    grant.grantees = try grantees()
    grant.grantor = try grantorIfAny()
    grant.behavior = dropBehavior()
    return .grant(grant)
  }

  /// Parses `ALTER DEFAULT PRIVILEGES …`, starting at `DEFAULT`.
  mutating func defaultPrivileges() throws(EngineError) -> Statement {
    advance()
    try expect(.privileges)
    var roles: [RoleName] = []
    var schemas: [Identifier] = []
    while true {
      if take(.for) {
        guard take(.role) || take(.user) else { throw unexpected() }
        roles = try roleNames()
      } else if take(.in) {
        try expect(.schema)
        schemas = try names()
      } else {
        break
      }
    }
    let isGrant = token.keyword == .grant
    if !isGrant, token.keyword != .revoke { throw unexpected() }
    advance()
    var isOptionOnly = false
    if !isGrant, take(.grant, .option) {
      try expect(.for)
      isOptionOnly = true
    }
    var grant = GrantStatement(
      isGrant: isGrant, privileges: try privileges(), kind: .table, objects: [],
      isAllInSchema: false, grantees: [], withGrantOption: isOptionOnly)
    try expect(.on)
    grant.kind = try pluralKind()
    if isGrant { try expect(.to) } else { try expect(.from) }
    grant.grantees = try grantees()
    if isGrant, take(.with) {
      try expect(.grant, .option)
      grant.withGrantOption = true
    }
    grant.behavior = dropBehavior()
    return .defaultPrivileges(
      DefaultPrivilegesStatement(roles: roles, schemas: schemas, grant: grant))
  }

  private mutating func grantorIfAny() throws(EngineError) -> RoleName? {
    guard take(.granted) else { return nil }
    try expect(.by)
    return try roleName()
  }

  private mutating func grantees() throws(EngineError) -> [RoleName] {
    try list { (parser: inout Parser) throws(EngineError) in
      if parser.token.keyword == .group { parser.advance() }
      return try parser.roleName()
    }
  }

  /// Parses a list of privileges or role names. Only the keyword after the list determines which
  /// they are.
  private mutating func privileges() throws(EngineError) -> [GrantStatement.Privilege] {
    if take(.all) {
      _ = take(.privileges)
      guard atToken(.leftParenthesis) else { return [] }
      return [.init(name: "all", columns: try columnNames())]
    }
    return try list { (parser: inout Parser) throws(EngineError) in
      let name: String
      switch parser.token.keyword {
      case .select, .references, .create: name = try parser.takeName().text
      default: name = try parser.columnID().text
      }
      return .init(name: name, columns: try parser.columnNamesIfAny())
    }
  }

  private func roleIdentifiers(
    _ privileges: [GrantStatement.Privilege]
  ) throws(EngineError) -> [Identifier] {
    guard !privileges.isEmpty, privileges.allSatisfy({ $0.columns.isEmpty }) else {
      throw unexpected()
    }
    return privileges.map { Identifier($0.name) }
  }

  private mutating func grantTarget(
    isGrant: Bool, _ privileges: [GrantStatement.Privilege]
  ) throws(EngineError) -> GrantStatement {
    var grant = GrantStatement(
      isGrant: isGrant, privileges: privileges, kind: .table, objects: [],
      isAllInSchema: false, grantees: [], withGrantOption: false)
    if take(.all) {
      grant.kind = try pluralKind()
      try expect(.in, .schema)
      grant.isAllInSchema = true
      grant.objects = try names().map { .name(QualifiedName($0)) }
      return grant
    }
    if let kind = grantKind() { grant.kind = kind }
    switch grant.kind {
    case .function, .procedure, .routine:
      grant.objects = try functionSignatures().map { .function($0) }
    case .largeObject:
      grant.objects = try list { (parser: inout Parser) throws(EngineError) in
        .number(try parser.signedInteger())
      }
    default:
      grant.objects = try qualifiedNames().map { .name($0) }
    }
    return grant
  }

  private mutating func grantKind() -> ObjectKind? {
    switch token.keyword {
    case .table: return consumeKind(.table)
    case .sequence: return consumeKind(.sequence)
    case .schema: return consumeKind(.schema)
    case .database: return consumeKind(.database)
    case .function: return consumeKind(.function)
    case .procedure: return consumeKind(.procedure)
    case .routine: return consumeKind(.routine)
    case .language: return consumeKind(.language)
    case .tablespace: return consumeKind(.tablespace)
    case .type: return consumeKind(.type)
    case .domain: return consumeKind(.domain)
    case .parameter: return consumeKind(.constraint)
    case .foreign:
      advance()
      if take(.server) { return .server }
      advance()
      return consumeKind(.foreignDataWrapper)
    case .large:
      advance()
      return consumeKind(.largeObject)
    default: return nil
    }
  }

  /// Consumes the keyword that names an object kind, and returns `kind`.
  private mutating func consumeKind(_ kind: ObjectKind) -> ObjectKind {
    advance()
    return kind
  }

  private mutating func pluralKind() throws(EngineError) -> ObjectKind {
    switch token.keyword {
    case .tables: return consumeKind(.table)
    case .sequences: return consumeKind(.sequence)
    case .functions: return consumeKind(.function)
    case .procedures: return consumeKind(.procedure)
    case .routines: return consumeKind(.routine)
    case .types: return consumeKind(.type)
    case .schemas: return consumeKind(.schema)
    default: throw unexpected()
    }
  }
}

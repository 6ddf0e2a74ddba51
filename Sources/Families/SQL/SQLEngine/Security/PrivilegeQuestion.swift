import Core
import SQLSyntax

/// What `has_table_privilege` and its kin ask.
struct PrivilegeQuestion: Sendable {
  /// What the object is, as the functions' names say it.
  enum Kind: String, CaseIterable, Sendable {
    case table, column, sequence, schema, function, database, type, language, tablespace
    case anyColumn = "any_column"
    /// Whether a role is a member of another.
    case role
  }

  var kind: Kind
  /// A name or a number; nil for the current role.
  var role: SQLValue?
  var object: SQLValue
  var column: SQLValue?
  /// `SELECT, INSERT WITH GRANT OPTION`: one of them is enough.
  var privileges: SQLValue
}

/// The functions that ask, each for names and for numbers.
///
/// **Source:** PostgreSQL 15, manual, "Access Privilege Inquiry Functions"; acl.c.
enum PrivilegeFunctions {
  static let all: [FunctionDefinition] = PrivilegeQuestion.Kind.allCases.flatMap { kind in
    kind == .role ? membership : functions(kind)
  }

  private static func functions(_ kind: PrivilegeQuestion.Kind) -> [FunctionDefinition] {
    let columns = kind == .column ? ["text, ", "int2, "] : [""]
    return ["", "name, ", "oid, "].flatMap { role in
      ["text", "oid"].flatMap { object in
        columns.map { column in
          ask("has_\(kind.rawValue)_privilege(\(role)\(object), \(column)text) bool") { values in
            let first = role.isEmpty ? 0 : 1
            return PrivilegeQuestion(
              kind: kind, role: role.isEmpty ? nil : values[0], object: values[first],
              column: kind == .column ? values[first + 1] : nil,
              privileges: values[values.count - 1])
          }
        }
      }
    }
  }

  private static let membership: [FunctionDefinition] =
    ["", "name, ", "oid, "].flatMap { role in
      ["name", "oid"].map { object in
        ask("pg_has_role(\(role)\(object), text) bool") { values in
          PrivilegeQuestion(
            kind: .role, role: role.isEmpty ? nil : values[0], object: values[values.count - 2],
            privileges: values[values.count - 1])
        }
      }
    }

  private static func ask(
    _ signature: String, _ question: @escaping @Sendable ([SQLValue]) -> PrivilegeQuestion
  ) -> FunctionDefinition {
    function(signature, .stable) { values, context throws(EngineError) in
      try context.catalog.answer(.privilege(question(values)), &context)
    }
  }
}

extension SQLSession {
  /// - Parameter context: of the expression that asks, which holds the session's own.
  func answer(_ question: PrivilegeQuestion, _ context: inout EvaluationContext)
    throws(EngineError) -> SQLValue
  {
    let role =
      try question.role.map { (value) throws(EngineError) in
        try roleID(value)
      } ?? currentRole.id
    let texts = Self.words(of: question.privileges)
    if question.kind == .role {
      let held = rolesHeld(by: role, all: true)
      let other = try roleID(question.object)
      return .bool(self.role(role)?.has(.superuser) == true || held.contains(other))
    }
    guard let object = try objectID(question, &context) else { return .null }
    var column: Int?
    if let asked = question.column {
      guard let relation = catalog.relation(object) else { return .null }
      if case .int(let number) = asked {
        guard relation.columns.indices.contains(Int(number) - 1) else { return .null }
        column = Int(number) - 1
      } else {
        column = relation.attribute(named: Self.string(asked))
        guard column != nil else {
          throw .undefinedColumn(Self.string(asked), of: relation.name)
        }
      }
    }
    var isHeld = false
    for text in texts {
      var name = text.lowercased()
      let ending = " with grant option"
      let needsOption = name.hasSuffix(ending)
      if needsOption { name = String(name.dropLast(ending.count)) }
      guard let privilege = AccessRules.Privilege(rawValue: name == "temp" ? "temporary" : name)
      else { throw .sql("22023", "unrecognized privilege type: \"\(text)\"") }
      if object == 0, question.kind != .database {
        isHeld = true
      } else if question.kind == .anyColumn, let relation = catalog.relation(object) {
        isHeld =
          isHeld
          || relation.liveColumns.contains {
            mayUse(privilege, object, as: role, column: $0.index, grantable: needsOption)
          }
      } else {
        isHeld =
          isHeld || mayUse(privilege, object, as: role, column: column, grantable: needsOption)
      }
    }
    return .bool(isHeld)
  }

  private static func string(_ value: SQLValue) -> String {
    if case .text(let bytes) = value { return String(decoding: bytes, as: UTF8.self) }
    return ""
  }

  private static func words(of value: SQLValue) -> [String] {
    string(value).split(separator: ",").map {
      $0.split(separator: " ").joined(separator: " ")
    }
  }

  private func roleID(_ value: SQLValue) throws(EngineError) -> ObjectID {
    if case .int(let number) = value { return ObjectID(truncatingIfNeeded: number) }
    let name = Self.string(value)
    if name == "public" { return Role.publicID }
    guard let role = role(named: name) else {
      throw .sql("42704", "role \"\(name)\" does not exist")
    }
    return role.id
  }

  /// - Returns: nil for a number that nothing has; 0 for what everybody may use.
  private func objectID(_ question: PrivilegeQuestion, _ context: inout EvaluationContext)
    throws(EngineError) -> ObjectID?
  {
    if case .int(let number) = question.object {
      let id = ObjectID(truncatingIfNeeded: number)
      return catalog.objects[id] == nil ? nil : id
    }
    let name = Self.string(question.object)
    let type: TypeID
    switch question.kind {
    case .table, .column, .anyColumn, .sequence: type = .regclass
    case .schema: type = .regnamespace
    case .function: type = .regprocedure
    case .type: type = .regtype
    case .database:
      return try databaseObject(named: Identifier(name)).id
    case .language, .tablespace, .role: return 0
    }
    let id = ObjectID(
      truncatingIfNeeded: try RegistryNames.parse(Array(name.utf8), as: type, &context))
    if question.kind == .sequence, let relation = catalog.relation(id), relation.sequence == nil {
      throw .sql("42809", "\"\(name)\" is not a sequence")
    }
    return catalog.objects[id] == nil ? 0 : id
  }
}

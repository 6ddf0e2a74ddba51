import EngineAPI

/// The arguments of a privilege inquiry function such as `has_table_privilege`.
struct PrivilegeQuery: Sendable {
  /// The kind of object, as spelled in the function's name.
  enum Kind: String, CaseIterable, Sendable {
    case table, column, sequence, schema, function, database, type, language, tablespace
    case anyColumn = "any_column"
    /// A role membership test (`pg_has_role`).
    case role
  }

  var kind: Kind
  /// A role name or OID; nil for the current role.
  var role: SQLValue?
  var object: SQLValue
  var column: SQLValue?
  /// A privilege list such as `SELECT, INSERT WITH GRANT OPTION`. Any one of them suffices.
  var privileges: SQLValue
}

/// The privilege inquiry functions, overloaded for names and OIDs.
///
/// **Source:** PostgreSQL 15, manual, "Access Privilege Inquiry Functions"; acl.c.
enum PrivilegeFunctions {
  static let all: [FunctionDefinition] = PrivilegeQuery.Kind.allCases.flatMap { kind in
    kind == .role ? membership : functions(kind)
  }

  private static func functions(_ kind: PrivilegeQuery.Kind) -> [FunctionDefinition] {
    let columns = kind == .column ? ["text, ", "int2, "] : [""]
    return ["", "name, ", "oid, "].flatMap { role in
      ["text", "oid"].flatMap { object in
        columns.map { column in
          inquiryFunction("has_\(kind.rawValue)_privilege(\(role)\(object), \(column)text) bool") {
            values in
            let first = role.isEmpty ? 0 : 1
            return PrivilegeQuery(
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
        inquiryFunction("pg_has_role(\(role)\(object), text) bool") { values in
          PrivilegeQuery(
            kind: .role, role: role.isEmpty ? nil : values[0], object: values[values.count - 2],
            privileges: values[values.count - 1])
        }
      }
    }

  private static func inquiryFunction(
    _ signature: String, _ question: @escaping @Sendable ([SQLValue]) -> PrivilegeQuery
  ) -> FunctionDefinition {
    systemFunction(signature, .stable) { values, session, context throws(EngineError) in
      try session.access.evaluate(.privilege(question(values)), &context)
    }
  }
}

import EngineAPI
import SQLSyntax

/// Functions that read access control lists, and inquiries about objects that have none.
enum AccessListFunctions {
  static let functions: [FunctionDefinition] =
    [explode] + parameterInquiries + absent("server", "server")
    + absent("foreign_data_wrapper", "foreign-data wrapper")

  private static let explode = setFunction(
    "aclexplode(text[]) setof record",
    outputs: [
      .init(name: "grantor", type: .oid), .init(name: "grantee", type: .oid),
      .init(name: "privilege_type", type: .text), .init(name: "is_grantable", type: .bool),
    ], .stable
  ) { a, _, context throws(EngineError) in
    guard let session = (context.catalog as? SessionAccess)?.session else {
      return ListProducer([])
    }
    var rows: [[SQLValue]] = []
    for item in a[0].array.elements {
      guard !item.isNull else { throw .sql("22004", "ACL arrays must not contain null values") }
      rows += try grants(in: item.string, session)
    }
    return ListProducer(rows)
  }

  /// One row for each privilege of an item such as `ann=r*w/bob`.
  private static func grants(in item: String, _ session: SQLSession) throws(EngineError)
    -> [[SQLValue]]
  {
    var rest = item[...]
    let grantee = try role(&rest, session)
    guard rest.popFirst() == "=" else { throw .sql("22P02", "missing \"=\" sign") }
    let letters = rest.prefix { $0 != "/" }
    rest = rest.dropFirst(letters.count + 1)
    let grantor = rest.isEmpty ? Role.superuserID : try role(&rest, session)
    let known = AccessRules.Privilege.printed
    guard letters.allSatisfy({ $0 == "*" || known.map(\.letter).contains($0) }) else {
      throw .sql("22P02", "invalid mode character: must be one of \"arwdDxtXUCTcsA\"")
    }
    return known.compactMap { privilege in
      letters.firstIndex(of: privilege.letter).map { place in
        [
          CatalogReader.id(grantor), CatalogReader.id(grantee),
          .text(privilege.rawValue.uppercased()), .bool(letters[place...].dropFirst().first == "*"),
        ]
      }
    }
  }

  /// Consumes a role's name, which may be quoted. The empty name means PUBLIC.
  private static func role(_ text: inout Substring, _ session: SQLSession) throws(EngineError)
    -> ObjectID
  {
    var name = ""
    var isQuoted = false
    while let next = text.first, isQuoted || next != "=" {
      text.removeFirst()
      if next != "\"" {
        name.append(next)
      } else if isQuoted, text.first == "\"" {
        name.append(text.removeFirst())
      } else {
        isQuoted.toggle()
      }
    }
    return name.isEmpty ? Role.publicID : try session.roles.requireRole(Identifier(name)).id
  }

  private static let roleArguments = ["", "name, ", "oid, "]

  /// No privilege on a parameter can be granted, so only a superuser has any.
  private static let parameterInquiries = roleArguments.map { role in
    sessionFunction("has_parameter_privilege(\(role)text, text) bool") {
      a, session throws(EngineError) in
      for privilege in a[a.count - 1].string.split(separator: ",") {
        let words = privilege.lowercased().split(separator: " ").joined(separator: " ")
        guard
          ["set", "alter system"].contains(where: {
            [$0, $0 + " with grant option"].contains(words)
          })
        else { throw .sql("22023", "unrecognized privilege type: \"\(privilege)\"") }
      }
      guard a.count == 3 else { return .bool(session.roles.isSuperuser) }
      if case .int = a[0] {
        return .bool(session.roles.role(a[0].objectID)?.has(.superuser) == true)
      }
      if a[0].string == "public" { return .bool(false) }
      return .bool(try session.roles.requireRole(Identifier(a[0].string)).has(.superuser))
    }
  }

  /// Objects of these kinds cannot be created: a name is an error, and a number gives null.
  private static func absent(_ kind: String, _ words: String) -> [FunctionDefinition] {
    roleArguments.flatMap { role in
      [
        function("has_\(kind)_privilege(\(role)oid, text) bool", .stable) { _, _ in .null },
        function("has_\(kind)_privilege(\(role)text, text) bool", .stable) {
          a, _ throws(EngineError) in
          throw .sql("42704", "\(words) \"\(a[a.count - 2].string)\" does not exist")
        },
      ]
    }
  }
}

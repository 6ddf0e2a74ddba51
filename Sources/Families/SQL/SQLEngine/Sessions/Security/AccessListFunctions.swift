import EngineAPI
import SQLSyntax

/// Functions that read access control lists, and inquiries about objects that have none.
enum AccessListFunctions {
  static let functions: [FunctionDefinition] =
    [explode, make] + parameterInquiries + absent("server", "server")
    + absent("foreign_data_wrapper", "foreign-data wrapper")

  private static let explode = systemSetFunction(
    "aclexplode(aclitem[]) setof record",
    outputs: [
      .init(name: "grantor", type: .oid), .init(name: "grantee", type: .oid),
      .init(name: "privilege_type", type: .text), .init(name: "is_grantable", type: .bool),
    ], .stable
  ) { a, session, _ throws(EngineError) in
    var rows: [[SQLValue]] = []
    for item in a[0].array.elements {
      guard !item.isNull else {
        throw .sql(.nullValueNotAllowed, "ACL arrays must not contain null values")
      }
      let parsed = try AccessItem(parsing: item.string, session)
      rows += AccessRules.Privilege.aclOrder.compactMap { privilege in
        parsed.privileges[privilege].map { isGrantable in
          [
            CatalogReader.id(parsed.grantor), CatalogReader.id(parsed.grantee),
            .text(privilege.rawValue.uppercased()), .bool(isGrantable),
          ]
        }
      }
    }
    return ListProducer(rows)
  }

  private static let make = sessionFunction("makeaclitem(oid, oid, text, bool) aclitem") {
    a, session throws(EngineError) in
    let name = a[2].string.lowercased()
    guard let privilege = AccessRules.Privilege(rawValue: name == "temp" ? "temporary" : name)
    else {
      throw .sql(.invalidParameterValue, "unrecognized privilege type: \"\(a[2].string)\"")
    }
    var item = AccessItem(grantee: a[0].objectID, grantor: a[1].objectID)
    item.privileges[privilege] = a[3].boolean
    return .text(item.text(session))
  }

  private static let roleArguments = ["", "name, ", "oid, "]

  private static let parameterInquiries = roleArguments.map { role in
    sessionFunction("has_parameter_privilege(\(role)text, text) bool") {
      a, session throws(EngineError) in
      var role = session.roles.current.id
      if a.count == 3, case .int = a[0] {
        role = a[0].objectID
      } else if a.count == 3 {
        role = try session.roles.roleID(
          a[0].string == "public" ? .isPublic : .named(Identifier(a[0].string)))
      }
      let (key, privileges) = (
        a[a.count - 2].string.lowercased(), ParameterPrivileges(session: session)
      )
      var isHeld = false
      for text in a[a.count - 1].string.split(separator: ",") {
        let words = text.lowercased().split(separator: " ")
        let needsOption = words.suffix(3) == ["with", "grant", "option"]
        let name = words.dropLast(needsOption ? 3 : 0).joined(separator: " ")
        guard let privilege = ParameterPrivileges.Privilege(rawValue: name) else {
          throw .sql(.invalidParameterValue, "unrecognized privilege type: \"\(text)\"")
        }
        if needsOption, session.roles.role(role)?.has(.superuser) != true { continue }
        isHeld = isHeld || privileges.has(privilege, on: key, role: role)
      }
      return .bool(isHeld)
    }
  }

  /// Inquiry functions for an object kind that Loupe lacks: a name raises an error, and an OID
  /// yields NULL.
  private static func absent(_ kind: String, _ words: String) -> [FunctionDefinition] {
    roleArguments.flatMap { role in
      [
        function("has_\(kind)_privilege(\(role)oid, text) bool", .stable) { _, _ in .null },
        function("has_\(kind)_privilege(\(role)text, text) bool", .stable) {
          a, _ throws(EngineError) in
          throw .sql(.undefinedObject, "\(words) \"\(a[a.count - 2].string)\" does not exist")
        },
      ]
    }
  }
}

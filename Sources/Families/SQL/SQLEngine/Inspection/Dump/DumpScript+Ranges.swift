import SQLSyntax

extension DumpScript {
  /// `CREATE TYPE … AS RANGE`.
  func definition(ofRange type: UserType) -> String {
    guard case .range(let subtype, let multirange) = type.info.kind else { return "" }
    func name(_ id: ObjectID?) -> String? {
      id.flatMap { session.catalog.objects[$0] }.map { object in
        var name = object.name
        if case .routine(let routine) = object { name = routine.name }
        return Deparser.quoted(session.catalog.schemaName(object.schemaID)) + "."
          + Deparser.quoted(name)
      }
    }
    let attributes: [(String, String?)] = [
      ("subtype", TypeNames.display(SQLType(subtype), session.access)),
      ("multirange_type_name", name(multirange.rawValue)),
      ("collation", type.range.collation.map { session.collations.qualifiedName($0.id) }),
      ("subtype_diff", type.range.differenceFunction ?? name(type.range.differenceRoutine)),
    ]
    let lines = attributes.compactMap { key, value in value.map { "\n    \(key) = \($0)" } }
    return "CREATE TYPE \(name(type.id) ?? "") AS RANGE (\(lines.joined(separator: ","))\n)"
  }
}

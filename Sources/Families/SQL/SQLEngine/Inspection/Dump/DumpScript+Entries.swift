import SQLSyntax

/// Statements that make what the catalog keeps as entries: what text search knows, casts, and what
/// is granted on things to come.
extension DumpScript {
  /// Creates the collations and text search objects of a schema.
  func searchObjects(in schema: ObjectID) -> [String] {
    session.catalog.sorted.flatMap { object -> [String] in
      guard case .entry(let entry) = object, entry.isInSchema, entry.home == schema else {
        return []
      }
      let name = session.printer.qualifiedName(object)
      if entry.kind == .collation {
        return ["CREATE COLLATION \(name) (\(CollationDefinition(entry).options))"]
      }
      let language = entry["language"] ?? "simple"
      let isSimple = language == "simple"
      guard entry.kind == .searchConfiguration else {
        let options =
          entry[flag: "unaccent"]
          ? "TEMPLATE = unaccent, RULES = 'unaccent'"
          : isSimple
            ? "TEMPLATE = pg_catalog.simple"
            : "TEMPLATE = pg_catalog.snowball, LANGUAGE = \(Deparser.literal(language))"
        return ["CREATE TEXT SEARCH DICTIONARY \(name) (\(options))"]
      }
      let made = "CREATE TEXT SEARCH CONFIGURATION \(name) (COPY = pg_catalog.\(language))"
      guard entry[flag: "unaccent"] else { return [made] }
      return [
        made,
        "ALTER TEXT SEARCH CONFIGURATION \(name) ALTER MAPPING FOR hword, hword_part, word "
          + "WITH unaccent, \(isSimple ? "simple" : language + "_stem")",
      ]
    }
  }

  func text(of cast: UserCast) -> String {
    let types = [cast.source, cast.target].map { session.access.displayName(of: SQLType($0)) }
    let method =
      switch cast.method {
      case .function(let id):
        "WITH FUNCTION " + (session.catalog.routine(id).map(signature) ?? "")
      case .throughText: "WITH INOUT"
      case .relabel: "WITHOUT FUNCTION"
      }
    let context =
      switch cast.context {
      case .explicit: ""
      case .assignment: " AS ASSIGNMENT"
      case .implicit: " AS IMPLICIT"
      }
    return "CREATE CAST (\(types[0]) AS \(types[1])) \(method)\(context)"
  }

  /// ALTER DEFAULT PRIVILEGES.
  var defaultPrivileges: [String] {
    session.names.entries(of: .defaultPrivileges).flatMap { entry -> [String] in
      let rules = DefaultPrivileges(entry)
      var start = "ALTER DEFAULT PRIVILEGES FOR ROLE \(role(rules.owner))"
      if rules.schema != 0 {
        start += " IN SCHEMA \(Deparser.quoted(session.catalog.schemaName(rules.schema)))"
      }
      let things = rules.kind.rawValue.uppercased() + "S"
      let revoked =
        rules.isWithoutPublic ? ["\(start) REVOKE ALL ON \(things) FROM PUBLIC"] : []
      return revoked
        + rules.grants.map { grant in
          "\(start) GRANT \(grant.privilege.rawValue.uppercased()) ON \(things) TO "
            + role(grant.grantee) + (grant.isGrantable ? " WITH GRANT OPTION" : "")
        }
    }
  }
}

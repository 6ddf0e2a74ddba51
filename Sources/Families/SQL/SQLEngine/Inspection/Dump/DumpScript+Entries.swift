import SQLSyntax

/// Dump statements for objects stored as generic catalog entries, such as text search objects,
/// casts, and default privileges.
extension DumpScript {
  /// Returns the statements that create a schema's collations and text search objects.
  func searchObjects(in schema: ObjectID) -> [String] {
    session.catalog.sorted.flatMap { object -> [String] in
      guard case .entry(let entry) = object, entry.isInSchema, entry.container == schema else {
        return []
      }
      let name = session.printer.qualifiedName(object)
      if entry.kind == .collation {
        return ["CREATE COLLATION \(name) (\(CollationDefinition(entry).options))"]
      }
      if entry.kind == .searchConfiguration {
        return ["CREATE TEXT SEARCH CONFIGURATION \(name) (PARSER = pg_catalog.\"default\")"]
      }
      guard entry.kind == .searchDictionary else { return [] }
      let owner = entry.searchTemplate == "unaccent" ? "unaccent" : nil
      let template = session.installedExtensions.displayName(
        entry.searchTemplate, ofMemberOf: owner)
      let options = entry.searchOptions.map { ", " + $0 } ?? ""
      return ["CREATE TEXT SEARCH DICTIONARY \(name) (TEMPLATE = \(template)\(options))"]
    }
  }

  /// One statement for each list of dictionaries that a text search configuration uses.
  var searchMappings: [String] {
    session.names.entries(of: .searchConfiguration).flatMap { entry in
      let mappings = entry.searchMappings
      let groups = Dictionary(grouping: mappings.keys.sorted()) { token in
        (mappings[token] ?? []).map(session.textSearch.shownName(ofDictionary:)).joined(
          separator: ", ")
      }
      return groups.sorted { $0.key < $1.key }.map { dictionaries, tokens in
        "ALTER TEXT SEARCH CONFIGURATION \(session.printer.qualifiedName(.entry(entry))) ADD "
          + "MAPPING FOR \(tokens.joined(separator: ", ")) WITH \(dictionaries)"
      }
    }
  }

  var statisticsObjects: [String] {
    session.names.entries(of: .statistics).flatMap { entry -> [String] in
      guard session.statisticsObjects.table(of: entry)?.isTemporary == false else { return [] }
      let name = session.printer.qualifiedName(.entry(entry))
      return [session.statisticsObjects.definition(of: entry)]
        + entry[all: "target"].map { "ALTER STATISTICS \(name) SET STATISTICS \($0)" }
    }
  }

  func statements(of publication: Publication) -> [String] {
    let name = Deparser.quoted(publication.entry.name)
    let creation =
      "CREATE PUBLICATION \(name)\(publication.isForAllTables ? " FOR ALL TABLES" : "") WITH "
      + "(publish = '\(publication.operations.joined(separator: ", "))', "
      + "publish_via_partition_root = \(publication.isViaRoot))"
    return [creation]
      + publication.members(in: session.catalog).map { member in
        var text = "ALTER PUBLICATION \(name) ADD "
        guard let table = session.catalog.relation(member.container) else {
          return text + "TABLES IN SCHEMA "
            + Deparser.quoted(session.catalog.schemaName(member.container))
        }
        text += "TABLE ONLY " + self.name(table)
        let columns = member.listedColumns.map { Deparser.quoted(table.columns[$0].name) }
        if !columns.isEmpty { text += " (\(columns.joined(separator: ", ")))" }
        let filter = session.printer.text(of: member.expressions.first, on: table.id)
        return text + (filter.map { " WHERE (\($0))" } ?? "")
      }
  }

  func text(of cast: UserCast) -> String {
    let types = [cast.source, cast.target].map { typeName(SQLType($0)) }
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

  /// The ALTER DEFAULT PRIVILEGES statements.
  var defaultPrivileges: [String] {
    session.names.entries(of: .defaultPrivileges).flatMap { entry -> [String] in
      let rules = DefaultPrivileges(entry)
      var start = "ALTER DEFAULT PRIVILEGES FOR ROLE \(role(rules.owner))"
      if rules.schema != 0 {
        start += " IN SCHEMA \(Deparser.quoted(session.catalog.schemaName(rules.schema)))"
      }
      let things = rules.kind.rawValue.uppercased() + "S"
      let revoked =
        rules.isRevokedFromPublic ? ["\(start) REVOKE ALL ON \(things) FROM PUBLIC"] : []
      return revoked
        + rules.revokedFromOwner.map {
          "\(start) REVOKE \($0.rawValue.uppercased()) ON \(things) FROM \(role(rules.owner))"
        }.sorted()
        + rules.grants.map { grant in
          "\(start) GRANT \(grant.privilege.rawValue.uppercased()) ON \(things) TO "
            + role(grant.grantee) + (grant.isGrantable ? " WITH GRANT OPTION" : "")
        }
    }
  }
}

import EngineAPI
import SQLSyntax

/// Implements psql's `\d` family of commands, which list and describe catalog objects. They only
/// query the system catalogs, so they work on the built-in engine and on a real server alike.
struct CatalogListings {
  let execute: (String) throws(EngineError) -> Outcome

  func listing(_ name: String, pattern: String?, isLong: Bool) throws(EngineError) -> Outcome? {
    if name == "d", let pattern { return try description(pattern, isLong: isLong) }
    return try listingQuery(name, pattern, isLong).map(execute)
  }

  /// Converts a psql name pattern to a regular expression. `*` and `?` work as in a shell, and
  /// double quotes preserve case.
  private static func expression(_ pattern: String) -> String {
    var result = "^("
    var isQuoted = false
    var rest = pattern[...]
    while let character = rest.popFirst() {
      switch character {
      case "\"" where isQuoted && rest.first == "\"": result.append(rest.removeFirst())
      case "\"": isQuoted.toggle()
      case "*" where !isQuoted: result += ".*"
      case "?" where !isQuoted: result += "."
      case "*", "?", ".", "+", "(", ")", "[", "]", "{", "}", "^", "$", "|", "\\":
        result += "[\(character == "^" || character == "\\" ? "\\" : "")\(character)]"
      default: result += isQuoted ? String(character) : character.lowercased()
      }
    }
    return result + ")$"
  }

  private func matching(_ pattern: String?, _ column: String) -> String? {
    pattern.map { "\(column)::text ~ \(Deparser.literal(Self.expression($0)))" }
  }

  /// Builds a WHERE condition from a `[[database.]schema.]name` pattern.
  private func condition(_ pattern: String?, name: String, schema: String, visible: String)
    -> String
  {
    guard let pattern, !pattern.isEmpty else {
      return " AND \(schema) NOT IN ('pg_catalog', 'information_schema') AND \(visible)"
    }
    let parts = pattern.matches(of: /(?:"[^"]*"|[^."])+/).map { String($0.output) }
    func test(_ column: String, _ part: String) -> String { " AND \(matching(part, column) ?? "")" }
    guard 2...3 ~= parts.count else { return test(name, pattern) + " AND \(visible)" }
    return zip(["current_database()", schema, name].suffix(parts.count), parts).map(test).joined()
  }

  private func listingQuery(_ name: String, _ pattern: String?, _ isLong: Bool) -> String? {
    let kinds: [String: String] = [
      "d": "'r','p','v','m','S','f'", "dt": "'r','p'", "dv": "'v'", "dm": "'m'", "di": "'i','I'",
      "ds": "'S'",
    ]
    if let kinds = kinds[name] { return relationsQuery(kinds, pattern, isLong, name) }
    switch name {
    case "dn":
      let filter =
        matching(pattern, "nspname") ?? "nspname !~ '^pg_' AND nspname <> 'information_schema'"
      let extra = isLong ? ", obj_description(oid) AS \"Description\"" : ""
      return "SELECT nspname AS \"Name\", pg_get_userbyid(nspowner) AS \"Owner\"\(extra) "
        + "FROM pg_namespace WHERE \(filter) ORDER BY 1"
    case "df":
      return "SELECT n.nspname AS \"Schema\", p.proname AS \"Name\", "
        + "pg_get_function_result(p.oid) AS \"Result data type\", "
        + "pg_get_function_arguments(p.oid) AS \"Argument data types\", CASE p.prokind WHEN 'a' "
        + "THEN 'agg' WHEN 'w' THEN 'window' WHEN 'p' THEN 'proc' ELSE 'func' END AS \"Type\" "
        + "FROM pg_proc p JOIN pg_namespace n ON n.oid = p.pronamespace WHERE true"
        + condition(pattern, name: "p.proname", schema: "n.nspname", visible: "true")
        + " ORDER BY 1, 2, 4"
    case "dT", "dD":
      let only = name == "dD" ? " AND t.typtype = 'd'" : " AND t.typcategory <> 'A'"
      return "SELECT n.nspname AS \"Schema\", format_type(t.oid, NULL) AS \"Name\", "
        + "obj_description(t.oid) AS \"Description\" FROM pg_type t JOIN pg_namespace n ON n.oid = "
        + "t.typnamespace WHERE (t.typrelid = 0 OR t.typrelid IN (SELECT oid FROM pg_class "
        + "WHERE relkind = 'c'))" + only
        + condition(
          pattern, name: "t.typname", schema: "n.nspname", visible: "pg_type_is_visible(t.oid)")
        + " ORDER BY 1, 2"
    case "du": return rolesQuery(pattern)
    case "dO": return collationsQuery(pattern)
    case "dx":
      return "SELECT e.extname AS \"Name\", e.extversion AS \"Version\", n.nspname AS \"Schema\", "
        + "obj_description(e.oid) AS \"Description\" FROM pg_extension e JOIN pg_namespace n "
        + "ON n.oid = e.extnamespace WHERE \(matching(pattern, "e.extname") ?? "true") ORDER BY 1"
    case "dp":
      return
        "SELECT n.nspname AS \"Schema\", c.relname AS \"Name\", \(Self.kindWords) AS \"Type\", "
        + "c.relacl AS \"Access privileges\" FROM pg_class c JOIN pg_namespace n ON n.oid = "
        + "c.relnamespace WHERE c.relkind IN ('r','v','m','S','p')"
        + condition(
          pattern, name: "c.relname", schema: "n.nspname", visible: "pg_table_is_visible(c.oid)")
        + " ORDER BY 1, 2"
    case "l":
      return "SELECT datname AS \"Name\", pg_get_userbyid(datdba) AS \"Owner\", "
        + "pg_encoding_to_char(encoding) AS \"Encoding\", datcollate AS \"Collate\", datctype AS "
        + "\"Ctype\" FROM pg_database ORDER BY 1"
    default: return nil
    }
  }

  private func rolesQuery(_ pattern: String?) -> String {
    return """
      SELECT rolname AS "Role name", concat_ws(', ', CASE WHEN rolsuper THEN 'Superuser' END,
        CASE WHEN NOT rolinherit THEN 'No inheritance' END,
        CASE WHEN rolcreaterole THEN 'Create role' END, CASE WHEN rolcreatedb THEN 'Create DB'
        END, CASE WHEN NOT rolcanlogin THEN 'Cannot login' END,
        CASE WHEN rolreplication THEN 'Replication' END,
        CASE WHEN rolbypassrls THEN 'Bypass RLS' END) AS "Attributes",
        ARRAY(SELECT pg_get_userbyid(roleid) FROM pg_auth_members WHERE member = r.oid)
        AS "Member of" FROM pg_roles r
      WHERE \(matching(pattern, "rolname") ?? "rolname !~ '^pg_'") ORDER BY 1
      """
  }

  private func collationsQuery(_ pattern: String?) -> String {
    return """
      SELECT n.nspname AS "Schema", c.collname AS "Name", c.collcollate AS "Collate",
        c.collctype AS "Ctype", coalesce(to_jsonb(c) ->> 'colliculocale',
          to_jsonb(c) ->> 'colllocale') AS "ICU Locale", CASE c.collprovider
        WHEN 'd' THEN 'default' WHEN 'c' THEN 'libc' WHEN 'b' THEN 'builtin'
        ELSE 'icu' END AS "Provider",
        CASE WHEN c.collisdeterministic THEN 'yes' ELSE 'no' END AS "Deterministic?"
      FROM pg_collation c JOIN pg_namespace n ON n.oid = c.collnamespace WHERE true
      """ + condition(pattern, name: "c.collname", schema: "n.nspname", visible: "true")
        + " ORDER BY 1, 2"
  }

  private static let kindWords =
    "CASE c.relkind WHEN 'r' THEN 'table' WHEN 'p' THEN 'partitioned table' WHEN 'v' THEN 'view' "
    + "WHEN 'm' THEN 'materialized view' WHEN 'i' THEN 'index' WHEN 'S' THEN 'sequence' "
    + "WHEN 'I' THEN 'partitioned index' WHEN 'f' THEN 'foreign table' END"

  private func relationsQuery(
    _ kinds: String, _ pattern: String?, _ isLong: Bool, _ name: String
  ) -> String {
    var columns =
      "n.nspname AS \"Schema\", c.relname AS \"Name\", \(Self.kindWords) AS \"Type\", "
      + "pg_get_userbyid(c.relowner) AS \"Owner\""
    var joins = ""
    if name == "di" {
      columns += ", t.relname AS \"Table\""
      joins = " JOIN pg_index i ON i.indexrelid = c.oid JOIN pg_class t ON t.oid = i.indrelid"
    }
    if isLong {
      columns +=
        ", CASE c.relpersistence WHEN 't' THEN 'temporary' WHEN 'u' THEN 'unlogged' "
        + "ELSE 'permanent' END AS \"Persistence\", pg_table_size(c.oid) AS \"Size\", "
        + "obj_description(c.oid) AS \"Description\""
    }
    return
      "SELECT \(columns) FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace\(joins) "
      + "WHERE c.relkind IN (\(kinds))"
      + condition(
        pattern, name: "c.relname", schema: "n.nspname", visible: "pg_table_is_visible(c.oid)")
      + " ORDER BY 1, 2"
  }

  /// Implements `\d NAME`, describing every relation that matches the pattern.
  private func description(_ pattern: String, isLong: Bool) throws(EngineError) -> Outcome {
    let chosen = condition(
      pattern, name: "c.relname", schema: "n.nspname", visible: "pg_table_is_visible(c.oid)")
    guard case .rows(let rows) = try execute(RelationDescription.query(for: chosen, isLong: isLong))
    else { throw .internalError("a listing without rows") }
    let figures = RelationDescription.figures(of: try rows.cellTexts(), isLong: isLong)
    guard !figures.isEmpty else {
      throw .sql(.undefinedTable, "Did not find any relation named \"\(pattern)\".")
    }
    return .view(
      name: "relation",
      ListingViewModel(drawing: figures.count == 1 ? figures[0] : .stack(figures)))
  }
}

/// A view that holds a rendered catalog listing.
struct ListingViewModel: ViewModel {
  let drawing: Figure

  func figure() -> Figure { drawing }
}

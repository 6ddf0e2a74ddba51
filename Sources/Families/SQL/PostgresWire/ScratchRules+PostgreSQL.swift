import EngineAPI
import RemoteClient

extension ScratchRules {
  static let postgreSQL = ScratchRules(
    create: { "CREATE DATABASE \($0) TEMPLATE template0" },
    drop: { "DROP DATABASE \($0) WITH (FORCE)" },
    clear: clear, isAboutRoles: isAboutRoles, serverWideWords: serverWideWords)

  /// Before PostgreSQL 15, the schema `public` belongs to a superuser, so other roles can only drop
  /// what is in it. Dropping one object can take others along.
  @Sendable private static func clear(_ database: String) -> String {
    """
    DO $$ DECLARE name text; BEGIN
      IF current_database() <> '\(database)' THEN
        RAISE 'the connection leads to the database % instead of \(database)', current_database();
      END IF;
      FOR name IN SELECT nspname FROM pg_namespace WHERE nspname !~ '^pg_|^information_schema$'
        AND pg_has_role(nspowner, 'USAGE')
      LOOP EXECUTE format('DROP SCHEMA %I CASCADE', name); END LOOP;
      IF to_regnamespace('public') IS NULL THEN CREATE SCHEMA public; END IF;
      LOOP
        SELECT replace(type, 'statistics object', 'statistics') || ' ' || identity INTO name
        FROM pg_depend d, pg_identify_object(classid, objid, 0)
        WHERE refclassid = 'pg_namespace'::regclass AND refobjid = 'public'::regnamespace
          AND NOT EXISTS (SELECT FROM pg_depend
            WHERE (classid, objid) = (d.classid, d.objid) AND deptype IN ('i', 'e'))
        LIMIT 1;
        EXIT WHEN name IS NULL;
        EXECUTE 'DROP ' || replace(name, 'composite type ', 'type ') || ' CASCADE';
      END LOOP;
      PERFORM lo_unlink(oid) FROM pg_largeobject_metadata;
    END $$
    """
  }

  private static let sharedObjects: Set<Substring> = [
    "database", "role", "user", "group", "tablespace", "subscription", "system", "owned",
  ]
  private static let serverFunctions = [
    "pg_terminate_", "pg_cancel_", "pg_reload_", "pg_rotate_", "pg_switch_", "pg_promote",
    "pg_create_", "pg_drop_", "pg_copy_", "pg_replication_slot_", "pg_replication_origin_",
    "pg_stat_reset", "pg_stat_statements_reset", "pg_backup_", "pg_wal_replay_", "pg_file_",
    "pg_logical_", "lo_export", "dblink", "postgres_fdw",
  ]

  /// The words of a statement and its literals, which can be code too, but not of its COPY data.
  private static func words(of statement: String) -> [Substring] {
    let isCopy = PostgreSQLSessionTracker.leadingWords(of: Array(statement.utf8.prefix(999))).first
    let end = isCopy == "copy" ? statement.firstRange(of: " FROM stdin;\n")?.upperBound : nil
    return statement[..<(end ?? statement.endIndex)].lowercased().split {
      !$0.isLetter && !$0.isNumber && $0 != "_"
    }
  }

  @Sendable private static func isAboutRoles(_ statement: String) -> Bool {
    let words = words(of: statement)
    let text = " \(words.joined(separator: " ")) "
    return switch PostgreSQLSessionTracker.leadingWords(of: Array(statement.utf8.prefix(999))) {
    case let first where ["grant", "revoke"].contains(first.first): true
    case let first where first.first == "alter":
      [" owner to ", " row level security ", " default privileges ", " alter role "]
        .contains(where: text.contains)
    case let first where first.first == "do":
      text.contains(" create role ")
        || text.contains(" alter database ") || text.contains(" alter role ")
    case let first: first.starts(with: ["create", "policy"]) || first.last == "authorization"
    }
  }

  @Sendable private static func serverWideWords(_ statement: String) -> String? {
    if statement.drop(while: \.isWhitespace).hasPrefix("\\") { return "\\connect" }
    let words = words(of: statement)
    let first = PostgreSQLSessionTracker.leadingWords(of: Array(statement.utf8.prefix(999))).first
    if let first, ["checkpoint", "grant", "revoke", "load"].contains(first) {
      return first.uppercased()
    }
    if first == "copy", !words.contains("stdin"), !words.contains("stdout") {
      return "COPY with a file or a program"
    }
    for (word, next) in zip(words, words.dropFirst() + [""]) {
      if serverFunctions.contains(where: word.hasPrefix) { return String(word) }
      if ["create", "alter", "drop", "reassign"].contains(word) && sharedObjects.contains(next)
        || word == "prepare" && next == "transaction" || word == "on" && next == "database"
      {
        return "\(word) \(next)".uppercased()
      }
    }
    return nil
  }
}

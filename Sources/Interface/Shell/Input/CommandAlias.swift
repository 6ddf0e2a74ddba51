/// What people type who know another shell, and what does the same here.
struct CommandAlias: Sendable {
  /// As ``Glob`` reads them; a text is compared without the `;` at its end.
  var typed: [String]
  /// The line to type, by family. Its last `*` is what the first `*` stood for, `%` what the last
  /// one did, `&` the whole text.
  /// A sentence, if it ends in a full stop; empty where nothing is to be said.
  private var lines: [String: String]
  /// For the families that have no line of their own.
  private var otherwise: String?

  init(
    _ typed: [String], _ otherwise: String? = nil, sql: String? = nil, cql: String? = nil,
    kv: String? = nil, doc: String? = nil, cypher: String? = nil, search: String? = nil,
    stream: String? = nil, queue: String? = nil
  ) {
    self.typed = typed
    self.otherwise = otherwise
    lines = [
      "sql": sql, "cql": cql, "kv": kv, "doc": doc, "cypher": cypher, "search": search,
      "stream": stream, "queue": queue,
    ].compactMapValues(\.self)
  }

  /// The program that people start to speak with a family's system.
  private static func client(_ typed: [String], of family: String) -> CommandAlias {
    var habit = CommandAlias(typed, family)
    habit.lines[family] = "You are there: type a statement."
    return habit
  }

  func line(in family: String) -> String? { lines[family] ?? otherwise }

  private static let spoken = "`\\help` lists what is spoken here."

  /// Every habit that is known; the first that matches counts.
  static let all: [CommandAlias] = [
    // Lists.
    CommandAlias(
      [
        ".tables", "show tables", "show full tables", "show collections", "list tables", "\\dt",
        "ls",
      ],
      sql: "\\dt", cql: "DESCRIBE TABLES;", kv: "KEYS *", doc: "show collections",
      cypher: "CALL db.labels();", search: "GET /_cat/indices?v", stream: "topic list",
      queue: "queues"),
    CommandAlias(
      [".databases", "show databases", "show schemas", "show dbs", "show keyspaces", "\\l"],
      sql: "\\l", cql: "DESCRIBE KEYSPACES;", kv: "INFO keyspace", doc: "show dbs",
      queue: "rabbitmqctl list_vhosts"),
    CommandAlias(
      [".schema", "show schema"], sql: "\\d", cql: "DESCRIBE SCHEMA;", kv: "KEYS *",
      doc: "\\view doc.schema", cypher: ":schema", search: "GET /_mapping",
      stream: "topic describe",
      queue: "bindings"),
    CommandAlias(
      ["describe *", "desc *"], sql: "\\d *", kv: "TYPE *", doc: "db.*.findOne()",
      cypher: "MATCH (n:*) RETURN n LIMIT 1;", search: "GET /*/_mapping",
      stream: "topic describe *"),
    CommandAlias(
      [".schema *", "show columns from *", "show create table *", "\\d *"], sql: "\\d *",
      cql: "DESCRIBE TABLE *;", kv: "TYPE *", doc: "db.*.findOne()"),
    CommandAlias(["show index** from *", ".indexes**"], sql: "\\di", doc: "\\view doc.index"),
    CommandAlias(["show users", "show roles"], sql: "\\du"),
    CommandAlias(["show processlist", "\\conninfo"], "\\sessions"),
    // Places.
    CommandAlias(["use *"], sql: "SET search_path TO *;", kv: "SELECT 1"),
    CommandAlias(["\\c **://**", "\\connect **://**"], ""),
    CommandAlias(
      ["\\c", "\\c *", "\\connect**", "connect**"],
      "`\\session NAME` opens another session, `\\connect ADDRESS` reaches a real server."),
    client(["psql**", "mysql**", "sqlite3**"], of: "sql"),
    client(["mongosh**", "mongo"], of: "doc"),
    client(["redis-cli**", "valkey-cli**"], of: "kv"),
    client(["cqlsh**"], of: "cql"),
    client(["cypher-shell**"], of: "cypher"),
    // How results look.
    CommandAlias(["**\\g", "**\\gx"], "`\\x` shows one line a column; a statement ends with `;`."),
    CommandAlias([".mode *", "\\pset format *"], "\\format *"),
    CommandAlias([".mode", "\\pset**", "\\a", ".headers**"], "\\format"),
    CommandAlias([".timer**"], "\\timing"),
    // Editing.
    CommandAlias(
      ["\\e", "\\e *", "\\edit**", "edit"],
      "Up brings the last statement back, to be edited in its place."),
    CommandAlias(["\\s", "history"], "\\history"),
    CommandAlias(["clear", "cls", ".clear"], "Ctrl-L clears the screen."),
    CommandAlias(["\\h", ".help", "/help", "man", "hepl", "hlep"], "\\help"),
    CommandAlias(["\\h *", ".help *", "man *"], "\\help *"),
    CommandAlias(
      [
        ".quit", ".exit", "/quit", "/exit", "bye", "logout", ":q", "exit()", "quit()", "exti",
        "qiut",
      ], "\\q"),
    // Files.
    CommandAlias([".read *", "source *", "\\. *", "\\ir *"], "\\run *"),
    CommandAlias([".import * **"], "\\import *"),
    CommandAlias(["load data **"], "\\import FILE"),
    CommandAlias([".dump**", "pg_dump**", "mysqldump**"], "\\save DIR"),
    CommandAlias([".save *", ".backup *"], "\\save *"),
    CommandAlias([".open *"], "\\open *"),
    CommandAlias(["\\o *", ".output *", ".once *"], "\\export NAME to *"),
    // Another language.
    CommandAlias(
      ["db.*.find**", "db.*.count**", "db.*.aggregate**"], sql: "SELECT * FROM *;",
      cql: "SELECT * FROM *;", kv: "GET *"),
    CommandAlias(
      ["db.*.insert**"], sql: "INSERT INTO * VALUES (…);", cql: "INSERT INTO * (…) VALUES (…);",
      kv: "SET * VALUE"),
    CommandAlias(["db.**"], spoken, doc: ""),
    CommandAlias(["select count(*) from *"], doc: "db.%.countDocuments()"),
    CommandAlias(["select ** from ** group by **"], doc: "db.NAME.aggregate([{$group: {…}}])"),
    CommandAlias(
      ["select ** from ** where **"], doc: "db.NAME.find({FIELD: VALUE})",
      cypher: "MATCH (n:LABEL {NAME: VALUE}) RETURN n;"),
    CommandAlias(
      ["select ** from *"], doc: "db.%.find()", cypher: "MATCH (n:%) RETURN n;",
      search: "GET /%/_search", queue: "peek %"),
    CommandAlias(
      ["insert into * **", "insert into *(**"], doc: "db.*.insertOne({…})",
      cypher: "CREATE (:* {NAME: VALUE});", search: "POST /*/_doc"),
    CommandAlias(["update * set **"], doc: "db.*.updateMany({…}, {$set: {…}})"),
    CommandAlias(
      ["delete from * **", "delete from *"], doc: "db.*.deleteMany({…})", queue: "purge *"),
    CommandAlias(["create table **"], doc: "`db.NAME.insertOne({…})` makes the collection."),
    CommandAlias(["select ** from **", "select * **"], kv: "sql &;"),
    CommandAlias(
      [
        "set role *", "set names *", "set schema *", "set local *", "set session *", "set time *",
      ], sql: ""),
    CommandAlias(["set * *"], sql: "kv &"),
  ]
}

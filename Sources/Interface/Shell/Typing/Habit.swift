/// What people type who know another shell, and what does the same here.
struct Habit: Sendable {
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
  private static func client(_ typed: [String], of family: String) -> Habit {
    var habit = Habit(typed, family)
    habit.lines[family] = "You are there: type a statement."
    return habit
  }

  func line(in family: String) -> String? { lines[family] ?? otherwise }

  private static let spoken = "`\\help` lists what is spoken here."

  /// Every habit that is known; the first that matches counts.
  static let all: [Habit] = [
    // Lists.
    Habit(
      [
        ".tables", "show tables", "show full tables", "show collections", "list tables", "\\dt",
        "ls",
      ],
      sql: "\\dt", cql: "DESCRIBE TABLES;", kv: "KEYS *", doc: "show collections",
      cypher: "CALL db.labels();", search: "GET /_cat/indices?v", stream: "topic list",
      queue: "queues"),
    Habit(
      [".databases", "show databases", "show schemas", "show dbs", "show keyspaces", "\\l"],
      sql: "\\l", cql: "DESCRIBE KEYSPACES;", kv: "INFO keyspace", doc: "show dbs",
      queue: "rabbitmqctl list_vhosts"),
    Habit(
      [".schema", "show schema"], sql: "\\d", cql: "DESCRIBE SCHEMA;", kv: "KEYS *",
      doc: "\\view doc.schema", cypher: ":schema", search: "GET /_mapping",
      stream: "topic describe",
      queue: "bindings"),
    Habit(
      ["describe *", "desc *"], sql: "\\d *", kv: "TYPE *", doc: "db.*.findOne()",
      cypher: "MATCH (n:*) RETURN n LIMIT 1;", search: "GET /*/_mapping",
      stream: "topic describe *"),
    Habit(
      [".schema *", "show columns from *", "show create table *", "\\d *"], sql: "\\d *",
      cql: "DESCRIBE TABLE *;", kv: "TYPE *", doc: "db.*.findOne()"),
    Habit(["show index** from *", ".indexes**"], sql: "\\di", doc: "\\view doc.index"),
    Habit(["show users", "show roles"], sql: "\\du"),
    Habit(["show processlist", "\\conninfo"], "\\sessions"),
    // Places.
    Habit(["use *"], sql: "SET search_path TO *;", kv: "SELECT 1"),
    Habit(["\\c **://**", "\\connect **://**"], ""),
    Habit(
      ["\\c", "\\c *", "\\connect**", "connect**"],
      "`\\session NAME` opens another session, `\\connect ADDRESS` reaches a real server."),
    client(["psql**", "mysql**", "sqlite3**"], of: "sql"),
    client(["mongosh**", "mongo"], of: "doc"),
    client(["redis-cli**", "valkey-cli**"], of: "kv"),
    client(["cqlsh**"], of: "cql"),
    client(["cypher-shell**"], of: "cypher"),
    // How results look.
    Habit(["**\\g", "**\\gx"], "`\\x` shows one line a column; a statement ends with `;`."),
    Habit([".mode *", "\\pset format *"], "\\format *"),
    Habit([".mode", "\\pset**", "\\a", ".headers**"], "\\format"),
    Habit([".timer**"], "\\timing"),
    // Editing.
    Habit(
      ["\\e", "\\e *", "\\edit**", "edit"],
      "Up brings the last statement back, to be edited in its place."),
    Habit(["\\s", "history"], "\\history"),
    Habit(["clear", "cls", ".clear"], "Ctrl-L clears the screen."),
    Habit(["\\h", ".help", "/help", "man", "hepl", "hlep"], "\\help"),
    Habit(["\\h *", ".help *", "man *"], "\\help *"),
    Habit(
      [
        ".quit", ".exit", "/quit", "/exit", "bye", "logout", ":q", "exit()", "quit()", "exti",
        "qiut",
      ], "\\q"),
    // Files.
    Habit([".read *", "source *", "\\. *", "\\ir *"], "\\run *"),
    Habit([".import * **"], "\\import *"),
    Habit(["load data **"], "\\import FILE"),
    Habit([".dump**", "pg_dump**", "mysqldump**"], "\\save DIR"),
    Habit([".save *", ".backup *"], "\\save *"),
    Habit([".open *"], "\\open *"),
    Habit(["\\o *", ".output *", ".once *"], "\\export NAME to *"),
    // Another language.
    Habit(
      ["db.*.find**", "db.*.count**", "db.*.aggregate**"], sql: "SELECT * FROM *;",
      cql: "SELECT * FROM *;", kv: "GET *"),
    Habit(
      ["db.*.insert**"], sql: "INSERT INTO * VALUES (…);", cql: "INSERT INTO * (…) VALUES (…);",
      kv: "SET * VALUE"),
    Habit(["db.**"], spoken, doc: ""),
    Habit(["select count(*) from *"], doc: "db.%.countDocuments()"),
    Habit(["select ** from ** group by **"], doc: "db.NAME.aggregate([{$group: {…}}])"),
    Habit(
      ["select ** from ** where **"], doc: "db.NAME.find({FIELD: VALUE})",
      cypher: "MATCH (n:LABEL {NAME: VALUE}) RETURN n;"),
    Habit(
      ["select ** from *"], doc: "db.%.find()", cypher: "MATCH (n:%) RETURN n;",
      search: "GET /%/_search", queue: "peek %"),
    Habit(
      ["insert into * **", "insert into *(**"], doc: "db.*.insertOne({…})",
      cypher: "CREATE (:* {NAME: VALUE});", search: "POST /*/_doc"),
    Habit(["update * set **"], doc: "db.*.updateMany({…}, {$set: {…}})"),
    Habit(["delete from * **", "delete from *"], doc: "db.*.deleteMany({…})", queue: "purge *"),
    Habit(["create table **"], doc: "`db.NAME.insertOne({…})` makes the collection."),
    Habit(["select ** from **", "select * **"], kv: "sql &;"),
    Habit(
      [
        "set role *", "set names *", "set schema *", "set local *", "set session *", "set time *",
      ], sql: ""),
    Habit(["set * *"], sql: "kv &"),
  ]
}

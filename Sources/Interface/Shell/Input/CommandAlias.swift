import Workbench

/// A command from another shell, and how to find its equivalent in Loupe.
struct CommandAlias: Sendable {
  /// ``Glob`` patterns, compared without a final `;`.
  var typed: [String]
  /// Set where the equivalent depends on the family.
  var intent: CommandIntent?
  /// The fallback for families that have no equivalent of their own, in the form of
  /// ``CommandEquivalent/line(_:)``. An empty string suppresses the hint.
  var fallback: String?

  init(_ typed: [String], _ line: String) { (self.typed, fallback) = (typed, line) }

  init(_ typed: [String], _ intent: CommandIntent, fallback: String? = nil) {
    (self.typed, self.intent, self.fallback) = (typed, intent, fallback)
  }

  private static let helpHint = "`\\help` lists the statements of this family."

  /// All aliases. The first match wins.
  static let all: [CommandAlias] = [
    // Catalog listings.
    CommandAlias(
      [
        ".tables", "show tables", "show full tables", "show collections", "list tables", "\\dt",
        "ls",
      ], .listTables),
    CommandAlias(
      [".databases", "show databases", "show schemas", "show dbs", "show keyspaces", "\\l"],
      .listDatabases),
    CommandAlias([".schema", "show schema"], .showSchema),
    CommandAlias(["describe *", "desc *"], .describeTable),
    CommandAlias(
      [".schema *", "show columns from *", "show create table *", "\\d *"], .showColumns),
    CommandAlias(["show index** from *", ".indexes**"], .listIndexes),
    CommandAlias(["show users", "show roles"], .listUsers),
    CommandAlias(["show processlist", "\\conninfo"], "\\sessions"),
    // Switching databases and connections.
    CommandAlias(["use *"], .useDatabase),
    CommandAlias(["\\c **://**", "\\connect **://**"], ""),
    CommandAlias(
      ["\\c", "\\c *", "\\connect**", "connect**"],
      "`\\session NAME` opens another session. `\\connect ADDRESS` connects to a real server."),
    // Output formatting.
    CommandAlias(
      ["**\\g", "**\\gx"], "`\\x` shows one line per column. End a statement with `;`."),
    CommandAlias([".mode *", "\\pset format *"], "\\format *"),
    CommandAlias([".mode", "\\pset**", "\\a", ".headers**"], "\\format"),
    CommandAlias([".timer**"], "\\timing"),
    // Editing and shell control.
    CommandAlias(["edit"], "\\e"),
    CommandAlias(["\\s", "history"], "\\history"),
    CommandAlias(["clear", "cls", ".clear"], "Ctrl-L clears the screen."),
    CommandAlias([".help", "/help", "man", "hepl", "hlep"], "\\help"),
    CommandAlias([".help *", "man *"], "\\help *"),
    CommandAlias(
      [
        ".quit", ".exit", "/quit", "/exit", "bye", "logout", ":q", "exit()", "quit()", "exti",
        "qiut",
      ], "\\q"),
    // Scripts, import and export.
    CommandAlias([".read *", "source *", "\\. *", "\\ir *"], "\\run *"),
    CommandAlias([".import * **"], "\\import *"),
    CommandAlias(["load data **"], "\\import FILE"),
    CommandAlias([".dump**", "pg_dump**", "mysqldump**"], "\\save DIR"),
    CommandAlias([".save *", ".backup *"], "\\save *"),
    CommandAlias([".open *"], "\\open *"),
    CommandAlias(["\\o *", ".output *", ".once *"], "\\export NAME to *"),
    // Statements in another query language.
    CommandAlias(["db.*.find**", "db.*.count**", "db.*.aggregate**"], .findDocuments),
    CommandAlias(["db.*.insert**"], .insertDocuments),
    CommandAlias(["db.**"], .otherMongoCall, fallback: helpHint),
    CommandAlias(["select count(*) from *"], .countRows),
    CommandAlias(["select ** from ** group by **"], .groupRows),
    CommandAlias(["select ** from ** where **"], .filterRows),
    CommandAlias(["select ** from *"], .selectRows),
    CommandAlias(["insert into * **", "insert into *(**"], .insertRows),
    CommandAlias(["update * set **"], .updateRows),
    CommandAlias(["delete from * **", "delete from *"], .deleteRows),
    CommandAlias(["create table **"], .createTable),
    CommandAlias(["select ** from **", "select * **"], .otherSelect),
    CommandAlias(
      [
        "set role *", "set names *", "set schema *", "set local *", "set session *", "set time *",
      ], .setSessionOption),
    CommandAlias(["set * *"], .setKey),
  ]
}

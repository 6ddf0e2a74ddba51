import EngineAPI

/// The help pages of all statements.
enum WideColumnManual {
  static let manual = Manual(
    pages: reading + writing + definitions + commands + NodetoolVerb.manualPages)

  /// The page whose name a text begins with; of several the longest.
  static func page(beginning text: String) -> ManualPage? {
    let upper = text.uppercased()
    return manual.pages.filter { upper.hasPrefix($0.name.uppercased() + " ") }
      .max { $0.name.count < $1.name.count }
  }

  /// Run before the examples of every page.
  static let setup = [
    "CREATE KEYSPACE shop WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}",
    "USE shop",
    "CREATE TABLE orders (customer int, day date, item text, price int, "
      + "PRIMARY KEY (customer, day, item))",
    "INSERT INTO orders (customer, day, item, price) VALUES (1, '2024-01-15', 'tea', 4)",
    "INSERT INTO orders (customer, day, item, price) VALUES (1, '2024-01-16', 'pot', 20)",
    "INSERT INTO orders (customer, day, item, price) VALUES (2, '2024-01-15', 'cup', 7)",
  ]

  private static let reading = [
    ManualPage(
      "SELECT", group: "reading",
      syntax: "selectors FROM table [WHERE …] [GROUP BY …] [ORDER BY … | ORDER BY c ANN OF vector]"
        + " [PER PARTITION LIMIT n] [LIMIT n] [ALLOW FILTERING]",
      summary: "Returns rows, by partition key, through an index, or with a full scan.",
      complexity: "with a partition key, the rows requested; otherwise all rows",
      examples: [
        .init(
          "SELECT item, price FROM orders WHERE customer = 1 AND day > '2024-01-15'",
          " item | price \n------+-------\n pot  |    20 \n(1 row)"),
        .init(
          "SELECT customer, sum(price) FROM orders GROUP BY customer",
          " customer | system.sum(price) \n----------+-------------------\n"
            + "        1 |                24 \n        2 |                 7 \n(2 rows)"),
      ])
  ]

  private static let writing = [
    ManualPage(
      "INSERT INTO", group: "writing",
      syntax: "table (columns) VALUES (terms) [IF NOT EXISTS] [USING TTL n AND TIMESTAMP n]",
      summary:
        "Inserts or overwrites a row (an upsert). Omitted columns keep their values.",
      complexity: "one cell per column",
      examples: [
        .init(
          "INSERT INTO orders (customer, day, item) VALUES (2, '2024-01-15', 'cup') IF NOT EXISTS",
          " [applied] | customer |    day     | item | price \n"
            + "-----------+----------+------------+------+-------\n"
            + " false     |        2 | 2024-01-15 | cup  |     7 \n(1 row)")
      ]),
    ManualPage(
      "UPDATE", group: "writing",
      syntax: "table [USING TTL n AND TIMESTAMP n] SET c = term, … WHERE key [IF …]",
      summary: "Sets columns of a row, and creates the row if it does not exist.",
      complexity: "one cell per column; updating a list by index reads it first",
      examples: [
        .init(
          "UPDATE orders SET price = 5 WHERE customer = 1 AND day = '2024-01-15' AND item = 'tea' "
            + "IF price = 9",
          " [applied] | price \n-----------+-------\n false     |     4 \n(1 row)")
      ]),
    ManualPage(
      "DELETE", group: "writing",
      syntax: "[columns] FROM table [USING TIMESTAMP n] WHERE key [IF …]",
      summary: "Deletes columns, rows, ranges of rows or a partition by writing tombstones.",
      complexity: "one tombstone",
      examples: [
        .init("DELETE FROM orders WHERE customer = 1", ""),
        .init("SELECT count(*) FROM orders", " count \n-------\n     1 \n(1 row)"),
      ]),
    ManualPage(
      "BEGIN BATCH", group: "writing",
      syntax: "[USING TIMESTAMP n] statement; … APPLY BATCH",
      summary: "Applies several writes atomically. Over several partitions, the limit is 50 KiB.",
      complexity: "one record of the commit log",
      examples: [
        .init(
          "BEGIN BATCH INSERT INTO orders (customer, day, item) VALUES (3, '2024-02-01', 'x');"
            + " DELETE FROM orders WHERE customer = 1; APPLY BATCH", ""),
        .init(
          "SELECT DISTINCT customer FROM orders",
          " customer \n----------\n        2 \n        3 \n(2 rows)"),
      ]),
    ManualPage(
      "TRUNCATE", group: "writing", syntax: "table",
      summary: "Removes all rows from a table.", complexity: "O(1)",
      examples: [
        .init("TRUNCATE orders", ""),
        .init("SELECT count(*) FROM orders", " count \n-------\n     0 \n(1 row)"),
      ]),
  ]

  private static let definitions = [
    ManualPage(
      "CREATE KEYSPACE", group: "schema",
      syntax: "name WITH replication = {'class': …, 'replication_factor': n}",
      summary: "Creates a keyspace, which groups tables and sets their replication."),
    ManualPage(
      "CREATE TABLE", group: "schema",
      syntax: "name (column type, … PRIMARY KEY ((partition), clustering)) [WITH …]",
      summary:
        "Creates a table. The partition key determines where rows are stored, and the "
        + "clustering key determines their order.",
      examples: [
        .init("CREATE TABLE notes (id int PRIMARY KEY, text text)", ""),
        .init(
          "CREATE TABLE notes (id int)",
          "AlreadyExistsException: Cannot add already existing table \"notes\" to keyspace "
            + "\"shop\""),
      ]),
    ManualPage(
      "CREATE INDEX", group: "schema",
      syntax: "[name] ON table (column) [USING 'sai' [WITH OPTIONS = {…}]]",
      summary: "Creates a secondary index, which finds rows by a column across all partitions. "
        + "A storage-attached index (SAI) also supports ranges and vector search.",
      examples: [
        .init("CREATE INDEX ON orders (price) USING 'sai'", ""),
        .init("SELECT item FROM orders WHERE price > 10", " item \n------\n pot  \n(1 row)"),
      ]),
    ManualPage(
      "CREATE TYPE", group: "schema", syntax: "name (field type, …)",
      summary: "Creates a user-defined type with named fields."),
    ManualPage(
      "CREATE MATERIALIZED VIEW", group: "schema",
      syntax: "name AS SELECT columns FROM table WHERE column IS NOT NULL … PRIMARY KEY (…)",
      summary:
        "Creates a copy of a table with a different primary key. Writes to the base table "
        + "also update the view.",
      examples: [
        .init(
          "CREATE MATERIALIZED VIEW byprice AS SELECT * FROM orders WHERE price IS NOT NULL AND"
            + " customer IS NOT NULL AND day IS NOT NULL AND item IS NOT NULL"
            + " PRIMARY KEY (price, customer, day, item)", ""),
        .init("SELECT item FROM byprice WHERE price = 20", " item \n------\n pot  \n(1 row)"),
      ]),
    ManualPage(
      "ALTER TABLE", group: "schema",
      syntax: "[IF EXISTS] table ADD [IF NOT EXISTS] column type | DROP [IF EXISTS] column"
        + " | WITH …",
      summary: "Changes the columns or the options of a table."),
    ManualPage(
      "ALTER TYPE", group: "schema",
      syntax: "[IF EXISTS] type ADD [IF NOT EXISTS] field type | RENAME [IF EXISTS] a TO b",
      summary: "Adds or renames fields of a user-defined type."),
    ManualPage(
      "ALTER KEYSPACE", group: "schema", syntax: "[IF EXISTS] name WITH replication = {…}",
      summary: "Changes a keyspace's replication."),
    ManualPage(
      "DROP TABLE", group: "schema", syntax: "[IF EXISTS] table",
      summary: "Drops a table, including its rows and indexes."),
    ManualPage(
      "DROP KEYSPACE", group: "schema", syntax: "[IF EXISTS] name",
      summary: "Removes a keyspace and everything in it."),
    ManualPage(
      "DROP INDEX", group: "schema", syntax: "[IF EXISTS] name",
      summary: "Removes a secondary index."),
    ManualPage(
      "DROP MATERIALIZED VIEW", group: "schema", syntax: "[IF EXISTS] name",
      summary: "Removes a materialized view."),
    ManualPage(
      "DROP TYPE", group: "schema", syntax: "[IF EXISTS] name",
      summary: "Drops a user-defined type that is not in use."),
  ]

  private static let commands = [
    ManualPage(
      "USE", group: "shell", syntax: "keyspace",
      summary: "Sets the default keyspace of the session."),
    ManualPage(
      "DESCRIBE", group: "shell",
      syntax: "KEYSPACES | KEYSPACE name | TABLES | TABLE name | TYPE name | INDEX name",
      summary: "Shows the CQL statements that define schema objects.",
      examples: [.init("DESCRIBE TABLES", "orders")]),
    ManualPage(
      "COPY", group: "shell",
      syntax: "table [(columns)] TO | FROM 'file' [WITH HEADER = TRUE AND DELIMITER = ';' …]",
      summary: "Imports rows from a CSV file, or exports them to one."),
    ManualPage(
      "SOURCE", group: "shell", syntax: "'file'", summary: "Runs the statements in a file."),
    ManualPage(
      "CAPTURE", group: "shell", syntax: "'file' | OFF",
      summary: "Sends results to a file. Unlike cqlsh, it replaces the file's contents."),
    ManualPage(
      "EXPAND", group: "shell", syntax: "ON | OFF",
      summary: "Shows each column of a row on its own line."),
    ManualPage(
      "CONSISTENCY", group: "shell", syntax: "[level]",
      summary: "Sets the consistency level: how many replicas must respond to a request.",
      examples: [.init("CONSISTENCY QUORUM", "Consistency level set to QUORUM.")]),
    ManualPage(
      "USING CONSISTENCY", group: "cluster", syntax: "level [AND TTL n] [AND TIMESTAMP n]",
      summary: "Sets the consistency level of one SELECT, INSERT, UPDATE, DELETE or batch. "
        + "It is Loupe's own and works only at the prompt: CQL 3 has no such clause.",
      examples: [
        .init(
          "SELECT item FROM orders WHERE customer = 2 USING CONSISTENCY QUORUM",
          " item \n------\n cup  \n(1 row)")
      ]),
    ManualPage(
      "TRACING", group: "shell", syntax: "[ON | OFF]",
      summary: "Shows the execution steps after each statement.",
      examples: [.init("TRACING ON", "Now Tracing is enabled")]),
  ]
}

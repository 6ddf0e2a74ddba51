import EngineAPI

/// The help of the sql family: a page for each statement, and one for each family of functions.
enum SQLManual {
  static let pages: [ManualPage] =
    queryPages + changePages + definitionPages + transactionPages + sessionPages + functionPages

  static var manual: Manual { Manual(pages: pages) }

  private static func page(
    _ name: String, _ group: String, _ syntax: String, _ summary: String
  ) -> ManualPage {
    ManualPage(
      name, group: group, syntax: syntax, summary: summary, examples: examples[name] ?? [])
  }

  /// Examples by the names of their pages; each page's run one after the other, behind ``setup``.
  private static let examples: [String: [ManualPage.Example]] = [
    queryExamples, definitionExamples, sessionExamples, functionExamples,
  ].reduce(into: [:]) { all, part in all.merge(part) { first, _ in first } }

  /// What all examples find there.
  static let setup = [
    "CREATE TABLE stock (sku text PRIMARY KEY, qty int NOT NULL, price numeric(8,2))",
    "CREATE TABLE orders (id int PRIMARY KEY, sku text REFERENCES stock, qty int, placed date)",
    "INSERT INTO stock VALUES ('A1', 9, 2.50), ('B2', 0, 10.00), ('C3', 4, NULL)",
    "INSERT INTO orders VALUES (1, 'A1', 2, '2024-01-15'), (2, 'C3', 1, '2024-01-16'), "
      + "(3, 'A1', 5, '2024-02-01')",
  ]

  private static let queryPages = [
    page(
      "SELECT", "queries",
      "[DISTINCT [ON (expr, …)]] items [FROM tables] [WHERE condition] [GROUP BY keys] "
        + "[HAVING condition] [WINDOW name AS (…)] [UNION | INTERSECT | EXCEPT [ALL] query] "
        + "[ORDER BY keys] [LIMIT n] [OFFSET n] [FOR UPDATE | SHARE [NOWAIT | SKIP LOCKED]]",
      "Retrieves rows from tables, and joins, filters, groups and sorts them."),
    page(
      "WITH", "queries",
      "[RECURSIVE] name [(columns)] AS (statement) [SEARCH DEPTH | BREADTH FIRST BY columns SET "
        + "name] [CYCLE columns SET mark USING path], … statement",
      "Defines common table expressions (CTEs) for the statement that follows."),
    page("VALUES", "queries", "(expr, …), …", "Returns a list of literal rows."),
    page("TABLE", "queries", "name", "Returns all rows of a table, like SELECT * FROM name."),
    page(
      "EXPLAIN", "queries",
      "[(ANALYZE, VERBOSE, COSTS, BUFFERS, WAL, SETTINGS, TIMING, SUMMARY, "
        + "FORMAT TEXT | JSON | XML | YAML)] statement",
      "Shows a statement's execution plan. With ANALYZE, it also runs the statement."),
    page(
      "DECLARE", "queries", "name [SCROLL] CURSOR [WITH HOLD] FOR query",
      "Opens a cursor, from which FETCH reads a few rows at a time."),
    page(
      "FETCH", "queries",
      "[NEXT | PRIOR | FIRST | LAST | ABSOLUTE n | RELATIVE n | n | ALL | "
        + "BACKWARD …] FROM cursor", "Returns rows from a cursor and advances it."),
    page("MOVE", "queries", "direction FROM cursor", "Moves a cursor without returning rows."),
    page("CLOSE", "queries", "cursor | ALL", "Closes cursors."),
  ]

  private static let changePages = [
    page(
      "INSERT", "changes",
      "INTO table [(columns)] [OVERRIDING SYSTEM VALUE] VALUES (…) | query "
        + "[ON CONFLICT [target] DO NOTHING | UPDATE SET …] [RETURNING items]",
      "Inserts rows. ON CONFLICT specifies what to do about a duplicate key (upsert)."),
    page(
      "UPDATE", "changes",
      "table SET column = expr, (a, b) = (query) [FROM tables] [WHERE condition | CURRENT OF "
        + "cursor] [RETURNING items]", "Updates rows."),
    page(
      "DELETE", "changes",
      "FROM table [USING tables] [WHERE condition | CURRENT OF cursor] [RETURNING items]",
      "Deletes rows."),
    page(
      "MERGE", "changes",
      "INTO table USING source ON condition WHEN [NOT] MATCHED [AND condition] THEN UPDATE SET … | "
        + "DELETE | INSERT … | DO NOTHING",
      "Inserts, updates or deletes rows, depending on whether they match a source."),
    page(
      "TRUNCATE", "changes", "table, … [RESTART IDENTITY] [CASCADE]",
      "Removes all rows from tables without scanning them."),
    page(
      "COPY", "changes",
      "table [(columns)] | (query) FROM | TO STDIN | STDOUT [WITH (FORMAT text | csv, HEADER, "
        + "DELIMITER, NULL, QUOTE, ESCAPE, FORCE_QUOTE)]",
      "Imports or exports rows as text or CSV."),
  ]

  private static let definitionPages = [
    page(
      "CREATE TABLE", "definitions",
      "[IF NOT EXISTS] name (column type [constraints], …, LIKE other, table constraints) | AS "
        + "query",
      "Creates a table. A TEMP table is private to its session and is dropped "
        + "when the session ends."
    ),
    page(
      "ALTER TABLE", "definitions",
      "name ADD | DROP | ALTER | RENAME [COLUMN] …, ADD | DROP | VALIDATE | RENAME CONSTRAINT …, "
        + "SET SCHEMA …",
      "Changes a table's definition. Multiple actions are applied in a single table scan."),
    page(
      "CREATE INDEX", "definitions",
      "[UNIQUE] [name] ON table (column | (expr) [DESC] [NULLS FIRST], …) [INCLUDE (…)] [WHERE …]",
      "Creates an index on columns or expressions. WHERE makes it a partial index."),
    page(
      "CREATE VIEW", "definitions",
      "[OR REPLACE] [RECURSIVE] name [(columns)] AS query [WITH [LOCAL] CHECK OPTION]",
      "Creates a view, which is a named query. Simple views are updatable."),
    page(
      "CREATE MATERIALIZED VIEW", "definitions", "name AS query [WITH NO DATA]",
      "Stores the result of a query until REFRESH MATERIALIZED VIEW replaces it."),
    page(
      "REFRESH MATERIALIZED VIEW", "definitions", "[CONCURRENTLY] name [WITH NO DATA]",
      "Recomputes a materialized view."),
    page(
      "CREATE SEQUENCE", "definitions",
      "name [AS type] [INCREMENT n] [MINVALUE n] [MAXVALUE n] [START n] [CACHE n] [CYCLE]",
      "Creates a sequence, which generates numbers for nextval()."),
    page(
      "CREATE SCHEMA", "definitions", "[IF NOT EXISTS] name",
      "Creates a schema, which is a namespace for tables and other objects."),
    page(
      "CREATE TYPE", "definitions",
      "name AS ENUM ('a', …) | AS (field type, …) | AS RANGE (subtype = type, …)",
      "Creates an enum, a composite type or a range type."),
    page(
      "CREATE DOMAIN", "definitions", "name AS type [DEFAULT …] [NOT NULL] [CHECK (VALUE …)]",
      "Creates a domain, which is a type with constraints."),
    page(
      "CREATE COLLATION", "definitions",
      "name (provider = icu, locale = '…' [, deterministic = false]) | name FROM other",
      "Creates a collation, which defines how text is sorted and compared."),
    page(
      "CREATE FUNCTION", "definitions",
      "name (parameters) RETURNS type LANGUAGE sql | plpgsql AS '…'",
      "Creates a function. CREATE PROCEDURE creates a procedure, which CALL runs."),
    page(
      "DROP", "definitions",
      "TABLE | VIEW | INDEX | SEQUENCE | TYPE | SCHEMA | … [IF EXISTS] names [CASCADE]",
      "Removes objects. CASCADE also removes the objects that depend on them."),
    page(
      "COMMENT", "definitions", "ON TABLE | COLUMN | … name IS 'text' | NULL",
      "Sets or removes the comment on an object."),
  ]

  private static let transactionPages = [
    page(
      "BEGIN", "transactions", "[ISOLATION LEVEL …] [READ ONLY] [DEFERRABLE]",
      "Starts a transaction."),
    page(
      "COMMIT", "transactions", "[AND CHAIN]",
      "Commits the current transaction, making its changes permanent."),
    page(
      "ROLLBACK", "transactions", "[TO savepoint] [AND CHAIN]",
      "Rolls back the transaction, or its changes since a savepoint."),
    page(
      "SAVEPOINT", "transactions", "name",
      "Defines a savepoint, which you can return to with ROLLBACK TO."),
    page(
      "SET TRANSACTION", "transactions", "ISOLATION LEVEL … | READ ONLY | READ WRITE",
      "Sets the isolation level and access mode of the current transaction."),
    page(
      "SET CONSTRAINTS", "transactions", "ALL | names DEFERRED | IMMEDIATE",
      "Sets whether deferrable constraints are checked at commit or after each statement."),
    page("LOCK", "transactions", "TABLE names IN … MODE [NOWAIT]", "Locks tables."),
    page(
      "PREPARE TRANSACTION", "transactions", "'identifier'",
      "Prepares the transaction for two-phase commit. It keeps its locks, even across a "
        + "crash, until COMMIT PREPARED or ROLLBACK PREPARED. pg_prepared_xacts lists the "
        + "prepared transactions. The limit is 64 (max_prepared_transactions)."
    ),
    page(
      "COMMIT PREPARED", "transactions", "'identifier'",
      "Commits a prepared transaction, from any session."),
    page(
      "ROLLBACK PREPARED", "transactions", "'identifier'",
      "Rolls back a prepared transaction, from any session."),
  ]

  private static let sessionPages = [
    page("SET", "sessions", "[LOCAL] name TO value", "Changes a setting."),
    page("SHOW", "sessions", "name | ALL", "Shows a setting."),
    page(
      "RESET", "sessions", "name | ALL",
      "Restores the value that a setting had when the session connected."),
    page(
      "ALTER SYSTEM", "sessions", "SET name TO value | RESET name | RESET ALL",
      "Changes synchronous_standby_names, synchronous_commit or primary_conninfo on one node of "
        + "`\\topology sql cluster`. The change takes effect after SELECT pg_reload_conf()."),
    page(
      "PREPARE", "sessions", "name [(types)] AS statement",
      "Creates a prepared statement for EXECUTE."),
    page("EXECUTE", "sessions", "name [(values)]", "Runs a prepared statement."),
    page("DEALLOCATE", "sessions", "name | ALL", "Removes prepared statements."),
    page(
      "DISCARD", "sessions", "ALL | PLANS | SEQUENCES | TEMP",
      "Resets the session's state."),
    page("VACUUM", "sessions", "[(options)] [tables]", "Reclaims the space of dead row versions."),
    page(
      "REINDEX", "sessions",
      "[(options)] INDEX | TABLE | SCHEMA | DATABASE [CONCURRENTLY] name",
      "Rebuilds indexes, and checks unique indexes for duplicates."),
    page(
      "CLUSTER", "sessions", "[VERBOSE] [table [USING index]]",
      "Reorders a table by an index, and remembers the index for the next CLUSTER."),
    page(
      "ANALYZE", "sessions", "[table [(columns)], …]",
      "Collects the statistics that the planner uses."),
  ]

  private static let functionPages = [
    page(
      "aggregates", "functions", "count sum avg min max array_agg string_agg bool_and json_agg …",
      "Compute one value from a group of rows. FILTER, DISTINCT and ORDER BY control the "
        + "input."),
    page(
      "windows", "functions", "row_number rank dense_rank lag lead first_value ntile … OVER (…)",
      "Compute a value for each row from a window of related rows."),
    page(
      "strings", "functions",
      "length lower upper substring position trim replace split_part format",
      "Split, search and combine strings."),
    page(
      "patterns", "functions", "LIKE ILIKE SIMILAR TO ~ regexp_match regexp_replace",
      "Match strings against patterns."),
    page(
      "dates", "functions", "now date_trunc extract age make_date to_char generate_series",
      "Work with dates, times and intervals."),
    page(
      "json", "functions", "-> ->> #> @> jsonb_set jsonb_each json_agg jsonb_path_query",
      "Read and build JSON."),
    page(
      "arrays", "functions", "array_append array_length unnest array_agg ANY ALL || @> &&",
      "Read and build arrays."),
    page(
      "sequences", "functions", "nextval currval setval lastval", "Read and advance sequences."),
    page(
      "slots", "functions",
      "pg_create_logical_replication_slot pg_logical_slot_peek_changes "
        + "pg_logical_slot_get_changes pg_drop_replication_slot pg_current_wal_lsn",
      "Read committed changes from the WAL through a replication slot (logical decoding)."),
    page(
      "replication", "functions",
      "pg_is_in_recovery pg_last_wal_receive_lsn pg_last_wal_replay_lsn "
        + "pg_last_xact_replay_timestamp pg_wal_lsn_diff pg_wal_replay_pause pg_wal_replay_resume "
        + "pg_control_checkpoint pg_promote pg_reload_conf loupe_rewind",
      "Monitor and control the standbys of `\\topology sql cluster`. loupe_rewind is Loupe's own "
        + "replacement for running pg_rewind."),
    page(
      "catalog", "functions",
      "pg_get_viewdef pg_get_indexdef pg_get_constraintdef format_type to_regclass obj_description",
      "Describe catalog objects. For more, query pg_catalog and information_schema."),
  ]
}

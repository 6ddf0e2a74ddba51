import EngineAPI

/// A page for each clause.
enum GraphManual {
  static let manual = Manual(pages: reading + writing + schema + session + cluster)

  private static let reading: [ManualPage] = [
    ManualPage(
      "MATCH", group: "reading", syntax: "pattern [, …] [WHERE condition]",
      summary: "Returns one row for each match of a pattern in the graph.",
      examples: [
        .init(
          "CREATE (:City {name: 'Oslo'})-[:LIES_IN]->(:Country {name: 'Norway'});",
          "Added 2 nodes, Created 1 relationships, Set 2 properties, Added 2 labels"),
        .init(
          "MATCH (c:City)-[:LIES_IN]->(l) RETURN c.name, l.name;",
          " c.name |  l.name\n--------+----------\n 'Oslo' | 'Norway'\n(1 row)"),
      ]),
    ManualPage(
      "MATCH SHORTEST", group: "reading",
      syntax: "n [PATHS | GROUPS] (a)-[:TYPE]->+(b) | (a) ((x)-[r]->(y) WHERE …){1,5} (b)",
      summary: "Finds the shortest paths; a quantifier ({…}, + or *) repeats part of the pattern.",
      examples: [
        .init(
          "CREATE (:Stop {name: 'a'})-[:TO]->(:Stop {name: 'b'})-[:TO]->(:Stop {name: 'c'});",
          "Added 3 nodes, Created 2 relationships, Set 3 properties, Added 3 labels"),
        .init(
          "MATCH SHORTEST 1 (:Stop {name: 'a'}) ((x)-[:TO]->(y))+ (:Stop {name: 'c'}) "
            + "RETURN [n IN y | n.name] AS stops;",
          "   stops\n------------\n ['b', 'c']\n(1 row)"),
      ]),
    ManualPage(
      "OPTIONAL MATCH", group: "reading", syntax: "pattern [WHERE condition]",
      summary:
        "Like MATCH, but returns null for the pattern's new variables when there is no match, "
        + "as a left outer join does."
    ),
    ManualPage(
      "WITH", group: "reading",
      syntax: "expression AS name [, …] [ORDER BY …] [SKIP n] [LIMIT n] [WHERE condition]",
      summary: "Passes the listed values to the next clause; other variables go out of scope.",
      examples: [
        .init(
          "UNWIND [3, 1, 2] AS x WITH x ORDER BY x RETURN collect(x) AS sorted;",
          "  sorted\n-----------\n [1, 2, 3]\n(1 row)")
      ]),
    ManualPage(
      "UNWIND", group: "reading", syntax: "list AS name",
      summary: "Expands a list into one row per element."),
    ManualPage(
      "RETURN", group: "reading",
      syntax: "[DISTINCT] expression [AS name] [, …] [ORDER BY …] [SKIP n] [LIMIT n]",
      summary: "Defines the columns of the result."),
    ManualPage(
      "CALL", group: "reading", syntax: "procedure(arguments) [YIELD column, …] | { subquery }",
      summary: "Calls a procedure, or runs a subquery for each input row."),
    ManualPage(
      "OPTIONAL CALL", group: "reading",
      syntax: "procedure(arguments) YIELD column, … | (variable, …) { subquery }",
      summary: "Like CALL, but returns null columns for an input row that has no result."),
    ManualPage(
      "LOAD CSV", group: "reading",
      syntax: "[WITH HEADERS] FROM 'file:///people.csv' AS row [FIELDTERMINATOR ';']",
      summary:
        "Returns one row per line of a file in the current folder. Web URLs are not supported."),
  ]

  private static let writing: [ManualPage] = [
    ManualPage(
      "CREATE", group: "writing", syntax: "pattern [, …]",
      summary: "Creates nodes and relationships."
    ),
    ManualPage(
      "MERGE", group: "writing", syntax: "pattern [ON CREATE SET …] [ON MATCH SET …]",
      summary: "Matches a pattern, or creates the whole pattern if there is no match.",
      examples: [
        .init("MERGE (:Tag {name: 'new'});", "Added 1 nodes, Set 1 properties, Added 1 labels"),
        .init("MERGE (:Tag {name: 'new'});", "OK"),
      ]),
    ManualPage(
      "SET", group: "writing", syntax: "n.key = value | n += map | n:Label | n:$(expression) [, …]",
      summary: "Changes properties and labels."),
    ManualPage(
      "REMOVE", group: "writing", syntax: "n.key | n[expression] | n:Label | n:$(expression) [, …]",
      summary: "Removes properties and labels."),
    ManualPage(
      "DELETE", group: "writing", syntax: "n [, …]",
      summary: "Deletes nodes and relationships; a node with relationships needs DETACH DELETE."),
    ManualPage(
      "FOREACH", group: "writing", syntax: "(name IN list | clause …)",
      summary: "Runs write clauses for each element of a list."),
    ManualPage(
      "IN TRANSACTIONS", group: "writing",
      syntax: "[OF n ROWS] [ON ERROR CONTINUE | BREAK | FAIL] [REPORT STATUS AS name]",
      summary: "After CALL { … }, commits the subquery in batches of rows.",
      examples: [
        .init(
          "UNWIND [1, 0] AS x CALL { WITH x CREATE (:Part {v: 1 / x}) } IN TRANSACTIONS OF 1 ROW "
            + "ON ERROR CONTINUE REPORT STATUS AS s RETURN x, s.committed AS kept;",
          " x | kept\n---+-------\n 1 | true\n 0 | false\n(2 rows)\n"
            + "Added 1 nodes, Set 1 properties, Added 1 labels")
      ]),
  ]

  private static let schema: [ManualPage] = [
    ManualPage(
      "CREATE INDEX", group: "schema", syntax: "[name] [IF NOT EXISTS] FOR (n:Label) ON (n.key)",
      summary: "Creates an index for looking up nodes by a property."),
    ManualPage(
      "CREATE FULLTEXT INDEX", group: "schema",
      syntax: "name FOR (n:Label|Other) ON EACH [n.key, …]",
      summary: "Creates a full-text index. Query it with db.index.fulltext.queryNodes.",
      examples: [
        .init("CREATE FULLTEXT INDEX notes FOR (n:Note) ON EACH [n.text];", "Added 1 indexes"),
        .init(
          "CREATE (:Note {text: 'Ships come back'}), (:Note {text: 'Lost at sea'});",
          "Added 2 nodes, Set 2 properties, Added 2 labels"),
        .init(
          "CALL db.index.fulltext.queryNodes('notes', 'ship* -lost') YIELD node RETURN node.text;",
          "     node.text\n-------------------\n 'Ships come back'\n(1 row)"),
      ]),
    ManualPage(
      "CREATE VECTOR INDEX", group: "schema",
      syntax: "name FOR (n:Label) ON (n.key) OPTIONS {indexConfig: {`vector.dimensions`: 3}}",
      summary: "Creates a vector index. Query it with db.index.vector.queryNodes."
    ),
    ManualPage(
      "CREATE CONSTRAINT", group: "schema",
      syntax:
        "[name] [IF NOT EXISTS] FOR (n:Label) REQUIRE n.key IS UNIQUE | IS NOT NULL | IS NODE KEY",
      summary: "Creates a constraint that every node with a label must satisfy."),
    ManualPage(
      "SHOW INDEXES", group: "schema", syntax: "[YIELD * | column, …] [WHERE …] [RETURN …]",
      summary:
        "Lists indexes. SHOW also accepts CONSTRAINTS, PROCEDURES, FUNCTIONS, SETTINGS and "
        + "TRANSACTIONS."),
  ]

  private static let session: [ManualPage] = [
    ManualPage(
      ":begin", group: "session",
      summary: "Opens a transaction. Unlike Neo4j, Loupe lets one transaction write at a time."),
    ManualPage(":commit", group: "session", summary: "Commits the transaction."),
    ManualPage(":rollback", group: "session", summary: "Rolls back the transaction."),
    ManualPage(
      ":param", group: "session", syntax: "name => expression | {name: expression, …}",
      summary: "Sets the parameter `$name`, or one parameter for each entry of a map.",
      examples: [
        .init(":param age => 6 * 7", "OK"),
        .init("RETURN $age AS age;", " age\n-----\n  42\n(1 row)"),
      ]),
    ManualPage(
      ":play", group: "session", syntax: "movies",
      summary: "Loads a small sample graph."
    ),
  ]

  private static let cluster: [ManualPage] = [
    ManualPage(
      ":access-mode", group: "cluster", syntax: "[read | write]",
      summary:
        "Shows or sets the access mode. In read mode, writes are refused, and a cluster sends "
        + "queries to followers and secondaries.",
      examples: [.init(":access-mode", "write")]),
    ManualPage(
      ":bookmark", group: "cluster", syntax: "[BOOKMARK | none]",
      summary:
        "Shows, sets or clears the session's bookmark. A server runs a query only after it has "
        + "applied the bookmark's transaction. This command is Loupe's own."),
    ManualPage(
      "SHOW DATABASES", group: "cluster", syntax: "[YIELD * | column, …] [WHERE …] [RETURN …]",
      summary: "In a cluster, lists each server's role, status and replication lag."),
    ManualPage(
      "SHOW SERVERS", group: "cluster", syntax: "[YIELD * | column, …] [WHERE …] [RETURN …]",
      summary: "Lists the servers of a cluster with their addresses and health."),
  ]
}

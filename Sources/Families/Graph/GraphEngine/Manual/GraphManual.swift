import EngineAPI

/// A page for each clause.
enum GraphManual {
  static let manual = Manual(pages: reading + writing + schema + session)

  private static let reading: [ManualPage] = [
    ManualPage(
      "MATCH", group: "reading", syntax: "pattern [, …] [WHERE condition]",
      summary: "Finds every place in the graph that looks like a pattern.",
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
      summary: "Finds the shortest paths; what stands in {…}, + or * is repeated.",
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
      summary: "Like MATCH; where nothing is found, the row goes on with nulls."),
    ManualPage(
      "WITH", group: "reading",
      syntax: "expression AS name [, …] [ORDER BY …] [SKIP n] [LIMIT n] [WHERE condition]",
      summary: "Makes new variables, and ends the old ones.",
      examples: [
        .init(
          "UNWIND [3, 1, 2] AS x WITH x ORDER BY x RETURN collect(x) AS sorted;",
          "  sorted\n-----------\n [1, 2, 3]\n(1 row)")
      ]),
    ManualPage(
      "UNWIND", group: "reading", syntax: "list AS name", summary: "Makes a row of each element."),
    ManualPage(
      "RETURN", group: "reading",
      syntax: "[DISTINCT] expression [AS name] [, …] [ORDER BY …] [SKIP n] [LIMIT n]",
      summary: "Says what a query answers."),
    ManualPage(
      "CALL", group: "reading", syntax: "procedure(arguments) [YIELD column, …] | { subquery }",
      summary: "Runs a procedure, or a query for each row."),
    ManualPage(
      "LOAD CSV", group: "reading",
      syntax: "[WITH HEADERS] FROM 'file:///people.csv' AS row [FIELDTERMINATOR ';']",
      summary: "Makes a row of each line of a file in this folder; of an address in the net, the "
        + "file that has its name is meant."),
  ]

  private static let writing: [ManualPage] = [
    ManualPage(
      "CREATE", group: "writing", syntax: "pattern [, …]", summary: "Makes nodes and relationships."
    ),
    ManualPage(
      "MERGE", group: "writing", syntax: "pattern [ON CREATE SET …] [ON MATCH SET …]",
      summary: "Finds a pattern, or makes all of it.",
      examples: [
        .init("MERGE (:Tag {name: 'new'});", "Added 1 nodes, Set 1 properties, Added 1 labels"),
        .init("MERGE (:Tag {name: 'new'});", "OK"),
      ]),
    ManualPage(
      "SET", group: "writing", syntax: "n.key = value | n += map | n:Label [, …]",
      summary: "Changes properties and labels."),
    ManualPage(
      "REMOVE", group: "writing", syntax: "n.key | n:Label [, …]",
      summary: "Takes properties and labels away."),
    ManualPage(
      "DELETE", group: "writing", syntax: "n [, …]",
      summary: "Deletes nodes and relationships; a node with relationships needs DETACH DELETE."),
    ManualPage(
      "FOREACH", group: "writing", syntax: "(name IN list | clause …)",
      summary: "Changes something for each element of a list."),
    ManualPage(
      "IN TRANSACTIONS", group: "writing",
      syntax: "[OF n ROWS] [ON ERROR CONTINUE | BREAK | FAIL] [REPORT STATUS AS name]",
      summary: "Behind CALL { … }: commits after so many rows.",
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
      summary: "Lets nodes be found by a property."),
    ManualPage(
      "CREATE FULLTEXT INDEX", group: "schema",
      syntax: "name FOR (n:Label|Other) ON EACH [n.key, …]",
      summary: "Lets texts be found by their words, as db.index.fulltext.queryNodes asks.",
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
      summary: "Lets lists of numbers be found by what is near, as db.index.vector.queryNodes asks."
    ),
    ManualPage(
      "CREATE CONSTRAINT", group: "schema",
      syntax:
        "[name] [IF NOT EXISTS] FOR (n:Label) REQUIRE n.key IS UNIQUE | IS NOT NULL | IS NODE KEY",
      summary: "A rule that every node of a label keeps."),
    ManualPage(
      "SHOW INDEXES", group: "schema",
      summary: "Lists indexes; also CONSTRAINTS, PROCEDURES, FUNCTIONS."),
  ]

  private static let session: [ManualPage] = [
    ManualPage(":begin", group: "session", summary: "Opens a transaction."),
    ManualPage(":commit", group: "session", summary: "Keeps what it has changed."),
    ManualPage(":rollback", group: "session", summary: "Takes it back."),
    ManualPage(
      ":param", group: "session", syntax: "name => expression",
      summary: "Sets what `$name` stands for.",
      examples: [
        .init(":param age => 6 * 7", "OK"),
        .init("RETURN $age AS age;", " age\n-----\n  42\n(1 row)"),
      ]),
    ManualPage(
      ":play", group: "session", syntax: "movies",
      summary: "Makes a small graph to try things "
        + "on."),
  ]
}

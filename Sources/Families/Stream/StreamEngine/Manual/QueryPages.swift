import EngineAPI

extension StreamManual {
  /// Statements of the query language.
  static let queries: [ManualPage] = [
    query(
      "CREATE STREAM", "NAME (COLUMN TYPE [KEY], …) WITH (KAFKA_TOPIC='…', VALUE_FORMAT='JSON');",
      "Reads a topic as rows: JSON, DELIMITED, KAFKA or AVRO. With PARTITIONS=N the topic is made.",
      [
        .init(
          "CREATE STREAM orders (id VARCHAR KEY, item VARCHAR, amount INT) "
            + "WITH (KAFKA_TOPIC='orders', VALUE_FORMAT='JSON', PARTITIONS=1);",
          "Stream created"),
        .init("INSERT INTO orders VALUES ('1', 'tea', 3);", ""),
        .init(
          "SELECT item, amount FROM orders;",
          " ITEM | AMOUNT\n------+--------\n tea  |      3\n(1 row)"),
      ]),
    query(
      "CREATE TABLE", "NAME (COLUMN TYPE PRIMARY KEY, …) WITH (KAFKA_TOPIC='…');",
      "Reads a topic as a table: of each key the newest record counts."),
    query(
      "CREATE STREAM AS SELECT",
      "CREATE STREAM NAME AS SELECT … FROM STREAM [JOIN TABLE ON …] [WHERE …] [PARTITION BY …];",
      "Goes on by itself, each record once. Two streams: JOIN … WITHIN 1 HOUR ON …."
    ),
    query(
      "CREATE TABLE AS SELECT",
      "CREATE TABLE NAME AS SELECT …, COUNT(*) FROM STREAM [WINDOW …] GROUP BY … [HAVING …];",
      "Puts the records of a stream together, and keeps the result up to date.",
      [
        .init(
          "CREATE STREAM clicks (user VARCHAR KEY, page VARCHAR) "
            + "WITH (KAFKA_TOPIC='clicks', VALUE_FORMAT='JSON', PARTITIONS=1);",
          "Stream created"),
        .init(
          "CREATE TABLE views AS SELECT page, COUNT(*) AS n FROM clicks GROUP BY page;",
          "Created query with ID CTAS_VIEWS_1"),
        .init("INSERT INTO clicks VALUES ('ann', 'home');", ""),
        .init("INSERT INTO clicks VALUES ('bob', 'home');", ""),
        .init(
          "SELECT * FROM views;", " PAGE | N\n------+---\n home | 2\n(1 row)"),
      ]),
    query(
      "SELECT", "… FROM STREAM | TABLE [WHERE …] [GROUP BY …] [EMIT CHANGES] [LIMIT N];",
      "Reads all that is there, and ends; with EMIT CHANGES each change of a group is a row."),
    query(
      "INSERT INTO", "NAME [(COLUMN, …)] VALUES (VALUE, …); or NAME SELECT … FROM STREAM;",
      "Sends a record, or goes on sending what another stream gets."),
    query("SHOW", "STREAMS | TABLES | QUERIES | TOPICS | FUNCTIONS;", "What there is."),
    query(
      "DESCRIBE", "NAME; or FUNCTION NAME;", "The columns of a stream or a table; what it gives."),
    query("EXPLAIN", "QUERY;", "What a query that goes on by itself does, step by step."),
    query("PRINT", "'TOPIC' FROM BEGINNING [LIMIT N];", "The records of a topic, as they are."),
    query("TERMINATE", "QUERY;", "Ends a query; what it has written stays."),
    query("DROP STREAM", "NAME [DELETE TOPIC];", "Forgets a stream, and the query that makes it."),
    query("DROP TABLE", "NAME [DELETE TOPIC];", "Forgets a table, and the query that makes it."),
  ]

  private static func query(
    _ name: String, _ syntax: String, _ summary: String, _ examples: [ManualPage.Example] = []
  ) -> ManualPage {
    ManualPage(name, group: "queries", syntax: syntax, summary: summary, examples: examples)
  }
}

/// Single records, found by a key or by their time.
extension Workload {
  static let links = Workload(
    name: "links", summary: "a URL shortener: a short text leads to a long one",
    candidates: [
      Candidate(
        family: "kv", write: "SET link:# https://example.org/page/#", read: "GET link:#",
        count: "DBSIZE", isSpread: true,
        remark: "all of it has to fit into memory; `appendfsync always` loses nothing, and waits"),
      Candidate(
        family: "sql", opening: ["CREATE TABLE links (code text PRIMARY KEY, target text)"],
        write: "INSERT INTO links VALUES ('#', 'https://example.org/page/#')",
        read: "SELECT target FROM links WHERE code = '#'", count: "SELECT count(*) FROM links",
        isSpread: false, remark: "clicks and owners can be joined to it later"),
      Candidate(
        family: "doc",
        write: "db.links.insertOne({_id: '#', target: 'https://example.org/page/#'})",
        read: "db.links.findOne({_id: '#'})", count: "db.links.countDocuments()", isSpread: true,
        remark: "a link can have fields that others lack"),
      Candidate(
        family: "cql",
        opening: [keyspace, "CREATE TABLE app.links (code text PRIMARY KEY, target text)"],
        write: "INSERT INTO app.links (code, target) VALUES ('#', 'https://example.org/page/#')",
        read: "SELECT target FROM app.links WHERE code = '#'",
        count: "SELECT count(*) FROM app.links",
        isSpread: true, remark: "a code that is given twice replaces the first without a word"),
    ])

  static let readings = Workload(
    name: "readings", summary: "sensors: much is written, and the latest is read",
    candidates: [
      Candidate(
        family: "cql",
        opening: [
          keyspace,
          "CREATE TABLE app.readings (sensor int, at int, value double, PRIMARY KEY (sensor, at)) "
            + "WITH CLUSTERING ORDER BY (at DESC)",
        ], write: "INSERT INTO app.readings (sensor, at, value) VALUES (1, #, 20.5)",
        read: "SELECT at, value FROM app.readings WHERE sensor = 1 LIMIT 1",
        count: "SELECT count(*) FROM app.readings", isSpread: true,
        remark: "old readings can expire by themselves"),
      Candidate(
        family: "sql",
        opening: [
          "CREATE TABLE readings (sensor int, at int, value float8, PRIMARY KEY (sensor, at))"
        ],
        write: "INSERT INTO readings VALUES (1, #, 20.5)",
        read: "SELECT at, value FROM readings WHERE sensor = 1 ORDER BY at DESC LIMIT 1",
        count: "SELECT count(*) FROM readings", isSpread: false,
        remark: "any question can be asked later"),
      Candidate(
        family: "kv", write: "XADD sensor:1 #-1 value 20.5", read: "XREVRANGE sensor:1 + - COUNT 1",
        count: "XLEN sensor:1", isSpread: true, remark: "old readings have to be trimmed"),
      Candidate(
        family: "stream", opening: ["topic create readings partitions=1"],
        write: "produce readings key=1 20.5", read: "log watermarks readings",
        count: "consume readings from=beginning", isSpread: true,
        remark: "others read along; the latest of one sensor has to be kept elsewhere"),
    ])

  static let events = Workload(
    name: "events", summary: "what happened, kept in order and read again from any place",
    candidates: [
      Candidate(
        family: "stream", opening: ["topic create events partitions=1"],
        write: "produce events key=# happened", read: "consume events partition=0 from=# max=1",
        count: "consume events from=beginning", isSpread: true,
        remark: "each group keeps its own place; copies on other brokers bear a power cut"),
      Candidate(
        family: "kv", write: "XADD events #-1 what happened", read: "XRANGE events #-1 + COUNT 1",
        count: "XLEN events", isSpread: true, remark: "groups too, as long as it fits into memory"),
      Candidate(
        family: "sql",
        opening: ["CREATE TABLE events (number int PRIMARY KEY, what text)"],
        write: "INSERT INTO events VALUES (#, 'happened')",
        read: "SELECT what FROM events WHERE number >= # ORDER BY number LIMIT 1",
        count: "SELECT count(*) FROM events", isSpread: false,
        remark: "in one transaction with what has changed: an outbox"),
    ])
}

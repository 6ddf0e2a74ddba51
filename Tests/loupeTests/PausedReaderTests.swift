import Testing

/// Clients of doc, cypher and search make progress while another client of the same family is
/// paused.
@Suite struct PausedReaderTests {
  /// `start STATEMENT` returns once the statement is paused. `stop` disconnects its client.
  private static let prelude = #"""
    ask() { $LOUPE "$URL" -c "$1" 2>&1 | tail -1; }
    start() { $LOUPE "$URL" -c "$1" >/dev/null 2>&1 & CLIENT=$!; until_clients runs; }
    stop() { kill -9 $CLIENT; wait; }
    control() { $LOUPE control "$1" | tail -1; }

    """#

  static let cases = [
    ServingProgramTests.Case(
      rule: "doc: a paused read admits reads and writes",
      script: #"""
        URL=$MONGODB_URI
        control 'doc db.c.insertOne({})' >/dev/null
        start 'db.c.findOne({$where: "while (true) {}"})'
        ask 'db.u.insertOne({})' >/dev/null
        ask 'db.c.insertOne({})' >/dev/null
        ask 'db.u.countDocuments({})'
        control 'doc db.c.countDocuments({})'
        stop
        control 'doc db.c.countDocuments({})'
        control '\undo' >/dev/null
        control 'doc [db.c.countDocuments({}), db.u.countDocuments({})].join()'
        """#, output: "1\n2\n2\n\"1,1\"\n"),
    ServingProgramTests.Case(
      rule: "cypher: a paused read admits reads, and a paused write only constants",
      script: #"""
        URL=$NEO4J_URI
        control 'cypher UNWIND range(1, 200) AS i CREATE (:N {v: i})' >/dev/null
        MATCH='MATCH (a), (b), (c), (d), (e) WHERE a.v + b.v + c.v + d.v + e.v = 0 RETURN count(*)'
        start "$MATCH"
        ask 'MATCH (n) RETURN count(n)'
        stop
        start "CREATE (:M) WITH 1 AS x $MATCH"
        ask 'MATCH (m:M) RETURN count(m)' >"$OUT" &
        until_clients 'm:M'
        ask 'RETURN 7'
        stop
        cat "$OUT"
        """#, output: "200\n7\n0\n"),
    ServingProgramTests.Case(
      rule: "search: a paused search admits reads, and writes to other indices",
      script: #"""
        URL=$ELASTICSEARCH_URL
        ask "POST /a/_bulk?refresh
        $(yes '{"index": {}}' | head -2000)" >/dev/null
        ask 'PUT /b' >/dev/null
        LOOP='int n; for (int i = 0; i < 50000; i++) { n += i } return true'
        start "GET /a/_search {\"query\": {\"script\": {\"script\": \"$LOOP\"}}}"
        ask 'POST /b/_doc?refresh {}' >/dev/null
        ask 'GET /a,b/_count?filter_path=count'
        $LOUPE control '\clients' | grep -c runs
        stop
        """#, output: "{\"count\": 1001}\n1\n"),
  ]

  @Test(arguments: cases)
  func `other clients of the family make progress`(example: ServingProgramTests.Case) throws {
    var example = example
    example.script = Self.prelude + example.script
    try PausedStatementTests().`other clients make progress during a long statement`(
      example: example)
  }
}

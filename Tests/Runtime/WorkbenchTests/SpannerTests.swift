import EngineAPI
import EngineHost
import Testing
import Topologies
import Workbench

/// The workbench's commands on replicated ranges.
struct SpannerTests {
  private let run = TimelineTests.Prompt()

  @Test func `a dump has the whole of a commit that a participant has not applied`() {
    run(
      "sql", "CREATE TABLE t (id int PRIMARY KEY, n int);", "INSERT INTO t VALUES (1, 0), (9, 0);",
      #"\topology spanner"#, #"\split t at 5"#, #"\lead t at 1 on n1"#, #"\lead t at 9 on n2"#,
      #"\stop n1 when decided"#, "UPDATE t SET n = 7;")
    #expect(run(#"\dump"#).contains("1\t7\n9\t7\n"))
  }

  @Test func `temporary tables keep their rows and their IDs in a new cluster`() {
    run("sql", "CREATE TEMP TABLE a AS SELECT 1 AS n;", #"\topology spanner"#)
    run("CREATE TEMP TABLE b AS SELECT 2 AS n;", #"\save data"#)
    run("sql/B CREATE TABLE c AS SELECT 4 AS n;")
    #expect(run("sql/main SELECT a.n + b.n + c.n AS sum FROM a, b, c;") == "sum\n7")
  }

  @Test func `the catalog pane lists a new table`() throws {
    run("sql", #"\topology spanner"#, "CREATE TABLE t (n int);")
    let engine = try NodeViews.catalogEngine(in: try run.workbench.currentSession().host.engine)
    #expect((engine as? any DataListing)?.dataEntries.map(\.name) == ["t"])
  }

  @Test func `the ranges view resolves names as SQL does`() {
    run("sql", #"\topology spanner"#, "CREATE TABLE t (id int PRIMARY KEY);")
    #expect(run(#"\view ranges public.T"#).contains("1 range"))
  }
}

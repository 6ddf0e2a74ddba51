import EngineAPI
import Foundation
import Testing
import Workbench

/// What the pictures of a ring say, against what the cluster does.
struct RingPictureTests {
  private let run = TimelineTests.Prompt()

  private func start(_ settings: String, table options: String = "") {
    run(
      #"\topology cql cluster \#(settings)"#,
      "CREATE KEYSPACE k WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3};",
      "CREATE TABLE k.t (id int PRIMARY KEY, v int) \(options);", "CONSISTENCY ALL;", "")
  }

  /// The replicas by nodetool, whose addresses end in the nodes' numbers.
  private func endpoints(of key: Int) -> [String] {
    run("nodetool getendpoints k t \(key)").split(separator: "\n").map { "n" + $0.suffix(1) }
  }

  /// The angle of each label around the drawn circle, and of `◆`, clockwise from the top.
  private func angles(in picture: String) throws -> [String: Double] {
    let lines = picture.split(separator: "\n").dropFirst().prefix { $0.hasPrefix("  ") }.map {
      Array($0.prefix(26))
    }
    let dots = lines.indices.flatMap { y in
      lines[y].indices.filter { ("\u{2801}"..."\u{28FF}").contains(lines[y][$0]) }.map {
        (x: $0, y: y)
      }
    }
    let (xs, ys) = (dots.map(\.x), dots.map(\.y))
    let center = (
      x: Double(try #require(xs.min()) + (xs.max() ?? 0)) / 2,
      y: Double((ys.min() ?? 0) + (ys.max() ?? 0)) / 2
    )
    func angle(_ x: Int, _ y: Int) -> Double {
      let angle = atan2((Double(x) - center.x) / 2, center.y - Double(y))
      return angle < 0 ? angle + 2 * .pi : angle
    }
    var (symbols, labels) = ([(x: Int, y: Int)](), [(name: String, x: Int, y: Int)]())
    var found: [String: Double] = [:]
    for (y, line) in lines.enumerated() {
      for (x, character) in line.enumerated() {
        if character == "◆" { found["◆"] = angle(x, y) }
        if character == "●" { symbols.append((x, y)) }
        if character == "n", x + 1 < line.count, line[x + 1].isNumber {
          labels.append(("n\(line[x + 1])", x, y))
        }
      }
    }
    for label in labels {
      let nearest = symbols.min {
        abs($0.x - label.x) + 2 * abs($0.y - label.y) < abs($1.x - label.x) + 2
          * abs($1.y - label.y)
      }
      found[label.name] = nearest.map(angle)
    }
    return found
  }

  @Test func `the nodes stay, and a clockwise walk on the circle meets the replicas`() throws {
    start("nodes=5 tokens=1")
    var positions: Set<[String: Double]> = []
    for key in 1...12 {
      var nodes = try angles(in: run(#"\view ring t \#(key)"#))
      let start = try #require(nodes["◆"])
      nodes["◆"] = nil
      let met = nodes.sorted {
        ($0.value < start ? 1 : 0, $0.value) < ($1.value < start ? 1 : 0, $1.value)
      }
      #expect(met.prefix(3).map(\.key) == endpoints(of: key), "key \(key)")
      positions.insert(nodes)
    }
    #expect(positions.count == 1 && positions.first?.count == 5)
  }

  @Test func `with many tokens, the unrolled walk has the replicas and skips repeated nodes`()
    throws
  {
    start("nodes=4")
    var skipCount = 0
    for key in 1...8 {
      let walk = try #require(run(#"\view ring t \#(key)"#).firstMatch(of: /walk +(◆.*▶)/)).1
      #expect(walk.matches(of: /●(n\d)/).map { String($0.1) } == endpoints(of: key), "\(walk)")
      skipCount += walk.count { $0 == "○" }
    }
    #expect(skipCount > 0)
  }

  @Test func `a new node takes one arc, and no other node moves`() throws {
    start("nodes=4 tokens=1")
    let before = try angles(in: run(#"\view ring"#))
    let picture = run(#"\join"#, #"\advance 10s"#, #"\view ring"#)
    var after = try angles(in: picture)
    let new = try #require(after["n5"])
    after["n5"] = nil
    let next =
      after.filter { $0.value > new }.min { $0.value < $1.value }
      ?? after.min { $0.value < $1.value }
    #expect(
      after == before && picture.contains("n5 took over the thick arc from \(next?.key ?? "")"),
      "\(picture)")
  }

  @Test func `a power failure keeps the records that are drawn as on disk, and no others`() throws {
    start("tokens=1")
    run(
      "UPDATE k.t SET v = 1 WHERE id = 1;", #"\advance 1s"#, "UPDATE k.t SET v = 2 WHERE id = 2;",
      "")
    let picture = run(#"\view write"#)
    #expect(
      picture.ranges(of: "✓ 1 v=1").count == 3 && picture.ranges(of: "· 2 v=2").count == 3,
      "\(picture)")
    for command in ["stop % power", "start %"] {
      for node in ["n1", "n2", "n3"] { run("\\" + command.replacing("%", with: node), "") }
    }
    let rows = run(#"\advance 5s"#, "CONSISTENCY ALL;", "SELECT id FROM k.t;")
    #expect(rows.contains("1") && !rows.contains("2"), "\(rows)")
  }

  @Test func `a power failure also loses the unsynced records of a recycled segment`() {
    start("tokens=1")
    for value in 1...2 { run("UPDATE k.t SET v = \(value) WHERE id = 1;", #"\flush"#) }
    run("UPDATE k.t SET v = 3 WHERE id = 1;", #"\stop n1 power"#, #"\start n1"#)
    let picture = run(#"\view write"#)
    #expect(picture.contains("lost it") && picture.ranges(of: "+1 v=3").count == 2, "\(picture)")
  }

  @Test func `an inserted row can be overwritten, and setting a list deletes no row`() {
    start("tokens=1")
    run("ALTER TABLE k.t ADD l list<int>;", "INSERT INTO k.t (id, v) VALUES (1, 1);", #"\flush"#)
    let updated = run("UPDATE k.t SET v = 2 WHERE id = 1;", #"\view write"#)
    #expect(updated.contains("[1✗]"), "\(updated)")
    let set = run("UPDATE k.t SET l = [3] WHERE id = 2;", #"\view write"#)
    #expect(set.contains("2 ✝ old l") && !set.contains("✝ row"), "\(set)")
  }

  @Test func `an expired cell is not drawn as live`() {
    start("tokens=1")
    let live = run("UPDATE k.t USING TTL 5 SET v = 7 WHERE id = 1;", #"\view write"#)
    let expired = run(#"\advance 6s"#, #"\view write"#)
    #expect(live.contains("+1 v=7") && expired.contains("+1 ✝ expired"), "\(live)\n\(expired)")
  }

  @Test func `a memtable of four rows fills, flushes and compacts within a dozen writes`() {
    start(
      "tokens=1",
      table:
        "WITH loupe_memtable_rows = 4 AND compaction = {'class': 'SizeTieredCompactionStrategy', 'min_threshold': 2}"
    )
    let pictures = [1, 2, 1, 3, 4, 1, 5, 6, 7, 8].enumerated().map { value, key in
      run("UPDATE k.t SET v = \(value) WHERE id = \(key);", #"\view write"#)
    }
    let wanted = [
      3: "3/4", 4: "+#1 [1 2 4 3]", 5: "#1 [1✗ 2 4 3]", 8: "+#2 [5 1 7 6]", 9: "merged #1 #2",
    ]
    for (index, text) in wanted { #expect(pictures[index].contains(text), "\(pictures[index])") }
    #expect(pictures.indices.filter { pictures[$0].contains("was full") } == [4, 8])
    let rows = run(#"\advance 1s"#, #"\crash"#, #"\advance 5s"#, "SELECT sum(v) FROM k.t;")
    #expect(rows.contains("43"), "\(rows)")
    #expect(
      run("ALTER TABLE k.t WITH loupe_memtable_rows = -1;").contains(
        "from 0, for no limit, to 1000"))
  }

  @Test func `the memtable is sorted by token, and has only the newest value of a cell`() {
    run(
      "cql",
      "CREATE KEYSPACE k WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1};",
      "CREATE TABLE k.t (id int PRIMARY KEY, v int);", "")
    for (value, key) in [1, 3, 5, 1].enumerated() {
      run("UPDATE k.t SET v = \(value) WHERE id = \(key);", "")
    }
    let rows = run(#"\view memtable"#).matches(of: /\n (\d) +v=(\d)/).map { "\($0.1) \($0.2)" }
    #expect(rows == ["5 2", "1 3", "3 1"])
    let merged = run(
      #"\flush"#, "DELETE FROM k.t WHERE id = 3;", #"\compact"#, #"\view compaction"#)
    #expect(
      merged.contains(/3 +✝ partition tombstone +✓ written/) && !merged.contains("range"),
      "\(merged)")
  }
}

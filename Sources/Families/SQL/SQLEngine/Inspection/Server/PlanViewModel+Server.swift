import EngineAPI
import SQLSyntax

extension PostgresReader {
  /// The plan of a session's last query: the one that its own EXPLAIN returned, or else the one
  /// that the planner makes now, under the session's settings. The query is not run.
  func planLines(of session: ServerInspection.Session?) throws(EngineError) -> [String] {
    guard let session, let query = session.lastQuery else { return [] }
    guard session.lastPlan.isEmpty else { return session.lastPlan }
    // A second statement in the text would run.
    let text = query.reversed().drop { $0 == UInt8(ascii: ";") || $0 <= 0x20 }.reversed()
    var isQuoted = false
    for byte in text {
      if byte == UInt8(ascii: "'") { isQuoted.toggle() }
      guard byte == UInt8(ascii: ";"),
        !isQuoted || text.contains(where: "\\$\"-/".utf8.contains)
      else { continue }
      throw EngineError(
        "view", .unsupported, "the last query has a semicolon inside, so Loupe does not resend it",
        hint: "Run it with EXPLAIN, and this view shows that plan.")
    }
    let names = Self.names(in: query).map(Self.literal).joined(separator: ", ")
    let temporary = try rows(
      "SELECT relname FROM pg_class WHERE relpersistence = 't' "
        + "AND relname = ANY (ARRAY[\(names)]::name[])"
    )
    guard temporary.isEmpty else {
      throw EngineError(
        "view", .unsupported,
        "'\(temporary[0][0])' may be a temporary table, which a view cannot see",
        hint: "Run the query with EXPLAIN, and this view shows that plan.")
    }
    return try rows("EXPLAIN " + String(decoding: text, as: UTF8.self), under: session.settings)
      .map { $0[0] }
  }
}

/// A plan from a real server's EXPLAIN, in its text format.
extension PlanViewModel {
  @Sendable static func read(_ reader: PostgresReader, _ arguments: [String]) throws(EngineError)
    -> ServerReading
  {
    let session = try reader.inspection.session(named: arguments.first)
    let lines = try reader.planLines(of: session)
    var model = PlanViewModel(session: session?.name ?? "main", lines)
    model.untriedScans = try ServerScans(model.nodes, reader).sentences
    guard let root = model.nodes.first else {
      guard !lines.isEmpty else { return ServerReading(model) }
      throw EngineError("view", .unsupported, "this view needs EXPLAIN's text format, with costs")
    }
    let isMeasured = model.nodes.contains { $0.loops > 0 }
    let scan = model.nodes.first { $0.label.contains("Scan") } ?? root
    let rows = counted(Int(min(root.expectedRows, 1e18)), "row")
    return ServerReading(
      model, gaps: [isMeasured ? nil : "actual rows, until you run EXPLAIN ANALYZE"],
      conclusion: isMeasured
        ? model.measuredConclusion
        : "the planner chooses '\(scan.label)', and estimates \(rows) in the result")
  }

  private var measuredConclusion: String {
    guard let node = nodes.last(where: { $0.factor != nil }) else {
      return "no row estimate is off by a factor of ten, unless the node could stop early"
    }
    return "the planner estimated \(Self.rounded(node.expectedRows)) "
      + "\(node.expectedRows == 1 ? "row" : "rows") for '\(node.label)', but it returned "
      + Self.rounded(node.actualRows ?? 0)
  }

  private init(session: String, _ lines: [String]) {
    (self.session, nodes) = (session, [])
    var indents: [Int] = []
    for line in lines {
      guard
        let match = line.firstMatch(
          of: /^( *)(?:->  )?(.*?)  \(cost=[\d.]+?\.\.([\d.]+) rows=(\d+)/)
      else {
        if let detail = line.firstMatch(of: /^ *(?:\w+ Cond|(?:Join )?Filter|\w+ Key): (.*)/),
          nodes.last?.condition.isEmpty == true
        {
          nodes[nodes.count - 1].condition = String(detail.1)
        }
        continue
      }
      indents = indents.filter { $0 < match.1.count } + [match.1.count]
      let actual = line.firstMatch(of: /\(actual .*?rows=([\d.]+) loops=(\d+)/)
      nodes.append(
        Node(
          depth: indents.count - 1, lastMarks: [], label: String(match.2), condition: "",
          expectedRows: Double(match.4) ?? 0, cost: Double(match.3) ?? 0,
          actualRows: actual.flatMap { Double($0.1) }, loops: actual.flatMap { Int($0.2) } ?? 0,
          nanoseconds: 0))
    }
    let mayStopEarly = nodes.contains { node in
      ["Limit", "Semi", "Anti", "Merge"].contains(where: node.label.contains)
    }
    var marks: [Bool] = []
    for (index, node) in nodes.enumerated() {
      let isLast = nodes[(index + 1)...].first { $0.depth <= node.depth }?.depth != node.depth
      marks = node.depth == 0 ? [] : marks.prefix(node.depth - 1) + [isLast]
      nodes[index].lastMarks = marks
      let factor = node.actualRows.map { max(1, $0) / max(1, node.expectedRows) } ?? 1
      if factor >= Self.factorMax || factor <= 1 / Self.factorMax && !mayStopEarly {
        nodes[index].factor = factor
      }
    }
  }
}

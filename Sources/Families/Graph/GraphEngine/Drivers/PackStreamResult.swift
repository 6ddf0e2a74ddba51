import EngineAPI

/// A query result for a driver: column names, rows and the summary sent after the last row.
///
/// | part | encoding |
/// | --- | --- |
/// | columns | a list of strings |
/// | rows | per row, a 4-byte big-endian size and a list |
/// | summary | a map of at most ten entries: `type`, `stats`, `notifications`, `plan`, `profile` |
struct PackStreamResult {
  /// The query type. The raw value is Neo4j's code for it.
  enum Kind: String {
    case reading = "r"
    case writing = "w"
    case readingAndWriting = "rw"
    case schema = "s"
  }

  var columns: [String] = []
  var rows: [UInt8] = []
  var kind = Kind.reading
  /// Update counters under Neo4j's names, such as `nodes-created`.
  var counts: [(name: String, count: Int)] = []
  var notifications: [GraphValue] = []
  var plan: PlanViewModel?
  var branches: [PlanBranch] = []

  var outcome: Outcome {
    func packed(_ value: GraphValue) -> Reply {
      var writer = PackStreamWriter(nil, .init())
      writer.write(value)
      return .bulk(writer.bytes)
    }
    let columns = GraphValue.list(columns.map { .text($0) })
    return .reply(.array([packed(columns), .bulk(rows), packed(.map(summary))]))
  }

  private var summary: GraphMap {
    var summary = GraphMap(entries: [.init(name: "type", value: .text(kind.rawValue))])
    let changes = counts.filter { $0.count > 0 }
    if !changes.isEmpty {
      let stats = changes.map { GraphMap.Entry(name: $0.name, value: .integer(Int64($0.count))) }
      summary.set(
        "stats",
        .map(GraphMap(entries: stats + [.init(name: "contains-updates", value: .boolean(true))])))
    }
    if !notifications.isEmpty { summary.set("notifications", .list(notifications)) }
    if let plan, let tree = Self.tree(of: plan.lines[...], branches[...]) {
      let isProfiled = plan.lines.contains { $0.work != nil }
      summary.set(isProfiled ? "profile" : "plan", tree)
    }
    return summary
  }

  /// Converts plan lines to a tree of operators whose root is the last step.
  private static func tree(of lines: ArraySlice<PlanLine>, _ branches: ArraySlice<PlanBranch>)
    -> GraphValue?
  {
    var operators: [(line: PlanLine, subplans: [GraphValue])] = []
    var (end, branches) = (lines.endIndex, branches)
    while end > lines.startIndex {
      while let last = branches.last, last.lines.upperBound > end { branches.removeLast() }
      guard let branch = branches.last, branch.lines.upperBound == end else {
        end -= 1
        operators.append((lines[end], []))
        continue
      }
      branches.removeLast()
      let subplans = branch.subplans.compactMap { tree(of: lines[$0], branches) }
      operators.append((lines[branch.operatorLine], subplans))
      end = branch.lines.lowerBound
    }
    return operators.reversed().reduce(nil) { (input: GraphValue?, next) in
      step(next.line, (input.map { [$0] } ?? []) + next.subplans)
    }
  }

  private static func step(_ line: PlanLine, _ children: [GraphValue]) -> GraphValue {
    var arguments = GraphMap(entries: [
      .init(name: "Details", value: .text(line.details)),
      .init(name: "EstimatedRows", value: .float(line.estimatedRows)),
    ])
    var step = GraphMap(entries: [.init(name: "operatorType", value: .text(line.operation))])
    if let work = line.work {
      for (name, count) in [("rows", work.rowCount), ("dbHits", work.hitCount)] {
        step.set(name, .integer(Int64(count)))
        arguments.set(name == "rows" ? "Rows" : "DbHits", .integer(Int64(count)))
      }
    }
    step.set("args", .map(arguments))
    step.set("identifiers", .list([]))
    step.set("children", .list(children))
    return .map(step)
  }
}

extension GraphTransaction.Counts {
  /// The counters under the names that Neo4j's drivers expect.
  var named: [(name: String, count: Int)] {
    [
      ("nodes-created", nodesCreated), ("nodes-deleted", nodesDeleted),
      ("relationships-created", relationshipsCreated),
      ("relationships-deleted", relationshipsDeleted), ("properties-set", propertiesSet),
      ("labels-added", labelsAdded), ("labels-removed", labelsRemoved),
    ]
  }
}

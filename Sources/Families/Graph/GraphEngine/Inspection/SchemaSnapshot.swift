import EngineAPI

/// Which kinds of node there are, and by which types of relationship they are linked.
struct SchemaSnapshot: Snapshot {
  static let lineCountMax = 12

  struct Kind: Equatable {
    var labels: String
    var count: Int
    /// Properties that some of them have, and `?` behind those that not all have.
    var properties: String
  }

  struct Link: Equatable {
    var words: String
    var count: Int
  }

  var kinds: [Kind]
  var links: [Link]

  init(_ store: GraphStore) {
    let shape = GraphShape(store)
    func name(_ labels: [String]) -> String {
      labels.isEmpty ? "()" : labels.map { ":" + $0 }.joined()
    }
    kinds = shape.counts.map { labels, count in
      let own = shape.propertyRows.filter { row in
        if case .list(let names) = row[1] { names.map(ValueText.plain) == labels } else { false }
      }
      let properties = own.map { row -> String in
        if case .boolean(true) = row[4] {
          ValueText.plain(row[2])
        } else {
          ValueText.plain(row[2]) + "?"
        }
      }
      return Kind(labels: name(labels), count: count, properties: properties.joined(separator: " "))
    }
    links = shape.links.map {
      Link(words: "\(name($0.from)) ─\($0.type)─▶ \(name($0.to))", count: $0.count)
    }
  }

  var claim: Claim? {
    guard let varied = kinds.first(where: { $0.properties.contains("?") }) else { return nil }
    return Claim(
      "nodes \(varied.labels) differ in what they have: nothing in the graph forbids it",
      .rule(source: "Neo4j, Cypher Manual, Constraints"))
  }

  func figure() -> Figure {
    func rows(_ rows: [FigureTable.Row], _ headings: [FigureTable.Heading]) -> Figure {
      .table(
        FigureTable(
          headings, rows: Array(rows.prefix(Self.lineCountMax / 2)),
          omittedCount: max(0, rows.count - Self.lineCountMax / 2)))
    }
    return .panel(
      Figure.Panel(
        title: "schema", subject: "cypher",
        body: .stack([
          rows(
            kinds.map { .init([$0.labels, "\($0.count)", $0.properties]) },
            [.init("nodes"), .init("count", alignsRight: true), .init("properties")]),
          rows(
            links.map { .init([$0.words, "\($0.count)"]) },
            [.init("relationships"), .init("count", alignsRight: true)]),
        ]), claim: claim))
  }
}

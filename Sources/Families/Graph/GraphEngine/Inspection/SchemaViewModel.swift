import EngineAPI

/// The combinations of labels that nodes have, and the relationship types that connect them.
///
/// The counts of nodes and of each relationship type are the store's own. In a large graph,
/// properties and endpoints come from a sample, as in APOC's `apoc.meta.schema`.
struct SchemaViewModel: ViewModel {
  /// The maximum number of rows in each table.
  static let rowCountMax = 12
  /// The sample size, for nodes and for relationships.
  static let sampleCount = 2000

  struct Kind: Equatable {
    var labels: String
    var count: Int
    /// The nodes' property keys, with `?` after those that some of the nodes lack.
    var properties: String
  }

  struct Link: Equatable {
    var words: String
    var count: Int
    /// Whether the count is estimated, by dividing the type's total among endpoints as in the
    /// sample.
    var isEstimate = false
  }

  var kinds: [Kind]
  var links: [Link]
  var isSampled: Bool

  /// - Parameter readsAll: whether to read the whole graph, however large it is.
  init(_ store: GraphStore, readsAll: Bool) {
    let countMax = readsAll ? .max : Self.sampleCount
    isSampled = max(store.nodeCount, store.relationshipCount) > countMax
    kinds = Self.kinds(in: store, countMax: countMax)
    links = Self.links(in: store, countMax: countMax)
  }

  /// Visits all nodes or relationships, or one ID from each of `countMax` equal ranges.
  private static func sample(
    _ store: GraphStore, ofNodes: Bool, countMax: Int, _ visit: (Int) -> Void
  ) {
    guard (ofNodes ? store.nodeCount : store.relationshipCount) > countMax else {
      return LiveIDs(store, ofNodes: ofNodes).forEach(visit)
    }
    let count = ofNodes ? store.nextNode : store.nextRelationship
    for index in 0..<countMax {
      let (start, end) = (index * count / countMax, (index + 1) * count / countMax)
      // Hash the offset, because a fixed one would miss alternating data.
      visit(start + Int(StableHash.hash(UInt64(index), seed: 0) % UInt64(end - start)))
    }
  }

  private static func name(ofLabelSet set: UInt32, in store: GraphStore) -> String {
    let labels = store.labelNames(of: set)
    return labels.isEmpty ? "()" : labels.map { ":" + $0 }.joined()
  }

  private static func kinds(in store: GraphStore, countMax: Int) -> [Kind] {
    var seen = store.labelSets.map { _ in (count: 0, keys: [UInt32: Int]()) }
    func add(_ node: Int) {
      guard store.labelSetOfNode[node] != GraphStore.deletedMark else { return }
      let set = Int(store.labelSetOfNode[node])
      seen[set].count += 1
      for item in store.nodeProperties[node].items { seen[set].keys[item.key, default: 0] += 1 }
    }
    sample(store, ofNodes: true, countMax: countMax, add)
    let sets = seen.indices.filter { store.countOfLabelSet[$0] > 0 }
    // The sample can miss rare labels, so read those from their label scans.
    for set in sets where seen[set].count == 0 {
      let scans = store.labelSets[set].map { store.scans[Int($0)] }
      for node in scans.min(by: { $0.count < $1.count })?.suffix(16) ?? []
      where store.labelSetOfNode[Int(node)] == set { add(Int(node)) }
    }
    return sets.map { set in
      let keys = seen[set].keys.map { store.keys[$0] + ($1 < seen[set].count ? "?" : "") }
      return Kind(
        labels: name(ofLabelSet: UInt32(set), in: store), count: store.countOfLabelSet[set],
        properties: keys.sorted().joined(separator: " "))
    }.sorted { $0.labels < $1.labels }
  }

  private static func links(in store: GraphStore, countMax: Int) -> [Link] {
    struct Ends: Hashable { var start, end: UInt32 }
    var seen = store.countOfType.map { _ in [Ends: Int]() }
    sample(store, ofNodes: false, countMax: countMax) { number in
      let relationship = store.relationships[number]
      guard !relationship.isDeleted else { return }
      let ends = Ends(
        start: store.labelSetOfNode[Int(relationship.start)],
        end: store.labelSetOfNode[Int(relationship.end)])
      seen[Int(relationship.type)][ends, default: 0] += 1
    }
    let types = seen.indices.filter { store.countOfType[$0] > 0 }
      .sorted { store.types[UInt32($0)] < store.types[UInt32($1)] }
    return types.flatMap { type -> [Link] in
      let (arrow, total) = ("─\(store.types[UInt32(type)])─▶", store.countOfType[type])
      let seenCount = seen[type].values.reduce(0, +)
      guard seenCount > 0 else { return [Link(words: "? \(arrow) ?", count: total)] }
      return seen[type].map { ends, count in
        let names = [ends.start, ends.end].map { name(ofLabelSet: $0, in: store) }
        return Link(
          words: "\(names[0]) \(arrow) \(names[1])", count: count * total / seenCount,
          isEstimate: seenCount < total && seen[type].count > 1)
      }.sorted { $0.words < $1.words }
    }
  }

  var claim: Claim? {
    guard let varied = kinds.first(where: { $0.properties.contains("?") }) else { return nil }
    return Claim(
      "some \(varied.labels) nodes lack the properties marked with '?'; only a constraint "
        + "makes a property mandatory", .rule(source: "Neo4j, Cypher Manual, Constraints"))
  }

  func figure() -> Figure {
    func table(_ headings: [FigureTable.Heading], _ rows: [FigureTable.Row]) -> [Figure] {
      let table = FigureTable(
        headings, rows: Array(rows.prefix(Self.rowCountMax)),
        omittedCount: max(0, rows.count - Self.rowCountMax))
      return rows.isEmpty ? [] : [.table(table)]
    }
    let nodes = table(
      [
        .init("nodes"), .init("count", alignsRight: true),
        .init("properties", meaning: "the property keys; ? marks one that some nodes lack"),
      ],
      kinds.map {
        .init(styled: ["\($0.labels, .accent)", "\($0.count)", FigureText($0.properties)])
      })
    let relationships = table(
      [.init("relationships"), .init("count", alignsRight: true)],
      links.map { .init([$0.words, ($0.isEstimate ? "~" : "") + "\($0.count)"]) })
    let hint: FigureText =
      "\("properties and endpoints; \\view cypher.schema all reads everything", .dim)"
    let body = nodes + relationships + (isSampled ? [.notes([FigureNote("sampled", hint)])] : [])
    return .panel(
      Figure.Panel(
        title: "schema", subject: "cypher",
        facts: [counted(kinds.reduce(0) { $0 + $1.count }, "node")],
        body: kinds.isEmpty ? .text("There are no labels or relationships yet.") : .stack(body),
        claim: claim, keys: [.init("i", "indexes", "SHOW INDEXES;")]))
  }
}

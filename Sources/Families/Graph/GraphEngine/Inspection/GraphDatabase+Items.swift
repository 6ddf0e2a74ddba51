import EngineAPI

/// The lists of `cypher.graph`: all nodes, and the relationships of each. Like the other views,
/// they include uncommitted changes.
extension GraphDatabase: BrowsableEngine {
  func itemList(of topic: String, arguments: [String]) throws(EngineError) -> ItemList? {
    if topic == "cypher.wal" { return try logItemList() }
    guard topic == "cypher.graph", arguments.isEmpty else { return nil }
    let center = try node(nil)
    // After the last node is deleted, the list remains for the rows that are marked as removed.
    var removed: [String]? { itemRecorder?.keys(in: GraphItem.nodeCollection, marked: [.removed]) }
    guard center != nil || removed?.isEmpty == false else { return nil }
    let facts = [
      counted(store.nodeCount, "node"), counted(store.relationshipCount, "relationship"),
    ]
    return ItemList(
      panel(around: center, subject: "cypher", facts: facts, body: []),
      collection: GraphItem.nodeCollection,
      headings: [
        .init("id", alignsRight: true, meaning: "the node's ID"), .init("node"),
        .init(
          "degree", alignsRight: true, isOptional: true,
          meaning: "the number of relationships of the node, in both directions"),
      ], count: store.nodeCount,
      scan: { [self] start, isBackward, visit in
        var next = start.flatMap { Int($0) } ?? (isBackward ? .max : 0)
        while let number = store.nodeSpace.nearestInUsedPage(from: next, isBackward: isBackward) {
          if let row = row(of: .node(NodeID(number: UInt32(number)))), !visit(row) { return }
          next = number + (isBackward ? -1 : 1)
        }
      }, open: { [self] key in UInt32(key).flatMap { relationshipList(of: NodeID(number: $0)) } })
  }

  private func relationshipList(of node: NodeID) -> ItemList? {
    guard let state = store.state(of: .node(node)) else { return nil }
    return ItemList(
      panel(
        around: node, subject: "cypher:node \(node.number)",
        facts: [counted(state.degree, "relationship")],
        body: [.text("(\(store.text(of: state, lengthMax: 500)))")]),
      collection: GraphItem.collection(ofRelationshipsOf: node),
      headings: [
        .init("id", alignsRight: true, isOptional: true, meaning: "the relationship's ID"),
        .init("relationship"), .init("neighbor", meaning: "the node at the other end"),
      ], count: state.degree,
      scan: { [self] start, isBackward, visit in
        var next = start.flatMap { Int($0) } ?? (isBackward ? .max : 0)
        while let id = nearestRelationship(of: node, from: next, isBackward: isBackward),
          let row = row(of: .relationship(id, of: node)), visit(row)
        {
          next = Int(id.number) + (isBackward ? -1 : 1)
        }
      },
      open: { [self] key in
        guard let id = UInt32(key).map({ RelationshipID(number: $0) }), store.contains(id) else {
          return nil
        }
        let (start, end) = store.ends(of: id)
        guard start == node || end == node else { return nil }
        return relationshipList(of: start == node ? end : start)
      })
  }

  /// Searches both adjacency lists of a node, which are sorted by relationship ID.
  private func nearestRelationship(of node: NodeID, from number: Int, isBackward: Bool)
    -> RelationshipID?
  {
    let found = [store.outgoing, store.incoming].compactMap { column -> UInt32? in
      let links = column[Int(node.number)].links
      let index =
        isBackward
        ? links.partitionPoint { $0.relationship <= number } - 1
        : links.partitionPoint { $0.relationship < number }
      return links.indices.contains(index) ? links[index].relationship : nil
    }
    return (isBackward ? found.max() : found.min()).map { RelationshipID(number: $0) }
  }

  private func row(of item: GraphItem) -> ItemList.Row? {
    guard let state = store.state(of: item) else { return nil }
    let whole = WholeValue(column: 1) { [store] in store.fields(of: state) }
    return ItemList.Row(item.id.key, store.row(of: item, state), whole: whole)
  }

  /// A panel with the conclusion and the keys of a node's neighborhood.
  private func panel(around node: NodeID?, subject: String, facts: [String], body: [Figure])
    -> Figure.Panel
  {
    let view = node.map {
      NeighborhoodViewModel(around: $0, .init(), in: store, isCommitted: writer == nil)
    }
    let draw = Figure.Key("n", "neighborhood", "\\view cypher.graph \(Figure.Key.selection)")
    return Figure.Panel(
      title: "graph", subject: subject,
      facts: facts + (writer == nil ? [] : ["uncommitted changes"]),
      body: .stack(body), claim: view?.claim, keys: view.map { [draw] + $0.keys } ?? [])
  }
}

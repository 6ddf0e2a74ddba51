import EngineAPI

/// An item of the `cypher.graph` lists.
enum GraphItem {
  case node(NodeID)
  /// A relationship, in the list of one of its two nodes.
  case relationship(RelationshipID, of: NodeID)

  static let nodeCollection = "nodes"

  static func collection(ofRelationshipsOf node: NodeID) -> String {
    "relationships:\(node.number)"
  }

  var id: ItemID {
    switch self {
    case .node(let node): ItemID(Self.nodeCollection, "\(node.number)")
    case .relationship(let id, let node):
      ItemID(Self.collection(ofRelationshipsOf: node), "\(id.number)")
    }
  }
}

/// Reports nodes and relationships to an ``ItemRecorder``.
extension GraphStore {
  /// The items that show a relationship. They include its nodes, whose rows show their degree.
  @inline(never)
  func items(of id: RelationshipID, ends: (start: NodeID, end: NodeID)) -> [GraphItem] {
    let nodes = ends.start == ends.end ? [ends.start] : [ends.start, ends.end]
    return nodes.map { .relationship(id, of: $0) } + nodes.map { .node($0) }
  }

  /// Runs a write without the recorder, and reports its effect on some items.
  @inline(never)
  func reportWrite(of items: [GraphItem], to recorder: ItemRecorder, _ write: () -> Void) {
    itemRecorder = nil
    defer { itemRecorder = recorder }
    // A full recorder must still learn that a marked item has been rolled back.
    let recorded = recorder.acceptsWrites ? items : items.filter { recorder.mark(of: $0.id) != nil }
    if recorded.count < items.count { recorder.noteUnrecordedWrites() }
    let before = recorded.map(state)
    write()
    for (item, old) in zip(recorded, before) {
      recorder.noteWrite(
        item.id, before: old?.fingerprint, after: state(of: item)?.fingerprint,
        removedCells: old.map { row(of: item, $0).cells } ?? [])
      if let old { recorder.noteOldFields(of: item.id, fields(of: old)) }
    }
  }

  /// The labels and the whole properties.
  func fields(of state: GraphItemState) -> [ItemField] {
    let labels: [ItemField] = state.names.map { ItemField("", ":" + $0) }
    return labels
      + state.properties.map { ItemField(keys.names[Int($0.key)], ValueText.text(of: $0.value)) }
  }

  /// Reports the nodes and relationships in a value that a MATCH has bound.
  func reportRead(of value: GraphValue, to recorder: ItemRecorder) {
    guard recorder.acceptsReads else { return }
    switch value {
    case .node(let id) where contains(id): recorder.noteRead(GraphItem.node(id).id)
    case .relationship(let id) where contains(id):
      for item in items(of: id, ends: ends(of: id)) { recorder.noteRead(item.id) }
    case .list(let values): for value in values { reportRead(of: value, to: recorder) }
    case .path(let path):
      for id in path.relationships { reportRead(of: .relationship(id), to: recorder) }
    default: break
    }
  }
}

extension QueryCompiler {
  var reportsReads: Bool { store.itemRecorder != nil && !isInExpression }

  /// A stage that reports what a MATCH has bound, and passes on rows and batches unchanged.
  static func reportingReads(of slots: [Int]) -> Stage {
    func recorder(of frame: Frame) -> ItemRecorder? {
      frame.context.session?.database.itemRecorder.flatMap { $0.acceptsReads ? $0 : nil }
    }
    return { next in
      var flow = next
      flow.push = { (frame) throws(EngineError) in
        if let recorder = recorder(of: frame) {
          for slot in slots { frame.store.reportRead(of: frame.slots[slot], to: recorder) }
        }
        return try next.push(frame)
      }
      guard let takeBatch = next.takeBatch else { return flow }
      flow.takeBatch = { (batch, frame) throws(EngineError) in
        guard let recorder = recorder(of: frame) else { return try takeBatch(batch, frame) }
        for row in 0..<batch.count {
          for (index, column) in batch.columns.enumerated() {
            let number = batch[index][row]
            let value: GraphValue =
              column.isNode
              ? .node(NodeID(number: number)) : .relationship(RelationshipID(number: number))
            frame.store.reportRead(of: value, to: recorder)
          }
        }
        return try takeBatch(batch, frame)
      }
      return flow
    }
  }
}

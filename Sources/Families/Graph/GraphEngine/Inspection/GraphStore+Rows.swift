import EngineAPI

/// The content of a node or a relationship.
struct GraphItemState {
  /// The labels of a node, or the type of a relationship.
  var names: [String]
  var properties: [Property]
  var degree = 0

  var fingerprint: UInt64 {
    var bytes: [UInt8] = []
    bytes.append(list: names) { $0.append(text: $1) }
    for property in properties {
      bytes.append(number: property.key)
      property.value.appendStored(to: &bytes)
    }
    return StableHash.hash(bytes, seed: UInt64(degree))
  }
}

/// The rows of the `cypher.graph` lists.
extension GraphStore {
  private static let cellLengthMax = 200

  /// - Returns: nil if the item does not exist.
  func state(of item: GraphItem) -> GraphItemState? {
    switch item {
    case .node(let id):
      guard contains(id) else { return nil }
      // Unlike `degree(of:)`, this leaves a bulk deletion's postponed work undone.
      let index = Int(id.number)
      let degree = outgoing.degree(of: index) + incoming.degree(of: index)
      return GraphItemState(
        names: labelNames(of: id), properties: properties(of: id),
        degree: degree - (loopCounts[id.number] ?? 0))
    case .relationship(let id, _):
      return contains(id)
        ? GraphItemState(names: [type(of: id)], properties: properties(of: id)) : nil
    }
  }

  func row(of item: GraphItem, _ state: GraphItemState) -> FigureTable.Row {
    switch item {
    case .node(let id):
      let isDense = state.degree >= NeighborhoodViewModel.denseDegree
      return FigureTable.Row(
        styled: [
          "\(id.number, .dim)", "(\(text(of: state)))",
          "\(state.degree, isDense ? .warning : .plain)",
        ], item: "\(id.number)")
    case .relationship(let id, let node):
      let (start, end) = ends(of: id)
      let neighbor = start == node ? end : start
      let link = FigureText("[\(text(of: state))]", .participant(state.names.joined()))
      let far = self.state(of: .node(neighbor)).map { text(of: $0) } ?? ""
      return FigureTable.Row(
        styled: ["\(id.number, .dim)", start == node ? "-\(link)->" : "<-\(link)-", "(\(far))"],
        item: "\(neighbor.number)")
    }
  }

  /// Labels and properties as the prompt prints them: `:Person {name: 'Ann'}`.
  func text(of state: GraphItemState, lengthMax: Int = cellLengthMax) -> String {
    var text = state.names.map { ":" + ValueText.name($0) }.joined()
    // Each element and property takes at least three characters.
    let shown = state.properties.prefix(lengthMax / 3).map {
      Property(key: $0.key, value: Self.clipped($0.value, lengthMax: lengthMax))
    }
    if !shown.isEmpty {
      text += (text.isEmpty ? "" : " ") + ValueText.text(of: .map(map(of: shown)))
    }
    return text.count > lengthMax ? text.prefix(lengthMax - 1) + "…" : text
  }

  /// The start of a value, which is long enough to fill `lengthMax` characters.
  private static func clipped(_ value: GraphValue, lengthMax: Int) -> GraphValue {
    switch value {
    case .text(let bytes): .text(Array(bytes.prefix(4 * lengthMax)))
    case .bytes(let bytes): .bytes(Array(bytes.prefix(lengthMax / 3)))
    case .list(let values):
      .list(values.prefix(lengthMax / 3).map { clipped($0, lengthMax: lengthMax) })
    default: value
    }
  }
}

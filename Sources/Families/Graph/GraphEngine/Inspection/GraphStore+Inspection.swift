import EngineAPI

/// Store accessors for the inspection views.
extension GraphStore {
  /// The number of relationships of a node; a self-loop counts once.
  func degree(of node: UInt32) -> Int {
    Int(outgoing[Int(node)].count) + Int(incoming[Int(node)].count) - (loopCounts[node] ?? 0)
  }

  /// - Complexity: O(degree).
  func degree(of node: UInt32, type: UInt32) -> Int {
    outgoing[Int(node)].links.count { $0.type == type }
      + incoming[Int(node)].links.count { $0.type == type && $0.neighbor != node }
  }

  /// The first relationships of a node, outgoing ones first; a self-loop is listed once.
  func firstLinks(
    of node: UInt32, countMax: Int, where isWanted: (AdjacencyList.Link) -> Bool = { _ in true }
  ) -> [(link: AdjacencyList.Link, isOutgoing: Bool)] {
    var found: [(link: AdjacencyList.Link, isOutgoing: Bool)] = []
    for (list, isOutgoing) in [(outgoing[Int(node)], true), (incoming[Int(node)], false)] {
      for link in list.links {
        guard found.count < countMax else { return found }
        if isOutgoing || link.neighbor != node, isWanted(link) { found.append((link, isOutgoing)) }
      }
    }
    return found
  }

  /// A node's name, or else its ID, and its labels: `(Ann:Person)`.
  func summary(of node: UInt32) -> String {
    let properties = nodeProperties[Int(node)]
    let named = ["name", "title", "id"].compactMap { keys.number(of: $0).flatMap(properties.find) }
    let value = named.first?.pointee ?? properties.items.first
    let name = value.flatMap { Self.shortText(of: $0, lengthMax: 100) } ?? "\(node)"
    return "(\(name)\(labelNames(of: NodeID(number: node)).map { ":" + $0 }.joined()))"
  }

  /// The first property as text, such as `since 2019`; nil if there is none or it is a list.
  func firstProperty(ofRelationship number: UInt32) -> String? {
    guard let first = relationshipProperties[Int(number)].items.first else { return nil }
    return Self.shortText(of: first, lengthMax: 40).map { "\(keys[first.key]) \($0)" }
  }

  private static func shortText(of stored: StoredValue, lengthMax: Int) -> String? {
    switch stored.value {
    case .text(let bytes): Excerpt.line(of: bytes[...], lengthMax: lengthMax)
    case .list, .bytes: nil
    case let value: ValueText.plain(value)
    }
  }

  /// The first node that has a text as the value of any property.
  /// - Complexity: O(nodes) if there is none.
  func firstNode(withText text: [UInt8]) -> NodeID? {
    let short = StoredValue(plain: .text(text))
    let number = nodeNumbers.first { number in
      nodeProperties[number].items.contains { item in
        if let short { return item.kind == .shortText && item.isSame(as: short) }
        guard item.kind == .boxed, case .text(let value) = item.value else { return false }
        return value == text
      }
    }
    return number.map { NodeID(number: UInt32($0)) }
  }

  /// The nodes with the lowest IDs.
  func firstNodes(countMax: Int) -> [NodeID] {
    nodeNumbers.prefix(countMax).map { NodeID(number: UInt32($0)) }
  }
}

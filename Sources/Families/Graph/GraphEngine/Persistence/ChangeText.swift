import EngineAPI

/// Formats a one-line summary of a commit's changes.
enum ChangeText {
  static let sizeMax = 60

  static func summary(of changes: [GraphChange]) -> String {
    let texts = changes.prefix(4).map(summary(of:))
    var text = texts.joined(separator: ", ")
    if changes.count > 4 { text += ", and \(changes.count - 4) more" }
    return Excerpt.line(of: Array(text.utf8)[...], lengthMax: sizeMax)
  }

  private static func summary(of change: GraphChange) -> String {
    switch change {
    case .node(let id, let labels, let properties):
      let names = labels.map { ":" + ValueText.name($0) }.joined()
      return "(\(id.number)\(names)\(text(of: properties)))"
    case .nodeDeleted(let id): return "(\(id.number)) gone"
    case .relationship(let id, let type, let start, let end, let properties):
      let link = "\(id.number):\(ValueText.name(type))\(text(of: properties))"
      return "(\(start.number))-[\(link)]->(\(end.number))"
    case .relationshipDeleted(let id): return "[\(id.number)] gone"
    case .index(let index): return "index \(index.name)"
    case .constraint(let constraint): return "constraint \(constraint.name)"
    case .indexDropped(let name): return "index \(name) gone"
    case .constraintDropped(let name): return "constraint \(name) gone"
    case .numbers: return "numbers"
    case .transactionID(let id): return "transaction \(id)"
    }
  }

  private static func text(of properties: [GraphMap.Entry]) -> String {
    properties.isEmpty ? "" : " " + ValueText.text(of: .map(GraphMap(entries: properties)))
  }
}

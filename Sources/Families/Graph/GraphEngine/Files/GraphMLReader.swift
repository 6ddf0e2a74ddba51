import Core

/// Reads GraphML as NetworkX, yEd, Gephi and APOC write it, piece by piece.
///
///     <key id="d0" for="node" attr.name="name" attr.type="string"/>
///     <node id="n0" labels=":Person"><data key="d0">Ann</data></node>
///     <edge source="n0" target="n1" label="KNOWS"/>
///
/// **Source:** The GraphML file format, Primer; APOC's documentation, "Export to GraphML".
struct GraphMLReader {
  struct Element {
    var id: String
    /// Of an edge.
    var source = ""
    var target = ""
    /// Labels of a node, the type of an edge.
    var labels: [String] = []
    var properties = GraphMap()
  }

  private enum Owner: String { case node, edge }

  private struct Key {
    var id: String
    /// `node`, `edge` or `all`.
    var owner: String
    var name: String
    var type: String
    var usual: String?

    func belongs(to owner: Owner) -> Bool { self.owner == "all" || self.owner == owner.rawValue }
  }

  private var keys: [Key] = []
  private(set) var nodes: [Element] = []
  private(set) var edges: [Element] = []

  init(_ text: [UInt8]) throws(EngineError) {
    var reader = XMLReader(text, "GraphML")
    var (owner, element): (Owner, Element?) = (.node, nil)
    var hasGraph = false
    while let tag = try reader.nextTag() {
      switch tag.name {
      case "graph": hasGraph = true
      case "key" where !tag.isEnd: try addKey(tag, &reader)
      case "node" where !tag.isEnd:
        owner = .node
        element = Element(id: tag["id"] ?? "", labels: Self.labels(tag["labels"] ?? ""))
      case "edge" where !tag.isEnd:
        guard let source = tag["source"], let target = tag["target"] else {
          throw reader.wrong("an edge without ends")
        }
        owner = .edge
        element = Element(
          id: tag["id"] ?? "", source: source, target: target,
          labels: Self.labels(tag["label"] ?? ""))
      case "data" where !tag.isEnd && !tag.isEmpty:
        let value = try reader.text()
        if let id = tag["key"] { set(id, value, of: &element, owner) }
      default: break
      }
      if let done = element, tag.name == owner.rawValue, tag.isEnd || tag.isEmpty {
        add(done, owner)
        element = nil
      }
    }
    guard hasGraph else { throw reader.wrong("there is no <graph>") }
  }

  private mutating func addKey(_ tag: XMLReader.Tag, _ reader: inout XMLReader) throws(EngineError)
  {
    let id = tag["id"] ?? ""
    var key = Key(
      id: id, owner: tag["for"] ?? "all", name: tag["attr.name"] ?? id,
      type: tag["attr.type"] ?? "string")
    if !tag.isEmpty, let inner = try reader.nextTag(), inner.name == "default", !inner.isEnd {
      key.usual = try reader.text()
    }
    keys.append(key)
  }

  private static func labels(_ text: String) -> [String] {
    text.split(separator: ":").map(String.init)
  }

  private func set(_ id: String, _ text: String, of element: inout Element?, _ owner: Owner) {
    // APOC says labels and types twice: as an attribute, and as data with this key.
    if id == (owner == .node ? "labels" : "label") {
      element?.labels = Self.labels(text)
      return
    }
    let key = keys.first { $0.id == id && $0.belongs(to: owner) }
    element?.properties.set(key?.name ?? id, Self.value(of: text, key?.type ?? "string"))
  }

  private static func value(of text: String, _ type: String) -> GraphValue {
    switch type {
    case "boolean": .boolean(text == "true" || text == "1")
    case "int", "long": Int64(text).map { .integer($0) } ?? .text(text)
    case "float", "double": Double(text).map { .float($0) } ?? .text(text)
    default: .text(text)
    }
  }

  private mutating func add(_ element: Element, _ owner: Owner) {
    var element = element
    for key in keys where key.belongs(to: owner) && element.properties[key.name] == nil {
      if let usual = key.usual { element.properties.set(key.name, Self.value(of: usual, key.type)) }
    }
    if owner == .node { nodes.append(element) } else { edges.append(element) }
  }
}

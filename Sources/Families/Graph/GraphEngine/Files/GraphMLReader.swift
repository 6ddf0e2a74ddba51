import DataFormats
import EngineAPI

/// A streaming reader for GraphML as written by NetworkX, yEd, Gephi and APOC.
///
///     <key id="d0" for="node" attr.name="name" attr.type="string"/>
///     <node id="n0" labels=":Person"><data key="d0">Ann</data></node>
///     <edge source="n0" target="n1" label="KNOWS"/>
///
/// **Source:** The GraphML file format, Primer; APOC's documentation, "Export to GraphML".
struct GraphMLReader {
  struct Element {
    var id: String
    /// An edge's source node ID; empty for a node.
    var source = ""
    var target = ""
    /// A node's labels, or an edge's type.
    var labels: [String] = []
    var properties = GraphMap()
  }

  private enum Owner: String { case node, edge }

  private struct Key {
    var id: String
    /// The key's `for` attribute: `node`, `edge` or `all`.
    var owner: String
    var name: String
    var type: String
    var defaultValue: String?

    func belongs(to owner: Owner) -> Bool { self.owner == "all" || self.owner == owner.rawValue }
  }

  private var keys: [Key] = []
  private(set) var nodes: [Element] = []
  private(set) var edges: [Element] = []

  init(_ text: [UInt8]) throws(EngineError) {
    let reader = XMLReader(text, format: "GraphML")
    var (owner, element): (Owner, Element?) = (.node, nil)
    var hasGraph = false
    while let event = try reader.next() {
      if event == .close, let done = element, reader.name == owner.rawValue {
        add(done, owner)
        element = nil
      }
      guard event == .open else { continue }
      let tag = Dictionary(reader.attributes) { first, _ in first }
      let id = tag["id"] ?? ""
      switch reader.name {
      case "graph": hasGraph = true
      case "key":
        keys.append(
          Key(
            id: id, owner: tag["for"] ?? "all", name: tag["attr.name"] ?? id,
            type: tag["attr.type"] ?? "string"))
      case "default" where !keys.isEmpty && element == nil:
        keys[keys.count - 1].defaultValue = try Self.content(reader)
      case "node":
        owner = .node
        element = Element(id: id, labels: Self.labels(tag["labels"] ?? ""))
      case "edge":
        guard let source = tag["source"], let target = tag["target"] else {
          throw reader.error("an edge has no source or target")
        }
        owner = .edge
        element = Element(
          id: id, source: source, target: target, labels: Self.labels(tag["label"] ?? ""))
      case "data":
        let value = try Self.content(reader)
        if let id = tag["key"], !value.isEmpty || isText(id, owner) {
          set(id, value, of: &element, owner)
        }
      default: break
      }
    }
    guard hasGraph else { throw reader.error("there is no <graph>") }
  }

  /// The text up to the next tag, which is consumed too.
  private static func content(_ reader: XMLReader) throws(EngineError) -> String {
    var text: [UInt8] = []
    while try reader.next() == .text { text += reader.text }
    return String(decoding: text, as: UTF8.self)
  }

  private func isText(_ id: String, _ owner: Owner) -> Bool {
    keys.first { $0.id == id && $0.belongs(to: owner) }?.type == "string"
  }

  private static func labels(_ text: String) -> [String] {
    text.split(separator: ":").map(String.init)
  }

  private func set(_ id: String, _ text: String, of element: inout Element?, _ owner: Owner) {
    // APOC writes labels and types twice: as an attribute, and as data with this key.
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
      if let usual = key.defaultValue {
        element.properties.set(key.name, Self.value(of: usual, key.type))
      }
    }
    if owner == .node { nodes.append(element) } else { edges.append(element) }
  }
}

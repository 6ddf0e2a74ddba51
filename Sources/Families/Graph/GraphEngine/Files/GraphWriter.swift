import UnicodeText
import DataFormats
import EngineAPI

/// Exports a subgraph in a file format that other programs can read.
struct GraphWriter {
  /// The export formats, named after their file extensions.
  enum Form: String, CaseIterable {
    case graphml, dot, gv, svg, cypher
  }

  let part: Subgraph
  let store: GraphStore
  private var output: [UInt8] = []

  init(_ part: Subgraph, _ store: GraphStore) {
    self.part = part
    self.store = store
  }

  private mutating func line(_ text: String) { output += Array((text + "\n").utf8) }

  mutating func write(as form: Form) throws(EngineError) -> [UInt8] {
    output = []
    switch form {
    case .graphml: writeGraphML()
    case .dot, .gv: writeDot()
    case .svg: return Array(try GraphPicture(part, store).svg.utf8)
    case .cypher: writeCypher()
    }
    return output
  }

  private var links: [(id: RelationshipID, start: NodeID, end: NodeID)] {
    part.relationships.numbers.sorted().map {
      let id = RelationshipID(number: $0)
      let (start, end) = store.ends(of: id)
      return (id, start, end)
    }
  }

  private var nodes: [NodeID] { part.nodes.numbers.sorted().map { NodeID(number: $0) } }

  // MARK: - GraphML, in APOC's format

  static func escaped(_ text: String) -> String { XMLEntities.escaped(text, replacement: " ") }

  /// The distinct property names, each with its GraphML type: `string` unless all values have the
  /// same type.
  private func keys(of lists: [[Property]]) -> [(name: String, type: String)] {
    var types: [UInt32: String] = [:]
    for property in lists.joined() {
      let type =
        switch property.value {
        case .boolean: "boolean"
        case .integer: "long"
        case .float: "double"
        default: "string"
        }
      types[property.key] = types[property.key].map { $0 == type ? type : "string" } ?? type
    }
    return types.map { (store.keys[$0.key], $0.value) }.sorted { $0.name.precedesName($1.name) }
  }

  private mutating func writeGraphML() {
    line("<?xml version=\"1.0\" encoding=\"UTF-8\"?>")
    line("<graphml xmlns=\"http://graphml.graphdrawing.org/xmlns\">")
    let (nodes, links) = (nodes, links)
    for (owner, keys) in [
      ("node", keys(of: nodes.map(store.properties(of:)))),
      ("edge", keys(of: links.map { store.properties(of: $0.id) })),
    ] {
      for key in keys {
        let name = Self.escaped(key.name)
        line(
          "<key id=\"\(owner).\(name)\" for=\"\(owner)\" attr.name=\"\(name)\" "
            + "attr.type=\"\(key.type)\"/>")
      }
    }
    // Declare keys for labels and types too, because other programs read only data with a declared
    // key.
    line("<key id=\"labels\" for=\"node\" attr.name=\"labels\" attr.type=\"string\"/>")
    line("<key id=\"label\" for=\"edge\" attr.name=\"label\" attr.type=\"string\"/>")
    line("<graph id=\"G\" edgedefault=\"directed\">")
    for node in nodes {
      let labels = Self.escaped(store.labelNames(of: node).map { ":" + $0 }.joined())
      let mark = labels.isEmpty ? "" : " labels=\"\(labels)\""
      let data = data(
        labels.isEmpty ? nil : ("labels", labels), "node", store.properties(of: node))
      line("<node id=\"n\(node.number)\"\(mark)>\(data)</node>")
    }
    for (id, start, end) in links {
      let type = Self.escaped(store.type(of: id))
      let data = data(("label", type), "edge", store.properties(of: id))
      line(
        "<edge id=\"e\(id.number)\" source=\"n\(start.number)\" target=\"n\(end.number)\" "
          + "label=\"\(type)\">\(data)</edge>")
    }
    line("</graph>")
    line("</graphml>")
  }

  private func data(_ first: (String, String)?, _ owner: String, _ properties: [Property])
    -> String
  {
    let own = properties.map {
      (owner + "." + Self.escaped(store.keys[$0.key]), Self.escaped(ValueText.plain($0.value)))
    }
    return ((first.map { [$0] } ?? []) + own).map { "<data key=\"\($0.0)\">\($0.1)</data>" }
      .joined()
  }

  // MARK: - Graphviz

  private static func quoted(_ text: String) -> String {
    "\"" + text.map { $0 == "\"" || $0 == "\\" ? "\\\($0)" : $0 == "\n" ? "\\n" : "\($0)" }.joined()
      + "\""
  }

  private mutating func writeDot() {
    line("digraph {")
    line("  node [shape=ellipse];")
    for node in nodes {
      let labels = store.labelNames(of: node).map { ":" + $0 }.joined()
      let caption = store.caption(of: node) + (labels.isEmpty ? "" : "\n" + labels)
      line("  n\(node.number) [label=\(Self.quoted(caption))];")
    }
    for (id, start, end) in links {
      line("  n\(start.number) -> n\(end.number) [label=\(Self.quoted(store.type(of: id)))];")
    }
    line("}")
  }

  // MARK: - Cypher, in APOC's format (nodes get a temporary label and ID)

  private static let importLabel = "`UNIQUE IMPORT LABEL`"
  private static let key = "`UNIQUE IMPORT ID`"
  private static let rowCountMax = 1000

  private mutating func writeCypher() {
    for index in store.indexes.map(\.definition)
    where index.constraint == nil && index.kind != .lookup {
      line(index.createStatement + ";")
    }
    for constraint in store.constraints {
      let text = constraint.createStatement.split(whereSeparator: \.isNewline).joined(
        separator: " ")
      line(
        constraint.creatable.map { $0.createStatement + ";" }
          ?? "// Skipped, because no property can have this type: " + text)
    }
    line(
      "CREATE CONSTRAINT UNIQUE_IMPORT_NAME FOR (n:\(Self.importLabel)) REQUIRE "
        + "n.\(Self.key) IS UNIQUE;"
    )
    let groups = Dictionary(grouping: nodes) { store.labelNames(of: $0).map(ExactText.init) }
    for (labels, nodes) in groups.sorted(by: { $0.key.lexicographicallyPrecedes($1.key) }) {
      let names = labels.map { ":" + ValueText.name($0.text) }.joined()
      write(nodes.map { "{_id: \($0.number), properties: \(text(of: store.properties(of: $0)))}" })
      {
        "CREATE (n:\(Self.importLabel) {\(Self.key): row._id}) SET n += row.properties"
          + (names.isEmpty ? "" : " SET n\(names)")
      }
    }
    for (type, links) in Dictionary(grouping: links, by: { ExactText(store.type(of: $0.id)) })
      .sorted(by: { $0.key < $1.key })
    {
      write(
        links.map {
          "{start: \($0.start.number), end: \($0.end.number), properties: "
            + "\(text(of: store.properties(of: $0.id)))}"
        }
      ) {
        "MATCH (a:\(Self.importLabel) {\(Self.key): row.start}), "
          + "(b:\(Self.importLabel) {\(Self.key): row.end}) "
          + "CREATE (a)-[r:\(ValueText.name(type.text))]->(b) SET r += row.properties"
      }
    }
    line("MATCH (n:\(Self.importLabel)) REMOVE n:\(Self.importLabel), n.\(Self.key);")
    line("DROP CONSTRAINT UNIQUE_IMPORT_NAME;")
  }

  private mutating func write(_ rows: [String], _ work: () -> String) {
    for start in stride(from: 0, to: rows.count, by: Self.rowCountMax) {
      let part = rows[start..<min(rows.count, start + Self.rowCountMax)]
      line("UNWIND [\(part.joined(separator: ", "))] AS row \(work());")
    }
  }

  private func text(of properties: [Property]) -> String {
    "{"
      + properties.map { "\(ValueText.name(store.keys[$0.key])): \(Self.literal($0.value))" }
      .joined(separator: ", ") + "}"
  }

  /// A Cypher expression that evaluates to the value, including temporal and non-finite values.
  static func literal(_ value: GraphValue) -> String {
    switch value {
    case .temporal(let temporal):
      return "\(temporal.typeName.lowercased())(\(ValueText.text(of: value)))"
    case .float(let number) where !number.isFinite:
      return number.isNaN ? "0.0 / 0.0" : number < 0 ? "-1.0 / 0.0" : "1.0 / 0.0"
    case .bytes(let bytes):
      // Cypher has no literal for a byte array.
      let escapes = bytes.map { ($0 < 16 ? "\\u000" : "\\u00") + String($0, radix: 16) }
      return "apoc.text.bytes('\(escapes.joined())', 'ISO-8859-1')"
    case .map(let map):
      let entries = map.entries.map { "\(ValueText.name($0.name)): \(literal($0.value))" }
      return "{" + entries.joined(separator: ", ") + "}"
    case .list(let values): return "[" + values.map(literal).joined(separator: ", ") + "]"
    default: return ValueText.text(of: value)
    }
  }
}

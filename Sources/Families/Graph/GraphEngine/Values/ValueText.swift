import DataFormats
import EngineAPI

/// Formats values as text.
enum ValueText {
  /// The result of `toString()`, in which a time always has seconds.
  static func converted(_ value: GraphValue) -> String {
    if case .temporal(let value) = value { value.text(alwaysSeconds: true) } else { plain(value) }
  }

  /// A value as text, without quotes around a string.
  static func plain(_ value: GraphValue) -> String {
    switch value {
    case .boolean(let value): value ? "true" : "false"
    case .integer(let value): String(value)
    case .float(let value): JavaNumber.text(value)
    case .text(let text): String(decoding: text, as: UTF8.self)
    case .temporal(let value): value.text
    case .point(let point): point.text
    default: text(of: value)
    }
  }

  /// A value as a Cypher literal. Nodes and relationships show only their IDs.
  static func text(of value: GraphValue) -> String {
    var writer = ValueWriter(store: nil)
    writer.write(value)
    return String(decoding: writer.bytes, as: UTF8.self)
  }

  /// The literal for an error message; only the type of a large or nested value.
  static func excerpt(of value: GraphValue) -> String {
    value.shallowSizeBytes > 1024 || value.isNested(deeperThan: 2)
      ? value.typeName : text(of: value)
  }

  /// An identifier, quoted with backticks if necessary.
  static func name(_ name: String) -> String {
    let bytes = Array(name.utf8)
    let isPlain =
      bytes.first.map { !ASCII.isDigit($0) } == true
      && bytes.allSatisfy { ASCII.isWord($0) || $0 >= 0x80 }
    if isPlain { return name }
    return "`"
      + name.split(separator: "`", omittingEmptySubsequences: false).joined(separator: "``")
      + "`"
  }
}

/// Writes values as openCypher literals: `(:Person {name: 'Ann'})`.
struct ValueWriter {
  let store: GraphStore?
  private(set) var bytes: [UInt8] = []

  init(store: GraphStore?) { self.store = store }

  mutating func clear() { bytes.removeAll(keepingCapacity: true) }

  private mutating func add(_ text: String) { bytes += text.utf8 }

  mutating func write(_ value: GraphValue) {
    switch value {
    case .null: add("null")
    case .text(let text): quote(text)
    case .list(let values):
      add("[")
      for (index, value) in values.enumerated() {
        if index > 0 { add(", ") }
        write(value)
      }
      add("]")
    case .bytes: write(value.unpacked)
    case .map(let map): write(map)
    case .node(let id): write(id)
    case .relationship(let id): write(id)
    case .path(let path): write(path)
    case .temporal(let value): quote(Array(value.text.utf8))
    case .boolean, .integer, .float, .point: add(ValueText.plain(value))
    }
  }

  private mutating func quote(_ text: [UInt8]) {
    bytes.append(UInt8(ascii: "'"))
    for byte in text {
      if byte == UInt8(ascii: "'") || byte == UInt8(ascii: "\\") {
        bytes.append(UInt8(ascii: "\\"))
      }
      bytes.append(byte)
    }
    bytes.append(UInt8(ascii: "'"))
  }

  private mutating func write(_ map: GraphMap) {
    add("{")
    for (index, entry) in map.entries.enumerated() {
      if index > 0 { add(", ") }
      add(ValueText.name(entry.name) + ": ")
      write(entry.value)
    }
    add("}")
  }

  private mutating func write(_ id: NodeID) {
    guard let store, store.isKnown(id) else { return add("(\(id.number))") }
    add("(")
    for name in store.labelNames(of: id) { add(":" + ValueText.name(name)) }
    let properties = store.properties(of: id)
    if !properties.isEmpty {
      if bytes.last != UInt8(ascii: "(") { add(" ") }
      write(store.map(of: properties))
    }
    add(")")
  }

  private mutating func write(_ id: RelationshipID) {
    guard let store else { return add("[\(id.number)]") }
    add("[:" + ValueText.name(store.type(of: id)))
    let properties = store.properties(of: id)
    if !properties.isEmpty {
      add(" ")
      write(store.map(of: properties))
    }
    add("]")
  }

  private mutating func write(_ path: GraphPath) {
    add("<")
    let nodes = path.nodes
    write(nodes[0])
    for (index, relationship) in path.relationships.enumerated() {
      let isForward = store.map { $0.ends(of: relationship).start == nodes[index] } ?? true
      add(isForward ? "-" : "<-")
      write(relationship)
      add(isForward ? "->" : "-")
      write(nodes[index + 1])
    }
    add(">")
  }
}

import EngineAPI

/// Loads a CSV file that has the header format of Neo4j's import tool.
///
///     movieId:ID(Movie),title,year:int,:LABEL
///     :START_ID(Person),role,:END_ID(Movie),:TYPE
///
/// Nodes keep their identifier as an indexed property, which relationships in later files use to
/// find them.
///
/// **Source:** Neo4j, Operations Manual, "CSV header format". **Differs:** an identifier without a
/// name becomes the property `id`.
final class HeaderLoader: BulkLoader {
  private enum Role: Equatable {
    case id(space: String), start(space: String), end(space: String)
    case labels, type, ignored
    case property(type: String)
  }

  private struct Field {
    var name: String
    var role: Role

    init(_ header: String) {
      let parts = header.split(separator: ":", maxSplits: 1, omittingEmptySubsequences: false)
      name = String(parts[0])
      let type = parts.count > 1 ? String(parts[1]) : "string"
      let word = String(type.prefix { $0 != "(" && $0 != "{" })
      let space = String(type.drop { $0 != "(" }.dropFirst().prefix { $0 != ")" })
      switch word.uppercased() {
      case "ID": role = .id(space: space)
      case "START_ID": role = .start(space: space)
      case "END_ID": role = .end(space: space)
      case "LABEL": role = .labels
      case "TYPE": role = .type
      case "IGNORE": role = .ignored
      default: role = .property(type: word.lowercased())
      }
      if case .id = role, name.isEmpty { name = "id" }
    }
  }

  let columns: [TableShape.Column]
  let target: String
  private(set) var inferredSettings: [InferredSetting] = []
  private let fields: [Field]
  private let isNodeFile: Bool
  /// The label for rows that specify none, derived from the file name.
  private let defaultLabel: String
  private let defaultType: String
  /// The first label of each row so far, without duplicates. The identifier is indexed for these
  /// labels.
  private var labels: [String] = []

  /// - Returns: nil if the header is not in the import tool's format.
  init?(_ table: TableShape) {
    fields = table.columns.map { Field($0.name) }
    isNodeFile = fields.contains { if case .id = $0.role { true } else { false } }
    let isRelationshipFile = fields.contains { if case .start = $0.role { true } else { false } }
    guard isNodeFile || isRelationshipFile else { return nil }
    // Read all columns as text, because the header declares their types.
    columns = table.columns.map { TableShape.Column($0.name, .text) }
    defaultLabel = table.name.prefix(1).uppercased() + table.name.dropFirst()
    defaultType = table.name.uppercased()
    target = isNodeFile ? "nodes" : "relationships"
  }

  var setupStatements: [RawStatement] { [.text(":begin")] }

  var finishStatements: [RawStatement] {
    let identifier = fields.first { if case .id = $0.role { true } else { false } }
    guard let identifier, case .id(let space) = identifier.role else { return [.text(":commit")] }
    return [.text(":commit")]
      + labels.map { label in
        let name = ValueText.name(ImportedNodes.index(of: space, label))
        return .text(
          "CREATE INDEX \(name) IF NOT EXISTS FOR (n:\(ValueText.name(label))) "
            + "ON (n.\(ValueText.name(identifier.name)));")
      }
  }

  var rollbackStatements: [RawStatement] { [.text(":rollback")] }

  func statements(adding batch: RowBatch) throws(EngineError) -> [RawStatement] {
    let rows = (0..<batch.rowCount).map { text(of: batch, row: $0) }.joined(separator: ", ")
    if isNodeFile {
      return [
        .text(
          "UNWIND [\(rows)] AS row CALL apoc.create.node(row.labels, row.properties) YIELD node "
            + "RETURN count(node) AS count;")
      ]
    }
    func space(_ isStart: Bool) -> String {
      for field in fields {
        if case .start(let space) = field.role, isStart { return quoted(space) }
        if case .end(let space) = field.role, !isStart { return quoted(space) }
      }
      return "''"
    }
    return [
      .text(
        "UNWIND [\(rows)] AS row WITH row, db.import.node(\(space(true)), row.start) AS a, "
          + "db.import.node(\(space(false)), row.end) AS b "
          + "CALL apoc.create.relationship(a, row.type, row.properties, b) YIELD rel "
          + "RETURN count(rel) AS count;")
    ]
  }

  private func quoted(_ text: String) -> String { ValueText.text(of: .text(text)) }

  private func text(of batch: RowBatch, row: Int) -> String {
    var (properties, ends): ([String], [String]) = ([], [])
    var (names, type) = ([defaultLabel], defaultType)
    for (column, field) in fields.enumerated() {
      guard let cell = batch.cell(row: row, column: column) else { continue }
      let text = String(decoding: cell, as: UTF8.self)
      switch field.role {
      case .id: properties.append("\(ValueText.name(field.name)): \(quoted(text))")
      case .start: ends.append("start: \(quoted(text))")
      case .end: ends.append("end: \(quoted(text))")
      case .labels: names = text.split(separator: ";").map(String.init)
      case .type: type = text
      case .ignored: break
      case .property(let type):
        properties.append("\(ValueText.name(field.name)): \(literal(text, type))")
      }
    }
    let map = "properties: {\(properties.joined(separator: ", "))}"
    guard isNodeFile else {
      return "{\(ends.joined(separator: ", ")), type: \(quoted(type)), \(map)}"
    }
    if let first = names.first, !labels.contains(first) { labels.append(first) }
    return "{labels: [\(names.map(quoted).joined(separator: ", "))], \(map)}"
  }

  private func literal(_ text: String, _ type: String) -> String {
    if type.hasSuffix("[]") {
      let items = text.split(separator: ";").map { literal(String($0), String(type.dropLast(2))) }
      return "[\(items.joined(separator: ", "))]"
    }
    switch type {
    case "int", "long", "short", "byte":
      return Int64(text).map(String.init) ?? fallbackLiteral(text, type)
    case "float", "double":
      return Double(text)?.isFinite == true
        ? "toFloat(\(quoted(text)))" : fallbackLiteral(text, type)
    case "boolean": return text.lowercased() == "true" ? "true" : "false"
    case "date", "time", "localtime", "datetime", "localdatetime", "duration":
      return "\(type)(\(quoted(text)))"
    case "string", "char": return quoted(text)
    default: return fallbackLiteral(text, type)
    }
  }

  /// The string literal for a value that cannot be read as its column's type.
  private func fallbackLiteral(_ text: String, _ type: String) -> String {
    if inferredSettings.isEmpty {
      inferredSettings = [
        InferredSetting("`\(text.prefix(40))` is stored as a string, not as \(type)")
      ]
    }
    return quoted(text)
  }
}

/// Looks up imported nodes by their import identifier.
enum ImportedNodes {
  /// The name of the index on import identifiers for a label in an ID space.
  static func index(of space: String, _ label: String) -> String {
    "import_\(space.isEmpty ? "id" : space)_\(label)"
  }

  static let functions: [GraphFunction] = [
    .many("db.import.node", 2...2, .node) { (arguments, frame) throws(EngineError) in
      let space = ValueText.plain(arguments[0])
      let wanted = StoredValue(arguments[1])
      defer { wanted.release() }
      for index in frame.store.indexes
      where !index.definition.isForRelationships
        && index.definition.labels.map({ ImportedNodes.index(of: space, $0) }) == [
          index.definition.name
        ]
      {
        for number in index.entries.find(wanted.hash).numbers {
          let found = frame.store.nodeProperties[Int(number)].find(index.keys[0])
          if found?.pointee.isSame(as: wanted) == true { return .node(NodeID(number: number)) }
        }
      }
      throw .argument(
        "No imported node has the identifier \(ValueText.text(of: arguments[1]))"
          + (arguments[0].isNull ? "" : " in \(ValueText.text(of: arguments[0]))"))
    }
  ]
}

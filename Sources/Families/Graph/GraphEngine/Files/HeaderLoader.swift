import DataFormats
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
final class HeaderLoader: DetailedLoader {
  private enum Role: Equatable {
    case id(space: String), start(space: String), end(space: String)
    case labels, type, ignored
    case property(type: String)
  }

  private struct Field {
    var name: String
    var role: Role

    /// The type of the property; nil if the column is not stored as one.
    var storedType: String? {
      switch role {
      case .id: "string"
      case .property(let type): type
      case .start, .end, .labels, .type, .ignored: nil
      }
    }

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
  private(set) var reserveBytes = 0
  let isAtomic = true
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
    reserveBytes += NodeLoader.commitSizeBytes(of: batch, columns)
    let stored = fields.indices.filter { fields[$0].storedType != nil }
    var entities = EntityBatch(keys: stored.map { fields[$0].name }, capacity: 2 * batch.sizeBytes)
    var previousLabels: [String]?
    for row in 0..<batch.rowCount {
      var (names, type) = ([defaultLabel], defaultType)
      var ends: [(space: String, id: GraphValue)] = [("", .null), ("", .null)]
      for (column, field) in fields.enumerated() where field.storedType == nil {
        let text = batch.cell(row: row, column: column).map { String(decoding: $0, as: UTF8.self) }
        switch field.role {
        case .start(let space): ends[0] = (space, text.map { .text($0) } ?? .null)
        case .end(let space): ends[1] = (space, text.map { .text($0) } ?? .null)
        case .labels: names = text?.split(separator: ";").map(String.init) ?? names
        case .type: type = text ?? type
        case .id, .property, .ignored: break
        }
      }
      if isNodeFile {
        if let first = names.first, !labels.contains(first) { labels.append(first) }
        entities.beginNode(labels: names == previousLabels ? nil : names)
        previousLabels = names
      } else {
        entities.beginRelationship(type: type, ends: ends)
      }
      for column in stored {
        guard let cell = batch.cell(row: row, column: column) else {
          entities.append(.null)
          continue
        }
        let text = String(decoding: cell, as: UTF8.self)
        entities.append(try value(of: text, fields[column].storedType ?? "string"))
      }
    }
    return [entities.statement]
  }

  private func value(of text: String, _ type: String) throws(EngineError) -> GraphValue {
    if type.hasSuffix("[]") {
      return .list(
        try text.split(separator: ";").map { (item) throws(EngineError) in
          try value(of: String(item), String(type.dropLast(2)))
        })
    }
    switch type {
    case "string", "char": return .text(text)
    case "int", "long", "short", "byte": if let number = Int64(text) { return .integer(number) }
    case "float", "double": if let number = Double(text), number.isFinite { return .float(number) }
    case "boolean": return .boolean(text.lowercased() == "true")
    case "date", "time", "localtime", "datetime", "localdatetime", "duration":
      let kinds: [Temporal.Kind] = [.date, .time, .localTime, .dateTime, .localDateTime]
      return try .temporal(parsing: Array(text.utf8), as: kinds.first { $0.name == type })
    default: break
    }
    if inferredSettings.isEmpty {
      inferredSettings = [
        InferredSetting("`\(text.prefix(40))` is stored as a string, not as \(type)")
      ]
    }
    return .text(text)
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
      .node(try find(arguments[1], in: arguments[0], frame.store))
    }
  ]

  static func find(_ id: GraphValue, in space: GraphValue, _ store: GraphStore) throws(EngineError)
    -> NodeID
  {
    let (name, wanted) = (ValueText.plain(space), StoredValue(id))
    defer { wanted.release() }
    for index in store.indexes
    where !index.definition.isForRelationships
      && index.definition.labels.map({ ImportedNodes.index(of: name, $0) }) == [
        index.definition.name
      ]
    {
      for number in index.entries.find(wanted.hash).numbers {
        let found = store.nodeProperties[Int(number)].find(index.keys[0])
        if found?.pointee.isSame(as: wanted) == true { return NodeID(number: number) }
      }
    }
    throw .argument(
      "No imported node has the identifier \(ValueText.text(of: id))"
        + (space.isNull ? "" : " in \(ValueText.text(of: space))"))
  }
}

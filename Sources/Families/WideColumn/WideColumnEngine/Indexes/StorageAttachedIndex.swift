import EngineAPI
import TextAnalysis
import UnicodeText

/// The class and options of a storage-attached index (SAI).
///
/// Its entries are stored like those of a legacy index, but each term is in the ordered form of its
/// type, so a range of values is a range of keys. An index on a vector column has no entries; see
/// ``NearestNeighbors``.
///
/// **Source:** Cassandra 5.0, `StorageAttachedIndex`. **Differs:** Cassandra attaches a trie, a
/// balanced tree or a graph to each memtable and SSTable.
struct StorageAttachedIndex: Equatable, Sendable {
  /// The class name as written in `USING`.
  let className: String
  /// Sorted by name.
  let options: [Property.Entry]
  let similarity: VectorSimilarity
  private let foldsCase: Bool
  private let normalizes: Bool
  private let foldsToASCII: Bool

  private static let textOptions = ["ascii", "case_sensitive", "normalize"]
  private static let graphOptions = ["construction_beam_width", "maximum_node_connections"]
  private static let vectorOptions = graphOptions + ["optimize_for", "similarity_function"]

  static func isClass(_ name: String) -> Bool {
    ["sai", "storageattachedindex"].contains(name.lowercased())
      || name == "org.apache.cassandra.index.sai.StorageAttachedIndex"
  }

  init(className: String, options: [Property.Entry]) {
    func value(_ name: String) -> String {
      options.first { $0.key == name }?.value.lowercased() ?? ""
    }
    self.className = className
    self.options = options.sorted { $0.key < $1.key }
    similarity = VectorSimilarity(rawValue: value("similarity_function")) ?? .cosine
    foldsCase = value("case_sensitive") == "false"
    normalizes = value("normalize") == "true"
    foldsToASCII = value("ascii") == "true"
  }

  /// Whether the index transforms text, so that different strings can compare equal.
  var analyzes: Bool { foldsCase || normalizes || foldsToASCII }

  /// A value as the index compares it.
  func analyzed(_ value: [UInt8]) -> [UInt8] {
    var value = foldsCase ? Folding.lowercased(value) : value
    if normalizes { value = NormalizationForm.nfc.normalize(value) }
    return foldsToASCII ? Folding.withoutDiacritics(value) : value
  }

  /// Whether an index on a column of this type supports `<` and `>`.
  static func supportsRanges(of type: CQLType) -> Bool {
    type.isNumeric || [.date, .inet, .time, .timestamp, .timeuuid].contains(type)
  }

  /// Refuses options and types that the index cannot have.
  func check(_ index: IndexSchema, on column: ColumnSchema) throws(EngineError) {
    let known = Self.textOptions + Self.vectorOptions
    let unknown = options.map(\.key).filter { !known.contains($0) }
    guard unknown.isEmpty else {
      throw .configuration(
        "Properties specified [\(unknown.joined(separator: ", "))] are not understood by"
          + " StorageAttachedIndex", hint: "The options are \(known.joined(separator: ", ")).")
    }
    let types = index.target.termTypes(of: column.type)
    for option in options {
      if Self.textOptions.contains(option.key) {
        try Self.check(textOption: option, types, column)
      } else {
        try Self.check(vectorOption: option, index, column)
      }
    }
    if let type = types.first(where: { $0 == .blob || $0 == .empty }) {
      throw .invalidRequest("Unsupported type: \(type.name)")
    }
    guard case .vector(let element, let dimension) = column.type else { return }
    guard element == .float else {
      throw .invalidRequest(
        "SAI ANN indexes are only allowed on vector columns with float elements")
    }
    if dimension == 1, similarity == .cosine {
      throw .invalidRequest("Cosine similarity is not supported for single-dimension vectors")
    }
  }

  private static func check(
    textOption option: Property.Entry, _ types: [CQLType], _ column: ColumnSchema
  ) throws(EngineError) {
    guard !column.isPrimaryKey else {
      throw .invalidRequest(
        "Analysis options are not supported on primary key columns, but found "
          + TablePropertyReader.literal([option]))
    }
    guard types == [.text] || types == [.ascii] else {
      throw .invalidRequest("CQL type \(column.type.name) cannot be analyzed.")
    }
    guard ["true", "false"].contains(option.value.lowercased()) else {
      throw .invalidRequest("Illegal value for boolean option '\(option.key)': \(option.value)")
    }
  }

  private static func check(
    vectorOption option: Property.Entry, _ index: IndexSchema, _ column: ColumnSchema
  ) throws(EngineError) {
    guard column.type.isVector else {
      throw .invalidRequest("CQL type \(column.type.name) cannot have vector options")
    }
    guard !graphOptions.contains(option.key) else {
      throw .invalidRequest(
        "\(option.key) cannot be set without enabling SAI_VECTOR_ALLOW_CUSTOM_PARAMETERS",
        hint: "Remove the option. Loupe's vector search is exact and has no graph to tune.")
    }
    let value = option.value.uppercased()
    let (subject, valid) =
      option.key == "optimize_for"
      ? ("optimize_for '\(value)'", ["LATENCY", "RECALL"])
      : ("Similarity function \(value)", VectorSimilarity.allCases.map { $0.rawValue.uppercased() })
    guard valid.contains(value) else {
      throw .invalidRequest(
        "\(subject) was not recognized for index \(index.name). Valid values are: "
          + valid.joined(separator: ", "))
    }
  }
}

extension IndexDefinition.Target.Kind {
  /// The type of the indexed values, or the two types of a map's entries.
  func termTypes(of column: CQLType) -> [CQLType] {
    switch (self, column) {
    case (.values, .list(let type, _)), (.values, .set(let type, _)),
      (.values, .map(_, let type, _)), (.keys, .map(let type, _, _)):
      [type]
    case (.entries, .map(let key, let value, _)): [key, value]
    default: [column]
    }
  }
}

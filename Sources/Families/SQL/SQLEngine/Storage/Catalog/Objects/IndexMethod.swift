import EngineAPI
import SQLSyntax

/// An index access method: a row of pg_am, with the CREATE INDEX features that it supports.
///
/// **Source:** PostgreSQL 15, manual, "Index Types" and "CREATE INDEX".
struct IndexMethod: Sendable {
  /// The raw value names the feature in errors.
  enum Feature: String, Sendable {
    case unique = "unique indexes"
    case include = "included columns"
    case multicolumn = "multicolumn indexes"
    case exclusion = "exclusion constraints"
    case order = "ASC/DESC options"
  }

  var id: ObjectID
  var name: String
  var features: [Feature]
  /// The storage parameters of `WITH (…)`.
  var options: [String: StorageOptions.Value]
  /// The extension that provides it; nil if it is built in.
  var owner: String?

  static let btree = IndexMethod(
    id: 403, name: "btree", features: [.unique, .include, .multicolumn, .exclusion, .order],
    options: ["fillfactor": .integer(10...100), "deduplicate_items": .boolean])

  static let all: [IndexMethod] = [
    btree,
    IndexMethod(
      id: 405, name: "hash", features: [.exclusion], options: ["fillfactor": .integer(10...100)]),
    IndexMethod(
      id: 783, name: "gist", features: [.include, .multicolumn, .exclusion],
      options: ["fillfactor": .integer(10...100), "buffering": .choice(["auto", "on", "off"])]),
    IndexMethod(
      id: 2742, name: "gin", features: [.multicolumn],
      options: ["fastupdate": .boolean, "gin_pending_list_limit": .integer(64...2_147_483_647)]),
    IndexMethod(
      id: 3580, name: "brin", features: [.multicolumn],
      options: ["pages_per_range": .integer(1...131_072), "autosummarize": .boolean]),
    IndexMethod(
      id: 4000, name: "spgist", features: [.include, .exclusion],
      options: ["fillfactor": .integer(10...100)]),
    IndexMethod(
      id: 14100, name: "bloom", features: [.multicolumn],
      options: (1...32).reduce(into: ["length": .integer(1...4096)]) {
        $0["col\($1)"] = .integer(1...4095)
      }, owner: "bloom"),
    IndexMethod(
      id: 14013, name: "hnsw", features: [],
      options: ["m": .integer(2...100), "ef_construction": .integer(4...1000)], owner: "vector"),
    IndexMethod(
      id: 14014, name: "ivfflat", features: [], options: ["lists": .integer(1...32_768)],
      owner: "vector"),
  ]

  /// The method of a stored index. Earlier releases accepted any name and built a B+tree.
  static func of(_ index: IndexDefinition) -> IndexMethod {
    all.first { $0.name == index.method } ?? btree
  }

  func require(_ feature: Feature) throws(EngineError) {
    guard !features.contains(feature) else { return }
    throw .sql(
      .featureNotSupported, "access method \"\(name)\" does not support \(feature.rawValue)")
  }

  /// The name of the access method's handler function, as in `pg_am.amhandler`.
  var handler: String { (["btree": "bt", "spgist": "spg"][name] ?? name) + "handler" }
}

extension IndexDefinition {
  /// The extensions that provide its method or an operator class that it names.
  var providers: [String] {
    let classes = keys.compactMap(\.operatorClass).compactMap { name in
      OperatorClass.all.first { $0.name == name && $0.method == method }
    }
    return Set(([IndexMethod.of(self).owner] + classes.map(\.owner)).compactMap { $0 }).sorted()
  }
}

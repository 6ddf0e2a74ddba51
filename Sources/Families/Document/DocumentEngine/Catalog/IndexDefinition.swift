import EngineAPI

/// The definition of an index, as specified in `createIndexes`.
final class IndexDefinition {
  /// How a field's value is indexed.
  enum Kind: Equatable {
    case ascending, descending, hashed, text, sphere, plane
    /// Indexes every field below a path, with keys that start with the field's own path.
    case wildcard
  }

  /// One field of the index key pattern.
  struct Field {
    var path: String
    var names: [FieldName]
    var kind: Kind
    /// Whether the path has a numeric component, which can refer to an array position.
    let hasPositionalComponent: Bool

    init(_ path: String, _ kind: Kind) {
      self.path = path
      self.kind = kind
      names = path.split(separator: ".", omittingEmptySubsequences: false).map {
        FieldName(String($0))
      }
      hasPositionalComponent = names.contains { Int($0.text) != nil }
    }

    var isDescending: Bool { kind == .descending }
    var isGeo: Bool { kind == .sphere || kind == .plane }
  }

  let name: String
  let fields: [Field]
  /// The index specification that `listIndexes` returns, such as `{v: 2, key: {a: 1}, name: "a_1",
  /// …}`.
  let document: BSONDocument
  let isUnique: Bool
  /// The `prepareUnique` option: new duplicates are rejected, but existing ones may remain.
  let preparesUnique: Bool
  let isSparse: Bool
  let isHidden: Bool
  /// The filter of a partial index, or nil if all documents are indexed.
  let partialFilter: BSONDocument?
  /// The TTL: documents expire this many seconds after the date in the indexed field. Nil if they
  /// never expire.
  let expireAfterSeconds: Int?
  let collation: Collation?
  /// For `$indexStats`: how many operations have used the index since it was created or loaded.
  var useCount = 0
  var loadedMilliseconds: Int64 = 0
  /// The weight of each field in a `text` index.
  let weights: [(path: String, weight: Double)]

  init(_ document: BSONDocument) throws(EngineError) {
    let document = TextIndexSpecification.normalized(document)
    self.document = document
    name = document["name"]?.text ?? ""
    isUnique = document["unique"]?.isTrue ?? false
    isSparse = document["sparse"]?.isTrue ?? false
    isHidden = document["hidden"]?.isTrue ?? false
    partialFilter = document["partialFilterExpression"]?.document
    expireAfterSeconds = document["expireAfterSeconds"]?.double.flatMap { Int32(exactly: $0) }
      .flatMap { $0 < 0 ? nil : Int($0) }
    collation = Collation(stored: document["collation"])
    preparesUnique = document["prepareUnique"]?.isTrue ?? false
    var weights: [(path: String, weight: Double)] = []
    for (path, weight) in document["weights"]?.document ?? [:] {
      weights.append((path, weight.double ?? 1))
    }
    self.weights = weights
    var fields: [Field] = []
    for (path, value) in document["key"]?.document ?? [:] {
      fields.append(try Self.field(path, value))
    }
    self.fields = fields
  }

  private static func field(_ path: String, _ value: BSONValue) throws(EngineError) -> Field {
    let isWildcard = path == "$**" || path.hasSuffix(".$**")
    if let number = value.double {
      if isWildcard { return Field(String(path.dropLast(path == "$**" ? 3 : 4)), .wildcard) }
      return Field(path, number < 0 ? .descending : .ascending)
    }
    switch value.text {
    case "hashed": return Field(path, .hashed)
    case "text": return Field(path, .text)
    case "2dsphere": return Field(path, .sphere)
    case "2d": return Field(path, .plane)
    default:
      throw .server(
        .cannotCreateIndex,
        "Unknown index plugin '\(value.text ?? ExtendedJSONWriter.text(of: value))'")
    }
  }

  var key: BSONDocument { document["key"]?.document ?? [:] }

  /// Whether all fields are ascending or descending, rather than hashed, text, geospatial or
  /// wildcard.
  var isPlain: Bool { fields.allSatisfy { $0.kind == .ascending || $0.kind == .descending } }

  /// Whether a key consists of one value, or one hash, for each field.
  var hasOrderedKeys: Bool {
    fields.allSatisfy { $0.kind == .ascending || $0.kind == .descending || $0.kind == .hashed }
  }

  var isText: Bool { fields.contains { $0.kind == .text } }

  var isID: Bool { name == "_id_" }

  /// Whether this is the same index, which `collMod` may have changed since.
  func hasSameEntries(as other: IndexDefinition) -> Bool {
    self === other
      || name == other.name && key == other.key && isSparse == other.isSparse
        && partialFilter == other.partialFilter && collation == other.collation
        && document["wildcardProjection"] == other.document["wildcardProjection"]
  }

  static let id = BSONDocument([
    ("v", 2), ("key", ["_id": 1]), ("name", "_id_"),
  ])
}

import DocumentEngine
import EngineAPI
import Topologies

/// A collection's shard key, with methods that extract its values from documents and filters.
struct ShardKeyPattern: Equatable {
  /// The paths of the key's fields; at least one.
  var fields: [String]
  var hashedField: String?

  static let id = ShardKeyPattern(fields: ["_id"])

  var document: BSONDocument { BSONDocument(fields.map { ($0, $0 == hashedField ? "hashed" : 1) }) }

  /// The key pattern as text, such as `{ city: 1 }`.
  var text: String { document.patternText }

  /// The fields for a message, such as `'group' and 'at'`.
  var quotedFields: String { fields.map { "'\($0)'" }.joined(separator: " and ") }

  /// The value of each field. A missing field counts as null.
  func value(in document: BSONDocument) -> [BSONValue] {
    fields.map { document.value(at: $0) ?? .null }
  }

  /// Whether a field of the key is an array, or is inside one.
  func isArray(in document: BSONDocument) -> Bool {
    fields.contains { field in
      var value: BSONValue? = .document(document)
      return field.split(separator: ".").contains { part in
        value = value?.document?[String(part)]
        return value?.array != nil
      }
    }
  }

  /// A shard can enforce a unique index only if all documents with equal keys are on that shard.
  func allows(index: BSONDocument) -> Bool {
    guard index["unique"]?.isTrue == true || index["prepareUnique"]?.isTrue == true else {
      return true
    }
    return fields.allSatisfy { index["key"]?.document?[$0] != nil }
      && index["collation"].isSimpleCollation
  }

  /// - Throws: if the key is `_id`, and the collection's collation makes IDs equal that can be on
  ///   different shards.
  func checkIDs(of documents: [BSONDocument], collation: BSONValue?) throws(EngineError) {
    guard self == .id, !collation.isSimpleCollation,
      documents.contains(where: { $0["_id"]?.text != nil || $0["_id"]?.document != nil })
    else { return }
    throw ShardingErrors.collatedID
  }

  /// The keys that matching documents can have; nil if the filter does not list them.
  func values(in filter: BSONDocument, collation: BSONValue?) -> [[BSONValue]]? {
    let lists = fields.compactMap { Self.values(of: $0, in: filter, collation: collation) }
    guard lists.count == fields.count else { return nil }
    if lists.count == 1 { return lists[0].map { [$0] } }
    return lists.allSatisfy { $0.count == 1 } ? [lists.map { $0[0] }] : nil
  }

  /// The values that a field can have in matching documents; nil if the filter allows any.
  static func values(of field: String, in filter: BSONDocument, collation: BSONValue?)
    -> [BSONValue]?
  {
    for (name, condition) in filter {
      let branches = (name == "$and" || name == "$or" ? condition.array ?? [] : []).map {
        values(of: field, in: $0.document ?? [:], collation: collation)
      }
      if name == "$and", let found = branches.compactMap({ $0 }).first { return found }
      if name == "$or", !branches.isEmpty, branches.allSatisfy({ $0 != nil }) {
        return branches.flatMap { $0 ?? [] }
      }
      guard name == field || field.hasPrefix(name + ".") else { continue }
      var found: [BSONValue]? = [condition]
      if let operators = condition.document, operators.firstName?.hasPrefix("$") == true {
        found = operators["$eq"].map { [$0] } ?? operators["$in"]?.array
      }
      if name != field {
        let path = String(field.dropFirst(name.count + 1))
        found = found?.map { $0.document?.value(at: path) ?? .null }
      }
      if let found, found.allSatisfy({ Self.isLiteral($0, collation) }) { return found }
    }
    return nil
  }

  /// The bounds that a filter's comparisons put on a field.
  static func bounds(of field: String, in filter: BSONDocument, collation: BSONValue?)
    -> [(comparison: String, value: BSONValue)]
  {
    let nested = (filter["$and"]?.array ?? []).flatMap {
      bounds(of: field, in: $0.document ?? [:], collation: collation)
    }
    guard let condition = filter[field]?.document, condition.firstName?.hasPrefix("$") == true
    else { return nested }
    return nested
      + ["$gt", "$gte", "$lt", "$lte"].compactMap { name in
        condition[name].flatMap { isLiteral($0, collation) && !$0.isNull ? (name, $0) : nil }
      }
  }

  /// The only value that a filter allows; nil if it allows several.
  func exactValue(in filter: BSONDocument, collation: BSONValue?) -> [BSONValue]? {
    values(in: filter, collation: collation).flatMap { $0.count == 1 ? $0[0] : nil }
  }

  /// Whether a condition matches exactly this value and no others.
  private static func isLiteral(_ value: BSONValue, _ collation: BSONValue?) -> Bool {
    switch value {
    case .regex, .array: false
    case .string, .symbol, .document: collation.isSimpleCollation
    default: true
    }
  }

  /// Whether an update can change the key. Replacements and pipelines always can.
  func mayChange(by update: BSONValue?) -> Bool {
    guard let operators = update?.document, operators.firstName?.hasPrefix("$") == true else {
      return true
    }
    return operators.contains { name, changes in
      (changes.document ?? [:]).contains { path, value in
        [path, name == "$rename" ? value.text ?? "" : path].contains { path in
          fields.contains { $0 == path || path.hasPrefix($0 + ".") || $0.hasPrefix(path + ".") }
        }
      }
    }
  }
}

extension ShardKeyPattern {
  /// Reads the `key` of `shardCollection`.
  init(parsing key: BSONDocument) throws(EngineError) {
    guard !key.isEmpty else { throw .server(.badValue, "Shard key is empty") }
    self.init(fields: key.names)
    for (field, kind) in key {
      let parts = field.split(separator: ".", omittingEmptySubsequences: false)
      if parts.contains(where: \.isEmpty) {
        throw .server(.badValue, "Field \(field) contains empty parts")
      }
      if parts.contains(where: { $0.hasPrefix("$") }) {
        throw .server(.badValue, "Field \(field) contains parts that start with '$'")
      }
      if kind.double == 1 { continue }
      guard kind == "hashed", hashedField == nil else {
        throw .server(
          .badValue,
          "Shard key \(key.patternText) can contain at most one 'hashed' field, and/or multiple"
            + " numerical fields set to a value of 1. Failed to parse field \(field)")
      }
      hashedField = field
    }
  }

  /// Compares two keys field by field, as far as the shorter one goes.
  static func compare(_ one: [BSONValue], _ other: [BSONValue]) -> Int {
    zip(one, other).lazy.map { BSONOrder.compare($0, $1) }.first { $0 != 0 } ?? 0
  }
}

extension BSONDocument {
  /// The text of a shard key or an index key in MongoDB's messages.
  var patternText: String {
    let fields = map { "\($0.name): \(ExtendedJSONWriter.text(of: $0.value))" }
    return "{ \(fields.joined(separator: ", ")) }"
  }
}

extension BSONValue {
  /// A value that is identical for all values that compare as equal, such as `{n: 1}` and
  /// `{n: Long(1)}`. Infinities become finite, so that they keep their order among the numbers.
  var normalizedForSharding: BSONValue {
    switch self {
    case .symbol(let text): return .string(text)
    case .array(let elements): return .array(elements.map(\.normalizedForSharding))
    case .document(let fields):
      return .document(BSONDocument(fields.map { ($0.name, $0.value.normalizedForSharding) }))
    default:
      guard let number = double else { return self }
      let limit = Double.greatestFiniteMagnitude
      return .double(number.isNaN ? .nan : max(-limit, min(limit, number)))
    }
  }
}

extension BSONValue? {
  /// Whether a `collation` field is absent or compares strings by their bytes.
  var isSimpleCollation: Bool { self?.document?["locale"].map { $0 == "simple" } ?? true }
}

extension ShardKey {
  /// Existing clusters have distributed their documents by this text, so it must not change.
  init(_ value: BSONValue) {
    switch value {
    case .null, .undefined: self.init(nil)
    case .string(let text): self.init(text)
    case .objectID(let id): self.init(Hexadecimal.text(of: id.bytes))
    default:
      if let number = value.double {
        self.init(Int64(exactly: number).map { "\($0)" } ?? "\(number)")
      } else {
        let text = ExtendedJSONWriter.text(of: Self.narrowed(value), .canonical)
        self.init((try? JSON(parsing: text))?.serialized() ?? text)
      }
    }
  }

  /// Turns whole doubles into 32-bit integers, as the shell does.
  private static func narrowed(_ value: BSONValue) -> BSONValue {
    switch value {
    case .double(let number): Int32(exactly: number).map(BSONValue.int32) ?? value
    case .array(let elements): .array(elements.map(narrowed))
    case .document(let fields):
      .document(BSONDocument(fields.map { ($0.name, narrowed($0.value)) }))
    default: value
    }
  }
}

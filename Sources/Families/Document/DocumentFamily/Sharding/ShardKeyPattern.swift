import DocumentEngine
import EngineAPI
import Topologies

/// A collection's shard key field, with methods that extract its value from documents and filters.
struct ShardKeyPattern: Equatable {
  let field: String

  /// The key pattern as text, such as `{ city: 1 }`.
  var text: String { "{ \(field): 1 }" }

  /// A missing field counts as null.
  func value(in document: BSONDocument) -> ShardKey { ShardKey(document[field] ?? .null) }

  func isArray(in document: BSONDocument) -> Bool { document[field]?.array != nil }

  /// A shard can enforce a unique index only if all documents with equal keys are on that shard.
  func allows(index: BSONDocument) -> Bool {
    index["unique"]?.isTrue != true
      || index["key"]?.document?[field] != nil && index["collation"].isSimpleCollation
  }

  /// The values that the field can have in matching documents; nil if the filter allows any.
  func values(in filter: BSONDocument, collation: BSONValue?) -> [BSONValue]? {
    for (name, condition) in filter {
      let branches = (name == "$and" || name == "$or" ? condition.array ?? [] : []).map {
        values(in: $0.document ?? [:], collation: collation)
      }
      if name == "$and", let found = branches.compactMap({ $0 }).first { return found }
      if name == "$or", !branches.isEmpty, branches.allSatisfy({ $0 != nil }) {
        return branches.flatMap { $0 ?? [] }
      }
      guard name == field else { continue }
      var found: [BSONValue]? = [condition]
      if let operators = condition.document, operators.firstName?.hasPrefix("$") == true {
        found = operators["$eq"].map { [$0] } ?? operators["$in"]?.array
      }
      if let found, found.allSatisfy({ Self.isLiteral($0, collation) }) { return found }
    }
    return nil
  }

  /// The only value that a filter allows; nil if it allows several.
  func exactValue(in filter: BSONDocument, collation: BSONValue?) -> BSONValue? {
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

  /// Whether an update can change the field. Replacements and pipelines always can.
  func mayChange(by update: BSONValue?) -> Bool {
    guard let operators = update?.document, operators.firstName?.hasPrefix("$") == true else {
      return true
    }
    return operators.contains { name, changes in
      (changes.document ?? [:]).contains { path, value in
        [path, name == "$rename" ? value.text ?? "" : path].contains {
          $0 == field || $0.hasPrefix(field + ".")
        }
      }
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

import EngineAPI

/// A key of a GIN index.
struct InvertedKey {
  /// Keys of different kinds are never equal.
  enum Kind: UInt8 {
    /// An array element, a lexeme, a trigram or a whole value.
    case element
    /// An object key of jsonb or hstore. The strings in a JSON array count too, because `?` finds
    /// them.
    case name
    /// A scalar in jsonb or hstore.
    case value
    /// The hash of a JSON scalar and the object keys that lead to it.
    case path
    /// Stands in for the keys of a value that has none, or of NULL.
    case empty, null
  }

  /// The part of an encoded key that PostgreSQL does not store.
  static let overheadBytes = 1

  var kind: Kind
  var value = SQLValue.null
  /// The type whose equality the value has.
  var type = TypeID.text

  /// No encoded key is a prefix of another.
  func encoded(atKey position: Int) -> [UInt8] {
    var bytes: [UInt8] = []
    bytes.reserveCapacity(TreeKey.wordsLength)
    bytes.append(UInt8(truncatingIfNeeded: position))
    bytes.append(kind.rawValue)
    KeyEncoding.append(value, as: type, to: &bytes)
    return bytes
  }

  /// The bytes that all encoded lexemes with a prefix start with.
  static func encoded(prefix: [UInt8], atKey position: Int) -> [UInt8] {
    InvertedKey(kind: .element, value: .text(prefix)).encoded(atKey: position).dropLast(2)
  }
}

/// A GIN operator class, which splits values into keys. ``InvertedQuery`` does the same for
/// conditions.
///
/// **Source:** PostgreSQL 15, manual, "Built-in Operator Classes" of GIN, and "jsonb Indexing".
enum InvertedClass {
  /// A class of btree_gin, whose only key is the value itself.
  case scalar(SQLType)
  case array(SQLType)
  case jsonb, jsonbPath, hstore, lexemes, trigrams

  init(named name: String?, for type: SQLType) {
    switch (name, type.id) {
    case ("gin_trgm_ops", _): self = .trigrams
    case ("jsonb_path_ops", .jsonb): self = .jsonbPath
    case (_, .jsonb): self = .jsonb
    case (_, .hstore): self = .hstore
    case (_, .tsvector): self = .lexemes
    case ("array_ops", _), ("gin__int_ops", _): self = .array(type)
    default: self = .scalar(type)
    }
  }

  /// The size of a key in PostgreSQL; nil if it varies.
  var keySizeBytes: Int? {
    switch self {
    case .jsonbPath, .trigrams: 4
    default: nil
    }
  }

  /// The keys under which a row is indexed: at least one, and possibly with duplicates.
  func storedKeys(of value: SQLValue) -> [InvertedKey] {
    guard !value.isNull else { return [InvertedKey(kind: .null)] }
    let keys = keys(of: value)
    return keys.isEmpty ? [InvertedKey(kind: .empty)] : keys
  }

  /// The keys of a value that is not NULL. A value has all keys of any value that it contains.
  func keys(of value: SQLValue) -> [InvertedKey] {
    var keys: [InvertedKey] = []
    switch (self, value) {
    case (.scalar(let type), _):
      keys.append(InvertedKey(kind: .element, value: value, type: type.comparedAs.forEquality))
    case (.array(let type), .array(let array)):
      let order = type.comparedAs.ofElements(array.elementType).forEquality
      for element in array.elements where !element.isNull {
        keys.append(InvertedKey(kind: .element, value: element, type: order))
      }
    case (.jsonb, .jsonb(let node)): Self.collectKeys(of: node, isMember: false, into: &keys)
    case (.jsonbPath, .jsonb(let node)): Self.collectPaths(of: node, hash: 0, into: &keys)
    case (.hstore, .text(let stored)):
      for pair in (try? HstoreText(parsing: stored))?.pairs ?? [] {
        keys.append(InvertedKey(kind: .name, value: .text(pair.key)))
        if let text = pair.value { keys.append(InvertedKey(kind: .value, value: .text(text))) }
      }
    case (.lexemes, .text(let stored)):
      for word in (try? TextVector(parsing: stored))?.words ?? [] {
        keys.append(InvertedKey(kind: .element, value: .text(word.lexeme)))
      }
    case (.trigrams, .text(let text)):
      for trigram in TrigramExtension.trigrams(of: text) {
        keys.append(InvertedKey(kind: .element, value: .text(trigram)))
      }
    // Earlier releases accepted a class for any type.
    default: break
    }
    return keys
  }

  /// - Parameter isMember: whether the node is the value of an object's member.
  private static func collectKeys(of node: JSONNode, isMember: Bool, into keys: inout [InvertedKey])
  {
    switch node {
    case .object(let members):
      for member in members {
        keys.append(InvertedKey(kind: .name, value: .text(member.key)))
        collectKeys(of: member.value, isMember: true, into: &keys)
      }
    case .array(let elements):
      for element in elements { collectKeys(of: element, isMember: false, into: &keys) }
    case .string(let text) where !isMember:
      keys.append(InvertedKey(kind: .name, value: .text(text)))
    default: keys.append(InvertedKey(kind: .value, value: .jsonb(node)))
    }
  }

  /// - Parameter hash: the hash of the object keys above the node. Arrays do not change it.
  private static func collectPaths(of node: JSONNode, hash: UInt64, into keys: inout [InvertedKey])
  {
    switch node {
    case .object(let members):
      for member in members {
        collectPaths(of: member.value, hash: StableHash.hash(member.key, seed: hash), into: &keys)
      }
    case .array(let elements):
      for element in elements { collectPaths(of: element, hash: hash, into: &keys) }
    default:
      var bytes: [UInt8] = []
      KeyEncoding.append(.jsonb(node), as: .jsonb, to: &bytes)
      let word = UInt32(truncatingIfNeeded: StableHash.hash(bytes, seed: hash))
      keys.append(InvertedKey(kind: .path, value: .int(Int64(word))))
    }
  }
}

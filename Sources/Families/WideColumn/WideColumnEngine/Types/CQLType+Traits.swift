import EngineAPI

extension CQLType {
  /// The type's CQL name as it appears in `DESCRIBE` and error messages, such as
  /// `frozen<list<int>>`.
  var name: String {
    switch self {
    case .list(let element, let isFrozen): Self.frozen("list<\(element.name)>", isFrozen)
    case .set(let element, let isFrozen): Self.frozen("set<\(element.name)>", isFrozen)
    case .map(let key, let value, let isFrozen):
      Self.frozen("map<\(key.name), \(value.name)>", isFrozen)
    case .tuple(let fields):
      Self.frozen("tuple<\(fields.map(\.name).joined(separator: ", "))>", true)
    case .user(let type): Self.frozen(Self.quotedTypeName(type.name), type.isFrozen)
    case .vector(let element, let dimension): "vector<\(element.name), \(dimension)>"
    default: nativeName
    }
  }

  private static func frozen(_ text: String, _ isFrozen: Bool) -> String {
    isFrozen ? "frozen<\(text)>" : text
  }

  private var nativeName: String { Self.nativeNames[self] ?? "\(self)" }

  /// Cached because every result includes its type names, and reflecting on an enum case is slow.
  private static let nativeNames: [CQLType: String] = Dictionary(
    uniqueKeysWithValues: [
      CQLType.ascii, .bigint, .blob, .boolean, .counter, .date, .decimal, .double, .duration,
      .float,
      .inet, .int, .smallint, .text, .time, .timestamp, .timeuuid, .tinyint, .uuid, .varint,
    ].map { ($0, "\($0)") })

  /// Quotes an identifier unless it is a lowercase word that is not reserved.
  static func quotedIfNeeded(_ name: String) -> String {
    let bytes = Array(name.utf8)
    let isPlain =
      bytes.first.map { ASCII.isLetter($0) } == true
      && bytes.allSatisfy { ASCII.isWord($0) && ASCII.lowercased($0) == $0 }
    if isPlain, !Keywords.reserved.contains(name.uppercased()) { return name }
    return QuotedText.quoted(name, with: UInt8(ascii: "\""))
  }

  /// Also quotes names such as `date`, which a column can have without quotes but a type cannot.
  static func quotedTypeName(_ name: String) -> String {
    CQLParser.isReserved(typeName: name) ? "\"\(name)\"" : quotedIfNeeded(name)
  }

  /// Whether this is a list, set or map, frozen or not.
  var isCollection: Bool {
    switch self {
    case .list, .set, .map: true
    default: false
    }
  }

  /// Whether each element is stored in its own cell, as in a non-frozen collection or user type.
  var isMultiCell: Bool {
    switch self {
    case .list(_, let isFrozen), .set(_, let isFrozen), .map(_, _, let isFrozen): !isFrozen
    case .user(let type): !type.isFrozen
    default: false
    }
  }

  /// This type, recursively frozen.
  var frozen: CQLType {
    switch self {
    case .list(let element, _): .list(element.frozen, isFrozen: true)
    case .set(let element, _): .set(element.frozen, isFrozen: true)
    case .map(let key, let value, _): .map(key: key.frozen, value: value.frozen, isFrozen: true)
    case .tuple(let fields): .tuple(fields.map(\.frozen))
    case .user(let type): .user(type.frozen)
    default: self
    }
  }

  /// Whether this type or one of its parts satisfies a predicate.
  func contains(where predicate: (CQLType) -> Bool) -> Bool {
    if predicate(self) { return true }
    return switch self {
    case .list(let element, _), .set(let element, _), .vector(let element, _):
      element.contains(where: predicate)
    case .map(let key, let value, _):
      key.contains(where: predicate) || value.contains(where: predicate)
    case .tuple, .user: fieldTypes.contains { $0.contains(where: predicate) }
    default: false
    }
  }

  /// Whether the type is or contains `duration`, which has no ordering.
  var containsDuration: Bool { contains { $0 == .duration } }

  /// Whether the type is or contains the named user type.
  func contains(userType keyspace: String, _ name: String) -> Bool {
    contains {
      if case .user(let type) = $0 { type.keyspace == keyspace && type.name == name } else { false }
    }
  }

  /// Whether equal values can have different bytes: the decimals 1.5 and 1.50, or a tuple with and
  /// without its trailing null fields.
  var hasEquivalentEncodings: Bool { contains { $0 == .decimal || !$0.fieldTypes.isEmpty } }

  /// The size in bytes of every non-empty value; nil for a variable-length type.
  var fixedSizeBytes: Int? {
    switch self {
    case .boolean, .tinyint: 1
    case .smallint: 2
    case .int, .float, .date: 4
    case .bigint, .counter, .double, .time, .timestamp: 8
    case .uuid, .timeuuid: 16
    default: nil
    }
  }
}

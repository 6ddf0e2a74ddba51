/// An index: the entities of a label or type by the values of their properties.
struct IndexDefinition: Equatable, Sendable {
  enum Kind: String, Sendable { case range, text, point, fulltext, vector, lookup }

  var name: String
  var kind = Kind.range
  /// Of relationships, by their type.
  var isForRelationships = false
  /// Several labels in a full-text index only.
  var labels: [String]
  var keys: [String]
  /// The constraint that it belongs to.
  var constraint: String?
  /// `vector.dimensions` and its like, as they were given.
  var options: [String: String] = [:]
}

/// A rule that every entity of a label or type keeps.
struct ConstraintDefinition: Equatable, Sendable {
  enum Kind: Equatable, Sendable {
    case isUnique
    case exists
    /// Unique, and there.
    case isKey
    case hasType(String)

    var name: String {
      switch self {
      case .isUnique: "UNIQUENESS"
      case .exists: "PROPERTY_EXISTENCE"
      case .isKey: "KEY"
      case .hasType: "PROPERTY_TYPE"
      }
    }
  }

  var name: String
  var kind: Kind
  var isForRelationships = false
  var label: String
  var keys: [String]

  /// Whether both hold the same, whatever their names are.
  func says(_ other: ConstraintDefinition) -> Bool {
    kind == other.kind && isForRelationships == other.isForRelationships && label == other.label
      && keys == other.keys
  }
}

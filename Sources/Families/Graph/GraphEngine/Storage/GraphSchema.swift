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

    var needsIndex: Bool { self == .isUnique || self == .isKey }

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

  /// Its type as SHOW CONSTRAINTS reports it.
  var typeName: String {
    (isForRelationships ? "RELATIONSHIP_" : kind == .isUnique ? "" : "NODE_") + kind.name
  }

  /// Whether both hold the same, whatever their names are.
  func says(_ other: ConstraintDefinition) -> Bool {
    kind == other.kind && isForRelationships == other.isForRelationships && label == other.label
      && keys == other.keys
  }
}

/// The indexes and constraints that a transaction sees.
struct Schema {
  private(set) var indexes: [IndexDefinition]
  private(set) var constraints: [ConstraintDefinition]

  /// - Parameter changes: the transaction's own, which are not committed yet.
  init(_ store: GraphStore, with changes: [GraphChange] = []) {
    (indexes, constraints) = (store.indexes.map(\.definition), store.constraints)
    for change in changes {
      switch change {
      case .index(let index): indexes.append(index)
      case .constraint(let constraint): constraints.append(constraint)
      case .indexGone(let name): indexes.removeAll { $0.name == name }
      case .constraintGone(let name): constraints.removeAll { $0.name == name }
      default: break
      }
    }
  }
}

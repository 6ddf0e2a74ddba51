/// The definition of an index on properties of the entities with a label or type.
struct IndexDefinition: Equatable, Sendable {
  enum Kind: String, Sendable { case range, text, point, fulltext, vector, lookup }

  var name: String
  var kind = Kind.range
  /// Whether it indexes relationships by type instead of nodes by label.
  var isForRelationships = false
  /// Only a full-text index may have more than one label.
  var labels: [String]
  var keys: [String]
  /// The name of the constraint that owns this index, if any.
  var constraint: String?
  /// Index settings such as `vector.dimensions`, as specified.
  var options: [String: String] = [:]
}

/// A constraint that every entity with a label or type must satisfy.
struct ConstraintDefinition: Equatable, Sendable {
  enum Kind: Equatable, Sendable {
    case isUnique
    case exists
    /// A key constraint: the properties must exist and be unique.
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

  /// Whether two constraints are identical apart from their names.
  func isEquivalent(_ other: ConstraintDefinition) -> Bool {
    kind == other.kind && isForRelationships == other.isForRelationships
      && label.isSameName(as: other.label) && keys.areSameNames(as: other.keys)
  }
}

/// The indexes and constraints that a transaction sees.
struct Schema {
  private(set) var indexes: [IndexDefinition]
  private(set) var constraints: [ConstraintDefinition]

  /// - Parameter changes: the transaction's uncommitted schema changes.
  init(_ store: GraphStore, with changes: [GraphChange] = []) {
    (indexes, constraints) = (store.indexes.map(\.definition), store.constraints)
    for change in changes {
      switch change {
      case .index(let index): indexes.append(index)
      case .constraint(let constraint): constraints.append(constraint)
      case .indexDropped(let name): indexes.removeAll { $0.name.isSameName(as: name) }
      case .constraintDropped(let name): constraints.removeAll { $0.name.isSameName(as: name) }
      default: break
      }
    }
  }
}

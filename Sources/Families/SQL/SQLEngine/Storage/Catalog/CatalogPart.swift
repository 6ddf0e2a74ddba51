/// A participant in a dependency: a catalog object or a part of one.
enum CatalogPart: Hashable {
  case object(ObjectID)
  case column(ObjectID, Int)
  /// A column's default expression.
  case columnDefault(ObjectID, Int)
  /// A constraint of a relation.
  case constraint(of: ObjectID, ObjectID)
  /// A trigger of a relation.
  case trigger(of: ObjectID, ObjectID)
  /// A field of a composite type.
  case field(ObjectID, Int)
  /// A CHECK constraint of a domain.
  case domainCheck(ObjectID, String)

  /// The ID of the object itself, or of the object that contains the part.
  var object: ObjectID {
    switch self {
    case .object(let id), .column(let id, _), .columnDefault(let id, _), .constraint(let id, _),
      .trigger(let id, _), .field(let id, _), .domainCheck(let id, _):
      id
    }
  }

  /// Whether this is a part of an object, which is dropped implicitly with the object.
  var isPart: Bool { if case .object = self { false } else { true } }

  /// A sort key in creation order. Newer parts have higher keys and are dropped first.
  var creationOrder: (ObjectID, Int) {
    switch self {
    case .object(let id), .domainCheck(let id, _): (id, 0)
    case .column(let id, let index), .field(let id, let index): (id, index + 1)
    case .columnDefault(let id, let index): (id, index + 10_000)
    case .constraint(_, let id), .trigger(_, let id): (id, 0)
    }
  }
}

/// A dependency of one catalog part on another, like a row of pg_depend.
struct Dependency {
  /// The effect on the dependent part when the referenced part is dropped.
  enum Kind {
    /// The dependent blocks the DROP unless CASCADE is given.
    case normal
    /// The dependent is dropped automatically, without a notice.
    case automatic
    /// The dependent implements the referenced part and cannot be dropped on its own.
    case `internal`
  }

  var dependent: CatalogPart
  var referenced: CatalogPart
  var kind: Kind
}

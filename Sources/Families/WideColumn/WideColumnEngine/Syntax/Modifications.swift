/// `USING TIMESTAMP … AND TTL …`
struct Attributes: Equatable, Sendable {
  var timestamp: Term?
  var timeToLive: Term?
}

/// `INSERT INTO …`
struct InsertStatement: Equatable, Sendable {
  enum Source: Equatable, Sendable {
    /// The column and value counts may differ. The planner rejects that.
    case values(columns: [Identifier], terms: [Term])
    /// A JSON string or a bind marker. Omitted columns become null unless `DEFAULT UNSET` was
    /// given.
    case json(Term, defaultsToUnset: Bool)
  }

  var table: QualifiedName
  var source: Source
  var isConditional: Bool
  var attributes: Attributes
}

/// `UPDATE … SET …`
struct UpdateStatement: Equatable, Sendable {
  /// One change to one column.
  struct Assignment: Equatable, Sendable {
    enum Change: Equatable, Sendable {
      /// `c = term`
      case set(Term)
      /// `c = c + term` and `c += term`
      case add(Term)
      /// `c = c - term` and `c -= term`
      case subtract(Term)
      /// `c = term + c`
      case prepend(Term)
      /// `c[key] = term`
      case setElement(key: Term, Term)
      /// `c.field = term`
      case setField(Identifier, Term)
    }

    var column: Identifier
    var change: Change

    /// Whether this assignment and a later one can appear in the same statement.
    func isCompatible(with other: Assignment) -> Bool {
      guard column.text == other.column.text else { return true }
      switch (change, other.change) {
      case (.setElement, _): return true
      case (.set, _), (_, .set): return false
      case (.setField(let field, _), .setField(let otherField, _)):
        return field.text != otherField.text
      default: return true
      }
    }
  }

  var table: QualifiedName
  var attributes: Attributes
  var assignments: [Assignment]
  var relations: [Relation]
  var condition: ModificationCondition
}

/// `DELETE … FROM …`
struct DeleteStatement: Equatable, Sendable {
  enum Target: Equatable, Sendable {
    case column(Identifier)
    case element(Identifier, Term)
    case field(Identifier, Identifier)
  }

  /// The columns, elements or fields to delete; empty to delete whole rows.
  var targets: [Target]
  var table: QualifiedName
  /// A DELETE can have a timestamp but no TTL.
  var attributes: Attributes
  var relations: [Relation]
  var condition: ModificationCondition
}

/// An INSERT, UPDATE or DELETE.
enum Modification: Equatable, Sendable {
  case insert(InsertStatement)
  case update(UpdateStatement)
  case delete(DeleteStatement)
}

/// `BEGIN BATCH … APPLY BATCH`
struct BatchStatement: Equatable, Sendable {
  enum Kind: Equatable, Sendable { case logged, unlogged, counter }

  var kind: Kind
  var attributes: Attributes
  var modifications: [Modification]
}

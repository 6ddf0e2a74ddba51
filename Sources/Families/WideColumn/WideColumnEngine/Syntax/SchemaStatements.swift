import EngineAPI

/// One `name = value` pair of a WITH clause.
struct Property: Equatable, Sendable {
  enum Value: Equatable, Sendable {
    /// A constant as text: `'x'` without quotes, `0.1`, `true`.
    case text(String)
    /// `{'class': 'SimpleStrategy'}`
    case map([Entry])
  }

  struct Entry: Equatable, Sendable {
    var key: String
    var value: String
  }

  var name: Identifier
  var value: Value
}

/// `CREATE KEYSPACE` and `ALTER KEYSPACE`.
struct KeyspaceDefinition: Equatable, Sendable {
  var name: Identifier
  /// Whether CREATE has IF NOT EXISTS, or ALTER has IF EXISTS.
  var isTolerant: Bool
  var properties: [Property]
}

/// The WITH clause of a table or a materialized view.
struct TableOptions: Equatable, Sendable {
  var properties: [Property] = []
  var clusteringOrder: [SelectStatement.Ordering] = []
  var isCompactStorage = false
}

/// `PRIMARY KEY ((a, b), c)`
struct PrimaryKeyDefinition: Equatable, Sendable {
  var partition: [Identifier]
  var clustering: [Identifier]
}

/// `CREATE TABLE`
struct TableDefinition: Equatable, Sendable {
  struct Column: Equatable, Sendable {
    var name: Identifier
    var type: TypeName
    var isStatic: Bool
  }

  var name: QualifiedName
  var toleratesExisting: Bool
  var columns: [Column]
  /// All PRIMARY KEY definitions in the statement. A valid statement has exactly one.
  var primaryKeys: [PrimaryKeyDefinition]
  var options: TableOptions
}

/// `ALTER TABLE`
struct TableAlteration: Equatable, Sendable {
  enum Change: Equatable, Sendable {
    case alterType(Identifier, TypeName)
    case add([TableDefinition.Column])
    /// `DROP columns`, with an optional `USING TIMESTAMP`.
    case drop([Identifier], timestamp: Term?)
    case rename([Renaming])
    case options(TableOptions)
    case dropCompactStorage
  }

  var name: QualifiedName
  /// Whether IF EXISTS precedes the table name.
  var toleratesAbsence: Bool
  /// Whether the change has `ADD IF NOT EXISTS`, or IF EXISTS after DROP or RENAME.
  var isChangeTolerant: Bool
  var change: Change
}

/// A rename of a column or field: `a TO b`.
struct Renaming: Equatable, Sendable {
  var old: Identifier
  var new: Identifier
}

/// `CREATE TYPE`
struct UserTypeDefinition: Equatable, Sendable {
  struct Field: Equatable, Sendable {
    var name: Identifier
    var type: TypeName
  }

  var name: QualifiedName
  var toleratesExisting: Bool
  var fields: [Field]
}

/// `ALTER TYPE`
struct UserTypeAlteration: Equatable, Sendable {
  enum Change: Equatable, Sendable {
    case alterType(Identifier, TypeName)
    case add(UserTypeDefinition.Field)
    case rename([Renaming])
  }

  var name: QualifiedName
  /// Whether IF EXISTS precedes the type name.
  var toleratesAbsence: Bool
  /// Whether the change has `ADD IF NOT EXISTS`, or IF EXISTS after DROP or RENAME.
  var isChangeTolerant: Bool
  var change: Change
}

/// `CREATE [CUSTOM] INDEX`
struct IndexDefinition: Equatable, Sendable {
  struct Target: Equatable, Sendable {
    enum Kind: String, Equatable, Sendable {
      /// A bare column name. For a collection, this is equivalent to `values(…)`.
      case simple
      case values, keys, entries, full
    }

    var kind: Kind
    var column: Identifier
  }

  /// Nil if the server should generate the index name.
  var name: QualifiedName?
  var toleratesExisting: Bool
  var table: QualifiedName
  var targets: [Target]
  /// `USING 'class'`
  var customClass: String?
  var isCustom: Bool
  var properties: [Property]

  /// Whether it defines a legacy secondary index.
  var isLegacy: Bool {
    !isCustom && (customClass?.lowercased() ?? Self.legacyClass) == Self.legacyClass
  }

  private static let legacyClass = "legacy_local_table"
}

/// `CREATE MATERIALIZED VIEW`
struct ViewDefinition: Equatable, Sendable {
  var name: QualifiedName
  var toleratesExisting: Bool
  var selection: SelectStatement.Selection
  var base: QualifiedName
  var relations: [Relation]
  var primaryKey: PrimaryKeyDefinition
  var options: TableOptions
}

/// `CREATE FUNCTION` or `CREATE AGGREGATE`. Both are parsed, and rejected at execution.
struct FunctionDefinition: Equatable, Sendable {
  struct Aggregate: Equatable, Sendable {
    var arguments: [TypeName]
    var stateFunction: Identifier
    var stateType: TypeName
  }

  var name: QualifiedName
  /// Whether the statement has OR REPLACE.
  var replaces: Bool
  /// Whether the statement has IF NOT EXISTS.
  var toleratesExisting: Bool
  /// The aggregate's signature; nil for CREATE FUNCTION.
  var aggregate: Aggregate?
}

/// `CREATE TRIGGER`, or `DROP TRIGGER` if `className` is nil.
struct TriggerStatement: Equatable, Sendable {
  var name: Identifier
  var table: QualifiedName
  /// Whether the statement has IF NOT EXISTS or IF EXISTS.
  var isTolerant: Bool
  var className: String?
}

/// The kind of schema object in a `DROP` statement.
enum DroppedKind: String, Equatable, Sendable {
  case keyspace = "KEYSPACE"
  case table = "TABLE"
  case type = "TYPE"
  case index = "INDEX"
  case view = "MATERIALIZED VIEW"
  case function = "FUNCTION"
  case aggregate = "AGGREGATE"
}

/// `DROP … [IF EXISTS] name`
struct DropStatement: Equatable, Sendable {
  var kind: DroppedKind
  var name: QualifiedName
  var toleratesAbsence: Bool
  /// The argument types of a function or an aggregate; nil if none were written.
  var argumentTypes: [TypeName]?
}

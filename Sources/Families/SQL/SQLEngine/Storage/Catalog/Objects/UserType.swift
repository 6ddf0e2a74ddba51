import SQLSyntax

/// A user-defined enum, domain, composite or range type, a table's row type, or an array of one.
struct UserType {
  /// The catalog object ID, which equals the type ID.
  var id: ObjectID { info.id.rawValue }
  var schema: ObjectID
  var info: TypeInfo
  /// An enum's labels in sort order. An enum value is stored as its label's `value`.
  var labels: [Label] = []
  /// The definition, if this is a domain.
  var domain: Domain?
  /// The options, if this is a range type.
  var range = RangeOptions()
  /// The table, if this is a table's row type.
  var relation: ObjectID?
  var comment: String?
  /// The comments on a composite type's fields or a domain's checks, by their names.
  var partComments: [String: String] = [:]

  var name: String { info.name }

  /// The initial gap between label values, which leaves room for ADD VALUE BEFORE or AFTER.
  static let labelGap: Int64 = 1 << 32

  struct Label: Equatable {
    var value: Int64
    var name: String
  }

  /// The attributes of CREATE TYPE … AS RANGE besides the subtype.
  struct RangeOptions: Equatable {
    /// The collation that orders the bounds; nil for the default.
    var collation: Collation?
    /// SUBTYPE_DIFF, if it is a built-in function.
    var differenceFunction: String?
    /// SUBTYPE_DIFF, if it is a user-defined function.
    var differenceRoutine: ObjectID?
  }

  struct Domain {
    var isNotNull: Bool
    var defaultValue: Expression?
    var checks: [Check]
    /// The objects that the default expression references.
    var needs = DefinitionDependencies()

    struct Check {
      var name: String
      var syntax: Expression
      /// The bound condition, in which VALUE is column 0.
      var bound: BoundExpression
      var isValidated = true
    }
  }
}

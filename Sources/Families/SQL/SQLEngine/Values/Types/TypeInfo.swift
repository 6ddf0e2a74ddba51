/// The catalog's description of a type: a row of pg_type.
struct TypeInfo: Sendable {
  /// `pg_type.typcategory`, which guides implicit coercion.
  enum Category: Character, Sendable {
    case array = "A"
    case boolean = "B"
    case composite = "C"
    case dateTime = "D"
    case enumeration = "E"
    case geometric = "G"
    case network = "I"
    case numeric = "N"
    case pseudo = "P"
    case range = "R"
    case string = "S"
    case timespan = "T"
    case user = "U"
    case bitString = "V"
    case unknown = "X"
    case internalUse = "Z"
  }

  /// The structure of the type's values.
  enum Kind: Sendable {
    case base
    case pseudo
    case array(element: TypeID)
    case domain(base: SQLType)
    case enumeration
    case composite(fields: [Field])
    case range(subtype: TypeID, multirange: TypeID)
    case multirange(range: TypeID)
  }

  /// One attribute of a composite type.
  struct Field: Sendable, Equatable {
    var name: String
    var type: SQLType
  }

  var id: TypeID
  /// `pg_type.typname`, such as `int4`.
  var name: String
  /// The name as `format_type` prints it, such as `integer`. A user-defined type is
  /// schema-qualified if it is not on the search path.
  var displayName: String
  var category: Category
  /// Whether the type is preferred within its category when a call is ambiguous.
  var isPreferred: Bool
  var kind: Kind
  /// The corresponding array type; ``TypeID/none`` if there is none.
  var arrayID: TypeID
  /// `pg_type.typlen`: the size in bytes, -1 for variable length, or -2 for a null-terminated
  /// string.
  var length: Int

  var isArray: Bool { if case .array = kind { true } else { false } }
  var isDomain: Bool { if case .domain = kind { true } else { false } }
  var isComposite: Bool { if case .composite = kind { true } else { id == .record } }
  var isEnumeration: Bool { if case .enumeration = kind { true } else { false } }

  /// The element type of an array; nil for other types.
  var elementID: TypeID? { if case .array(let element) = kind { element } else { nil } }
}

/// A type as written: `integer`, `varchar(20)[]`, `interval day to second(3)`, `setof app.point`.
///
/// As in PostgreSQL, built-in type keywords are converted to catalog names: `int` to
/// `pg_catalog.int4`, `char` to `pg_catalog.bpchar` of length 1, `float(10)` to
/// `pg_catalog.float4`, and `timestamp with time zone` to `pg_catalog.timestamptz`.
public struct TypeName: Equatable, Sendable {
  public var name: QualifiedName
  /// The type modifiers, such as `(20)` or `(10, 2)`. Built-in types take constants, but the
  /// grammar also allows names, for user-defined types.
  public var modifiers: [Expression]
  /// One element for each `[]`, with its bound if one was written. PostgreSQL ignores both the
  /// bounds and the number of dimensions.
  public var arrayBounds: [Int?]
  public var isSetOf: Bool
  /// The column in `table.column%TYPE`, in which case ``name`` is the table.
  public var columnOfTable: Identifier?
  /// The field restriction of an `interval` type, such as DAY TO SECOND.
  public var intervalFields: IntervalFields?
  public var span: SyntaxSpan

  public init(
    _ name: QualifiedName, modifiers: [Expression] = [], arrayBounds: [Int?] = [],
    isSetOf: Bool = false, columnOfTable: Identifier? = nil,
    intervalFields: IntervalFields? = nil, span: SyntaxSpan = .none
  ) {
    self.name = name
    self.modifiers = modifiers
    self.arrayBounds = arrayBounds
    self.isSetOf = isSetOf
    self.columnOfTable = columnOfTable
    self.intervalFields = intervalFields
    self.span = span
  }

  public var isArray: Bool { !arrayBounds.isEmpty }

  /// Returns the named `pg_catalog` type, without modifiers.
  public static func system(_ name: String, span: SyntaxSpan = .none) -> TypeName {
    TypeName(.system(name, span: span), span: span)
  }
}

/// The fields to which an interval is restricted.
public enum IntervalFields: String, Equatable, Sendable, CaseIterable {
  case year = "year"
  case month = "month"
  case day = "day"
  case hour = "hour"
  case minute = "minute"
  case second = "second"
  case yearToMonth = "year to month"
  case dayToHour = "day to hour"
  case dayToMinute = "day to minute"
  case dayToSecond = "day to second"
  case hourToMinute = "hour to minute"
  case hourToSecond = "hour to second"
  case minuteToSecond = "minute to second"
}

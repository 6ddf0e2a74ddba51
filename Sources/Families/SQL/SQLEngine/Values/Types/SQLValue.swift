/// A value without its SQL type, like PostgreSQL's `Datum`. The type comes from the catalog or the
/// binder.
///
/// Dates and times are integers, as in PostgreSQL: `date` in days since 2000-01-01, `timestamp` and
/// `timestamptz` in microseconds since 2000-01-01 00:00 (UTC), and `time` in microseconds since
/// midnight. `Int64.max` and `.min` represent `infinity` and `-infinity` for timestamps, and
/// `Int32.max` and `.min` for dates. An enum value is an integer that the catalog assigns to each
/// label, in label order.
enum SQLValue: Sendable {
  case null
  case bool(Bool)
  /// Holds smallint, integer, bigint, oid and its aliases, date, time, timestamp, timestamptz and
  /// enums.
  case int(Int64)
  /// Holds double precision, and real already rounded to single precision.
  case double(Double)
  case numeric(Numeric)
  /// Holds text, varchar, char(n) (padded), name, json, bytea, "char", jsonpath and refcursor. All
  /// but bytea are in UTF-8.
  case text([UInt8])
  case interval(Interval)
  /// Holds `time with time zone`.
  case timetz(TimeTZ)
  case uuid(UUIDValue)
  case bits(BitString)
  case jsonb(JSONNode)
  indirect case array(SQLArray)
  indirect case record(SQLRecord)
  indirect case range(SQLRange)
  case multirange([SQLRange])

  static func text(_ string: String) -> SQLValue { .text(Array(string.utf8)) }
  static func int(_ value: Int) -> SQLValue { .int(Int64(value)) }

  var isNull: Bool { if case .null = self { true } else { false } }
}

/// A `time with time zone`: microseconds since local midnight, and the UTC offset in seconds west.
struct TimeTZ: Sendable, Equatable {
  var microseconds: Int64
  var zoneSecondsWest: Int32
}

/// A 128-bit UUID, with the bits in the same order as in its text form.
struct UUIDValue: Sendable, Equatable {
  var high: UInt64
  var low: UInt64
}

/// A `bit(n)` or `bit varying` value, packed most significant bit first. The last byte is padded
/// with zeros.
struct BitString: Sendable, Equatable {
  var bytes: [UInt8]
  var count: Int
}

/// An interval. Months, days and microseconds are stored separately, because their ratios vary.
struct Interval: Sendable, Equatable {
  var months: Int32 = 0
  var days: Int32 = 0
  var microseconds: Int64 = 0
}

/// An array with any number of dimensions, in row-major order.
struct SQLArray: Sendable {
  /// The lower bound and the length of one dimension.
  struct Dimension: Sendable, Equatable {
    var lowerBound: Int
    var count: Int
  }

  /// An empty array has no dimensions.
  var dimensions: [Dimension]
  var elements: [SQLValue]
  var elementType: TypeID

  /// Creates a one-dimensional array with subscripts from 1, or the empty array.
  init(_ elements: [SQLValue], of elementType: TypeID) {
    dimensions = elements.isEmpty ? [] : [Dimension(lowerBound: 1, count: elements.count)]
    self.elements = elements
    self.elementType = elementType
  }

  init(_ elements: [SQLValue], dimensions: [Dimension], of elementType: TypeID) {
    self.dimensions = dimensions
    self.elements = elements
    self.elementType = elementType
  }
}

/// A row value: a composite type's value, a table row, or the result of `ROW(…)`.
struct SQLRecord: Sendable {
  /// The composite type; ``TypeID/record`` for `ROW(…)`.
  var type: TypeID
  var fields: [TypeInfo.Field]
  var values: [SQLValue]
}

/// A range; a nil bound is infinite.
struct SQLRange: Sendable {
  var isEmpty: Bool
  var lower: SQLValue?
  var upper: SQLValue?
  var lowerIsInclusive: Bool
  var upperIsInclusive: Bool
  /// The subtype if its values are not compared as they are stored (`citext`, `char(n)`); otherwise
  /// ``TypeID/none``.
  var boundOrder = TypeID.none
}

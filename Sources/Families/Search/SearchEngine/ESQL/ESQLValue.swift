import DataFormats
import EngineAPI

/// A column type. The raw value is its name in responses.
enum ESQLType: String {
  case null, boolean, integer, long, double, keyword, text, date, ip
  case geoPoint = "geo_point"
  /// A whole document as JSON text, which can be displayed but not used in expressions.
  case source = "_source"
  /// A time span such as `1 day`. No column has this type.
  case span = "date_period"
  /// A field whose type differs between indices. It is null unless a query converts it.
  case unsupported

  var isNumeric: Bool { self == .integer || self == .long || self == .double }
  var isText: Bool { self == .keyword || self == .text }

  /// The name that error messages use for a group of mutually comparable types.
  var groupName: String { isNumeric ? "numeric" : isText ? "keyword" : rawValue }

  /// Whether two types can be compared. A string is comparable with a date, IP address, Boolean or
  /// geo point.
  func isComparable(with other: ESQLType) -> Bool {
    if groupName == other.groupName || self == .null || other == .null { return true }
    let named: Set<ESQLType> = [.date, .ip, .boolean, .geoPoint]
    return isText && named.contains(other) || other.isText && named.contains(self)
  }
}

/// A value in a row. A multivalued field is a list.
enum ESQLValue: Hashable {
  case null
  case bool(Bool)
  case int(Int64)
  case double(Double)
  case text(String)
  /// An IP address as 16 bytes, which determine its order.
  case ip([UInt8])
  /// Milliseconds since the Unix epoch.
  case date(Int64)
  case span(Int, CalendarUnit)
  case list([ESQLValue])

  init(_ json: JSON) {
    switch json {
    case .bool(let value): self = .bool(value)
    case .string(let text): self = .text(text)
    case .number(let digits):
      self = Int64(digits).map { .int($0) } ?? Double(digits).map { .double($0) } ?? .null
    case .array(let values): self = .multivalue(values.map { ESQLValue($0) })
    case .object: self = .text(json.serialized())
    case .null: self = .null
    }
  }

  var isNull: Bool { self == .null }
  var isList: Bool { if case .list = self { true } else { false } }

  /// The greatest or the least of the individual values.
  func extreme(isGreatest: Bool) -> ESQLValue {
    guard case .list(let values) = self, let first = values.first else { return self }
    return values.reduce(first) { $0.precedes($1) == isGreatest ? $1 : $0 }
  }

  /// The individual values: none for null, and all elements for a list.
  var values: [ESQLValue] {
    switch self {
    case .null: []
    case .list(let values): values
    default: [self]
    }
  }

  /// Wraps values as null if there are none, a single value if there is one, and a list otherwise.
  static func multivalue(_ values: [ESQLValue]) -> ESQLValue {
    values.isEmpty ? .null : values.count == 1 ? values[0] : .list(values)
  }

  var number: Double? {
    switch self {
    case .int(let value), .date(let value): Double(value)
    case .double(let value): value
    default: nil
    }
  }

  var text: String {
    switch self {
    case .null: "null"
    case .bool(let value): value ? "true" : "false"
    case .int(let value): "\(value)"
    case .double(let value): JavaNumber.text(value)
    case .text(let text): text
    case .ip(let bytes): IPAddress.text(of: bytes)
    case .date(let value): Self.dateFormat.text(Instant(milliseconds: value))
    case .span(let count, let unit): "\(count) \(unit)"
    case .list(let values): "[" + values.map(\.text).joined(separator: ", ") + "]"
    }
  }

  private static let dateFormat = DateFormat.standard

  var json: JSON {
    switch self {
    case .null: .null
    case .bool(let value): .bool(value)
    case .int(let value): .int(value)
    case .double(let value): .double(value)
    case .list(let values): .array(values.map(\.json))
    default: .string(text)
    }
  }

  /// Whether this value sorts before another; nil if they are equal or incomparable.
  func precedes(_ other: ESQLValue) -> Bool? {
    switch (self, other) {
    case (.int(let a), .int(let b)), (.date(let a), .date(let b)): return a == b ? nil : a < b
    case (.text(let a), .text(let b)):
      return a == b ? nil : a.utf8.lexicographicallyPrecedes(b.utf8)
    case (.ip(let a), .ip(let b)): return a == b ? nil : a.lexicographicallyPrecedes(b)
    case (.bool(let a), .bool(let b)): return a == b ? nil : !a
    default:
      guard let a = number, let b = other.number else { return nil }
      return a == b ? nil : a < b
    }
  }
}

/// A table of rows with named, typed columns.
struct ESQLTable {
  struct Column {
    var name: String
    var type: ESQLType
  }

  var columns: [Column]
  var rows: [[ESQLValue]]

  func index(of name: String) -> Int? { columns.firstIndex { $0.name == name } }

  /// Appends a column, and removes any existing column with the same name.
  mutating func set(_ name: String, _ type: ESQLType, _ values: [ESQLValue]) {
    if let old = index(of: name) { remove([old]) }
    columns.append(Column(name: name, type: type))
    for row in rows.indices { rows[row].append(values[row]) }
  }

  mutating func remove(_ indexes: Set<Int>) {
    keep(columns.indices.filter { !indexes.contains($0) })
  }

  /// - Parameter indexes: the indexes of the columns to keep, in their new order.
  mutating func keep(_ indexes: [Int]) {
    columns = indexes.map { columns[$0] }
    for row in rows.indices {
      let old = rows[row]
      rows[row] = indexes.map { old[$0] }
    }
  }
}

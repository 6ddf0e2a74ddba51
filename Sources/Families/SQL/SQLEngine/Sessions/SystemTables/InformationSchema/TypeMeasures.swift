/// The length, precision and scale that information_schema reports for a type with its modifier.
struct TypeMeasures {
  let type: SQLType

  static let lengthColumns = "character_maximum_length int4, character_octet_length int4"
  static let precisionColumns = """
    numeric_precision int4, numeric_precision_radix int4, numeric_scale int4, \
    datetime_precision int4, interval_type varchar, interval_precision int4=null
    """

  init(_ type: SQLType) { self.type = type }

  var lengths: [SQLValue] { [maximumLength, octetLength].map(Self.value) }

  var precisions: [SQLValue] {
    [precision, radix, scale, datetimePrecision].map(Self.value)
      + [CatalogReader.optional(intervalType)]
  }

  static func value(_ number: Int?) -> SQLValue { number.map { .int($0) } ?? .null }

  private var modifier: Int? { type.modifier >= 0 ? Int(type.modifier) : nil }

  var maximumLength: Int? {
    switch type.id {
    case .varchar, .bpchar: modifier.map { $0 - 4 }
    case .bit, .varbit: modifier
    default: nil
    }
  }

  /// A character takes up to four bytes in UTF-8, and a value up to 1 GB.
  var octetLength: Int? {
    guard [.text, .varchar, .bpchar].contains(type.id) else { return nil }
    return maximumLength.map { 4 * $0 } ?? 1 << 30
  }

  var precision: Int? {
    switch type.id {
    case .int2: 16
    case .int4: 32
    case .int8: 64
    case .float4: 24
    case .float8: 53
    case .numeric: modifier.map { ($0 - 4) >> 16 & 0xffff }
    default: nil
    }
  }

  var radix: Int? { type.id == .numeric ? 10 : precision.map { _ in 2 } }

  var scale: Int? {
    switch type.id {
    case .int2, .int4, .int8: 0
    case .numeric: modifier.map { ($0 - 4) & 0xffff }
    default: nil
    }
  }

  var datetimePrecision: Int? {
    switch type.id {
    case .date: 0
    case .time, .timetz, .timestamp, .timestamptz: modifier ?? 6
    case .interval: intervalPrecision ?? 6
    default: nil
    }
  }

  private var intervalPrecision: Int? {
    modifier.flatMap { $0 & 0xffff == 0xffff ? nil : $0 & 0xffff }
  }

  /// The interval's field restriction, such as `DAY TO SECOND(2)`, or nil if it has all fields.
  var intervalType: String? {
    guard type.id == .interval, modifier != nil,
      let fields = IntervalFields.name(ofMask: type.modifier >> 16 & IntervalFields.all)
    else { return nil }
    return fields.uppercased() + (intervalPrecision.map { "(\($0))" } ?? "")
  }
}

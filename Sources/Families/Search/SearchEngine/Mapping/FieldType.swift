/// A field's data type. The raw value is its name in mappings.
enum FieldType: String, CaseIterable {
  case text, keyword, wildcard, constantKeyword = "constant_keyword"
  case matchOnlyText = "match_only_text"
  case long, integer, short, byte, double, float, halfFloat = "half_float"
  case scaledFloat = "scaled_float", unsignedLong = "unsigned_long"
  case date, dateNanos = "date_nanos", boolean, binary, ip
  case geoPoint = "geo_point", geoShape = "geo_shape"
  case integerRange = "integer_range", longRange = "long_range", floatRange = "float_range"
  case doubleRange = "double_range", dateRange = "date_range", ipRange = "ip_range"
  case completion, searchAsYouType = "search_as_you_type", tokenCount = "token_count"
  case denseVector = "dense_vector", rankFeature = "rank_feature", alias, join, flattened
  case percolator

  var isText: Bool {
    switch self {
    case .text, .matchOnlyText, .searchAsYouType: true
    default: false
    }
  }

  /// Whether each value is indexed as a single term.
  var isKeyword: Bool {
    switch self {
    case .keyword, .wildcard, .constantKeyword, .join, .flattened: true
    default: false
    }
  }

  var isInteger: Bool {
    switch self {
    case .long, .integer, .short, .byte, .unsignedLong, .tokenCount: true
    default: false
    }
  }

  var isFloating: Bool {
    switch self {
    case .double, .float, .halfFloat, .scaledFloat, .rankFeature: true
    default: false
    }
  }

  var isDate: Bool { self == .date || self == .dateNanos }

  /// Whether values are stored as 64-bit numbers.
  var isNumeric: Bool { isInteger || isFloating || isDate || self == .boolean }

  /// Whether the type supports the `ignore_malformed` parameter.
  var canBeMalformed: Bool {
    isInteger || isFloating || isDate || self == .ip || self == .geoPoint || self == .geoShape
  }

  var isRange: Bool { rawValue.hasSuffix("_range") }

  /// The element type of a range type.
  var rangeElement: FieldType? {
    switch self {
    case .integerRange: .integer
    case .longRange: .long
    case .floatRange: .float
    case .doubleRange: .double
    case .dateRange: .date
    case .ipRange: .ip
    default: nil
    }
  }

  /// The valid range of an integer type.
  var bounds: ClosedRange<Int64>? {
    switch self {
    case .long, .tokenCount: Int64.min...Int64.max
    // Values above `Int64.max` are not supported yet.
    case .unsignedLong: 0...Int64.max
    case .integer: Int64(Int32.min)...Int64(Int32.max)
    case .short: Int64(Int16.min)...Int64(Int16.max)
    case .byte: Int64(Int8.min)...Int64(Int8.max)
    default: nil
    }
  }
}

/// What a field holds, by the names of mappings.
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

  /// Whole values are its terms.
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

  /// Kept as numbers of 64 bits.
  var isNumeric: Bool { isInteger || isFloating || isDate || self == .boolean }

  /// Whether it has the parameter `ignore_malformed`.
  var canBeMalformed: Bool {
    isInteger || isFloating || isDate || self == .ip || self == .geoPoint || self == .geoShape
  }

  var isRange: Bool { rawValue.hasSuffix("_range") }

  /// What a range is one of.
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

  /// The values that an integer may have.
  var bounds: ClosedRange<Int64>? {
    switch self {
    case .long, .tokenCount: Int64.min...Int64.max
    // Its upper half is not there yet.
    case .unsignedLong: 0...Int64.max
    case .integer: Int64(Int32.min)...Int64(Int32.max)
    case .short: Int64(Int16.min)...Int64(Int16.max)
    case .byte: Int64(Int8.min)...Int64(Int8.max)
    default: nil
    }
  }
}

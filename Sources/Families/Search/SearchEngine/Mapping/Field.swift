import EngineAPI

/// A mapped field of an index: its type, and how it is indexed and searched.
final class Field {
  /// The full dotted path, such as `user.name`.
  let name: String
  let type: FieldType
  let parameters: JSON
  /// The path of the enclosing nested object; nil if there is none.
  let nestedPath: String?
  let isIndexed: Bool
  let hasDocValues: Bool
  let isStored: Bool
  let format: DateFormat
  let scalingFactor: Double
  /// The field's `ignore_malformed`; nil if the index setting applies.
  let ignoresMalformed: Bool?
  let coerces: Bool?
  /// The position gap between two values of a text field.
  let positionGap: Int
  let ignoreAbove: Int
  let hasNorms: Bool
  let hasPositions: Bool
  let copiesTo: [String]
  /// Multi-fields, which index the same value in other ways, such as `name.keyword`.
  private(set) var subfields: [Field] = []
  /// The number of words per shingle in a ``FieldType/searchAsYouType`` subfield; 1 for other
  /// fields.
  let shingleSize: Int
  let isPrefixField: Bool

  init(
    _ name: String, _ type: FieldType, _ parameters: JSON, nestedPath: String? = nil,
    shingleSize: Int = 1, isPrefixField: Bool = false
  ) throws(SearchError) {
    self.name = name
    self.type = type
    self.parameters = parameters
    self.nestedPath = nestedPath
    self.shingleSize = shingleSize
    self.isPrefixField = isPrefixField
    isIndexed = parameters["index"]?.bool ?? true
    hasDocValues =
      parameters["doc_values"]?.bool ?? (!type.isText && type != .binary && type != .geoShape)
    isStored = parameters["store"]?.bool ?? false
    format =
      try parameters["format"]?.text.map { (text) throws(SearchError) in
        try DateFormat(text)
      } ?? .standard
    scalingFactor = parameters["scaling_factor"]?.double ?? 1
    ignoresMalformed = parameters["ignore_malformed"]?.bool
    coerces = parameters["coerce"]?.bool
    positionGap = min(max(0, parameters["position_increment_gap"]?.int ?? 100), 1 << 20)
    ignoreAbove = try parameters.count("ignore_above", .max)
    hasNorms = type.isText && (parameters["norms"]?.bool ?? true)
    hasPositions = type.isText && !["docs", "freqs"].contains(parameters["index_options"]?.text)
    copiesTo = parameters["copy_to"]?.list.compactMap(\.text) ?? []
    subfields = try makeSubfields()
  }

  private func makeSubfields() throws(SearchError) -> [Field] {
    var fields: [Field] = []
    for member in parameters["fields"]?.members ?? [] {
      let name = self.name + "." + member.name
      fields.append(
        try Field(
          name, try MappingReader.type(of: member.value, name), member.value, nestedPath: nestedPath
        ))
    }
    for relation in parameters["relations"]?.members ?? [] where type == .join {
      let name = JoinRelations(self).keyField(of: relation.name)
      fields.append(try Field(name, .keyword, .object([]), nestedPath: nestedPath))
    }
    guard type == .searchAsYouType, shingleSize == 1, !isPrefixField else { return fields }
    let sizeMax = try parameters.count("max_shingle_size", 3, from: 2)
    guard sizeMax <= 4 else {
      throw SearchError(
        "mapper_parsing_exception",
        "[max_shingle_size] must be at least [2] and at most [4], got [\(sizeMax)]")
    }
    for size in 2...sizeMax {
      fields.append(
        try Field(
          name + "._\(size)gram", type, parameters.without("fields"), nestedPath: nestedPath,
          shingleSize: size))
    }
    fields.append(
      try Field(
        name + "._index_prefix", type, parameters.without("fields"), nestedPath: nestedPath,
        isPrefixField: true))
    return fields
  }

  var analyzerName: String? { parameters["analyzer"]?.text }
  var searchAnalyzerName: String? { parameters["search_analyzer"]?.text }
  var normalizerName: String? { parameters["normalizer"]?.text }

  /// Whether the field can be used for aggregations and sorting.
  var isAggregatable: Bool { hasDocValues || parameters["fielddata"]?.bool == true }

  // Decodes a stored number. Numbers are stored as integers that preserve their order.

  func double(of stored: Int64) -> Double {
    switch type {
    case .double, .float, .halfFloat, .rankFeature: SortableNumber.double(stored)
    case .scaledFloat: Double(stored) / scalingFactor
    default: Double(stored)
    }
  }

  func stored(_ value: Double) -> Int64 {
    switch type {
    case .double, .rankFeature: SortableNumber.bits(value)
    case .float: SortableNumber.bits(Double(Float(value)))
    case .halfFloat: SortableNumber.bits(HalfFloat.rounded(value))
    case .scaledFloat: Int64(clampedTo: (value * scalingFactor).rounded())
    default: Int64(clampedTo: value)
    }
  }
}

extension JSON {
  func without(_ name: String) -> JSON { .object(members.filter { $0.name != name }) }
}

extension Int64 {
  /// Converts a double by truncation, saturating at the integer bounds. NaN becomes 0.
  init(clampedTo value: Double) {
    if value.isNaN {
      self = 0
    } else if value >= 9.223372036854775e18 {
      self = .max
    } else {
      self = value <= -9.223372036854775e18 ? .min : Int64(value)
    }
  }
}

/// An order-preserving encoding of doubles as integers.
enum SortableNumber {
  static func bits(_ value: Double) -> Int64 {
    let bits = Int64(bitPattern: (value == 0 ? 0 : value).bitPattern)
    return bits ^ ((bits >> 63) & Int64.max)
  }

  static func double(_ bits: Int64) -> Double {
    Double(bitPattern: UInt64(bitPattern: bits ^ ((bits >> 63) & Int64.max)))
  }
}

/// Rounds numbers to half precision (16 bits, of which 11 are significant).
enum HalfFloat {
  static func rounded(_ value: Double) -> Double {
    guard value != 0, value.isFinite else { return value }
    let step = Math.pow(2, Double(max(value.exponent, -14)) - 10)
    return (value / step).rounded(.toNearestOrEven) * step
  }
}

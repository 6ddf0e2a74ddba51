import EngineAPI
import SQLSyntax

/// Reads values in the form that ``BinaryForm`` writes.
struct BinaryReader {
  private let bytes: [UInt8]
  private var offset: Int
  private let end: Int

  private init(_ bytes: [UInt8], _ range: Range<Int>) {
    (self.bytes, offset, end) = (bytes, range.lowerBound, range.upperBound)
  }

  /// Decodes one value, which must take up all of the bytes.
  /// - Throws: 22P03 and others, as PostgreSQL's receive functions do.
  static func value(_ bytes: [UInt8], as type: SQLType, _ context: inout EvaluationContext)
    throws(EngineError) -> SQLValue
  {
    var reader = BinaryReader(bytes, 0..<bytes.count)
    return try reader.readComplete(type, &context)
  }

  private mutating func readComplete(_ type: SQLType, _ context: inout EvaluationContext)
    throws(EngineError) -> SQLValue
  {
    let value = try read(type, &context)
    guard offset == end else {
      throw EngineError.sql(.invalidBinaryRepresentation, "incorrect binary data format")
        .because(.trailingBytes)
    }
    return value
  }

  // MARK: - Primitives

  mutating func take(_ count: Int) throws(EngineError) -> ArraySlice<UInt8> {
    guard count >= 0, count <= end - offset else {
      throw .sql(.protocolViolation, "insufficient data left in message")
    }
    defer { offset += count }
    return bytes[offset..<(offset + count)]
  }

  private mutating func rest() -> [UInt8] {
    defer { offset = end }
    return Array(bytes[offset..<end])
  }

  mutating func integer<Number: FixedWidthInteger>(_ type: Number.Type = Number.self)
    throws(EngineError) -> Number
  {
    try take(Number.bitWidth / 8).reduce(0) { $0 << 8 | Number(truncatingIfNeeded: $1) }
  }

  private mutating func double() throws(EngineError) -> Double {
    Double(bitPattern: try integer())
  }

  /// Reads a length-prefixed value. The length -1 means NULL.
  private mutating func sized(_ type: SQLType, _ context: inout EvaluationContext)
    throws(EngineError) -> SQLValue
  {
    let size = Int(try integer(Int32.self))
    guard size != -1 else { return .null }
    let start = offset
    _ = try take(size)
    var inner = BinaryReader(bytes, start..<offset)
    return try inner.readComplete(type, &context)
  }

  // MARK: - Values

  private mutating func read(_ type: SQLType, _ context: inout EvaluationContext)
    throws(EngineError) -> SQLValue
  {
    switch type.id {
    case .bool: return .bool(try integer(UInt8.self) != 0)
    case .int2: return .int(Int64(try integer(Int16.self)))
    case .int4: return .int(Int64(try integer(Int32.self)))
    case .int8, .money, .lsn: return .int(try integer(Int64.self))
    case .xid, .cid: return .int(Int64(try integer(UInt32.self)))
    case .xid8: return FullTransactionID.value(try integer())
    case .internalChar: return .text(try take(1).filter { $0 != 0 })
    case .hstore: return .text(try hstore().text)
    case .tsvector: return .text(try decoded(textVector().text, context))
    case .tsquery: return .text(try decoded(textQuery().text, context))
    case .snapshot, .txidSnapshot: return .text(try snapshot().text)
    case .float4: return .double(Double(Float(bitPattern: try integer())))
    case .float8: return .double(try double())
    case .numeric: return .numeric(try numeric())
    case .date, .time, .timetz, .timestamp, .timestamptz, .interval: return try dateTime(type.id)
    case .uuid: return .uuid(UUIDValue(high: try integer(), low: try integer()))
    case .bit, .varbit:
      let count = Int(try integer(Int32.self))
      guard count >= 0 else {
        throw .sql(.invalidBinaryRepresentation, "invalid length in external bit string")
      }
      return .bits(BitString(bytes: Array(try take((count + 7) / 8)), count: count))
    case .jsonb: return .jsonb(try JSONText.parse(try versioned(context)))
    case .jsonpath, .ltree, .lquery, .ltxtquery: return .text(try versioned(context))
    case .tid:
      return .int(Int64(try integer(UInt32.self)) << 16 | Int64(try integer(UInt16.self)))
    case .inet, .cidr: return try address()
    case .vector: return try vector()
    case .macaddr, .macaddr8:
      let pairs = try take(type.id == .macaddr || end - offset == 6 ? 6 : 8).map {
        Hexadecimal.text(of: [$0])
      }
      return .text(pairs.joined(separator: ":"))
    default: return try readOther(type, &context)
    }
  }

  private mutating func vector() throws(EngineError) -> SQLValue {
    let (count, unused) = (Int(try integer(Int16.self)), try integer(Int16.self))
    try StoredVector.check(dimensionCount: count)
    guard unused == 0 else { throw .sql(.dataException, "expected unused to be 0, not \(unused)") }
    var components: [Float] = []
    for _ in 0..<count { components.append(Float(bitPattern: try integer())) }
    return try StoredVector(checking: components).value
  }

  private mutating func readOther(_ type: SQLType, _ context: inout EvaluationContext)
    throws(EngineError) -> SQLValue
  {
    guard let info = context.catalog.typeInfo(type.id) else {
      throw .sql(.undefinedObject, "type with OID \(type.id.rawValue) does not exist")
    }
    switch info.kind {
    case .array(let element): return .array(try array(of: element, &context))
    case .domain(let base): return try read(base, &context)
    case .enumeration: return try TextForm.parse(try text(context), as: type, &context)
    case .composite(let fields): return .record(try record(type.id, fields, &context))
    case .range: return .range(try range(of: RangeType(type.id, context.catalog), &context))
    case .multirange:
      let members = try RangeType(type.id, context.catalog)
      var ranges: [SQLRange] = []
      for _ in 0..<(try integer(UInt32.self)) {
        let size = Int(try integer(Int32.self))
        let start = offset
        _ = try take(size)
        var inner = BinaryReader(bytes, start..<offset)
        ranges.append(try inner.range(of: members, &context))
      }
      return .multirange(SQLRange.merged(ranges))
    case .base, .pseudo: break
    }
    switch info.category {
    case .geometric: return .text(try GeometricText.parse(try geometricText(type.id), as: type.id))
    // Handles `oid` and its alias types.
    case .numeric: return .int(Int64(try integer(UInt32.self)))
    default: return .text(type.id.isRawBytes ? rest() : try text(context))
    }
  }

  /// Reads the coordinates of a geometric value, and formats them as text for the input function.
  private mutating func geometricText(_ type: TypeID) throws(EngineError) -> [UInt8] {
    let isOpen = type == .path ? try integer(UInt8.self) == 0 : false
    var count = type == .point ? 2 : type == .line || type == .circle ? 3 : 4
    if type == .path || type == .polygon { count = 2 * Int(try integer(Int32.self)) }
    guard count > 0 else {
      throw .sql(.invalidBinaryRepresentation, "invalid number of points in external value")
    }
    var numbers: [String] = []
    for _ in 0..<count { numbers.append(GeometricText.printed(try double())) }
    let list = numbers.joined(separator: ",")
    return Array((type == .line ? "{\(list)}" : isOpen ? "[\(list)]" : list).utf8)
  }

  /// Reads a text that is preceded by a format version byte.
  private mutating func versioned(_ context: EvaluationContext) throws(EngineError) -> [UInt8] {
    let version = try integer(UInt8.self)
    guard version == 1 else { throw .sql(.internalError, "unsupported version number \(version)") }
    return try text(context)
  }

  /// The remaining bytes as a text in UTF-8.
  private mutating func text(_ context: EvaluationContext) throws(EngineError) -> [UInt8] {
    let bytes = rest()
    return try decoded(bytes, context)
  }

  private func decoded(_ text: [UInt8], _ context: EvaluationContext) throws(EngineError) -> [UInt8]
  {
    try context.binaryEncoding?.decoded(text.span) ?? text
  }

  private mutating func numeric() throws(EngineError) -> Numeric {
    let count = Int(try integer(UInt16.self))
    let weight = Int(try integer(Int16.self))
    let sign = NumericSign(rawValue: try integer())
    let scale = Int(try integer(UInt16.self))
    var digits: [Int32] = []
    for _ in 0..<count {
      let digit = Int32(try integer(Int16.self))
      guard (0..<10_000).contains(digit) else {
        throw .sql(.invalidBinaryRepresentation, "invalid digit in external \"numeric\" value")
      }
      digits.append(digit)
    }
    guard scale <= Numeric.displayScaleMax else {
      throw .sql(.invalidBinaryRepresentation, "invalid scale in external \"numeric\" value")
    }
    switch sign {
    case .nan: return .nan
    case .infinity: return .infinity
    case .negativeInfinity: return .negativeInfinity
    case nil: throw .sql(.invalidBinaryRepresentation, "invalid sign in external \"numeric\" value")
    case .positive, .negative: break
    }
    var value = BigDecimal(
      isNegative: sign == .negative, weight: weight, displayScale: scale, digits: digits)
    value.strip()
    return Numeric(value.exactScale > scale ? value.truncated(toScale: scale) : value)
  }

  private mutating func dateTime(_ type: TypeID) throws(EngineError) -> SQLValue {
    func refuse(_ isRight: Bool, _ what: String) throws(EngineError) {
      if !isRight { throw .sql(.datetimeFieldOverflow, "\(what) out of range") }
    }
    switch type {
    case .date:
      let days = Int64(try integer(Int32.self))
      let isEndless = [Int64(Int32.max), Int64(Int32.min)].contains(days)
      try refuse(isEndless || (-2_451_545..<2_145_031_949).contains(days), "date")
      return .int(days)
    case .time, .timetz:
      let microseconds: Int64 = try integer()
      try refuse((0...86_400_000_000).contains(microseconds), "time")
      guard type == .timetz else { return .int(microseconds) }
      let zone: Int32 = try integer()
      guard (-57_599...57_599).contains(zone) else {
        throw .sql(.invalidTimeZoneDisplacementValue, "time zone displacement out of range")
      }
      return .timetz(TimeTZ(microseconds: microseconds, zoneSecondsWest: zone))
    case .interval:
      let microseconds: Int64 = try integer()
      let days: Int32 = try integer()
      return .interval(
        Interval(months: try integer(), days: days, microseconds: microseconds))
    default:
      let microseconds: Int64 = try integer()
      let isEndless = [Int64.max, Int64.min].contains(microseconds)
      let possible: Range<Int64> = -211_813_488_000_000_000..<9_223_371_331_200_000_000
      try refuse(isEndless || possible.contains(microseconds), "timestamp")
      return .int(microseconds)
    }
  }

  private mutating func address() throws(EngineError) -> SQLValue {
    let head = Array(try take(4))
    let bytes = Array(try take(Int(head[3])))
    guard (2...3).contains(head[0]), bytes.count == (head[0] == 3 ? 16 : 4),
      Int(head[1]) <= bytes.count * 8
    else {
      throw .sql(.invalidBinaryRepresentation, "invalid address family in external \"inet\" value")
    }
    return .text(NetworkAddress(address: bytes, bitCount: Int(head[1])).stored)
  }

  /// Only built-in types have the same OID in every database, so data copied from another database
  /// may carry any other type OID.
  private static func accepts(_ given: TypeID, for expected: TypeID) -> Bool {
    given == expected || max(given, expected) >= .firstBundled
  }

  private mutating func array(of element: TypeID, _ context: inout EvaluationContext)
    throws(EngineError) -> SQLArray
  {
    let dimensionCount = Int(try integer(Int32.self))
    guard (0...ArrayText.dimensionCountMax).contains(dimensionCount) else {
      throw .sql(.invalidBinaryRepresentation, "invalid number of dimensions: \(dimensionCount)")
    }
    guard try integer(UInt32.self) <= 1 else {
      throw .sql(.invalidBinaryRepresentation, "invalid array flags")
    }
    let type = TypeID(try integer(UInt32.self))
    guard Self.accepts(type, for: element) else {
      throw .sql(
        .datatypeMismatch,
        "binary data has array element type \(type.rawValue) instead of expected "
          + "\(element.rawValue)")
    }
    var dimensions: [SQLArray.Dimension] = []
    var count = dimensionCount == 0 ? 0 : 1
    for _ in 0..<dimensionCount {
      let size = Int(try integer(Int32.self))
      // Each element takes at least four bytes.
      guard size >= 0, size <= end - offset else {
        throw .sql(.protocolViolation, "insufficient data left in message")
      }
      count *= size
      dimensions.append(
        SQLArray.Dimension(lowerBound: Int(try integer(Int32.self)), count: size))
      guard count <= end - offset else {
        throw .sql(.protocolViolation, "insufficient data left in message")
      }
    }
    var elements: [SQLValue] = []
    for _ in 0..<count { elements.append(try sized(SQLType(element), &context)) }
    return SQLArray(elements, dimensions: count == 0 ? [] : dimensions, of: element)
  }

  private mutating func record(
    _ type: TypeID, _ fields: [TypeInfo.Field], _ context: inout EvaluationContext
  ) throws(EngineError) -> SQLRecord {
    let count = Int(try integer(Int32.self))
    guard count == fields.count else {
      throw .sql(.datatypeMismatch, "wrong number of columns: \(count), expected \(fields.count)")
    }
    var values: [SQLValue] = []
    for field in fields {
      let type = TypeID(try integer(UInt32.self))
      guard Self.accepts(type, for: field.type.id) else {
        throw .sql(
          .datatypeMismatch,
          "binary data has type \(type.rawValue) instead of expected \(field.type.id.rawValue) "
            + "in record column \(values.count + 1)")
      }
      values.append(try sized(field.type, &context))
    }
    return SQLRecord(type: type, fields: fields, values: values)
  }

  private mutating func range(of type: RangeType, _ context: inout EvaluationContext)
    throws(EngineError) -> SQLRange
  {
    let flags = RangeFlags(rawValue: try integer())
    if flags.contains(.empty) { return .empty }
    let lower = flags.contains(.lowerInfinite) ? .null : try sized(type.subtype, &context)
    let upper = flags.contains(.upperInfinite) ? .null : try sized(type.subtype, &context)
    return try type.range(
      from: lower, flags.contains(.lowerInclusive), to: upper, flags.contains(.upperInclusive))
  }
}

import DateTime
import EngineAPI

/// The bounds of a `range` query. A nil bound is open.
struct RangeBounds {
  enum Relation: String, CaseIterable { case intersects, within, contains }

  var low: JSON?
  var high: JSON?
  var includesLow = true
  var includesHigh = true
  var format: DateFormat?
  var zone = TimeZone.utc
  var relation = Relation.intersects
}

extension Options {
  func timeZone(_ name: String) throws(SearchError) -> TimeZone? {
    guard let text = try text(name) else { return nil }
    if let zone = TimeZone(text) { return zone }
    try Self.reject(.illegalArgument("Unknown time-zone ID: \(text)"))
    return nil
  }
}

/// Queries for the values between two bounds.
extension QueryCompiler {
  func range(_ name: String, _ options: Options, _ boost: Float) throws(SearchError) -> Plan {
    var bounds = RangeBounds()
    // Of two bounds on the same side, the later one wins.
    let keys = ["gt", "gte", "from", "lt", "lte", "to"]
    for member in options.remaining(where: { keys.contains($0.name) }) {
      let value = member.value == .null ? nil : member.value
      guard value == nil || value?.text != nil else {
        throw .parsing("[range] query does not support [\(member.name)]")
      }
      if keys[..<3].contains(member.name) {
        (bounds.low, bounds.includesLow) = (value, member.name != "gt")
      } else {
        (bounds.high, bounds.includesHigh) = (value, member.name != "lt")
      }
    }
    bounds.includesLow = try options.flag("include_lower") ?? bounds.includesLow
    bounds.includesHigh = try options.flag("include_upper") ?? bounds.includesHigh
    bounds.format = try options.text("format").map(DateFormat.init)
    bounds.zone = try options.timeZone("time_zone") ?? .utc
    bounds.relation = try options.choice("relation", RangeBounds.Relation.self) ?? .intersects
    return try range(bounds, in: name, boost: boost)
  }

  func range(_ bounds: RangeBounds, in name: String, boost: Float) throws(SearchError) -> Plan {
    if bounds.low == nil, bounds.high == nil { return try exists(name, boost: boost) }
    if name == "_seq_no" {
      let range = try numberRange(bounds, try Field(name, .long, .object([])))
      return stored(Self.text(bounds, in: name), boost) {
        range?.contains($0.sequenceNumber) ?? false
      }
    }
    if ["_id", "_index"].contains(name) {
      throw queryError(
        .illegalArgument("Field [\(name)] of type [\(name)] does not support range queries"))
    }
    guard let field = mapping.field(name) else { return .nothing }
    try checkIndexed(field)
    if field.type.isRange {
      return described(
        try rangeField(field, bounds, boost), "RangeFieldQuery", Self.text(bounds, in: field.name),
        boost: boost)
    }
    if field.type.isNumeric {
      return try numberRange(bounds, field).map {
        numbers(field, $0.lowerBound, $0.upperBound, boost)
      } ?? .nothing
    }
    guard field.type.isText || field.type.isKeyword || field.type == .ip else {
      throw queryError(
        .illegalArgument(
          "Field [\(name)] of type [\(field.type.rawValue)] does not support range queries"))
    }
    if field.type != .ip { try checkExpensive("[range] queries on [text] or [keyword] fields") }
    let low = try term(bounds.low, field).map { bounds.includesLow ? $0 : $0 + [0] } ?? []
    let high = try term(bounds.high, field).map { bounds.includesHigh ? $0 + [0] : $0 }
    let pattern = TermPattern { term in
      !term.lexicographicallyPrecedes(low) && high.map(term.lexicographicallyPrecedes) != false
    }
    addHighlightTerm(.pattern(pattern), in: field.name, boost: boost)
    return described(
      termRange(field, from: low, to: high, includesEnd: false, boost),
      field.type == .ip ? "PointRangeQuery" : "TermRangeQuery", Self.text(bounds, in: field.name),
      boost: boost)
  }

  private func term(_ bound: JSON?, _ field: Field) throws(SearchError) -> [UInt8]? {
    guard let text = bound?.text else { return nil }
    guard field.type == .ip || field.type == .ipRange else {
      return Array((field.type.isKeyword ? try normalized(text, field) : text).utf8)
    }
    guard let bytes = IPAddress.bytes(of: text) else {
      throw queryError(.illegalArgument("'\(text)' is not an IP string literal."))
    }
    return bytes
  }

  func termRange(
    _ field: Field, from low: [UInt8], to high: [UInt8]?, includesEnd: Bool = true, _ boost: Float
  ) -> Plan {
    filter(boost) { reader in
      guard let terms = reader.segment.fields[field.name]?.terms else { return [] }
      let start = terms.lowerBound(low)
      let end = high.map { terms.lowerBound(includesEnd ? $0 + [0] : $0) } ?? terms.count
      return start < end
        ? terms.documents(of: start..<end, documentCount: reader.segment.count) : []
    }
  }

  /// The stored values inside the bounds; nil if there are none.
  private func numberRange(_ bounds: RangeBounds, _ field: Field) throws(SearchError)
    -> ClosedRange<Int64>?
  {
    do throws(SearchError) {
      let low = try bound(bounds, field, isUpper: false)
      guard let high = try bound(bounds, field, isUpper: true), let low, low <= high else {
        return nil
      }
      return low...high
    } catch { throw error.type == "parse_exception" ? error : queryError(error) }
  }

  /// The inclusive upper or lower bound as a stored value; nil if no value satisfies it.
  private func bound(_ bounds: RangeBounds, _ field: Field, isUpper: Bool) throws(SearchError)
    -> Int64?
  {
    let includes = isUpper ? bounds.includesHigh : bounds.includesLow
    guard let value = isUpper ? bounds.high : bounds.low else { return isUpper ? .max : .min }
    if field.type.isDate {
      // With a rounded date, `gt` excludes the whole day and `lte` includes it.
      let instant = try ValueReader.date(
        value, field, format: bounds.format, in: bounds.zone, roundsUp: isUpper == includes,
        now: context.now)
      let stored =
        field.type == .dateNanos
        ? instant.nanosecondCount ?? (instant.seconds > 0 ? .max : .min) : instant.milliseconds
      return Self.step(stored, isUpper: isUpper, includes: includes)
    }
    if field.type.isInteger, let exact = value.double, exact.isFinite {
      if exact != exact.rounded() { return Int64(clampedTo: exact.rounded(isUpper ? .down : .up)) }
      if let limits = field.type.bounds,
        exact > Double(limits.upperBound) || exact < Double(limits.lowerBound)
      {
        return (exact > 0) == isUpper ? (isUpper ? .max : .min) : nil
      }
    }
    if field.type == .scaledFloat, let exact = value.double {
      // In binary, 0.07 * 100 is slightly more than 7.
      let scaled = exact * field.scalingFactor
      guard (scaled - scaled.rounded()).magnitude <= 4 * scaled.ulp else {
        return Int64(clampedTo: scaled.rounded(isUpper ? .down : .up))
      }
    }
    return Self.step(
      try ValueReader.number(of: value, for: field), isUpper: isUpper, includes: includes)
  }

  private static func step(_ value: Int64, isUpper: Bool, includes: Bool) -> Int64? {
    if includes { return value }
    let (next, overflows) =
      isUpper ? value.subtractingReportingOverflow(1) : value.addingReportingOverflow(1)
    return overflows ? nil : next
  }

  func numbers(_ field: Field, _ low: Int64, _ high: Int64, _ boost: Float, score: Float? = nil)
    -> Plan
  {
    let budget = context.budget
    let plan = filter(score ?? boost) { (reader) throws(SearchError) in
      try reader.segment.fields[field.name]?.numberIndex(budget)?.documents(in: low...high) ?? []
    }
    let type = field.type == .boolean ? "TermQuery" : "PointRangeQuery"
    return described(plan, type, Self.text(from: low, to: high, in: field), boost: boost)
  }

  /// Compares the ranges that a field holds with the range of a query.
  private func rangeField(_ field: Field, _ bounds: RangeBounds, _ boost: Float)
    throws(SearchError) -> Plan
  {
    if let low = bounds.low, let high = bounds.high, field.type.rangeElement != .date,
      let from = low.double, let to = high.double, from > to
    {
      try Options.reject(
        queryError(
          .illegalArgument(
            "Range query `from` value (\(low.javaText)) is greater than `to` value "
              + "(\(high.javaText))")))
    }
    let wanted: FieldValue
    if let element = field.type.rangeElement, element != .ip {
      guard let range = try numberRange(bounds, try Field(field.name, element, field.parameters))
      else { return .nothing }
      wanted = .range(range.lowerBound, range.upperBound)
    } else {
      func address(_ bound: JSON?, includes: Bool, end: UInt8) throws(SearchError) -> [UInt8]? {
        guard let bytes = try term(bound, field) else { return Array(repeating: end, count: 16) }
        return includes ? bytes : IPAddress.neighbor(of: bytes, isNext: end == 0)
      }
      guard let first = try address(bounds.low, includes: bounds.includesLow, end: 0),
        let last = try address(bounds.high, includes: bounds.includesHigh, end: 0xFF)
      else { return .nothing }
      wanted = .termRange(first, last)
    }
    func fits<Value: Comparable>(_ own: (Value, Value), _ other: (Value, Value)) -> Bool {
      switch bounds.relation {
      case .within: own.0 >= other.0 && own.1 <= other.1
      case .contains: own.0 <= other.0 && own.1 >= other.1
      case .intersects: own.0 <= other.1 && own.1 >= other.0
      }
    }
    return filter(boost) { reader in
      guard let index = reader.segment.fields[field.name] else { return [] }
      switch wanted {
      case .range(let low, let high):
        return index.documents.filter { document in
          let values = Array(index.numbers?[document] ?? [])
          return stride(from: 0, to: values.count - 1, by: 2).contains(where: {
            fits((values[$0], values[$0 + 1]), (low, high))
          })
        }
      case .termRange(let first, let last):
        let found = (0..<index.terms.count).filter { term in
          let own = Array(index.terms[term])
          return fits(
            (OrderedBytes(own.prefix(16)), OrderedBytes(own.suffix(16))),
            (OrderedBytes(first[...]), OrderedBytes(last[...])))
        }
        return index.terms.documents(of: found, documentCount: reader.segment.count)
      default: return []
      }
    }
  }
}

/// Bytes with lexicographic ordering.
private struct OrderedBytes: Comparable {
  private let bytes: ArraySlice<UInt8>

  init(_ bytes: ArraySlice<UInt8>) { self.bytes = bytes }

  static func < (a: OrderedBytes, b: OrderedBytes) -> Bool {
    a.bytes.lexicographicallyPrecedes(b.bytes)
  }

  static func == (a: OrderedBytes, b: OrderedBytes) -> Bool { a.bytes.elementsEqual(b.bytes) }
}

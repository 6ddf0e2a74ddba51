import DateTime
import EngineAPI
import RegularExpressions
import TextAnalysis

/// Queries for whole terms and values.
extension QueryCompiler {
  /// `{"FIELD": {"value": …}}` or `{"FIELD": …}`
  private func single(_ json: JSON, _ kind: String, _ key: String = "value") throws(SearchFault)
    -> (name: String, value: JSON, options: JSON)
  {
    let (name, value) = try field(of: json, kind)
    if value.isObject {
      guard let inner = value[key] ?? value["value"] ?? value["term"] else {
        throw .illegalArgument("value cannot be null")
      }
      return (name, inner, value)
    }
    if case .array = value {
      throw .parsing("[\(kind)] query does not support array of values")
    }
    return (name, value, .object([]))
  }

  func term(_ json: JSON, _ boost: Float) throws(SearchFault) -> Plan {
    let (name, value, options) = try single(json, "term")
    let own = boost * Float(options["boost"]?.double ?? 1)
    return try term(
      value, in: name, boost: own, ignoresCase: options["case_insensitive"]?.bool ?? false)
  }

  func terms(_ json: JSON, _ boost: Float) throws(SearchFault) -> Plan {
    let (name, value) = try field(of: json, "terms")
    var values = value.list
    if value.isObject {
      values = try context.lookUp(value)
    } else if value.stringValue != nil {
      throw .parsing("[terms] query does not support [\(name)]")
    }
    guard values.count <= 65_536 else {
      throw .illegalArgument(
        "The number of terms [\(values.count)] used in the Terms Query request has exceeded the "
          + "allowed maximum of [65536].")
    }
    let plans = try values.map { (value) throws(SearchFault) in
      try term(value, in: name, boost: 0)
    }
    return .constant(.bool(.init(should: plans + [.nothing], minimum: 1)), score: boost)
  }

  func termsSet(_ json: JSON, _ boost: Float) throws(SearchFault) -> Plan {
    let (name, value) = try field(of: json, "terms_set")
    let plans = try (value["terms"]?.list ?? []).map { (value) throws(SearchFault) in
      try term(value, in: name, boost: boost)
    }
    guard let counter = value["minimum_should_match_field"]?.text else {
      throw .unsupported("[terms_set] without minimum_should_match_field")
    }
    return .bool(
      .init(must: [
        .filter(score: 0) { (reader) throws(SearchFault) in
          let runner = PlanRunner(reader: reader, budget: self.context.budget)
          var counts: [UInt32: Int64] = [:]
          for plan in plans {
            for document in try runner.run(plan).documents { counts[document, default: 0] += 1 }
          }
          let numbers = reader.segment.fields[counter]?.numbers
          return counts.filter { document, count in
            numbers?[document].first.map { count >= $0 && $0 > 0 } ?? false
          }.keys.sorted()
        }, .bool(.init(should: plans)),
      ]))
  }

  /// Documents with a value in a field.
  func term(_ value: JSON, in name: String, boost: Float, ignoresCase: Bool = false)
    throws(SearchFault) -> Plan
  {
    if name.hasPrefix("_"), let plan = try metadata(name, value, boost) { return plan }
    guard let field = mapping.field(name) else { return .nothing }
    try checkIndexed(field)
    if field.type.isRange { return try rangeField(field, value, boost, "intersects") }
    if field.type.isNumeric {
      let number: Int64
      do throws(SearchFault) {
        number = try ValueReader.number(of: value, for: field)
      } catch {
        // No whole number is 1.5, and no byte is 300.
        if field.type.isInteger, value.double != nil { return .nothing }
        throw queryFault(error)
      }
      if field.type.isInteger, let exact = value.double, exact != exact.rounded() {
        return .nothing
      }
      return numbers(field, number, number, boost)
    }
    if field.type == .ip, let text = value.text, text.contains("/") {
      guard let (first, last) = IPAddress.range(of: text) else {
        throw .illegalArgument("'\(text)' is not an IP string literal.")
      }
      return termRange(field, from: first, to: last, boost)
    }
    var bytes: [UInt8]
    do throws(SearchFault) {
      switch try ValueReader.value(of: value, for: field) {
      case .term(let term): bytes = term
      case .text(let text): bytes = Array(text.utf8)
      default:
        throw .illegalArgument(
          "Field [\(name)] of type [\(field.type.rawValue)] does not "
            + "support term queries")
      }
    } catch { throw queryFault(error) }
    if field.type.isKeyword, let normalizer = try index.analysis.searchAnalyzer(for: field) {
      bytes =
        try normalizer.tokens(in: String(decoding: bytes, as: UTF8.self), context.budget).first?
        .bytes ?? bytes
    }
    if ignoresCase {
      let wanted = Folding.lowercased(bytes)
      return multiple(field, boost) { Folding.lowercased($0) == wanted }
    }
    want(.exactly(bytes), in: field.name)
    return scored(bytes, in: field, boost: boost)
  }

  func checkIndexed(_ field: Field) throws(SearchFault) {
    guard field.isIndexed || field.hasDocValues && field.type.isNumeric else {
      throw queryFault(
        .illegalArgument("Cannot search on field [\(field.name)] since it is not indexed."))
    }
  }

  func queryFault(_ cause: SearchFault) -> SearchFault {
    SearchFault(
      "query_shard_exception", "failed to create query: \(cause.reason)", index: index.name,
      cause: cause)
  }

  /// `_id`, `_index` and others that no mapping has.
  private func metadata(_ name: String, _ value: JSON, _ boost: Float) throws(SearchFault) -> Plan?
  {
    let text = value.text ?? ""
    switch name {
    case "_id": return identifiers([text], boost)
    case "_index":
      let isMeant = Glob(text).matches(index.name) || index.aliases[text] != nil
      return isMeant ? .all(score: boost) : .nothing
    case "_type": return text == "_doc" ? .all(score: boost) : .nothing
    case "_routing": return stored(boost) { $0.routing == text }
    case "_ignored": return stored(boost) { $0.ignored.contains(text) }
    case "_field_names": return try exists(["field": value], boost)
    default: return nil
    }
  }

  func stored(_ boost: Float, _ isWanted: @escaping (StoredDocument) -> Bool) -> Plan {
    filter(boost) { reader in
      reader.segment.stored.indices.filter { reader.segment.stored[$0].map(isWanted) ?? false }
        .map { UInt32($0) }
    }
  }

  func ids(_ json: JSON, _ boost: Float) throws(SearchFault) -> Plan {
    guard let values = json["values"] else {
      throw .parsing("[ids] requires providing the ids")
    }
    return identifiers(values.list.compactMap(\.text), boost)
  }

  func identifiers(_ ids: [String], _ boost: Float) -> Plan {
    filter(boost) { reader in ids.compactMap { reader.segment.numbersByID[$0] }.sorted().unique }
  }

  // Ranges.

  func range(_ json: JSON, _ boost: Float) throws(SearchFault) -> Plan {
    let (name, value) = try field(of: json, "range")
    guard value.isObject else {
      throw .parsing("[range] query malformed, no start_object after query name")
    }
    return try range(name, value, boost * Float(value["boost"]?.double ?? 1))
  }

  /// - Parameter bounds: `gte`, `gt`, `lte`, `lt`, and `from`, `to` of former times.
  func range(_ name: String, _ bounds: JSON, _ boost: Float) throws(SearchFault) -> Plan {
    var bounds = bounds
    for (old, inclusive, exclusive) in [("from", "gte", "gt"), ("to", "lte", "lt")] {
      guard let value = bounds[old] else { continue }
      let includes = bounds["include_" + (old == "from" ? "lower" : "upper")]?.bool ?? true
      bounds.set(includes ? inclusive : exclusive, value)
    }
    if name == "_id" {
      throw .illegalArgument("Field [_id] of type [_id] does not support range queries")
    }
    guard let field = mapping.field(name) else { return .nothing }
    try checkIndexed(field)
    if field.type.isRange {
      return try rangeField(field, bounds, boost, bounds["relation"]?.text ?? "intersects")
    }
    if field.type.isNumeric { return try numberRange(field, bounds, boost) }
    if field.type != .ip { try checkExpensive("[range] queries on [text] or [keyword] fields") }
    func bound(_ key: String) throws(SearchFault) -> [UInt8]? {
      guard let value = bounds[key], value != .null else { return nil }
      guard field.type == .ip else {
        return try value.text.map { (text) throws(SearchFault) in
          Array((field.type.isKeyword ? try normalized(text, field) : text).utf8)
        }
      }
      guard let bytes = value.text.flatMap(IPAddress.bytes) else {
        throw queryFault(
          .illegalArgument("'\(value.text ?? "")' is not an IP string literal."))
      }
      return bytes
    }
    let (atLeast, above) = (try bound("gte"), try bound("gt"))
    let (atMost, below) = (try bound("lte"), try bound("lt"))
    let low = atLeast ?? above.map { $0 + [0] }
    let high = atMost ?? below
    let includesHigh = atMost != nil || high == nil
    return termRange(field, from: low ?? [], to: high, includesEnd: includesHigh, boost)
  }

  private func termRange(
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

  private func numberRange(_ field: Field, _ bounds: JSON, _ boost: Float) throws(SearchFault)
    -> Plan
  {
    var (low, high) = (Int64.min, Int64.max)
    for (key, isUpper, includes) in [
      ("gte", false, true), ("gt", false, false), ("lte", true, true), ("lt", true, false),
    ] {
      guard let value = bounds[key], value != .null else { continue }
      do throws(SearchFault) {
        guard let bound = try bound(value, field, bounds, isUpper: isUpper, includes: includes)
        else { return .nothing }
        if isUpper { high = min(high, bound) } else { low = max(low, bound) }
      } catch { throw queryFault(error) }
    }
    return low <= high ? numbers(field, low, high, boost) : .nothing
  }

  /// The last or first value that is inside; nil if there is none.
  private func bound(
    _ value: JSON, _ field: Field, _ options: JSON, isUpper: Bool, includes: Bool
  ) throws(SearchFault) -> Int64? {
    if field.type.isDate {
      let format = try options["format"]?.text.map { (text) throws(SearchFault) in
        try DateFormat(text)
      }
      let zone = options["time_zone"]?.text.flatMap { TimeZone($0) } ?? .utc
      // `gt` a day begins behind it, `lte` ends with it.
      let moment = try ValueReader.date(
        value, field, format: format, in: zone, roundsUp: isUpper == includes, now: context.now)
      let stored =
        field.type == .dateNanos
        ? moment.nanosecondCount ?? (isUpper ? .max : .min)
        : moment.milliseconds
      return Self.step(stored, isUpper: isUpper, includes: includes)
    }
    if field.type.isInteger, let exact = value.double, exact != exact.rounded() {
      return Int64(clampedTo: exact.rounded(isUpper ? .down : .up))
    }
    if field.type.isInteger, let exact = value.double, let bounds = field.type.bounds,
      exact > Double(bounds.upperBound) || exact < Double(bounds.lowerBound)
    {
      let isAbove = exact > 0
      return isAbove == isUpper ? (isUpper ? .max : .min) : nil
    }
    if field.type == .scaledFloat, let exact = value.double {
      let scaled = exact * field.scalingFactor
      let rounded = Int64(clampedTo: scaled.rounded(isUpper ? .down : .up))
      let isExact = scaled.rounded() == scaled
      return isExact ? Self.step(rounded, isUpper: isUpper, includes: includes) : rounded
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

  func numbers(_ field: Field, _ low: Int64, _ high: Int64, _ boost: Float) -> Plan {
    filter(boost) { reader in
      guard let index = reader.segment.fields[field.name], let numbers = index.numbers else {
        return []
      }
      return index.documents.filter { document in
        numbers[document].contains { $0 >= low && $0 <= high }
      }
    }
  }

  /// Fields that hold ranges: how theirs lie to the one that is asked for.
  private func rangeField(_ field: Field, _ value: JSON, _ boost: Float, _ relation: String)
    throws(SearchFault) -> Plan
  {
    let bounds = value.isObject ? value : ["gte": value, "lte": value]
    let names = ["gte", "gt", "lte", "lt"]
    let wanted: FieldValue
    do throws(SearchFault) {
      wanted = try ValueReader.range(
        of: .object(bounds.members.filter { names.contains($0.name) }), for: field,
        now: context.now)
    } catch { throw queryFault(error) }
    func fits<Value: Comparable>(_ own: (Value, Value), _ other: (Value, Value)) -> Bool {
      switch relation.lowercased() {
      case "within": own.0 >= other.0 && own.1 <= other.1
      case "contains": own.0 <= other.0 && own.1 >= other.1
      default: own.0 <= other.1 && own.1 >= other.0
      }
    }
    return filter(boost) { reader in
      guard let index = reader.segment.fields[field.name] else { return [] }
      switch wanted {
      case .range(let low, let high):
        return index.documents.filter { document in
          let values = Array(index.numbers?[document] ?? [])
          return stride(from: 0, to: values.count - 1, by: 2).contains {
            fits((values[$0], values[$0 + 1]), (low, high))
          }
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

  func exists(_ json: JSON, _ boost: Float) throws(SearchFault) -> Plan {
    guard let name = json["field"]?.text else {
      throw .parsing("[exists] must be provided with a [field]")
    }
    if name == "_routing" { return stored(boost) { $0.routing != nil } }
    if name == "_ignored" { return stored(boost) { !$0.ignored.isEmpty } }
    if ["_index", "_id", "_source", "_type", "_seq_no", "_version"].contains(name) {
      return .all(score: boost)
    }
    let names =
      mapping.objects[name] == nil
      ? mapping.names(matching: name).map { mapping.field($0)?.name ?? $0 }
      : mapping.ownNames.filter { $0.hasPrefix(name + ".") }
    return filter(boost) { reader in
      names.flatMap { name -> [UInt32] in reader.segment.fields[name]?.documents ?? [] }
        .sorted().unique
    }
  }
}

/// Bytes that are compared one by one.
struct OrderedBytes: Comparable {
  private let bytes: ArraySlice<UInt8>

  init(_ bytes: ArraySlice<UInt8>) { self.bytes = bytes }

  static func < (a: OrderedBytes, b: OrderedBytes) -> Bool {
    a.bytes.lexicographicallyPrecedes(b.bytes)
  }

  static func == (a: OrderedBytes, b: OrderedBytes) -> Bool { a.bytes.elementsEqual(b.bytes) }
}

extension Array where Element: Equatable {
  /// Without neighbours that are equal.
  var unique: [Element] {
    var result: [Element] = []
    result.reserveCapacity(count)
    for element in self where result.last != element { result.append(element) }
    return result
  }
}

extension StrideTo {
  func contains(_ isWanted: (Element) -> Bool) -> Bool { contains(where: isWanted) }
}

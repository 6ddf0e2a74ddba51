import DateTime
import EngineAPI
import Geo

/// The values that an aggregation reads: those of a field or a script, or `missing` instead.
struct ValueSource {
  enum Kind: CaseIterable { case text, number, date, boolean, ip, point, range }

  static let numbers: [Kind] = [.number, .date, .boolean]
  static let scalars: [Kind] = [.text, .number, .date, .boolean, .ip]

  let name: String?
  /// The field in the first index that has it.
  let field: Field?
  let kind: Kind
  let format: ValueFormat
  /// Whether numbers are doubles, as opposed to integers.
  private(set) var isFloating: Bool
  private(set) var missing: BucketKey?
  private let script: Script?
  private let needsScore: Bool
  private let runner: SearchRunner

  /// Reads `field`, `script`, `missing`, `value_type` and `format`.
  /// - Parameters:
  ///   - kinds: those that the aggregation supports. The first is assumed if there is no field.
  ///   - takesMissing: false where `missing` is not an option.
  init(
    _ options: Options, _ kinds: [Kind], for type: String, _ aggregator: Aggregator,
    zone: TimeZone = .utc, takesMissing: Bool = true
  ) throws(SearchError) {
    (name, runner) = (try options.text("field"), aggregator.runner)
    script = try options.json("script").map(aggregator.context.script)
    needsScore = script?.source.components(separatedBy: "_score").count ?? 0 > 1
    let hint = try Self.valueType(options)
    let (pattern, missingValue) = (
      try options.text("format"), takesMissing ? options.json("missing") : nil
    )
    guard name != nil || script != nil else {
      throw .illegalArgument("Required one of fields [field, script], but none were specified. ")
    }
    let fields = try name.map(aggregator.fields) ?? []
    for field in fields {
      try SortReader.check(field)
      guard kinds.contains(Self.kind(of: field.type)) else {
        throw .illegalArgument(
          "Field [\(field.name)] of type [\(field.type.rawValue)] is not supported for "
            + "aggregation [\(type)]")
      }
    }
    field = fields.first
    kind = (field?.type ?? hint).map(Self.kind) ?? kinds[0]
    guard kinds.contains(kind) else {
      throw options.invalidValue("value_type", "is not supported for aggregation [\(type)]")
    }
    isFloating =
      script == nil ? fields.contains(where: \.type.isFloating) : hint?.isFloating ?? true
    format = try Self.format(pattern, kind, field, zone)
    guard let missingValue else { return }
    let key = try key(of: missingValue, now: aggregator.context.now)
    if let number = key.number, number != number.rounded() { isFloating = true }
    missing = normalized(key)
  }

  private static let valueTypes: [String: FieldType] = [
    "string": .keyword, "boolean": .boolean, "date": .date, "ip": .ip, "geo_point": .geoPoint,
    "long": .long, "integer": .long, "int": .long, "short": .long, "byte": .long,
    "double": .double, "float": .double, "number": .double, "numeric": .double,
  ]

  private static func valueType(_ options: Options) throws(SearchError) -> FieldType? {
    let (name, older) = (try options.text("value_type"), try options.text("valueType"))
    guard let name = name ?? older else { return nil }
    guard let type = valueTypes[name] else {
      throw options.invalidValue("value_type", "has the unknown value [\(name)]")
    }
    return type
  }

  private static func kind(of type: FieldType) -> Kind {
    switch type {
    case .boolean: .boolean
    case .ip: .ip
    case .geoPoint: .point
    default: type.isDate ? .date : type.isNumeric ? .number : type.isRange ? .range : .text
    }
  }

  private static func format(_ pattern: String?, _ kind: Kind, _ field: Field?, _ zone: TimeZone)
    throws(SearchError) -> ValueFormat
  {
    if kind == .date || field?.type == .dateRange {
      return .date(try pattern.map(DateFormat.init) ?? field?.format ?? .standard, zone)
    }
    if let pattern, kind == .number || kind == .range { return .decimal(try .init(pattern)) }
    if pattern != nil, let field {
      throw .illegalArgument(
        "Field [\(field.name)] of type [\(field.type.rawValue)] does not support custom formats")
    }
    return kind == .boolean ? .boolean : kind == .ip ? .ip : .raw
  }

  /// Whether the values come directly from a field, with no script or `missing` value.
  var isPlainField: Bool { script == nil && missing == nil }
  /// Whether no document can have a value.
  var isUnmapped: Bool { field == nil && missing == nil && (name != nil || script == nil) }
  var isNumeric: Bool { Self.numbers.contains(kind) }

  /// Reads a value in a request, such as `missing` or an element of `include`.
  func key(of json: JSON, now: Int64) throws(SearchError) -> BucketKey {
    if isNumeric { return try format.number(json, now: now) }
    switch kind {
    case .point:
      guard let point = GeoPoint(json) else {
        throw SearchError("parse_exception", "unsupported symbol or value for a geo_point")
      }
      return .int(point.stored)
    case .ip:
      guard let bytes = json.text.flatMap(IPAddress.bytes) else {
        throw .illegalArgument("'\(json.text ?? "")' is not an IP string literal.")
      }
      return .term(bytes)
    case .range: throw .illegalArgument("Can't apply missing values on a range field")
    default: return .term(Array(json.javaText.utf8))
    }
  }

  /// Converts a number to the source's numeric representation, integer or double.
  func normalized(_ key: BucketKey) -> BucketKey {
    guard isNumeric, let number = key.number else { return key }
    return isFloating ? .double(number) : .int(key.integer ?? 0)
  }

  /// The column of the field in a segment.
  func column(in part: FoundDocuments) -> FieldIndex? {
    name.flatMap(part.index.mapping.field).flatMap { part.reader.segment.fields[$0.name] }
  }

  /// Calls `body` with each value of each document, in the order of the documents.
  func forEach(
    _ part: FoundDocuments, _ body: (UInt32, BucketKey) throws(SearchError) -> Void
  ) throws(SearchError) {
    let column = column(in: part)
    let scores = needsScore ? try runner.matches(in: part) : nil
    var keys: [BucketKey] = []
    for document in part.documents {
      keys.removeAll(keepingCapacity: true)
      if let column {
        append(column, document, to: &keys)
      } else if let key = metadata(part, document) {
        keys.append(key)
      }
      if let script {
        var variables = DocumentValues.variables(part.reader.segment, document, part.index.mapping)
        if let scores { variables["_score"] = .double(Double(scores.score(of: document) ?? 0)) }
        keys = try run(script, variables, on: keys)
      }
      if keys.isEmpty, let missing { try body(document, missing) }
      for key in keys { try body(document, key) }
    }
  }

  private func append(_ column: FieldIndex, _ document: UInt32, to keys: inout [BucketKey]) {
    if let numbers = column.numbers?[document] {
      guard kind != .range else {
        // Only histograms use a range's bounds; other aggregations count it as one opaque value.
        for index in stride(from: numbers.startIndex, to: numbers.endIndex - 1, by: 2) {
          keys.append(.term(Array("\(numbers[index]) \(numbers[index + 1])".utf8)))
        }
        return
      }
      for stored in numbers { keys.append(key(stored: stored, column.field)) }
    } else if let ordinals = column.ordinals {
      for ordinal in ordinals[document] { keys.append(.term(Array(column.terms[Int(ordinal)]))) }
    }
  }

  private func key(stored: Int64, _ field: Field) -> BucketKey {
    isFloating && kind != .point
      ? .double(Self.number(stored, field)) : .int(Self.milliseconds(stored, field))
  }

  /// The values as ordinals; nil if they come from a script, are ranges or points, or have no
  /// column in the segment.
  func ordinals(in part: FoundDocuments) throws(SearchError) -> OrdinalColumn? {
    guard script == nil, kind != .range, kind != .point, let column = column(in: part) else {
      return nil
    }
    if let index = try column.numberIndex(runner.context.budget) {
      let (values, field) = (index.values, column.field)
      return OrdinalColumn(
        ordinals: index.ordinals, count: values.count, isNumeric: true,
        hasRepeats: index.hasSeveralValues,
        missing: missing, key: { key(stored: values[$0], field) })
    }
    let terms = column.terms
    return column.ordinals.map {
      OrdinalColumn(
        ordinals: $0, count: terms.count, isNumeric: false, hasRepeats: false, missing: missing,
        key: { .term(Array(terms[$0])) })
    }
  }

  private func metadata(_ part: FoundDocuments, _ document: UInt32) -> BucketKey? {
    switch name {
    case "_index": .term(Array(part.index.name.utf8))
    case "_id": part.reader.segment.stored[Int(document)].map { .term(Array($0.id.utf8)) }
    default: nil
    }
  }

  /// With a field, the script runs for each value and sees it as `_value`.
  private func run(_ script: Script, _ variables: [String: ScriptValue], on keys: [BucketKey])
    throws(SearchError) -> [BucketKey]
  {
    guard name != nil else { return try self.keys(of: script.run(variables)) }
    var (variables, results) = (variables, [BucketKey]())
    for key in keys {
      variables["_value"] = key.number.map { .double($0) } ?? .string(format.text(key))
      results += try self.keys(of: script.run(variables))
    }
    return results
  }

  private func keys(of value: ScriptValue) throws(SearchError) -> [BucketKey] {
    var values = [value]
    if case .list(let list) = value { values = list.values }
    return try values.typedCompactMap { (value) throws(SearchError) -> BucketKey? in
      if isNumeric, case .date(let date) = value.plain {
        return normalized(.int(date.milliseconds))
      }
      if isNumeric, case .double(let number) = value.plain { return normalized(.double(number)) }
      let json = try value.json()
      guard json != .null else { return nil }
      guard isNumeric else { return try key(of: json, now: 0) }
      if case .bool(let isTrue) = json { return normalized(.int(isTrue ? 1 : 0)) }
      guard case .number = json else {
        throw .aggregation(
          "Unsupported script value [\(json.javaText)], expected a number, date, or boolean")
      }
      return normalized(try ValueFormat.raw.number(json, now: 0))
    }
  }

  private static func milliseconds(_ stored: Int64, _ field: Field) -> Int64 {
    field.type == .dateNanos ? Instant(nanosecondCount: stored).milliseconds : stored
  }

  private static func number(_ stored: Int64, _ field: Field) -> Double {
    field.double(of: milliseconds(stored, field))
  }

  /// All values of a numeric source.
  func numbers(_ found: [FoundDocuments]) throws(SearchError) -> [Double] {
    var numbers: [Double] = []
    numbers.reserveCapacity(found.documentCount)
    for part in found {
      guard script == nil, let column = column(in: part), let values = column.numbers else {
        try forEach(part) { _, key in if let number = key.number { numbers.append(number) } }
        continue
      }
      let (field, lacking) = (column.field, missing?.number)
      for document in part.documents {
        let positions = values.positions(of: document)
        for position in positions { numbers.append(Self.number(values.values[position], field)) }
        if positions.isEmpty, let lacking { numbers.append(lacking) }
      }
    }
    return numbers
  }

  /// Groups documents by the buckets of their values.
  /// - Parameters:
  ///   - isMonotonic: whether each bucket is one interval of values.
  ///   - bucket: returns nil for a value that is in no bucket.
  func groups<Key: Hashable>(
    _ found: [FoundDocuments], isMonotonic: Bool = false, by bucket: (BucketKey) -> Key?
  ) throws(SearchError) -> [Key: [FoundDocuments]] {
    try found.grouped { (part, groups) throws(SearchError) in
      if let column = try ordinals(in: part), column.isDense(for: part.documents.count) {
        groups = column.groups(of: part.documents, isMonotonic: isMonotonic, by: bucket)
        return
      }
      try forEach(part) { document, key in
        if let bucket = bucket(key) { groups.add(document, to: bucket) }
      }
    }
  }
}

extension Aggregator {
  /// A field in each of the searched indices that has it.
  func fields(named name: String) throws(SearchError) -> [Field] {
    if name == "_index" || name == "_id" { return [try Field(name, .keyword, .object([]))] }
    return runner.targets.compactMap { $0.index.mapping.field(name) }
  }

  /// Reads `time_zone`.
  static func zone(_ options: Options) throws(SearchError) -> TimeZone {
    guard let json = options.json("time_zone") else { return .utc }
    if case .number = json, let hours = json.int, -18...18 ~= hours {
      return .fixed(secondsEast: hours * 3600)
    }
    guard let zone = json.text.flatMap({ TimeZone($0) }) else {
      throw options.invalidValue("time_zone", "Unknown time-zone ID: \(json.javaText)")
    }
    return zone
  }
}

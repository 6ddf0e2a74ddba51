import EngineAPI
import Geo

/// Reads the values of a sort key from the documents of one index.
struct SortReader {
  let key: SortKey
  private let field: Field?
  private let index: SearchIndex
  /// The filter of each level of ``SortKey/nested``.
  private let filters: [SegmentFilter?]
  /// The sort value of a document without a value in the field.
  private var missing: SortValue

  init(_ key: SortKey, _ index: SearchIndex) throws(SearchError) {
    (self.key, self.index) = (key, index)
    let compiler = QueryCompiler(index, index.readers, key.context)
    missing = .missing(isFirst: key.missing == "_first")
    field = try Self.field(key, compiler)
    let isUnmapped = field.map { index.mapping.field($0.name) == nil } ?? false
    filters = try key.nested.map { (level) throws(SearchError) in
      guard index.mapping.objects[level.path]?.isNested == true || isUnmapped else {
        throw compiler.shardError(
          "[nested] failed to find nested object under path [\(level.path)]")
      }
      compiler.scope = level.path
      return try level.filter.map { (json) throws(SearchError) in
        SegmentFilter(try compiler.compile(json), key.context.budget, in: level.path)
      }
    }
    guard let field, case .field = key.subject else { return }
    if let value = key.missing, value != "_first", value != "_last" {
      // A `missing` value for a date field is in epoch milliseconds.
      missing = try parse(value, field, readsDates: false)
    } else if field.type.isNumeric {
      let isLowest = (key.missing == "_first") != key.isDescending
      missing =
        isFloating ? .double(isLowest ? -.infinity : .infinity) : .int(isLowest ? .min : .max)
    }
  }

  private static func field(_ key: SortKey, _ compiler: QueryCompiler) throws(SearchError) -> Field?
  {
    let name: String
    switch key.subject {
    case .field("_id"), .field("_index"), .field("_seq_no"), .score, .position, .script: return nil
    case .field(let own), .distance(let own, _, _, _): name = own
    }
    guard
      let field = try compiler.mapping.field(name).or(
        key.unmappedType.map({ (type) throws(SearchError) in try Field(name, type, .object([])) }))
    else {
      if case .distance = key.subject {
        throw .illegalArgument("failed to find mapper for [\(name)] for geo distance based sort")
      }
      throw compiler.shardError("No mapping found for [\(name)] in order to sort on")
    }
    try check(field)
    if case .distance = key.subject {
      guard field.type == .geoPoint else {
        throw .illegalArgument("field [\(name)] is not a geo_point field")
      }
      return field
    }
    if field.type == .geoPoint {
      throw .illegalArgument(
        "can't sort on geo_point field without using specific sorting feature, like geo_distance")
    }
    if field.type.isRange {
      throw .illegalArgument("Sorting by range field [\(name)] is not supported")
    }
    if !field.type.isNumeric, [.sum, .avg, .median].contains(key.mode) {
      throw compiler.shardError("we only support AVG, MEDIAN and SUM on number based fields")
    }
    if !field.type.isNumeric, key.numericType != nil {
      throw compiler.shardError(
        "[numeric_type] option cannot be set on a non-numeric field, got \(field.type.rawValue)")
    }
    if !field.type.isDate, key.format != nil {
      throw .illegalArgument(
        "Field [\(name)] of type [\(field.type.rawValue)] does not support custom formats")
    }
    return field
  }

  /// - Throws: if the field has neither doc values nor fielddata.
  static func check(_ field: Field) throws(SearchError) {
    guard !field.isAggregatable else { return }
    if field.type.isText {
      throw .illegalArgument(
        "Text fields are not optimised for operations that require per-document field data like "
          + "aggregations and sorting, so these operations are disabled by default. Please use a "
          + "keyword field instead. Alternatively, set fielddata=true on [\(field.name)] in order "
          + "to load field data by uninverting the inverted index. Note that this can use "
          + "significant memory.")
    }
    throw .illegalArgument(
      "Can't load fielddata on [\(field.name)] because fielddata is unsupported on fields of type "
        + "[\(field.type.rawValue)]. Use doc values instead.")
  }

  private var mode: SortKey.Mode { key.mode ?? (key.isDescending ? .max : .min) }
  private var isFloating: Bool { (key.numericType ?? field?.type)?.isFloating ?? false }

  func value(_ segment: Segment, _ document: UInt32, score: Float) throws(SearchError) -> SortValue
  {
    let stored = segment.stored[Int(document)]
    switch key.subject {
    case .score: return .float(score)
    // Documents are in the order in which they were indexed, whichever segments they are in.
    case .position: return .int(stored?.sequenceNumber ?? Int64(document))
    case .field("_id"): return .text(Array((stored?.id ?? "").utf8))
    case .field("_index"): return .text(Array(index.name.utf8))
    case .field("_seq_no"): return .int(stored?.sequenceNumber ?? 0)
    case .script(let script, let isNumber):
      let values = try sources(segment, document).map { (document) throws(SearchError) in
        var variables = DocumentValues.variables(segment, document, index.mapping)
        variables["_score"] = .double(Double(score))
        return try script.run(variables)
      }
      if isNumber {
        return .double(
          mode.reduce(values.map { $0.number ?? 0 }) ?? (key.isDescending ? -.infinity : .infinity))
      }
      let texts = values.map { Array($0.text.utf8) }.sorted { $0.lexicographicallyPrecedes($1) }
      return (mode == .max ? texts.last : texts.first).map { .text($0) } ?? missing
    case .distance(_, let points, let unit, let isPlane):
      let column = field.flatMap { segment.fields[$0.name]?.numbers }
      let distances = try sources(segment, document).flatMap { column?[$0] ?? [] }.flatMap {
        stored in
        let point = GeoPoint(stored: stored)
        return points.map {
          (isPlane ? $0.planeDistance(to: point) : $0.distance(to: point)) / unit
        }
      }
      return .double(mode.reduce(distances) ?? .infinity)
    case .field: return try fieldValue(segment, document)
    }
  }

  /// The documents that provide the values: the hit, or those of its objects that pass the filters.
  private func sources(_ segment: Segment, _ document: UInt32) throws(SearchError) -> [UInt32] {
    var documents = [document]
    for (level, filter) in zip(key.nested, filters)
    where segment.nested[document]?.path != level.path {
      let objects = try documents.flatMap { segment.objects(of: $0, at: level.path) }.typedFilter {
        (object) throws(SearchError) in try filter?.contains(object, in: segment) ?? true
      }
      documents = Array(objects.prefix(level.countMax))
    }
    return documents
  }

  private func fieldValue(_ segment: Segment, _ document: UInt32) throws(SearchError) -> SortValue {
    guard let field, let index = segment.fields[field.name] else { return missing }
    if key.nested.isEmpty, let numbers = index.numbers, mode == .min || mode == .max {
      return picked(numbers, document).map { typed($0, field) } ?? missing
    }
    let documents = try sources(segment, document)
    if let numbers = index.numbers {
      let values =
        documents.count == 1 ? numbers[documents[0]] : documents.flatMap { numbers[$0] }[...]
      if mode == .min || mode == .max {
        return (mode == .min ? values.min() : values.max()).map { typed($0, field) } ?? missing
      }
      guard let result = mode.reduce(values.map(field.double)) else { return missing }
      return isFloating
        ? floating(result) : typed(field.stored((result + 0.5).rounded(.down)), field)
    }
    let ordinals = documents.flatMap { index.ordinals?[$0] ?? [] }
    guard let picked = mode == .max ? ordinals.max() : ordinals.min() else { return missing }
    let term = Array(index.terms[Int(picked)])
    return field.type == .ip ? .address(term) : .text(term)
  }

  /// A document's lowest or highest value, depending on the mode.
  private func picked<Value>(_ column: ValueColumn<Value>, _ document: UInt32) -> Value? {
    let positions = column.positions(of: document)
    guard !positions.isEmpty else { return nil }
    return column.values[mode == .max ? positions.upperBound - 1 : positions.lowerBound]
  }

  private func floating(_ value: Double) -> SortValue {
    let type = key.numericType ?? field?.type
    return type == .float || type == .halfFloat ? .float(Float(value)) : .double(value)
  }

  private func typed(_ stored: Int64, _ field: Field) -> SortValue {
    if isFloating { return floating(field.double(of: stored)) }
    switch (field.type, key.numericType) {
    case (.date, .dateNanos): return .int(Instant(milliseconds: stored).nanosecondCount ?? .max)
    case (.dateNanos, .date): return .int(stored / 1_000_000)
    default:
      return .int(field.type.isFloating ? Int64(clampedTo: field.double(of: stored)) : stored)
    }
  }

  /// Converts a `search_after` value to this key's sort value type.
  func value(after json: JSON) throws(SearchError) -> SortValue {
    if json == .null { return .missing(isFirst: key.missing == "_first") }
    switch key.subject {
    case .field("_id"), .field("_index"), .script(_, isNumber: false):
      return .text(Array((json.text ?? "").utf8))
    default:
      if let field, case .field = key.subject { return try parse(json, field, readsDates: true) }
      guard let number = json.double else { throw unparsable(json) }
      if key.isScore { return .float(Float(number)) }
      return json.text.flatMap { Int64($0) }.map { .int($0) } ?? .double(number)
    }
  }

  private func parse(_ json: JSON, _ field: Field, readsDates: Bool) throws(SearchError)
    -> SortValue
  {
    guard let text = json.text else { throw unparsable(json) }
    if field.type == .ip {
      guard let bytes = IPAddress.bytes(of: text) else { throw unparsable(json) }
      return .address(bytes)
    }
    guard field.type.isNumeric else { return .text(Array(text.utf8)) }
    if field.type == .boolean, let flag = json.bool { return .int(flag ? 1 : 0) }
    if field.type.isDate,
      Int64(text) == nil || readsDates && key.format != nil && json.stringValue != nil
    {
      let date = try ValueReader.date(
        json, field, format: key.format, roundsUp: false, now: key.context.now)
      let isNanos = (key.numericType ?? field.type) == .dateNanos
      return .int(isNanos ? date.nanosecondCount ?? .max : date.milliseconds)
    }
    guard let number = json.double, !number.isNaN else { throw unparsable(json) }
    return isFloating ? floating(number) : .int(Int64(text) ?? Int64(clampedTo: number))
  }

  private func unparsable(_ json: JSON) -> SearchError {
    .illegalArgument(
      "Failed to parse the sort value [\(json.javaText)] for field [\(field?.name ?? "")].")
  }
}

/// Sorting all documents of a segment.
extension SortReader {
  /// The cache key of this sort order; nil if a document's value depends on more than its own
  /// fields.
  var orderKey: SegmentOrder.Key? {
    var order = SegmentOrder.Key(
      isDescending: key.isDescending, mode: mode, numericType: key.numericType, missing: missing)
    switch key.subject {
    case .position: break
    case .field(let name) where key.nested.isEmpty: order.field = field?.name ?? name
    default: return nil
    }
    return order
  }

  /// For each document, an integer that is lower if the document comes earlier by this key.
  /// Requires an ``orderKey``.
  func sortableValues(_ segment: Segment) throws(SearchError) -> [Int64] {
    let (documents, flip) = (0..<UInt32(segment.count), Int64(key.isDescending ? -1 : 0))
    guard let field, let index = segment.fields[field.name] else { return try ranks(segment) }
    if let numbers = index.numbers, field.type.isNumeric, mode == .min || mode == .max {
      let isFloating = isFloating
      func sortable(_ value: SortValue) -> Int64 {
        if !isFloating, case .int(let number) = value { return number ^ flip }
        return SortableNumber.bits(value.number ?? 0) ^ flip
      }
      let lacking = sortable(missing)
      return documents.map { picked(numbers, $0).map { sortable(typed($0, field)) } ?? lacking }
    }
    guard index.numbers == nil, !field.type.isNumeric, let ordinals = index.ordinals else {
      return try ranks(segment)
    }
    // Terms get odd numbers, which leaves room for a `missing` value between any two of them.
    var lacking = key.missing == "_first" ? Int64.min : .max
    switch missing {
    case .text(let term), .address(let term):
      lacking =
        Int64(2 * index.terms.lowerBound(term) + (index.terms.find(term) == nil ? 0 : 1)) ^ flip
    default: break
    }
    return documents.map { picked(ordinals, $0).map { (2 * Int64($0) + 1) ^ flip } ?? lacking }
  }

  /// The dense rank of each document, by comparing the values.
  private func ranks(_ segment: Segment) throws(SearchError) -> [Int64] {
    try PlanRunner.poll(key.context.budget, taking: 64 * segment.count)
    let values = try (0..<UInt32(segment.count)).map { (document) throws(SearchError) in
      try value(segment, document, score: 0)
    }
    func precedes(_ a: Int, _ b: Int) -> Bool {
      values[a].precedes(values[b], isDescending: key.isDescending) == true
    }
    let order = values.indices.sorted(by: precedes)
    var ranks = [Int64](repeating: 0, count: values.count)
    for (previous, next) in zip(order, order.dropFirst()) {
      ranks[next] = ranks[previous] + (precedes(previous, next) ? 1 : 0)
    }
    return ranks
  }
}

import EngineAPI
import Geo

/// What hits are put in order by.
struct SortKey {
  enum Subject {
    case score, position
    case field(String)
    case distance(String, [GeoPoint], perUnit: Double)
    case script(Script, isNumber: Bool)
  }

  enum Mode: String { case min, max, sum, avg, median }

  var subject: Subject
  var isDescending: Bool
  var missing: JSON?
  var mode: Mode?
  var unmappedType: String?
  var numericType: String?
  var nestedPath: String?
  /// Which objects of a document count; nil for all.
  var nestedFilter: JSON?
  let context: SearchContext

  /// `"name"`, `{"name": "desc"}`, `{"name": {"order": "desc"}}`
  static func keys(_ json: JSON, _ context: SearchContext) throws(SearchFault) -> [SortKey] {
    var keys: [SortKey] = []
    for item in json.list {
      if let name = item.text {
        // `q=` writes `name:desc`.
        let parts = name.split(separator: ":").map(String.init)
        let isKnown = parts.count == 2 && ["asc", "desc"].contains(parts[1])
        keys.append(
          try key(
            isKnown ? parts[0] : name,
            isKnown ? ["order": .string(parts[1])] : .object([]), context))
        continue
      }
      guard item.isObject else { throw .illegalArgument("malformed sort format") }
      for member in item.members {
        let options: JSON = member.value.isObject ? member.value : ["order": member.value]
        keys.append(try key(member.name, options, context))
      }
    }
    return keys
  }

  private static func key(_ name: String, _ options: JSON, _ context: SearchContext)
    throws(SearchFault) -> SortKey
  {
    let order = options["order"]?.text?.lowercased()
    guard order == nil || order == "asc" || order == "desc" else {
      throw .illegalArgument("Unknown SortOrder [\(order ?? "")]")
    }
    var subject: Subject
    switch name {
    case "_score": subject = .score
    case "_doc", "_shard_doc": subject = .position
    case "_geo_distance":
      let known = ["order", "unit", "mode", "distance_type", "ignore_unmapped", "nested"]
      guard let place = options.members.first(where: { !known.contains($0.name) }) else {
        throw .illegalArgument("_geo_distance needs a field")
      }
      let isOne = GeoPoint(place.value) != nil
      let points = isOne ? [GeoPoint(place.value)] : place.value.list.map { GeoPoint($0) }
      let unit = Distance.metres("1" + (options["unit"]?.text ?? "m")) ?? 1
      subject = .distance(place.name, points.compactMap { $0 }, perUnit: unit)
    case "_script":
      subject = .script(
        try context.script(options["script"] ?? .null), isNumber: options["type"]?.text == "number")
    default: subject = .field(name)
    }
    return SortKey(
      subject: subject, isDescending: order.map { $0 == "desc" } ?? (name == "_score"),
      missing: options["missing"], mode: options["mode"]?.text.flatMap(Mode.init(rawValue:)),
      unmappedType: options["unmapped_type"]?.text, numericType: options["numeric_type"]?.text,
      nestedPath: (options["nested"]?["path"] ?? options["nested_path"])?.text,
      nestedFilter: options["nested"]?["filter"] ?? options["nested_filter"], context: context)
  }

  var isScore: Bool { if case .score = subject { true } else { false } }
}

/// A value that hits are compared by.
enum SortValue: Equatable {
  case int(Int64)
  case double(Double)
  case text([UInt8])
  /// Sixteen bytes, in whose order addresses are.
  case address([UInt8])
  /// Stands at one end, whichever way the order goes.
  case missing(isFirst: Bool)

  /// Whether it stands before another one; nil if they are equal.
  func precedes(_ other: SortValue, isDescending: Bool) -> Bool? {
    switch (self, other) {
    case (.missing, .missing): return nil
    case (.missing(let isFirst), _): return isFirst
    case (_, .missing(let isFirst)): return !isFirst
    case (.int(let a), .int(let b)): return a == b ? nil : (a < b) != isDescending
    case (.text(let a), .text(let b)), (.address(let a), .address(let b)):
      return a == b ? nil : a.lexicographicallyPrecedes(b) != isDescending
    default:
      guard let a = number, let b = other.number else { return nil }
      return a == b ? nil : (a < b) != isDescending
    }
  }

  private var number: Double? {
    switch self {
    case .int(let value): Double(value)
    case .double(let value): value
    default: nil
    }
  }

  var json: JSON {
    switch self {
    case .int(let value): .int(value)
    case .double(let value):
      value.isFinite ? .double(value) : .string(value < 0 ? "-Infinity" : "Infinity")
    case .text(let bytes): .string(String(decoding: bytes, as: UTF8.self))
    case .address(let bytes): .string(IPAddress.text(of: bytes))
    case .missing: .null
    }
  }
}

/// Reads what a key says of documents of one index.
struct SortReader {
  let key: SortKey
  private let field: Field?
  private let filter: SegmentFilter?

  init(_ key: SortKey, _ index: SearchIndex) throws(SearchFault) {
    self.key = key
    let context = key.context
    filter = try key.nestedFilter.map { (json) throws(SearchFault) in
      SegmentFilter(
        try QueryCompiler(index, index.readers, context).compile(json), context.budget,
        in: key.nestedPath)
    }
    guard case .field(let name) = key.subject else {
      if case .distance(let name, _, _) = key.subject {
        field = index.mapping.field(name)
      } else {
        field = nil
      }
      return
    }
    if let field = index.mapping.field(name) {
      try Self.check(field)
      self.field = field
    } else {
      guard key.unmappedType != nil || ["_id", "_index", "_seq_no"].contains(name) else {
        throw SearchFault(
          "query_shard_exception", "No mapping found for [\(name)] in order to sort on",
          index: index.name)
      }
      field = nil
    }
  }

  /// - Throws: if a field's values are not there by document.
  static func check(_ field: Field) throws(SearchFault) {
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

  func value(_ segment: Segment, _ document: UInt32, score: Float) throws(SearchFault) -> SortValue
  {
    switch key.subject {
    case .score: return .double(Double(score))
    // Documents stand in the order in which they came, whichever segments they are in.
    case .position: return .int(segment.stored[Int(document)]?.sequenceNumber ?? Int64(document))
    case .script(let script, let isNumber):
      var variables = DocumentValues.variables(segment, document)
      variables["_score"] = .double(Double(score))
      let value = try script.run(variables)
      return isNumber ? .double(value.number ?? 0) : .text(Array(value.text.utf8))
    case .distance(_, let points, let unit):
      let places = field.flatMap { segment.fields[$0.name]?.numbers?[document] } ?? []
      let distances = places.flatMap { place in
        points.map { $0.distance(to: GeoPoint(stored: place)) / unit }
      }
      return distances.min().map { .double($0) } ?? .double(.infinity)
    case .field("_id"): return .text(Array((segment.stored[Int(document)]?.id ?? "").utf8))
    case .field("_seq_no"): return .int(segment.stored[Int(document)]?.sequenceNumber ?? 0)
    case .field: return try value(of: segment, document)
    }
  }

  private func value(of segment: Segment, _ document: UInt32) throws(SearchFault) -> SortValue {
    guard let field, let index = segment.fields[field.name] else { return missing(field) }
    var documents = [document]
    if key.nestedPath != nil || field.nestedPath != nil {
      documents = segment.objects(of: document)
    }
    if let filter {
      documents = try documents.kept { (object) throws(SearchFault) in
        try filter.contains(object, in: segment)
      }
    }
    if let numbers = index.numbers {
      let values = documents.flatMap { Array(numbers[$0]) }.sorted()
      guard !values.isEmpty else { return missing(field) }
      return picked(values, field)
    }
    if let ordinals = index.ordinals {
      let values = documents.flatMap { Array(ordinals[$0]) }
      let picked =
        (key.mode ?? (key.isDescending ? .max : .min)) == .max ? values.max() : values.min()
      if let picked {
        let term = Array(index.terms[Int(picked)])
        return field.type == .ip ? .address(term) : .text(term)
      }
    }
    return missing(field)
  }

  /// - Parameter values: in order.
  private func picked(_ values: [Int64], _ field: Field) -> SortValue {
    func typed(_ value: Int64) -> SortValue {
      guard field.type.isFloating else {
        return key.numericType == "double" ? .double(Double(value)) : .int(value)
      }
      let number = field.double(of: value)
      return key.numericType == "long" ? .int(Int64(clampedTo: number)) : .double(number)
    }
    switch key.mode ?? (key.isDescending ? .max : .min) {
    case .min: return typed(values[0])
    case .max: return typed(values[values.count - 1])
    case .median where values.count % 2 == 1: return typed(values[values.count / 2])
    case .median, .sum, .avg:
      let middle = values.count / 2
      let own = key.mode == .median ? Array(values[(values.count - 1) / 2...middle]) : values
      let sum = own.reduce(0) { $0 + field.double(of: $1) }
      let result = key.mode == .sum ? sum : sum / Double(own.count)
      // What is made of whole numbers is one.
      return field.type.isFloating
        ? .double(result) : typed(Int64(clampedTo: (result + 0.5).rounded(.down)))
    }
  }

  private func missing(_ field: Field?) -> SortValue {
    let isFirst = key.missing?.text == "_first"
    if let value = key.missing, value.text != "_first", value.text != "_last", let field {
      if let number = try? ValueReader.number(of: value, for: field), field.type.isNumeric {
        return field.type.isFloating ? .double(field.double(of: number)) : .int(number)
      }
      return text(value, field)
    }
    let isLowest = isFirst != key.isDescending
    if let field, field.type.isNumeric {
      return field.type.isFloating
        ? .double(isLowest ? -.infinity : .infinity) : .int(isLowest ? .min : .max)
    }
    return .missing(isFirst: isFirst)
  }

  /// A value of `search_after` as this key has it.
  func value(after json: JSON) throws(SearchFault) -> SortValue {
    if json == .null { return .missing(isFirst: key.missing?.text == "_first") }
    guard let field else {
      return json.double.map { .double($0) } ?? .text(Array((json.text ?? "").utf8))
    }
    if field.type.isNumeric {
      if let text = json.text, let number = Int64(text), !field.type.isFloating {
        return .int(number)
      }
      let stored = try ValueReader.number(of: json, for: field)
      return field.type.isFloating ? .double(field.double(of: stored)) : .int(stored)
    }
    return text(json, field)
  }

  private func text(_ json: JSON, _ field: Field) -> SortValue {
    let text = json.text ?? ""
    if field.type == .ip, let bytes = IPAddress.bytes(of: text) { return .address(bytes) }
    return .text(Array(text.utf8))
  }
}

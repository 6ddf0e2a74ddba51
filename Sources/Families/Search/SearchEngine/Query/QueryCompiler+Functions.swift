import DataFormats
import EngineAPI
import Geo

/// Queries with custom scoring.
extension QueryCompiler {
  private typealias ScoreFunction = (SegmentReader, UInt32, Float) throws(SearchError) -> Double

  private struct WeightedFunction {
    var filter: SegmentFilter?
    var weight: Double
    var score: ScoreFunction?
  }

  private enum Combination: String, CaseIterable {
    case multiply, sum, avg, first, max, min

    func combined(_ values: [(value: Double, weight: Double)]) -> Double {
      guard let first = values.first?.value else { return 1 }
      switch self {
      case .multiply: return values.reduce(1) { $0 * $1.value }
      case .first: return first
      case .max: return values.reduce(first) { Swift.max($0, $1.value) }
      case .min: return values.reduce(first) { Swift.min($0, $1.value) }
      case .sum, .avg:
        let weight = values.reduce(0) { $0 + $1.weight }
        return weight == 0 ? 1 : values.reduce(0) { $0 + $1.value } / (self == .avg ? weight : 1)
      }
    }
  }

  private enum BoostMode: String, CaseIterable {
    case multiply, replace, sum, avg, max, min

    func combined(_ score: Double, _ factor: Double) -> Double {
      switch self {
      case .multiply: score * factor
      case .replace: factor
      case .sum: score + factor
      case .avg: (score + factor) / 2
      case .max: Swift.max(score, factor)
      case .min: Swift.min(score, factor)
      }
    }
  }

  func scriptFilter(_ options: Options, _ boost: Float) throws(SearchError) -> Plan {
    try checkExpensive("[script] queries")
    guard let json = options.json("script") else {
      throw .parsing("script must be provided with a [script] filter")
    }
    let script = try context.script(json)
    let found = Plan.scored(
      .all(score: 0),
      { [mapping] (reader, document, _) throws(SearchError) in
        try script.run(DocumentValues.variables(reader.segment, document, mapping)).isTrue ? 0 : -1
      }, least: 0)
    return .constant(found, score: boost)
  }

  func scriptScore(_ options: Options, _ boost: Float) throws(SearchError) -> Plan {
    try checkExpensive("[script score] queries")
    guard let query = try options.object("query"), let source = options.json("script") else {
      throw .illegalArgument("Required [\(options.has("query") ? "script" : "query")]")
    }
    let score = try scripted(source)
    return .scored(
      try compile(query),
      { (reader, document, old) throws(SearchError) in
        Float(try score(reader, document, old)) * boost
      }, least: try options.float("min_score"))
  }

  private func scripted(_ json: JSON) throws(SearchError) -> ScoreFunction {
    let script = try context.script(json)
    return { [mapping] (reader, document, score) throws(SearchError) in
      var variables = DocumentValues.variables(reader.segment, document, mapping)
      variables["_score"] = .double(Double(score))
      guard let value = try script.run(variables).number, value >= 0 else {
        throw .illegalArgument("script score query returned an invalid score")
      }
      return value
    }
  }

  // Score functions.

  /// As in Elasticsearch, the boost applies to the inner query and not to the functions.
  func functionScore(_ options: Options, _ boost: Float) throws(SearchError) -> Plan {
    let query = try compile(try options.object("query") ?? ["match_all": .object([])], boost: boost)
    let functions = try functions(options)
    var mode = try options.choice("score_mode", Combination.self) ?? .multiply
    if functions.count == 1, functions[0].filter == nil { mode = .first }
    let boostMode = try options.choice("boost_mode", BoostMode.self) ?? .multiply
    let most = try options.double("max_boost") ?? .infinity
    return .scored(
      query,
      { [mode] (reader, document, old) throws(SearchError) in
        guard !functions.isEmpty else { return old }
        var values: [(value: Double, weight: Double)] = []
        for function in functions where mode != .first || values.isEmpty {
          if let filter = function.filter, !(try filter.contains(document, in: reader)) { continue }
          let value = try function.score?(reader, document, old) ?? 1
          values.append((value * function.weight, function.weight))
        }
        let factor = mode.combined(values)
        let score = Float(boostMode.combined(Double(old), factor > most ? most : factor))
        guard score >= 0 else {
          throw SearchError(
            "exception",
            "function score query returned an invalid score: \(JavaNumber.text(score)) for doc: "
              + "\(document)", status: 500)
        }
        return score
      }, least: try options.float("min_score"))
  }

  private func functions(_ options: Options) throws(SearchError) -> [WeightedFunction] {
    let single = try function(options, filter: nil)
    guard let list = options.json("functions")?.list else { return single.map { [$0] } ?? [] }
    if single != nil {
      try Options.reject(
        .parsing(
          "failed to parse [function_score] query. [you can either define [functions] array or a "
            + "single function, not both]"))
    }
    return try list.typedCompactMap { (json) throws(SearchError) in
      try Options.read(json, of: .query("function_score")) { (options) throws(SearchError) in
        let filter = try withoutHighlights { () throws(SearchError) in
          try options.object("filter").map { (json) throws(SearchError) in
            SegmentFilter(try compile(json), context.budget, in: scope)
          }
        }
        if let function = try function(options, filter: filter) { return function }
        try options.rejectUnread()
        try Options.reject(
          .parsing(
            "failed to parse [function_score] query. an entry in functions list is missing a "
              + "function."))
        return nil
      }
    }
  }

  private func function(_ options: Options, filter: SegmentFilter?) throws(SearchError)
    -> WeightedFunction?
  {
    let kinds = ["script_score", "random_score", "field_value_factor", "gauss", "exp", "linear"]
    let scores = try kinds.typedCompactMap { (kind) throws(SearchError) in
      try options.nested(kind, of: .query(kind)) { (options) throws(SearchError) in
        switch kind {
        case "script_score": try scripted(try options.required("script"))
        case "random_score": try randomScore(options)
        case "field_value_factor": try valueFactor(options)
        default: try decay(kind, options)
        }
      }
    }
    if scores.count > 1 {
      let names = kinds.filter(options.has)
      try Options.reject(
        .parsing(
          "failed to parse function_score functions. already found [\(names[0])], now "
            + "encountering [\(names[1])]."))
    }
    let weight = try options.double("weight")
    guard weight ?? 1 >= 0 else {
      throw .illegalArgument("[weight] cannot be negative for a filtering function")
    }
    guard weight != nil || !scores.isEmpty else { return nil }
    return WeightedFunction(filter: filter, weight: weight ?? 1, score: scores.first)
  }

  /// Documents with the same value in `field` get the same score.
  private func randomScore(_ options: Options) throws(SearchError) -> ScoreFunction {
    let text = try options.text("seed") ?? "\(context.now)"
    let seed = Int64(text).map(UInt64.init(bitPattern:)) ?? StableHash.hash(text)
    let name = try options.text("field") ?? "_id"
    let field = mapping.field(name)
    guard field != nil || ["_id", "_seq_no"].contains(name) else {
      throw queryError(
        .illegalArgument(
          "Field [\(name)] is not mapped on [\(index.name)] and cannot be used as a source of "
            + "random numbers."))
    }
    return { reader, document, _ in
      let key =
        field.map { DocumentValues.values($0.name, reader.segment, document).first?.text }
        ?? reader.segment.stored[Int(document)]?.id
      return Double(StableHash.hash(key ?? "", seed: seed) >> 11) / 9_007_199_254_740_992
    }
  }

  private static let modifiers: [String: @Sendable (Double) -> Double] = [
    "none": { $0 }, "log": { Math.log10($0) }, "log1p": { Math.log10($0 + 1) },
    "log2p": { Math.log10($0 + 2) }, "ln": { Math.log($0) }, "ln1p": { Math.log($0 + 1) },
    "ln2p": { Math.log($0 + 2) }, "square": { $0 * $0 }, "sqrt": { $0.squareRoot() },
    "reciprocal": { 1 / $0 },
  ]

  private func valueFactor(_ options: Options) throws(SearchError) -> ScoreFunction {
    let name = try options.requiredText("field")
    let (factor, missing) = (try options.double("factor") ?? 1, try options.double("missing"))
    let modifier = Self.modifiers[
      try options.choice("modifier", Self.modifiers.keys.sorted()) ?? ""]
    let field = mapping.field(name)
    guard field.map(\.type.isNumeric) ?? (missing != nil) else {
      throw queryError(
        SearchError(
          "exception",
          field == nil
            ? "Unable to find a field mapper for field [\(name)]. No 'missing' value defined."
            : "field [\(name)] is not numeric"))
    }
    return { (reader, document, _) throws(SearchError) in
      let own = field.flatMap {
        reader.segment.fields[$0.name]?.numbers?[document].first.map($0.double)
      }
      guard let value = own ?? missing else {
        throw SearchError("exception", "Missing value for field [\(name)]", status: 500)
      }
      let result = modifier?(value * factor) ?? value * factor
      guard !(result < 0) else {
        throw .illegalArgument(
          "field value function must not produce negative scores, but got: "
            + "[\(JavaNumber.text(result))] for field value: [\(JavaNumber.text(value))]")
      }
      return result
    }
  }

  /// The distances of a document's values from an origin: a number, milliseconds or meters.
  private func distances(_ field: Field, origin: JSON?, roundsUp: Bool = false) throws(SearchError)
    -> (SegmentReader, UInt32) -> [Double]
  {
    let measure: (Int64) -> Double
    if field.type == .geoPoint, let point = origin.flatMap({ GeoPoint($0) }) {
      measure = { GeoPoint(stored: $0).distance(to: point) }
    } else if field.type.isDate {
      let instant = try ValueReader.date(
        origin ?? "now", field, roundsUp: roundsUp, now: context.now)
      let isNanos = field.type == .dateNanos
      let center = Double(isNanos ? instant.nanosecondCount ?? 0 : instant.milliseconds)
      measure = { (Double($0) - center).magnitude * (isNanos ? 1e-6 : 1) }
    } else if field.type.isNumeric, let center = origin?.double {
      measure = { (field.double(of: $0) - center).magnitude }
    } else {
      throw queryError(
        SearchError("parse_exception", "a valid [origin] must be set for field [\(field.name)]"))
    }
    return { reader, document in
      reader.segment.fields[field.name]?.numbers?[document].map(measure) ?? []
    }
  }

  /// A distance in the unit that ``distances(_:origin:roundsUp:)`` has for the field.
  private func distance(_ options: Options, _ name: String, _ field: Field) throws(SearchError)
    -> Double?
  {
    guard let text = try options.text(name) else { return nil }
    let length =
      field.type == .geoPoint
      ? Distance.meters(text) : field.type.isDate ? Duration.milliseconds(text) : Double(text)
    guard let length, length >= 0 else {
      throw queryError(.illegalArgument("failed to parse [\(name)] with value [\(text)]"))
    }
    return length
  }

  private func decay(_ kind: String, _ outer: Options) throws(SearchError) -> ScoreFunction {
    let mode = try outer.choice("multi_value_mode", SortKey.Mode.self) ?? .min
    let (name, json) = try Self.field(in: outer, kind)
    guard let field = mapping.field(name) else { throw .parsing("unknown field [\(name)]") }
    guard field.type.isNumeric || field.type == .geoPoint else {
      throw .parsing(
        "field [\(name)] is of type [\(field.type.rawValue)], but only numeric types are supported."
      )
    }
    let owner = Options.Owner.custom(kind, type: "parse_exception") {
      "parameter [\($0.name)] not supported!"
    }
    return try Options.read(json, of: owner) { (options) throws(SearchError) in
      guard let scale = try distance(options, "scale", field), scale > 0 else {
        throw queryError(.illegalArgument("function_score : scale must be > 0.0."))
      }
      let offset = try distance(options, "offset", field) ?? 0
      let rate = try options.double("decay") ?? 0.5
      guard rate > 0, rate < 1 else {
        throw queryError(.illegalArgument("function_score : decay must be in the range [0..1]."))
      }
      let distances = try distances(field, origin: options.json("origin"))
      return { reader, document, _ in
        let beyond = mode.reduce(distances(reader, document).map { max(0, $0 - offset) }) ?? 0
        switch kind {
        case "gauss": return Math.exp(beyond * beyond * Math.log(rate) / (scale * scale))
        case "exp": return Math.exp(Math.log(rate) / scale * beyond)
        default: return max(0, 1 - beyond * (1 - rate) / scale)
        }
      }
    }
  }

  func distanceFeature(_ options: Options, _ boost: Float) throws(SearchError) -> Plan {
    let (name, origin) = (try options.requiredText("field"), try options.required("origin"))
    _ = try options.requiredText("pivot")
    guard let field = mapping.field(name) else { return .nothing }
    guard field.type.isDate || field.type == .geoPoint || field.type.isNumeric else {
      throw queryError(
        .illegalArgument(
          "Illegal data type of [\(field.type.rawValue)]! [distance_feature] query can only be run "
            + "on a date, date_nanos or geo_point field type!"))
    }
    guard let pivot = try distance(options, "pivot", field), pivot > 0 else {
      throw queryError(.illegalArgument("pivotDistance must be > 0"))
    }
    let distances = try distances(field, origin: origin, roundsUp: true)
    return .scored(
      try exists(name, boost: 0),
      { reader, document, _ in
        boost * Float(pivot / (pivot + (distances(reader, document).min() ?? .infinity)))
      }, least: nil)
  }
}

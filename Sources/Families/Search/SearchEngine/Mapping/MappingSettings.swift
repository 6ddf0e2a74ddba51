import EngineAPI

/// The index settings that apply to a mapping: limits, and defaults for fields.
struct MappingSettings {
  /// `index.mapping.depth.limit` has no effect above this.
  static let depthLimitMax = 50

  let fieldCountMax: Int
  /// The maximum nesting depth of objects, counting the document itself.
  let depthMax: Int
  let nestedFieldCountMax: Int
  let nestedObjectCountMax: Int
  let nameLengthMax: Int
  let coerces: Bool
  let ignoresMalformed: Bool
  let similarities: [String: Similarity]

  init(_ settings: IndexSettings = IndexSettings()) {
    fieldCountMax = settings.int("index.mapping.total_fields.limit", 1000)
    depthMax = min(settings.int("index.mapping.depth.limit", 20), Self.depthLimitMax)
    nestedFieldCountMax = settings.int("index.mapping.nested_fields.limit", 50)
    nestedObjectCountMax = settings.int("index.mapping.nested_objects.limit", 10_000)
    nameLengthMax = settings.int("index.mapping.field_name_length.limit", .max)
    coerces = settings["index.mapping.coerce"]?.bool ?? true
    ignoresMalformed = settings["index.mapping.ignore_malformed"]?.bool ?? false
    similarities =
      (try? Options.readingStored { () throws(SearchError) in try Similarity.all(in: settings) })
      ?? [:]
  }

  var tooManyFields: SearchError {
    .illegalArgument("Limit of total fields [\(fieldCountMax)] has been exceeded")
  }

  func checkDepth(of name: String, isObject: Bool) throws(SearchError) {
    let dotCount = name.utf8.count { $0 == UInt8(ascii: ".") }
    guard dotCount + (isObject ? 2 : 1) > depthMax else { return }
    let object = isObject ? name[...] : name[..<(name.lastIndex(of: ".") ?? name.endIndex)]
    throw .illegalArgument(
      "Limit of mapping depth [\(depthMax)] has been exceeded due to object field "
        + "[\(object.prefix(200))]")
  }

  func checkLength(of name: String) throws(SearchError) {
    guard name.utf16.count > nameLengthMax else { return }
    throw .illegalArgument(
      "Field name [\(name)] is longer than the limit of [\(nameLengthMax)] characters")
  }
}

/// How a field's terms are scored: BM25 with its parameters, or only by the query's boost.
enum Similarity: Equatable {
  case bm25(k1: Float, b: Float)
  case boolean

  static let standard = bm25(k1: 1.2, b: 0.75)

  /// The built-in similarities, and those under `index.similarity`.
  static func all(in settings: IndexSettings) throws(SearchError) -> [String: Similarity] {
    var all: [String: Similarity] = ["BM25": standard, "boolean": boolean]
    guard settings.values.keys.contains(where: { $0.hasPrefix("index.similarity.") }) else {
      return all
    }
    for member in settings.nested["index"]?["similarity"]?.members ?? [] {
      let owner = Options.Owner.custom(member.name, type: "illegal_argument_exception") {
        "Unknown settings for similarity of type [BM25]: [\($0.name)]"
      }
      all[member.name] = try Options.read(member.value, of: owner, read)
    }
    return all
  }

  private static func read(_ options: Options) throws(SearchError) -> Similarity {
    let type = try options.requiredText("type")
    if type == "boolean" { return boolean }
    if type != "BM25", type != "LegacyBM25" {
      try Options.reject(.unsupported("the similarity type [\(type)]"))
    }
    let (k1, b) = (try options.double("k1") ?? 1.2, try options.double("b") ?? 0.75)
    _ = try options.flag("discount_overlaps")
    guard 0...1e6 ~= k1 else {
      throw .illegalArgument("illegal k1 value: \(k1), must be a non-negative finite value")
    }
    guard 0...1 ~= b else {
      throw .illegalArgument("illegal b value: \(b), must be between 0 and 1")
    }
    return bm25(k1: Float(k1), b: Float(b))
  }
}

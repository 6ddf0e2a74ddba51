import EngineAPI
import RegularExpressions

/// A rule that maps new fields by their names and JSON types.
///
///     {"ids": {"match_mapping_type": "string", "match": "*_id", "mapping": {"type": "keyword"}}}
///
/// **Source:** Elasticsearch, Dynamic templates.
struct DynamicTemplate {
  private static let types = ["object", "string", "long", "double", "boolean", "date", "binary"]

  private var matchedTypes = types
  /// The patterns of `match`, `unmatch`, `path_match` and `path_unmatch`.
  private var patterns: [(option: String, patterns: [String])] = []
  private var isRegex = false
  private var mapping = JSON.null
  /// Whether the template defines a runtime field.
  private(set) var isRuntime = false

  /// - Parameter json: an element of `dynamic_templates`.
  init(_ json: JSON) throws(SearchError) {
    if json.members.count != 1 {
      try Options.reject(
        MappingReader.mappingError("A dynamic template must be defined with a name"))
    }
    let name = json.members.first?.name ?? ""
    let owner = Options.Owner.custom(name, type: "illegal_argument_exception") {
      "Illegal dynamic template parameter: [\($0.name)]"
    }
    try Options.read(json.members.first?.value, of: owner) { (options) throws(SearchError) in
      if let types = try options.texts("match_mapping_type"), !types.contains("*") {
        for type in types where !Self.types.contains(type) {
          try Options.reject(
            .illegalArgument(
              "No field type matched on [\(type)], possible values are "
                + "[\(Self.types.joined(separator: ", "))]"))
        }
        matchedTypes = types
      }
      for option in ["match", "unmatch", "path_match", "path_unmatch"] {
        if let texts = try options.texts(option) { patterns.append((option, texts)) }
      }
      isRegex = try options.choice("match_pattern", ["simple", "regex"]) == "regex"
      let (indexed, runtime) = (try options.object("mapping"), try options.object("runtime"))
      if (indexed == nil) == (runtime == nil) {
        try Options.reject(
          MappingReader.mappingError("template [\(name)] must have either mapping or runtime set"))
      }
      isRuntime = indexed == nil && runtime != nil
      mapping = indexed ?? runtime ?? .object([])
    }
  }

  /// Rejects a template whose mapping is invalid for every type that it matches.
  func check(with reader: MappingReader) throws(SearchError) {
    guard !Options.isLenient else { return }
    for pattern in patterns.flatMap(\.patterns) where isRegex {
      _ = try Pattern(pattern, matchesWhole: true)
    }
    var first: SearchError?
    for type in matchedTypes.sorted(by: { $0 == "string" && $1 != "string" }) {
      do throws(SearchError) {
        let description = description(of: "dynamic", type: type)
        if isRuntime { return try RuntimeFields.check(["dynamic": description]) }
        _ = try reader.property(MappingReader.normalized(description), name: "dynamic")
        return
      } catch { first = first ?? error }
    }
    // A placeholder's value is known only when a field matches.
    if let first, !mapping.bytes.has("{name}") { throw first }
  }

  /// - Parameters:
  ///   - path: the field's full name.
  ///   - type: one of the values of `match_mapping_type`.
  func matches(_ path: String, type: String) throws(SearchError) -> Bool {
    guard matchedTypes.contains(type), !isRuntime || type != "object" else { return false }
    for (option, list) in patterns {
      let text = option.hasPrefix("path") ? path : Self.name(path)
      var isMatch = false
      for pattern in list where !isMatch {
        isMatch =
          isRegex
          ? try Pattern(pattern, matchesWhole: true).hasMatch(in: Array(text.utf8), nil)
          : Glob(pattern).matches(text)
      }
      if isMatch == option.hasSuffix("unmatch") { return false }
    }
    return true
  }

  private static func name(_ path: String) -> String {
    path.split(separator: ".").last.map(String.init) ?? path
  }

  /// The template's mapping, with its placeholders replaced.
  func description(of path: String, type: String) -> JSON {
    let names = isRuntime ? ["string": "keyword"] : ["string": "text", "double": "float"]
    let dynamicType = names[type] ?? type
    func filled(_ text: String) -> String {
      [
        ("{name}", Self.name(path)), ("{dynamic_type}", dynamicType),
        ("{dynamicType}", dynamicType),
      ]
      .reduce(text) { $0.components(separatedBy: $1.0).joined(separator: $1.1) }
    }
    func filled(_ json: JSON) -> JSON {
      switch json {
      case .string(let text): .string(filled(text))
      case .array(let values): .array(values.map { filled($0) })
      case .object(let members): .object(members.map { .init(filled($0.name), filled($0.value)) })
      default: json
      }
    }
    let own = filled(mapping)
    return own["type"] == nil ? .object([.init("type", .string(dynamicType))] + own.members) : own
  }
}

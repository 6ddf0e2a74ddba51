import EngineAPI

/// A document in an ingest pipeline: its source and its metadata.
struct IngestDocument {
  private(set) var source: JSON
  /// The metadata fields `_index`, `_id`, `_routing`, `_version` and `_ingest`.
  private(set) var metadata: JSON
  var isDropped = false
  /// Whether a `reroute` processor has redirected the document, which skips the rest of the
  /// pipeline.
  var isRerouted = false

  private static let stepCountMax = 100
  /// The document size limit, which equals the request size limit.
  static let sizeBytesMax = 100 << 20

  private static let metadataNames = [
    "_index", "_id", "_routing", "_version", "_version_type", "_type", "_ingest",
  ]

  init(
    _ source: JSON, index: String, id: String?, routing: String? = nil, version: Int64? = nil,
    now: Int64
  ) {
    self.source = source
    metadata = .object(
      [
        JSON.Member("_index", .string(index)), id.map { .init("_id", .string($0)) },
        routing.map { .init("_routing", .string($0)) }, version.map { .init("_version", .int($0)) },
        .init(
          "_ingest",
          ["timestamp": .string(DateFormat.standard.text(Instant(milliseconds: now)))]),
      ].compactMap { $0 })
  }

  /// Splits a field path into its steps, ignoring a leading `_source.`.
  private func parsePath(_ path: String) throws(SearchError) -> (isMetadata: Bool, steps: [String])
  {
    var steps = path.split(separator: ".", omittingEmptySubsequences: false).map(String.init)
    guard !path.isEmpty, !steps.contains("") else {
      throw .illegalArgument(
        path.isEmpty ? "path cannot be null nor empty" : "path [\(path)] is not valid")
    }
    guard steps.count <= Self.stepCountMax else {
      throw .illegalArgument(
        "path [\(path.prefix(100))…] has more than \(Self.stepCountMax) steps")
    }
    if steps.count > 1, steps[0] == "_source" { steps.removeFirst() }
    return (Self.metadataNames.contains(steps[0]), steps)
  }

  func value(at path: String) throws(SearchError) -> JSON {
    let (isMetadata, steps) = try parsePath(path)
    var current = isMetadata ? metadata : source
    for step in steps { current = try Self.step(into: current, step, path) }
    return current
  }

  /// - Throws: if processors have grown the document beyond the size limit.
  func checkSize() throws(SearchError) {
    var left = Self.sizeBytesMax
    guard source.fits(into: &left) else { throw Self.tooLarge }
  }

  private static let tooLarge = SearchError.illegalArgument("the document is larger than 100 MiB")

  /// Sets a top-level member by its literal name, which may contain dots.
  mutating func setLiteralKey(_ name: String, _ value: JSON) {
    if Self.metadataNames.contains(name) {
      metadata.set(name, value)
    } else {
      source.set(name, value)
    }
  }

  /// Removes a top-level member by its literal name, which may contain dots.
  mutating func removeLiteralKey(_ name: String) { source = source.without(name) }

  /// Removes all fields except those at some paths, and their parents.
  mutating func keep(_ paths: [String]) {
    func kept(_ json: JSON, prefix: String) -> JSON {
      guard json.isObject else { return json }
      return .object(
        json.members.compactMap { member -> JSON.Member? in
          let path = prefix + member.name
          if paths.contains(path) { return member }
          guard paths.contains(where: { $0.hasPrefix(path + ".") }) else { return nil }
          return JSON.Member(member.name, kept(member.value, prefix: path + "."))
        })
    }
    source = kept(source, prefix: "")
  }

  /// Undoes the changes of `body` if it fails, because the pipeline may continue.
  mutating func atomically(_ body: (inout IngestDocument) throws(SearchError) -> Void)
    throws(SearchError)
  {
    var copy = self
    try body(&copy)
    self = copy
  }

  func has(_ path: String) -> Bool { (try? value(at: path)) != nil }

  private static func step(into json: JSON, _ name: String, _ path: String) throws(SearchError)
    -> JSON
  {
    switch json {
    case .object:
      guard let next = json[name] else {
        throw .illegalArgument("field [\(name)] not present as part of path [\(path)]")
      }
      return next
    case .array(let values):
      guard let index = Int(name) else {
        throw .illegalArgument(
          "[\(name)] is not an integer, cannot be used as an index as part of path [\(path)]")
      }
      guard values.indices.contains(index) else {
        throw .illegalArgument(
          "[\(index)] is out of bounds for array with length [\(values.count)] as part of path "
            + "[\(path)]")
      }
      return values[index]
    default:
      throw .illegalArgument(
        "cannot resolve [\(name)] from object of type [\(json.javaType)] as part of path [\(path)]")
    }
  }

  /// Sets the value at a path, creating intermediate objects as needed.
  mutating func set(_ path: String, _ value: JSON) throws(SearchError) {
    try change(path) { _ in value }
  }

  mutating func remove(_ path: String) throws(SearchError) {
    _ = try value(at: path)
    try change(path) { _ in nil }
  }

  /// - Parameter body: maps the current value to the new one. Nil means that there is no value.
  mutating func change(_ path: String, _ body: (JSON?) throws(SearchError) -> JSON?)
    throws(SearchError)
  {
    let (isMetadata, steps) = try parsePath(path)
    let changed = try Self.changed(isMetadata ? metadata : source, steps[...], path, body)
    if isMetadata { metadata = changed ?? .object([]) } else { source = changed ?? .object([]) }
  }

  private static func changed(
    _ json: JSON?, _ steps: ArraySlice<String>, _ path: String,
    _ body: (JSON?) throws(SearchError) -> JSON?
  ) throws(SearchError) -> JSON? {
    guard let name = steps.first else { return try body(json) }
    switch json ?? .object([]) {
    case .object(let members):
      var result = JSON.object(members)
      let inner = try changed(result[name], steps.dropFirst(), path, body)
      if let inner { result.set(name, inner) } else { result = result.without(name) }
      return result
    case .array(var values):
      _ = try step(into: .array(values), name, path)
      let index = Int(name) ?? 0
      if let inner = try changed(values[index], steps.dropFirst(), path, body) {
        values[index] = inner
      } else {
        values.remove(at: index)
      }
      return .array(values)
    case let other:
      throw .illegalArgument(
        "cannot set [\(name)] with parent object of type [\(other.javaType)] as part of path "
          + "[\(path)]")
    }
  }

  // Scripts and templates.

  /// The document as a script's `ctx` variable: `ctx.user`, `ctx._index`.
  var context: ScriptMap {
    ScriptMap((source.members + metadata.members).map { ($0.name, ScriptValue($0.value)) })
  }

  /// Updates the document from the `ctx` map that a script has modified.
  mutating func read(_ context: ScriptMap) throws(SearchError) {
    var (sourceMembers, others): ([JSON.Member], [JSON.Member]) = ([], [])
    for (name, value) in context.entries {
      let member = JSON.Member(ScriptMap.key(named: name).text, try value.json())
      if Self.metadataNames.contains(name) {
        others.append(member)
      } else {
        sourceMembers.append(member)
      }
    }
    (source, metadata) = (.object(sourceMembers), .object(others))
  }

  /// Renders the templates, such as `{{field}}`, in a value.
  /// - Parameter escapes: whether `{{field}}` escapes its value as in a JSON string.
  func rendered(_ value: JSON, escapes: Bool = true) throws(SearchError) -> JSON {
    switch value {
    case .string(let text): return .string(try rendered(text, escapes: escapes))
    case .array(let values):
      return .array(
        try values.map { (value) throws(SearchError) in try rendered(value, escapes: escapes) })
    case .object(let members):
      return .object(
        try members.map { (member) throws(SearchError) in
          .init(
            try rendered(member.name, escapes: escapes),
            try rendered(member.value, escapes: escapes))
        })
    default: return value
    }
  }

  func rendered(_ text: String, escapes: Bool = true) throws(SearchError) -> String {
    guard text.utf8.contains(UInt8(ascii: "{")) else { return text }
    var template = try MustacheTemplate(text)
    (template.escapes, template.sizeBytesMax) = (escapes, Self.sizeBytesMax)
    template.valueText = { value in
      guard case .array(let items) = value else { return ScriptValue(value).text }
      // OpenSearch presents a list to a template as a map from index to element.
      let entries = items.enumerated().map { "\($0)=\(ScriptValue($1).text)" }
      return "{\(entries.joined(separator: ", "))}"
    }
    template.outerValue = { try? value(at: $0) }
    return try template.text(nil)
  }
}

extension JSON {
  /// Subtracts the value's size from a remaining byte budget.
  /// - Returns: false once the budget is exhausted.
  func fits(into leftBytes: inout Int) -> Bool {
    leftBytes -= 8
    switch self {
    case .string(let text), .number(let text): leftBytes -= text.utf8.count
    case .array(let values):
      for value in values where !value.fits(into: &leftBytes) { return false }
    case .object(let members):
      for member in members {
        leftBytes -= member.name.utf8.count
        guard member.value.fits(into: &leftBytes) else { return false }
      }
    case .null, .bool: break
    }
    return leftBytes > 0
  }

  /// The name of the value's Java class, for error messages.
  var javaType: String {
    switch self {
    case .null: return "null"
    case .bool: return "java.lang.Boolean"
    case .number(let digits):
      if Int32(digits) != nil { return "java.lang.Integer" }
      return Int64(digits) == nil ? "java.lang.Double" : "java.lang.Long"
    case .string: return "java.lang.String"
    case .array: return "java.util.ArrayList"
    case .object: return "java.util.HashMap"
    }
  }
}

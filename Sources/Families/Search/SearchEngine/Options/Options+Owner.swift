import EngineAPI

extension Options {
  /// The object that has the options. Elasticsearch words its errors differently for each kind.
  enum Owner {
    /// `[terms] unknown field [sise] did you mean [size]?` Most request bodies, their parts, and
    /// most aggregations.
    case object(String)
    /// `[match] query does not support [x]`
    case query(String)
    /// `Unknown key for a VALUE_NUMBER in [x].` The search request, or with its name, a pipeline
    /// aggregation.
    case keys(in: String?)
    /// An analyzer, tokenizer or filter. Elasticsearch accepts unknown keys in their settings, so
    /// only types are checked.
    case component(String)
    /// `unknown parameter [x] on mapper [title] of type [text]`
    case mapper(field: String, type: String)
    /// `unknown setting [index.x] please check that any required plugins are installed, …`
    case settings
    /// `request [/_search] contains unrecognized parameter: [x]`
    case url(path: [String])
    /// `processor [set] doesn't support one or more provided configuration parameters [x]`
    case processor(String, tag: String?)
    /// Any other wording: an error type, and the message for an unknown key.
    case custom(String, type: String, unknown: (JSON.Member) -> String)
  }
}

extension Options.Owner {
  var description: String {
    switch self {
    case .object(let name), .component(let name), .custom(let name, _, _): "[\(name)]"
    case .query(let name): "[\(name)] query"
    case .keys(let name): "[\(name ?? "search")]"
    case .mapper(let field, let type): "mapper [\(field)] of type [\(type)]"
    case .settings: "settings"
    case .url(let path): "request [/\(path.joined(separator: "/"))]"
    case .processor(let type, _): "processor [\(type)]"
    }
  }

  private func makeError(_ reason: String, property: String? = nil, cause: SearchError? = nil)
    -> SearchError
  {
    switch self {
    case .object: return SearchError("x_content_parse_exception", reason, cause: cause)
    case .query, .keys: return .parsing(reason)
    case .component, .settings, .url: return .illegalArgument(reason, cause: cause)
    case .mapper: return SearchError("mapper_parsing_exception", reason, cause: cause)
    case .custom(_, let type, _): return SearchError(type, reason, cause: cause)
    case .processor(let type, let tag):
      var details = property.map { [JSON.Member("property_name", .string($0))] } ?? []
      details.append(.init("processor_type", .string(type)))
      if let tag { details.append(.init("processor_tag", .string(tag))) }
      return SearchError("parse_exception", reason, details: details)
    }
  }

  /// - Returns: nil if unknown keys are accepted.
  func unknown(_ members: [JSON.Member], known: [String]) -> SearchError? {
    guard let first = members.first else { return nil }
    let name = first.name
    let nearest = NearestName.find(name, among: known)
    let hint = nearest.map { " did you mean [\($0)]?" }
    switch self {
    case .component: return nil
    case .object: return makeError("\(description) unknown field [\(name)]\(hint ?? "")")
    case .query: return makeError("\(description) does not support [\(name)]")
    case .keys(let owner):
      let prefix = owner.map { "[\($0)]: " } ?? ""
      return makeError("Unknown key for a \(first.value.tokenName) in \(prefix)[\(name)].")
    case .mapper: return makeError("unknown parameter [\(name)] on \(description)")
    case .settings:
      let advice =
        " please check that any required plugins are installed, or check the breaking changes "
        + "documentation for removed settings"
      return makeError("unknown setting [\(name)]\(hint ?? advice)")
    case .url:
      let names = members.map { member in
        "[\(member.name)]"
          + (NearestName.find(member.name, among: known).map { " -> did you mean [\($0)]?" } ?? "")
      }
      return makeError(
        "\(description) contains unrecognized parameter\(members.count > 1 ? "s" : ""): "
          + names.joined(separator: ", "))
    case .processor:
      return makeError(
        "\(description) doesn't support one or more provided configuration parameters "
          + "[\(members.map(\.name).joined(separator: ", "))]")
    case .custom(_, _, let message): return makeError(message(first))
    }
  }

  func notAnObject(_ json: JSON) -> SearchError {
    if case .query = self {
      return makeError("\(description) malformed, no start_object after query name")
    }
    return makeError("\(description) Expected START_OBJECT but was: \(json.tokenName)")
  }

  func missing(_ name: String) -> SearchError {
    switch self {
    case .processor: makeError("[\(name)] required property is missing", property: name)
    case .object: .illegalArgument("Required [\(name)]")
    default: makeError("\(description) requires [\(name)]")
    }
  }

  func invalid(_ name: String, _ reason: String) -> SearchError {
    switch self {
    case .object:
      makeError(
        "\(description) failed to parse field [\(name)]",
        cause: .illegalArgument("[\(name)] \(reason)"))
    case .query, .keys: .illegalArgument("[\(name)] \(reason)")
    default: makeError("[\(name)] \(reason)", property: name)
    }
  }

  func malformed(_ name: String, _ json: JSON, _ kind: Options.Kind) -> SearchError {
    if case .processor = self {
      let nouns: [Options.Kind: String] = [
        .flag: "boolean", .int: "number", .double: "number", .texts: "list", .array: "list",
        .object: "map",
      ]
      return invalid(
        name, "property isn't a \(nouns[kind] ?? "string"), but of type [\(json.javaType)]")
    }
    guard let text = json.text, let cause = unparsable(name, text, kind) else {
      if case .query = self { return makeError("\(description) does not support [\(name)]") }
      if case .keys = self, let fault = unknown([.init(name, json)], known: []) { return fault }
      return makeError("\(description) \(name) doesn't support values of type: \(json.tokenName)")
    }
    switch self {
    case .object: return makeError("\(description) failed to parse field [\(name)]", cause: cause)
    case .mapper: return makeError("Failed to parse [\(name)] on \(description)", cause: cause)
    default: return cause
    }
  }

  /// The error for a scalar that is not of a scalar kind; nil if the kind is not a scalar.
  private func unparsable(_ name: String, _ text: String, _ kind: Options.Kind) -> SearchError? {
    switch (kind, self) {
    case (.flag, _):
      .illegalArgument("Failed to parse value [\(text)] as only [true] or [false] are allowed.")
    case (.int, .url), (.double, .url):
      .illegalArgument(
        "Failed to parse \(kind == .int ? "int" : "float") parameter [\(name)] "
          + "with value [\(text)]")
    case (.int, .settings), (.double, .settings), (.int, .component), (.double, .component):
      .illegalArgument("Failed to parse value [\(text)] for setting [\(name)]")
    case (.int, _), (.double, _):
      SearchError("number_format_exception", "For input string: \"\(text)\"")
    case (.duration, _):
      .illegalArgument(
        "failed to parse setting [\(name)] with value [\(text)] as a time value: unit is missing "
          + "or unrecognized")
    default: nil
    }
  }
}

extension JSON {
  /// The name of the value's first token in Elasticsearch's parser.
  var tokenName: String {
    switch self {
    case .object: "START_OBJECT"
    case .array: "START_ARRAY"
    case .string: "VALUE_STRING"
    case .number: "VALUE_NUMBER"
    case .bool: "VALUE_BOOLEAN"
    case .null: "VALUE_NULL"
    }
  }
}

import EngineAPI

/// A Mustache template such as `{"term": {"user": "{{name}}"}}`, for searches and ingest
/// processors.
///
/// **Source:** mustache(5); Elasticsearch, Search templates, for `toJson` and `join`.
struct MustacheTemplate {
  private indirect enum Part {
    case text(String)
    case value(String, isPlain: Bool)
    case section(String, [Part], isInverted: Bool)
  }

  private var parts: [Part] = []
  /// Whether `{{name}}` escapes its value as in a JSON string.
  var escapes = true
  var sizeBytesMax = 16 << 20
  /// How a value other than null is rendered.
  var valueText: (JSON) -> String = { $0.text ?? $0.serialized() }
  /// Resolves a name that is not in any section or parameter.
  var outerValue: (String) -> JSON? = { _ in nil }

  init(_ source: String) throws(SearchError) {
    var open: [(name: String, isInverted: Bool, parts: [Part])] = []
    var texts = source.components(separatedBy: "{{")[...]
    if let first = texts.popFirst() { parts.append(.text(first)) }
    for text in texts {
      // `{{{name}}}` has an extra brace at each end.
      let isTriple = text.hasPrefix("{")
      let sides = text.components(separatedBy: isTriple ? "}}}" : "}}")
      guard sides.count > 1 else { throw Self.compileError("Improperly closed variable", source) }
      let rest = sides.dropFirst().joined(separator: isTriple ? "}}}" : "}}")
      let tag = sides[0].drop { $0 == "{" }.trimmed
      let name = tag.dropFirst().trimmed
      switch tag.first {
      case "#", "^":
        guard open.count < 50 else { throw Self.compileError("sections deeper than 50", source) }
        open.append((name, tag.first == "^", parts))
        parts = []
      case "/":
        guard let (opened, isInverted, before) = open.popLast(),
          opened == name || opened.hasPrefix(name + " ")
        else {
          throw Self.compileError("Failed to close '\(open.last?.name ?? name)' tag", source)
        }
        parts = before + [.section(name, parts, isInverted: isInverted)]
      case "!": break
      case ">": throw .unsupported("a partial template, [{{\(tag)}}],")
      case "=": throw .unsupported("changing the template delimiters, [{{\(tag)}}],")
      case "&": parts.append(.value(name, isPlain: true))
      default: parts.append(.value(tag, isPlain: isTriple))
      }
      parts.append(.text(rest))
    }
    if let last = open.last {
      throw Self.compileError("Failed to close '\(last.name)' tag", source)
    }
  }

  private static func compileError(_ reason: String, _ source: String) -> SearchError {
    SearchError(
      "general_script_exception",
      "Failed to compile inline script [\(source)] using lang "
        + "[mustache]", cause: SearchError("mustache_exception", reason))
  }

  /// The rendered output so far, with a limit on its size and on the work done.
  private struct Output {
    private(set) var text = ""
    let sizeBytesMax: Int
    private var usedBytes = 0

    init(sizeBytesMax: Int) { self.sizeBytesMax = sizeBytesMax }

    mutating func add(_ part: String) throws(SearchError) {
      // Charge a fixed overhead, because empty parts also take time.
      usedBytes += part.utf8.count + 16
      guard usedBytes < sizeBytesMax else {
        throw SearchError(
          "general_script_exception",
          "the rendered template is larger than \(sizeBytesMax >> 20) MiB")
      }
      text += part
    }
  }

  func text(_ values: JSON?) throws(SearchError) -> String {
    var output = Output(sizeBytesMax: sizeBytesMax)
    try write(parts, values.map { [$0] } ?? [], to: &output)
    return output.text
  }

  private func value(_ name: String, _ scopes: [JSON]) -> JSON? {
    if name == "." { return scopes.last }
    return scopes.reversed().lazy.compactMap { $0.value(at: name) }.first ?? outerValue(name)
  }

  private func write(_ parts: [Part], _ scopes: [JSON], to output: inout Output)
    throws(SearchError)
  {
    for part in parts {
      switch part {
      case .text(let text): try output.add(text)
      case .value(let name, let isPlain):
        let text =
          value(name, scopes).map { $0 == .null ? "" : valueText($0) } ?? ""
        try output.add(isPlain ? text : escaped(text))
      case .section(let name, let inner, let isInverted):
        if !isInverted, let text = try function(name, inner, scopes) {
          try output.add(text)
        } else {
          try write(section: value(name, scopes), inner, isInverted, scopes, to: &output)
        }
      }
    }
  }

  private func write(
    section found: JSON?, _ inner: [Part], _ isInverted: Bool, _ scopes: [JSON],
    to output: inout Output
  ) throws(SearchError) {
    let isOff =
      found == nil || found == .null || found == false || found == "" || found?.list.isEmpty == true
    if isInverted != isOff { return }
    guard let found, !isOff, found != true else { return try write(inner, scopes, to: &output) }
    for element in found.list {
      try output.add("")
      try write(inner, scopes + [element], to: &output)
    }
  }

  /// Renders a built-in function: `{{#toJson}}names{{/toJson}}`, `{{#join
  /// delimiter=';'}}names{{/join delimiter=';'}}` or `{{#url}}{{host}}/{{page}}{{/url}}`.
  /// - Returns: nil if the section is not one of these functions.
  private func function(_ name: String, _ inner: [Part], _ scopes: [JSON])
    throws(SearchError) -> String?
  {
    let words = name.split(separator: " ", maxSplits: 1)
    guard let first = words.first, ["toJson", "join", "url"].contains(first) else { return nil }
    var output = Output(sizeBytesMax: sizeBytesMax)
    try write(inner, first == "url" ? scopes : [], to: &output)
    let text = output.text
    if first == "toJson" { return value(text.trimmed, scopes)?.serialized() ?? "null" }
    if first == "url" {
      return text.utf8.map { byte in
        if ASCII.isWord(byte) || "-.*".utf8.contains(byte) { return String(Unicode.Scalar(byte)) }
        return byte == 0x20 ? "+" : PercentText.encoded(byte)
      }.joined()
    }
    let marks = words.count > 1 ? String(words[1]).components(separatedBy: "'") : []
    return escaped(
      (value(text.trimmed, scopes)?.list ?? []).compactMap(\.text)
        .joined(separator: marks.count > 1 ? marks[1] : ","))
  }

  /// Escapes text for use inside a JSON string.
  private func escaped(_ text: String) -> String {
    guard escapes else { return text }
    return String(decoding: JSON.string(text).bytes.dropFirst().dropLast(), as: UTF8.self)
  }
}

extension Router {
  static let searchTemplateRoutes: [(String, Handler)] = [
    ("GET,POST /_search/template", searchTemplate),
    ("GET,POST /:index/_search/template", searchTemplate),
    ("GET,POST /_render/template", renderTemplate),
    ("GET,POST /_render/template/:id", renderTemplate),
  ]

  /// Renders a search template with its parameters into a search request.
  static func rendered(template body: JSON, _ call: Call) throws(SearchError) -> JSON {
    try Options.read(body, of: .object("search_template")) { (options) throws(SearchError) in
      var source = options.json("source") ?? options.json("inline")
      if let id = try call.arguments["id"].or(options.text("id")) {
        guard let stored = call.catalog.entries["script"]?[id] else {
          throw SearchError(
            "resource_not_found_exception", "unable to find script [\(id)] in cluster state",
            status: 404)
        }
        source = stored["source"]
      }
      guard let source else { throw .validation("template is missing") }
      var request = try MustacheTemplate.render(source, try options.object("params") ?? .object([]))
      for name in ["explain", "profile"] where try options.flag(name) == true {
        request.set(name, true)
      }
      return request
    }
  }

  private static func searchTemplate(_ call: Call) throws(SearchError) -> Response {
    try search(try rendered(template: call.body(), call), call)
  }

  private static func renderTemplate(_ call: Call) throws(SearchError) -> Response {
    Response(status: 200, ["template_output": try rendered(template: call.body(), call)])
  }
}

extension MustacheTemplate {
  /// - Parameter source: the template as a string, or as JSON.
  static func render(_ source: JSON, _ parameters: JSON) throws(SearchError) -> JSON {
    let text = try MustacheTemplate(source.stringValue ?? source.serialized()).text(parameters)
    do throws(JSON.SyntaxError) { return try JSON(parsing: Array(text.utf8)) } catch {
      throw SearchError(
        "json_parse_exception", "the rendered template is not valid JSON: \(error.message): \(text)"
      )
    }
  }
}

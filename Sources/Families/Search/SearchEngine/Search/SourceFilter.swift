import EngineAPI
import RegularExpressions

/// Selects the parts of `_source` to return: `"_source": ["user.*"]`.
struct SourceFilter {
  private var includes: [Glob] = []
  private var excludes: [Glob] = []
  private(set) var isOff = false

  init() {}

  /// Parses `false`, a list of field names, or `{"includes": …, "excludes": …}`.
  init(_ json: JSON?) {
    guard let json else { return }
    if let flag = json.bool, json.stringValue == nil || ["true", "false"].contains(json.text) {
      isOff = !flag
    } else if json.isObject {
      includes = Self.paths(json["includes"] ?? json["include"])
      excludes = Self.paths(json["excludes"] ?? json["exclude"])
    } else {
      includes = Self.paths(json)
    }
  }

  /// The `_source` option of a search.
  init?(_ options: Options) throws(SearchError) {
    guard let json = options.json("_source") else { return nil }
    if json.isObject {
      try Options.read(json, of: .keys(in: nil)) { (options) throws(SearchError) in
        for name in ["includes", "include", "excludes", "exclude"] { _ = try options.texts(name) }
      }
    } else {
      _ = try options.texts("_source")
    }
    self.init(json)
  }

  /// Compiles field patterns. `*` also matches dots, and a pattern that matches an object matches
  /// its subfields.
  private static func paths(_ json: JSON?) -> [Glob] {
    (json?.names ?? []).flatMap { [Glob($0), Glob($0 + ".*")] }
  }

  var keepsAll: Bool { includes.isEmpty && excludes.isEmpty }

  func apply(to json: JSON) -> JSON {
    if keepsAll { return json }
    return filtered(json, "", isIncluded: includes.isEmpty) ?? .object([])
  }

  private func filtered(_ json: JSON, _ path: String, isIncluded: Bool) -> JSON? {
    switch json {
    case .object(let members):
      var kept: [JSON.Member] = []
      for member in members {
        let own = path.isEmpty ? member.name : path + "." + member.name
        if excludes.contains(where: { $0.matches(own) }) { continue }
        let isOwn = isIncluded || includes.contains { $0.matches(own) }
        guard isOwn || includes.contains(where: { $0.mayMatch(below: own) }) else { continue }
        if let value = filtered(member.value, own, isIncluded: isOwn) {
          kept.append(.init(member.name, value))
        }
      }
      return kept.isEmpty && !isIncluded ? nil : .object(kept)
    case .array(let values):
      let kept = values.compactMap { filtered($0, path, isIncluded: isIncluded) }
      return kept.isEmpty && !isIncluded ? nil : .array(kept)
    default: return isIncluded ? json : nil
    }
  }
}

/// Selects the parts of a response to return: `filter_path=hits.hits._id,-took`.
struct ResponseFilter {
  private let includes: [[String]]
  private let excludes: [[String]]

  init(_ text: String) {
    let paths = text.split(separator: ",").map(String.init)
    func parts(_ path: String) -> [String] { path.split(separator: ".").map(String.init) }
    includes = paths.filter { !$0.hasPrefix("-") }.map(parts)
    excludes = paths.filter { $0.hasPrefix("-") }.map { parts(String($0.dropFirst())) }
  }

  /// Whether any part of a top-level member can pass the filter.
  func mayShow(_ name: String) -> Bool {
    (includes.isEmpty || !Self.inner(includes, name).isEmpty)
      && !Self.inner(excludes, name).contains(where: \.isEmpty)
  }

  func apply(to json: JSON) -> JSON {
    let kept = includes.isEmpty ? json : Self.keeping(json, includes) ?? .object([])
    return excludes.isEmpty ? kept : Self.removing(kept, excludes)
  }

  /// Elasticsearch never filters an error. Here, a filter may select parts of it, but not hide it.
  func response(status: Int, _ body: JSON) -> Response {
    let kept = apply(to: body)
    let hidesError = status >= 400 && body["error"] != nil && kept.members.isEmpty
    return Response(status: status, hidesError ? body : kept)
  }

  /// Returns the patterns that apply inside the member `name`. An empty pattern matches the whole
  /// member.
  private static func inner(_ patterns: [[String]], _ name: String) -> [[String]] {
    var seen: Set<[String]> = []
    return patterns.flatMap { pattern -> [[String]] in
      guard let first = pattern.first else { return [[]] }
      let rest = Array(pattern.dropFirst())
      if first == "**" {
        // `**` matches zero or more path components.
        return [pattern] + inner([rest], name)
      }
      return Glob(first).matches(name) ? [rest] : []
    }.filter { seen.insert($0).inserted }
  }

  private static func keeping(_ json: JSON, _ patterns: [[String]]) -> JSON? {
    if patterns.contains(where: \.isEmpty) { return json }
    switch json {
    case .object(let members):
      let kept = members.compactMap { member -> JSON.Member? in
        let rest = inner(patterns, member.name)
        guard !rest.isEmpty else { return nil }
        return keeping(member.value, rest).map { .init(member.name, $0) }
      }
      return kept.isEmpty ? nil : .object(kept)
    case .array(let values):
      let kept = values.compactMap { keeping($0, patterns) }
      return kept.isEmpty ? nil : .array(kept)
    default: return nil
    }
  }

  private static func removing(_ json: JSON, _ patterns: [[String]]) -> JSON {
    switch json {
    case .object(let members):
      return .object(
        members.compactMap { member in
          let rest = inner(patterns, member.name)
          if rest.contains(where: \.isEmpty) { return nil }
          return .init(member.name, rest.isEmpty ? member.value : removing(member.value, rest))
        })
    case .array(let values): return .array(values.map { removing($0, patterns) })
    default: return json
    }
  }
}

import EngineAPI

/// A cache of a script's compiled patterns.
final class ScriptPatterns {
  fileprivate var groks: [String: GrokPattern] = [:]
  fileprivate var dissections: [String: DissectPattern] = [:]
  private var expressions: [String: Pattern] = [:]

  func pattern(_ source: String, _ flags: String, matchesWhole: Bool = false) throws(SearchError)
    -> Pattern
  {
    let key = "\(matchesWhole) \(flags) \(source)"
    if let known = expressions[key] { return known }
    let pattern = try Pattern(source, flags: flags, matchesWhole: matchesWhole)
    expressions[key] = pattern
    return pattern
  }
}

extension ScriptRunner {
  /// Evaluates `grok('%{IP:client}').extract(text)?.client`, or the same with `dissect`.
  /// - Returns: nil for any other call.
  mutating func extraction(_ owner: ScriptNode, _ name: String, _ arguments: [ScriptValue])
    throws(SearchError) -> ScriptValue?
  {
    guard name == "extract", case .call(nil, let kind, let nodes, _) = owner,
      let node = nodes.first,
      kind == "grok" || kind == "dissect"
    else { return nil }
    let source = try run(node).text
    let text = arguments.first?.text ?? ""
    try charge(sizeBytes: text.utf8.count)
    guard kind == "grok" else {
      let pattern: DissectPattern
      if let known = patterns.dissections[source] {
        pattern = known
      } else {
        pattern = try DissectPattern(source, separator: "")
      }
      patterns.dissections[source] = pattern
      return pattern.match(text).map {
        .map(ScriptMap($0.map { ($0.name, .string($0.value)) }))
      } ?? .null
    }
    let pattern: GrokPattern
    if let known = patterns.groks[source] {
      pattern = known
    } else {
      pattern = try GrokPattern(source)
    }
    patterns.groks[source] = pattern
    let budget = budget ?? StatementBudget(interrupt: InterruptFlag())
    return try pattern.match(text, budget).map {
      .map(ScriptMap($0.map { ($0.name, ScriptValue($0.value)) }))
    } ?? .null
  }
}

import EngineAPI

/// A compiled script, in the subset of Painless that updates and scoring need.
final class Script {
  static let lengthMax = 65_535

  /// The variables that at least one kind of script receives.
  private static let contextNames: Set<String> = [
    "params", "doc", "ctx", "_score", "_value", "_source", "state", "states", "values", "token",
    "interval", "result", "explanation",
  ]

  let source: String
  private let isPainless: Bool
  private let budget: StatementBudget?
  private let stepCountMax: Int
  private let parameters: ScriptValue
  private let node: ScriptNode
  private let functions: [String: ScriptFunction]
  private let patterns = ScriptPatterns()
  private var runCount = 0

  /// - Parameters:
  ///   - json: the source as a string, or `{"source": …, "params": …}`.
  ///   - budget: nil if only the step limit applies.
  init(
    _ json: JSON, _ budget: StatementBudget?, stepCountMax: Int = 1_000_000,
    stored: (String) -> JSON? = { _ in nil }
  ) throws(SearchError) {
    (self.budget, self.stepCountMax) = (budget, stepCountMax)
    if json.isObject {
      try Options.read(json, of: .object("script")) { (options) throws(SearchError) in
        for name in ["source", "inline", "id", "lang"] { _ = try options.text(name) }
        _ = try options.object("params")
        try options.hint(.object, "options")
      }
    }
    var json = json
    if let id = json["id"]?.text {
      guard let found = stored(id) else {
        throw SearchError(
          "resource_not_found_exception", "unable to find script [\(id)] in cluster state",
          status: 404)
      }
      var whole = found
      if let parameters = json["params"] { whole.set("params", parameters) }
      json = whole
    }
    let language = json["lang"]?.text ?? "painless"
    guard language == "painless" || language == "expression" else {
      throw .illegalArgument("script_lang not supported [\(language)]")
    }
    guard let source = json.stringValue ?? (json["source"] ?? json["inline"])?.text else {
      throw .illegalArgument(
        "must specify either [source] for an inline script or [id] for a stored script")
    }
    guard source.utf8.count <= Self.lengthMax else {
      throw .illegalArgument(
        "exceeded max allowed inline script size in bytes [\(Self.lengthMax)] with size "
          + "[\(source.utf8.count)]")
    }
    self.source = source
    parameters = ScriptValue(json["params"] ?? .object([]), order: .hashed)
    var parser = try ScriptParser(source)
    node = try parser.script()
    functions = parser.functions
    isPainless = language == "painless"
    for reason in parser.mistakes where isPainless {
      try budget?.strictness.refuse(request: parser.compileError(reason))
    }
    for name in parser.usedNames
    where isPainless && !parser.declaredNames.contains(name) && !Self.contextNames.contains(name) {
      try budget?.strictness.refuse(request: parser.compileError("cannot resolve symbol [\(name)]"))
    }
  }

  /// - Parameters:
  ///   - more: parameters in addition to those of the request.
  ///   - emitted: collects the values that a runtime field emits.
  @discardableResult
  func run(
    _ variables: [String: ScriptValue], parameters more: ScriptMap? = nil,
    emitting emitted: ScriptList? = nil
  ) throws(SearchError) -> ScriptValue {
    // A short run takes too few steps to trigger a budget check, but there may be millions of runs.
    runCount += 1
    if runCount % 64 == 0, let budget { try PlanRunner.poll(budget, taking: 1 << 14) }
    var variables = variables
    variables["params"] = parameters
    if let more, case .map(let own) = parameters {
      variables["params"] = .map(ScriptMap(own.entries + more.entries))
    }
    var runner = ScriptRunner(
      source: source, variables: variables, patterns: patterns, functions: functions,
      emitted: emitted, budget: budget,
      stepCountMax: stepCountMax)
    runner.isPainless = isPainless
    let result = try runner.run(node)
    return result.plainNumber
  }
}

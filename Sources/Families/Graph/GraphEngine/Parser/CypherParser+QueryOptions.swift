import EngineAPI

extension CypherParser {
  /// Options that choose among Neo4j's planners and runtimes, and cannot change a result.
  private static let queryOptions: KeyValuePairs<String, [String]> = [
    "planner": ["cost", "idp", "dp"],
    "runtime": ["legacy", "interpreted", "slotted", "pipelined", "parallel"],
    "connectComponentsPlanner": ["greedy", "idp"], "updateStrategy": ["eager"],
    "expressionEngine": ["interpreted", "compiled"], "operatorEngine": ["interpreted", "compiled"],
    "interpretedPipesFallback": ["disabled", "whitelisted_plans_only", "all"],
    "replan": ["force", "skip"], "inferSchemaParts": ["off", "most_selective_label"],
  ]

  /// Parses options whose `CYPHER` is missing, because the prompt took it for the family's name.
  mutating func optionsAfterFamilyName() throws(EngineError) {
    let isVersion = token.kind == .integer && token(ahead: 1).kind == .name
    let isOption =
      isAtSymbol("=", ahead: 1)
      && Self.queryOptions.contains {
        $0.key.lowercased() == String(decoding: text(of: token), as: UTF8.self).lowercased()
      }
    if isVersion || isOption { try checkQueryOptions() }
  }

  /// Parses the query prefixes, in any order: `EXPLAIN`, `PROFILE`, `CYPHER 5 runtime=slotted`.
  mutating func queryPrefix() throws(EngineError) -> GraphStatement.Mode {
    // Neo4j Browser's prefix for a query that manages its own transactions.
    if takeSymbol(":") { try expect("AUTO") }
    var mode = GraphStatement.Mode.run
    while true {
      if mode == .run, isAt("EXPLAIN") || isAt("PROFILE") {
        mode = isAt("EXPLAIN") ? .explain : .profile
        index += 1
      } else if take("CYPHER") {
        try checkQueryOptions()
      } else if isAt("USING", "PERIODIC") {
        throw RemovedSyntax.periodicCommit.error(at: token.span)
      } else {
        return mode
      }
    }
  }

  private mutating func checkQueryOptions() throws(EngineError) {
    if token.kind == .integer || token.kind == .float {
      let version = String(decoding: text(of: token), as: UTF8.self)
      guard version == "5" else {
        throw .syntax(
          "\(version) is not a valid option for cypher version. Valid options are: 5"
            + (version == "25"
              ? ". Cypher 25 needs Neo4j 2025, and Loupe implements Neo4j 5." : ""),
          at: token.span)
      }
      index += 1
    }
    var given = GraphMap()
    while isAtSymbol("=", ahead: 1) {
      let name = try expectName()
      index += 1
      given.set(name, .text(try expectName()))
      ineffectiveSettings.append("CYPHER " + name)
    }
    let unknown: Options.UnknownKey = { .argument("Unsupported options: \($0)") }
    try Options.read(.map(given), of: "CYPHER", ignoringCase: true, unknownKey: unknown) {
      (options) throws(EngineError) in
      for (name, values) in Self.queryOptions {
        guard let value = try options.text(name),
          !(values + ["default"]).contains(value.lowercased())
        else { continue }
        throw .argument(
          "\(value) is not a valid option for \(name). Valid options are: "
            + values.joined(separator: ", "))
      }
    }
  }
}

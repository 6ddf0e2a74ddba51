import EngineAPI
import GraphFamily
import TestKit

extension FamilyModes {
  static var graph: FamilyModes {
    FamilyModes(
      family: graphFamily, folder: "Graph", suites: ["cypher"], sampleCount: 10,
      ordering: #"order by(?!.*return)"#, internals: #"\b(explain|profile) |^show transactions"#,
      topologies: ["cluster", "raft", "replicas"],
      deployment: #"show (\w+ )?(databases?|servers)|dbms\.|^:bookmark"#,
      ownModes: [
        .warm(queries: #"^(?!cypher|call (gds|apoc.periodic)).*return"#),
        .parameters(scheme: "bolt") { statement, _ in bound(statement) }.with {
          $0.keepsErrorCodes = false
        },
        .forcing(.general, as: "general"), .forcing(.rows, as: "rows"),
        .forcing(.noIndexes, as: "scans"),
        .waiting(
          writes: #"\b(create|merge|set|delete|remove)\b"#,
          lock: [":begin", "CREATE ()"], releases: [":rollback"]),
      ])
  }

  private static let queries: TextPattern =
    #"^\s*(match|optional|with|unwind|return|merge|create\s*\()(?!.*(\{\d*,\d*\}|distinct))"#
  private static let operandStart: TextPattern =
    #"^([(\[,+/%:]|[<>=~]+|return|then|else|skip|limit)$"#

  private static func bound(_ statement: ModeCase.Statement) -> ModeCase.Statement? {
    // Equal literals share a name, so that ORDER BY can repeat a returned expression.
    var names: [JSON.Member] = []
    let replaced = LiteralScanner.replacing(in: statement.text) { literal, number in
      guard operandStart.matches(literal.before) else { return nil }
      if let known = names.first(where: { $0.value == literal.json }) { return "$" + known.name }
      names.append(.init("p\(number)", literal.json))
      return "$p\(number)"
    }
    guard queries.matches(statement.text), let replaced else { return nil }
    var bound = statement
    (bound.text, bound.parameters) = (replaced.text, .named(names))
    return bound
  }
}

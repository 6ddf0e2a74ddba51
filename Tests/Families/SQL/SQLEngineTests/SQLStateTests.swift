import SQLSyntax
import Testing

@testable import SQLEngine

@Suite struct SQLStateTests {
  @Test func `each error code is named after its PostgreSQL condition`() {
    var codes: [String: [String]] = [:]
    for (name, states) in ConditionNames.states { codes[name.filter { $0 != "_" }] = states }
    // Classes 00 to 02 are not errors, so PL/pgSQL has no names for them.
    for state in SQLState.allCases where state.rawValue >= "03" {
      #expect(codes["\(state)".lowercased()]?.contains(state.rawValue) == true, "\(state)")
    }
  }
}

import EngineAPI
import ServerKit
import TestKit
import WideColumnFamily

extension FamilyModes {
  static var wideColumn: FamilyModes {
    FamilyModes(
      family: wideColumnFamily, folder: "WideColumn", suites: ["cql", "cqlrules"], sampleCount: 6,
      ordering: ".", internals: #"^(nodetool|tracing)|system_(views|traces)|size_estimates"#,
      topologies: ["cluster", "raft", "replicas"],
      deployment: #"system\.(local|peers)|^show|^desc\w* cluster|consistency"#,
      ownModes: [
        .warm(queries: #"^\s*select"#), Mode("general", forcing: .general),
        .parameters(scheme: "cassandra", bind: PreparedQuery.bind),
      ]
    ) { testCase in
      let replication = "{'class': 'SimpleStrategy', 'replication_factor': 1}"
      let use = ModeCase.Step.statement(.init("USE ks"))
      let steps = testCase.steps.flatMap { step in
        switch step {
        case .crash, .restart: [step, use]
        default: [step]
        }
      }
      testCase.steps =
        [.statement(.init("CREATE KEYSPACE ks WITH replication = \(replication)")), use] + steps
    }
  }
}

/// Replaces a QUERY frame with PREPARE and EXECUTE, in version 4 of the protocol.
private enum PreparedQuery {
  static let statements: TextPattern = #"^\s*(select|insert|update|delete)\b"#
  static let operandStart: TextPattern = "^([<>=]+|limit|ttl|timestamp|contains)$"

  static func bind(_ statement: ModeCase.Statement, _ network: LoopbackNetwork)
    -> ModeCase.Statement?
  {
    let replaced = LiteralScanner.replacing(in: statement.text) { literal, _ in
      let isItem = ["values", "in"].contains(literal.opener) && "(,".contains(literal.before)
      let isAlone = !["+", "-", "*", "/", "%"].contains(literal.after)
      return isAlone && (isItem || operandStart.matches(literal.before)) ? "?" : nil
    }
    guard statements.matches(statement.text), let (text, literals) = replaced else { return nil }
    network.rewriteNext = { query, exchange in
      func frame(_ opcode: UInt8, _ body: [UInt8]) -> [UInt8] {
        query.prefix(4) + [opcode] + sized(body)
      }
      let prepare = frame(9, sized(Array(text.utf8)))
      let response = exchange(prepare)
      // A second PREPARE passes the error on to the client.
      guard response[4] == 8 else { return prepare }
      return execution(ofPrepared: response.dropFirst(13), literals).map { frame(10, $0) } ?? query
    }
    return statement
  }

  private static func sized(_ bytes: [UInt8]) -> [UInt8] {
    BigEndian.bytes(Int32(bytes.count)) + bytes
  }

  /// - Returns: nil if a parameter is not a text, an int, a bigint or a double.
  private static func execution(
    ofPrepared result: ArraySlice<UInt8>, _ literals: [LiteralScanner.Literal]
  ) -> [UInt8]? {
    var rest = result
    @discardableResult func take(_ count: Int) -> [UInt8] {
      defer { rest.removeFirst(count) }
      return Array(rest.prefix(count))
    }
    func number(_ size: Int) -> Int { take(size).reduce(0) { $0 << 8 | Int($1) } }
    func skipNames(_ count: Int) { for _ in 0..<count { take(number(2)) } }
    let id = take(number(2))
    let (hasOneTable, count) = (number(4) & 1 == 1, number(4))
    take(2 * number(4))
    if hasOneTable { skipNames(2) }
    // Consistency ONE, with values.
    var body = BigEndian.bytes(Int16(id.count)) + id + [0, 1, 1] + BigEndian.bytes(Int16(count))
    for literal in literals {
      skipNames(hasOneTable ? 1 : 3)
      let value: [UInt8]? =
        switch number(2) {
        case 1, 13: Array(literal.value.utf8)
        case 2: Int64(literal.value).map { BigEndian.bytes($0) }
        case 7: Double(literal.value).map { BigEndian.bytes($0.bitPattern) }
        case 9: Int32(literal.value).map { BigEndian.bytes($0) }
        default: nil
        }
      guard let value else { return nil }
      body += sized(value)
    }
    return body
  }
}

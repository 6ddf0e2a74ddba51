import EngineAPI
import Testing

@testable import WideColumnEngine

/// Classification and storage format of requests.
@Suite struct RequestTests {
  private static func prompt(_ text: String, _ parameters: Parameters = .none) -> CQLRequest {
    CQLRequest(prompt: Array(text.utf8), parameters: parameters)
  }

  private static let delete = "DELETE FROM t WHERE k = 1"

  @Test(arguments: [
    ("INSERT INTO t (k) VALUES (1) IF NOT EXISTS USING TTL 5", "CAS"),
    ("/* first */ update t SET v = 1 WHERE k = 1 if v = 2", "CAS"),
    ("\(delete) IF EXISTS", "CAS"), ("\(delete) -- IF EXISTS", "SIMPLE"),
    ("INSERT INTO t (k, \"IF\") VALUES (1, 'what IF')", "SIMPLE"),
    ("INSERT INTO t (k, v) VALUES (1, $$ IF $$) /* IF */", "SIMPLE"),
    ("CREATE TABLE IF NOT EXISTS t (k int PRIMARY KEY)", "SIMPLE"),
    ("BEGIN BATCH \(delete); \(delete) IF v = 1 APPLY BATCH", "CAS"),
    ("// one\nBEGIN BATCH \(delete) APPLY BATCH", "BATCH"),
    ("  BEGIN   UNLOGGED BATCH \(delete) APPLY BATCH", "UNLOGGED_BATCH"),
    ("BEGIN /* of views */ COUNTER BATCH \(delete) APPLY BATCH", "COUNTER"),
  ])
  func `the parser determines a request's write type`(text: String, writeType: String) {
    let request = Self.prompt(text)
    #expect(request.statement?.tree != nil)
    #expect(request.writeType == writeType)
    #expect(request.isConditional == (writeType == "CAS"))
  }

  @Test func `preparing a lightweight transaction does not run one`() {
    let statement = CQLStatement(Array("\(Self.delete) IF EXISTS".utf8))
    #expect(!CQLRequest(.preparation, statement, version: 4).isConditional)
  }

  @Test func `a stored batch round-trips unchanged`() throws {
    let texts = ["\(Self.delete) -- old", "DELETE FROM t WHERE k = ? IF EXISTS"]
    // Version 4, batch, keyspace "k", no address, no trace, unlogged, two statements.
    var fields: [UInt8] = [4, 2, 0, 1, 0x6B, 0, 0, 0, 0, 1, 0, 2]
    for (text, values) in zip(texts, [[0, 0], [0, 1, 0, 0, 0, 1, 7]] as [[UInt8]]) {
      fields += [0, 0]
      fields.append(text.utf8, sizedBy: Int32.self)
      fields += values
    }
    let title = "BEGIN UNLOGGED BATCH \(texts[0]); \(texts[1]); APPLY BATCH"
    // QUORUM, no flags.
    let words = [Array(title.utf8), fields + [0, 4, 0]]
    let request = try CQLRequest(storedWords: words)
    #expect(request.isConditional && request.consistency == .quorum)
    #expect(request.storedWords == words)
  }

  @Test(arguments: [Parameters.none, .positional([.int(1)]), .named([.init("k", .string("a"))])])
  func `a request from the prompt is stored with its parameters`(parameters: Parameters) throws {
    let stored = try CQLRequest(storedWords: Self.prompt(Self.delete, parameters).storedWords)
    #expect(stored.kind == .prompt && stored.parameters == parameters)
    #expect(stored.text == Array(Self.delete.utf8))
  }
}

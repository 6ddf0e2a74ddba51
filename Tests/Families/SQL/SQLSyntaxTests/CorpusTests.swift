import EngineAPI
import TestKit
import Testing

@testable import SQLSyntax

/// The parser accepts and rejects the same statements from PostgreSQL's regression tests as
/// PostgreSQL does.
@Suite(.enabled(if: SQLCorpus.records != nil, "the conformance cases are not beside the checkout"))
struct CorpusTests {
  private static func error(_ sql: String) -> EngineError? {
    do throws(EngineError) {
      _ = try SQLParser.parse(sql)
      return nil
    } catch {
      return error
    }
  }

  /// Whether the error comes from PostgreSQL's grammar. Parse analysis also uses SQLSTATE 42601.
  private static func isGrammarError(_ record: SQLCorpus.Record) -> Bool {
    record.header.contains("42601")
      && (record.message.contains("at or near") || record.message.contains("at end of input"))
  }

  @Test func `valid statements parse, and syntax errors have PostgreSQL's messages`() throws {
    let records = try #require(SQLCorpus.records)
    var problems: [String] = []
    for record in records {
      let error = CorpusTests.error(record.sql)
      let isExpected: Bool
      if CorpusTests.isGrammarError(record) {
        isExpected = error.map { record.message.contains($0.message) } ?? false
      } else {
        isExpected = error.map { record.header.contains($0.code) } ?? true
      }
      if !isExpected { problems.append("\(record.location): \(error?.message ?? "parses")") }
    }
    print(
      "sql corpus: \(records.count - problems.count) of \(records.count) statements as expected")
    #expect(problems.isEmpty, "\(problems.prefix(20))")
  }

  @Test(arguments: [Deparser.Style.catalog, .pretty])
  func `deparsed statements parse to the same tree`(style: Deparser.Style) throws {
    let records = try #require(SQLCorpus.records)
    var problems: [String] = []
    var count = 0
    for record in Effort.sample(records, oneIn: 10) {
      guard let first = try? SQLParser.parse(record.sql).first,
        let text = Deparser.text(first.statement, style: style)
      else { continue }
      count += 1
      let again = try? SQLParser.parse(text)
      if again?.count != 1 || again?.first?.statement != first.statement {
        problems.append("\(record.location): \(text)")
      }
    }
    print("sql corpus: \(count - problems.count) of \(count) round trips, \(style)")
    #expect(problems.isEmpty, "\(problems.prefix(5))")
    #expect(count > 0)
  }
}

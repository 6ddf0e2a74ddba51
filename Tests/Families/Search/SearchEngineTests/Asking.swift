import EngineAPI
import TestKit
import Testing

@testable import SearchEngine

/// An engine that is asked by lines as the console has them.
struct Asking {
  let engine: SearchEngine

  init(_ budget: StatementBudget = StatementBudget(interrupt: InterruptFlag())) throws {
    engine = try SearchEngine(
      Environment(time: VirtualClock(), disk: MemoryDisk(), budget: budget, seed: 1))
  }

  /// The answer as text; what is no answer begins with `ERROR`.
  @discardableResult func ask(_ request: String) -> String {
    do throws(EngineError) {
      let parsed: RESTRequest
      do throws(SearchFault) { parsed = try RESTRequest(Array(request.utf8)) } catch {
        return "ERROR \(error.reason)"
      }
      return String(decoding: try engine.answer(parsed).body, as: UTF8.self)
    } catch { return "ERROR \(error.message)" }
  }

  /// The first value that a query of the query language gives, or the reason why there is none.
  func value(of query: String) -> String {
    let body: JSON = ["query": .string(query)]
    let answer = ask("POST /_query " + body.serialized())
    guard let json = try? JSON(parsing: answer) else { return answer }
    if let reason = json["error"]?["reason"]?.stringValue { return reason }
    return json["values"]?.list.first?.list.first?.serialized() ?? "no row"
  }

  /// Requests, one after the other, and words that the answer to the last of them has.
  typealias Case = (requests: [String], words: String)

  static func check(_ cases: [Case]) throws {
    for (requests, words) in cases {
      let asking = try Asking()
      let answers = requests.map { asking.ask($0) }
      let last = answers[answers.count - 1]
      #expect(
        last.contains(words), "\(requests[requests.count - 1].prefix(300))\n\(last.prefix(600))")
    }
  }

  /// Three documents with a day and a number each.
  static let days = [
    "PUT /a {\"mappings\": {\"properties\": {\"t\": {\"type\": \"date_nanos\"}}}}",
    "PUT /a/_doc/1 {\"t\": \"2020-01-15\", \"n\": 1}",
    "PUT /a/_doc/2 {\"t\": \"2020-03-15\", \"n\": 12}",
    "PUT /a/_doc/3?refresh {\"t\": \"2021-02-15\", \"n\": 35}",
  ]
}

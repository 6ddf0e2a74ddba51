import EngineAPI
import TestKit
import Testing

@testable import SearchEngine

/// A search engine that takes requests in Kibana console syntax.
struct SearchTestClient {
  let engine: SearchEngine

  init(_ budget: StatementBudget = StatementBudget(interrupt: InterruptFlag())) throws {
    engine = try SearchEngine(
      Environment(time: VirtualClock(), disk: MemoryDisk(), budget: budget, seed: 1))
  }

  /// Returns the response body, or a message that starts with `ERROR` if there is no response.
  @discardableResult func send(_ request: String) -> String {
    do throws(EngineError) {
      let parsed: RESTRequest
      do throws(SearchError) { parsed = try RESTRequest(Array(request.utf8)) } catch {
        return "ERROR \(error.reason)"
      }
      return String(decoding: try engine.respond(parsed).body, as: UTF8.self)
    } catch { return "ERROR \(error.message)" }
  }

  /// Returns the first value of an ES|QL query's result, or the error reason.
  func value(of query: String) -> String {
    let body: JSON = ["query": .string(query)]
    let response = send("POST /_query " + body.serialized())
    guard let json = try? JSON(parsing: response) else { return response }
    if let reason = json["error"]?["reason"]?.stringValue { return reason }
    return json["values"]?.list.first?.list.first?.serialized() ?? "no row"
  }

  /// A sequence of requests, and a substring expected in the last response.
  typealias Case = (requests: [String], words: String)

  static func check(_ cases: [Case]) throws {
    for (requests, words) in cases {
      let client = try SearchTestClient()
      let responses = requests.map { client.send($0) }
      let last = responses[responses.count - 1]
      #expect(
        last.contains(words), "\(requests[requests.count - 1].prefix(300))\n\(last.prefix(600))")
    }
  }

  /// Three documents, each with a date and a number.
  static let days = [
    "PUT /a {\"mappings\": {\"properties\": {\"t\": {\"type\": \"date_nanos\"}}}}",
    "PUT /a/_doc/1 {\"t\": \"2020-01-15\", \"n\": 1}",
    "PUT /a/_doc/2 {\"t\": \"2020-03-15\", \"n\": 12}",
    "PUT /a/_doc/3?refresh {\"t\": \"2021-02-15\", \"n\": 35}",
  ]
}

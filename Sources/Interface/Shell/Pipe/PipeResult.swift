import EngineAPI
import Rendering

/// The result of a request, before it is serialized.
struct PipeResult {
  /// The serialized outcomes, as comma-separated JSON objects.
  private(set) var outcomes: [UInt8] = []
  var error: JSON?
  var isBlocked = false
  var waitsFor: String?

  mutating func add(_ outcome: Outcome, _ budget: StatementBudget) throws(EngineError) {
    if outcomes.isEmpty { return try PipeResponse.write(outcome, to: &outcomes, budget: budget) }
    // Use a temporary buffer, so that a failure leaves neither partial output nor the comma.
    var text = [UInt8(ascii: ",")]
    try PipeResponse.write(outcome, to: &text, budget: budget)
    outcomes += text
  }

  /// Adds a member to the last outcome, or appends a new object that contains only this member.
  mutating func add(_ member: JSON.Member) {
    if error == nil, outcomes.last == UInt8(ascii: "}") {
      outcomes[outcomes.count - 1] = UInt8(ascii: ",")
    } else {
      outcomes.append(contentsOf: (outcomes.isEmpty ? "{" : ",{").utf8)
    }
    JSON.write(member.name, to: &outcomes)
    outcomes.append(UInt8(ascii: ":"))
    member.value.write(to: &outcomes)
    outcomes.append(UInt8(ascii: "}"))
  }

  /// Appends the response line. The request ID is echoed byte for byte.
  /// - Parameter completed: responses to earlier requests, as returned by ``completed(id:)``.
  func write(id: [UInt8], completed: [[UInt8]], to response: inout [UInt8]) {
    response.append(contentsOf: "{\"id\":".utf8)
    response.append(contentsOf: id)
    response.append(contentsOf: (error == nil ? ",\"ok\":true" : ",\"ok\":false").utf8)
    if let error {
      response.append(contentsOf: ",\"error\":".utf8)
      error.write(to: &response)
    }
    if isBlocked { response.append(contentsOf: ",\"blocked\":true".utf8) }
    if let waitsFor {
      response.append(contentsOf: ",\"waitsFor\":".utf8)
      JSON.write(waitsFor, to: &response)
    }
    response.append(contentsOf: ",\"outcomes\":[".utf8)
    response.append(contentsOf: outcomes)
    response.append(UInt8(ascii: "]"))
    if !completed.isEmpty {
      response.append(contentsOf: ",\"completed\":[".utf8)
      response.append(contentsOf: completed.joined(separator: [UInt8(ascii: ",")]))
      response.append(UInt8(ascii: "]"))
    }
    response.append(contentsOf: "}\n".utf8)
  }

  /// The response as an element of a later response's `completed` array.
  func completed(id: [UInt8]) -> [UInt8] {
    let response = PipeResult(outcomes: outcomes, error: error)
    var text: [UInt8] = []
    response.write(id: id, completed: [], to: &text)
    text.removeLast()
    return text
  }
}

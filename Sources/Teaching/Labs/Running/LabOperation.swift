import EngineAPI
import Simulation

/// A client's request and its outcome.
struct LabOperation {
  struct Request {
    /// The value of `op.f`.
    var name: String
    var arguments: KeyValuePairs<String, JSON>
    /// With `retries=on`: the client, from 0, and its sequence number.
    var session: (client: Int, number: Int)?

    init(_ name: String, _ arguments: KeyValuePairs<String, JSON> = [:]) {
      (self.name, self.arguments) = (name, arguments)
    }

    subscript(name: String) -> JSON { arguments.first { $0.key == name }?.value ?? .null }

    /// The value that a `write` or a `cas` puts into a register.
    var newValue: Int? { arguments.last?.value.integer }

    /// Such as `cas(1, 2)`.
    var text: String {
      "\(name)(\(arguments.map(\.value.source).joined(separator: ", ")))"
        + (session.map { " [c\($0.client + 1) seq \($0.number)]" } ?? "")
    }
  }

  enum Outcome {
    case ok(JSON)
    case failed(String)
  }

  let index: Int
  let node: Int
  let request: Request
  /// The call and the completion, each with its position among all of these events.
  var call: (time: Tick, order: Int)
  var end: (time: Tick, order: Int)?
  var outcome: Outcome?
  /// Whether the node was stopped or paused before it had had time to respond.
  var isExcused = false

  var result: JSON? { if case .ok(let value)? = outcome { value } else { nil } }
  var hasFailed: Bool { outcome != nil && result == nil }

  /// Such as `write(1) at n2`.
  var text: String { "\(request.text) at n\(node + 1)" }

  /// Such as `returned 3`.
  var outcomeText: String {
    switch outcome {
    case .ok(let value): "returned \(value.source)"
    case .failed(let reason): reason.isEmpty ? "failed" : "failed with \(reason.quoted)"
    case nil: "got no response"
    }
  }

  var story: String { "\(text) \(outcomeText)" }
}

/// The reason why a run fails.
package struct LabViolation: Error, Equatable, Sendable {
  /// A short name, such as `lost write`. Shrinking preserves it.
  var name: String
  var explanation: String
  /// The indexes of the operations that show the violation.
  var operations: [Int] = []
  /// The call stack of an error, with its source lines.
  package var stack: [String] = []

  init(_ name: String, _ explanation: String, _ operations: [LabOperation?] = []) {
    (self.name, self.explanation) = (name, explanation)
    self.operations = operations.compactMap { $0?.index }
  }

  package init(_ name: String, _ explanation: String, stack: [String]) {
    (self.name, self.explanation, self.stack) = (name, explanation, stack)
  }

  static func wrongType(of operation: LabOperation, expected: String) -> Self {
    Self("wrong result type", "\(operation.story), but must return \(expected).", [operation])
  }
}

extension JSON {
  var integer: Int? { if case .number(let digits) = self { Int(digits) } else { nil } }
  var isInteger: Bool { integer != nil }
  var elements: [JSON]? { if case .array(let elements) = self { elements } else { nil } }

  /// The value as it would be written in JavaScript, shortened for a report.
  var source: String {
    let text =
      switch self {
      case .array(let elements): "[\(elements.prefix(40).map(\.source).joined(separator: ", "))]"
      case .object(let members):
        "{\(members.map { "\($0.name): \($0.value.source)" }.joined(separator: ", "))}"
      case .string(let text): JSON.string(text.shortened(to: 40)).serialized()
      default: serialized()
      }
    return text.shortened(to: 120)
  }
}

extension String {
  func shortened(to countMax: Int) -> String {
    count <= countMax ? self : prefix(countMax / 2) + "…" + suffix(countMax / 2 - 1)
  }

  /// The text in quotes, with its control characters escaped.
  var quoted: String {
    let text = JSON.string(shortened(to: 48)).serialized()
    guard contains("\"") else { return text }
    return "'\(text.dropFirst().dropLast().replacing("\\\"", with: "\""))'"
  }
}

import EngineAPI

/// A complete description of a simulation run, from which it can be replayed deterministically.
///
///     loupe schedule 1
///     protocol raft forget-vote
///     seed 17
///     nodes 5
///     clients 4
///     duration 3s
///     at 120ms partition n1 n2 | n3 n4 n5
///     at 130ms write n1
///     at 900ms heal
package struct Schedule: Shrinkable, Equatable, Sendable {
  /// A fault and the time at which it is injected.
  package struct Step: Equatable, Sendable {
    package var time: Tick
    package var fault: Fault

    package init(_ time: Tick, _ fault: Fault) { (self.time, self.fault) = (time, fault) }

    /// The step's line in a schedule file.
    package var text: String { "at \(Ticks.exactText(time)) \(fault)" }
  }

  /// One more client's read or write of the first key.
  struct Request: Equatable, Sendable {
    var time: Tick
    var node: Int
    var isWrite: Bool

    var text: String { "at \(Ticks.exactText(time)) \(isWrite ? "write" : "read") n\(node + 1)" }
  }

  package static let heading = "loupe schedule 1"
  static let nodeCounts = 1...NodeSet.nodeCountMax
  static let clientCountMax = 100
  static let durationMax = 3600 * Ticks.second

  var subject: SimulationSubject
  package var seed: UInt64
  package var nodeCount: Int
  package var clientCount: Int
  package var duration: Tick
  package var steps: [Step]
  var requests: [Request] = []

  var text: String {
    let head = [
      Self.heading, "protocol \(subject)", "seed \(seed)", "nodes \(nodeCount)",
      "clients \(clientCount)", "duration \(Ticks.exactText(duration))",
    ]
    let timed = steps.map { ($0.time, $0.text) } + requests.map { ($0.time, $0.text) }
    return (head + timed.sorted { $0.0 < $1.0 }.map(\.1)).joined(separator: "\n") + "\n"
  }

  /// - Throws: `usage`, with the line number, if the text is invalid.
  package init(parsing text: String) throws(EngineError) {
    let lines = text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
    guard lines.first.map({ $0.hasPrefix(Self.heading) }) == true else {
      throw .cluster("a schedule must begin with '\(Self.heading)'")
    }
    (subject, seed, nodeCount, clientCount, duration) = (.standard, 1, 5, 4, 3 * Ticks.second)
    steps = []
    for (number, line) in lines.enumerated().dropFirst() where !line.allSatisfy(\.isWhitespace) {
      do throws(EngineError) { try read(line) } catch {
        throw .cluster("line \(number + 1): \(error.message)", hint: error.hint)
      }
    }
    guard requests.isEmpty || lines.contains(where: { $0.hasPrefix("protocol") }) else {
      throw .cluster("only a schedule with a 'protocol' line can have reads and writes")
    }
  }

  init(
    _ subject: SimulationSubject, seed: UInt64, nodeCount: Int, clientCount: Int, duration: Tick,
    steps: [Step] = []
  ) {
    (self.subject, self.seed, self.nodeCount) = (subject, seed, nodeCount)
    (self.clientCount, self.duration, self.steps) = (clientCount, duration, steps)
  }

  private mutating func read(_ line: Substring) throws(EngineError) {
    let words = line.split(separator: " ", maxSplits: 1)
    let (name, rest) = (words[0], words.count > 1 ? words[1] : "")
    switch name {
    case "protocol": subject = try SimulationSubject(parsing: rest)
    case "seed": seed = try Self.number(rest, in: 0...UInt64.max)
    case "nodes":
      guard steps.isEmpty, requests.isEmpty else {
        throw .cluster("'nodes' must come before the first 'at'")
      }
      nodeCount = try Self.number(rest, in: Self.nodeCounts)
    case "clients": clientCount = try Self.number(rest, in: 0...Self.clientCountMax)
    case "duration": duration = try Self.time(rest)
    case "at":
      let parts = rest.split(separator: " ", maxSplits: 1)
      guard parts.count == 2 else { throw .cluster("'at' must be followed by a time and a fault") }
      let action = parts[1].split(separator: " ")
      if action.count == 2, ["read", "write"].contains(action[0]) {
        let (time, node) = (
          try Self.time(parts[0]), try Fault.node(action[1], nodeCount: nodeCount)
        )
        return requests.append(Request(time: time, node: node, isWrite: action[0] == "write"))
      }
      let fault = try Fault(parsing: parts[1], nodeCount: nodeCount)
      steps.append(Step(try Self.time(parts[0]), fault))
    default: throw .cluster("unknown schedule keyword '\(name)'")
    }
  }

  private static func number<Number: FixedWidthInteger>(
    _ text: Substring, in range: ClosedRange<Number>
  ) throws(EngineError) -> Number {
    guard let number = Number(text), range.contains(number) else {
      throw .cluster("'\(text)' is not a number from \(range.lowerBound) to \(range.upperBound)")
    }
    return number
  }

  private static func time(_ text: Substring) throws(EngineError) -> Tick {
    guard let time = Ticks.parse(text), time <= durationMax else {
      throw .cluster("'\(text)' is not a duration of up to an hour")
    }
    return time
  }
}

import EngineAPI

/// A fault whose nodes are still names. In a running cluster, a name can be a role or a region.
package struct NamedFault: Equatable, Sendable {
  /// The command as it was spelled.
  package let words: [String]
  /// The fault, with indexes into `names` in place of nodes.
  package let pattern: Fault
  /// Nil if the pattern holds the nodes themselves.
  private let names: [String]?

  /// A fault on known nodes. A partition with one group cuts it off from all other nodes.
  package init(_ fault: Fault) {
    words = fault.description.split(separator: " ").map(String.init)
    pattern = fault
    names = nil
  }

  /// Parses a fault command.
  /// - Throws: `usage`, with the syntax.
  package init(parsing words: [String]) throws(EngineError) {
    let (name, arguments) = (words.first ?? "", Array(words.dropFirst()))
    guard let pattern = Self.pattern(name, arguments) else { throw Self.usage(of: name) }
    self.words = words
    self.pattern = pattern
    names = arguments
  }

  /// One fault for each node that a name stands for. A partition is always a single fault.
  package func resolved(nodeCount: Int, by resolve: (String) throws(EngineError) -> [Int])
    throws(EngineError) -> [Fault]
  {
    func nodes(_ index: Int) throws(EngineError) -> [Int] {
      try resolve(names?[index] ?? Fault.name(of: index))
    }
    switch pattern {
    case .partition(let indexes):
      var groups: [[Int]] = []
      for group in indexes {
        groups.append(Array(try group.map(nodes).joined()))
      }
      return [try Self.partition(groups, nodeCount: nodeCount)]
    case .cut(let from, let to):
      let (senders, receivers) = (try nodes(from), try nodes(to))
      return senders.flatMap { sender in receivers.map { .cut(from: sender, to: $0) } }
    case .stop(let index): return try nodes(index).map(Fault.stop)
    case .start(let index): return try nodes(index).map(Fault.start)
    case .pause(let index): return try nodes(index).map(Fault.pause)
    case .slow(let index, let delay): return try nodes(index).map { .slow($0, by: delay) }
    case .skew(let index, let offset): return try nodes(index).map { .skew($0, by: offset) }
    case .drift(let index, let parts):
      return try nodes(index).map { .drift($0, partsPerMillion: parts) }
    case .heal, .lose, .duplicate: return [pattern]
    }
  }

  private static func partition(_ groups: [[Int]], nodeCount: Int) throws(EngineError) -> Fault {
    var named = NodeSet()
    for node in groups.joined() {
      guard !named.contains(node) else { throw .cluster("\(Fault.name(of: node)) is listed twice") }
      named.insert(node)
    }
    guard groups.count == 1 else { return .partition(groups) }
    let others = (0..<nodeCount).filter { !named.contains($0) }
    guard !others.isEmpty else { throw usage(of: "partition") }
    return .partition(groups + [others])
  }

  private static func usage(of name: String) -> EngineError {
    guard let command = Fault.commands.first(where: { $0.name == name }) else {
      let hint = NearestName.hint(name, among: Fault.commands.map(\.name))
      return .cluster("there is no fault '\(name)'", hint: hint)
    }
    return .cluster("\\\(name) needs \(command.syntax.filter { $0 != "'" })")
  }

  /// - Returns: nil if the arguments do not match the command's syntax.
  private static func pattern(_ name: String, _ arguments: [String]) -> Fault? {
    switch (name, arguments.count) {
    case ("partition", 3) where arguments[1] == ">": return .cut(from: 0, to: 2)
    case ("partition", 1...):
      let groups = arguments.indices.split(omittingEmptySubsequences: false) {
        arguments[$0] == "|"
      }
      return groups.contains(where: \.isEmpty) ? nil : .partition(groups.map { Array($0) })
    case ("heal", 0): return .heal
    case ("stop", 1): return .stop(0)
    case ("start", 1): return .start(0)
    case ("pause", 1): return .pause(0)
    case ("slow", 2): return Ticks.parse(arguments[1]).map { .slow(0, by: $0) }
    case ("skew", 2):
      let sign = arguments[1].first
      guard sign == "+" || sign == "-" else { return nil }
      return Ticks.parse(arguments[1].dropFirst()).map { .skew(0, by: sign == "-" ? -$0 : $0) }
    case ("drift", 2):
      let text = arguments[1].dropLast(arguments[1].hasSuffix("ppm") ? 3 : 0)
      guard let parts = Int(text), parts.magnitude < 1_000_000 else { return nil }
      return .drift(0, partsPerMillion: parts)
    case ("lose", 1): return percent(arguments[0]).map { .lose(percent: $0) }
    case ("duplicate", 1): return percent(arguments[0]).map { .duplicate(percent: $0) }
    default: return nil
    }
  }

  private static func percent(_ text: String) -> Double? {
    guard text.hasSuffix("%"), let share = Double(text.dropLast()) else { return nil }
    return (0...100).contains(share) ? share : nil
  }
}

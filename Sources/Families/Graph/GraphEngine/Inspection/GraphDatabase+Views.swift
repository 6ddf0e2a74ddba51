import EngineAPI
import Storage

extension GraphDatabase {
  var topics: [Topic] {
    [
      Topic("cypher.graph", "the neighbourhood of a node", syntax: "NODE [DEPTH]"),
      Topic("cypher.store", "how a node and its relationships are kept", syntax: "NODE"),
      Topic("cypher.schema", "kinds of nodes, and how they are linked"),
      Topic("cypher.wal", "the log, and what a power cut would lose"),
    ]
  }

  func snapshot(of topic: String, arguments: [String]) throws(EngineError) -> any Snapshot {
    switch topic {
    case "cypher.graph":
      let depth = arguments.count > 1 ? Int(arguments[1]) : 2
      guard let depth, 1...5 ~= depth else { throw usage("a depth is a number from 1 to 5") }
      return NeighbourhoodSnapshot(
        around: try node(arguments.first), depth: depth, in: store, isCommitted: writer == nil)
    case "cypher.store": return StoreSnapshot(of: try node(arguments.first), in: store)
    case "cypher.schema": return SchemaSnapshot(store)
    case "cypher.wal":
      return try log.snapshot(policy: "sync=every commit")
    default: throw EngineError("reference", .reference, "there is no view '\(topic)'")
    }
  }

  private func usage(_ message: String) -> EngineError { EngineError("usage", .usage, message) }

  /// A node by its number, or by the value of some property of it: `Ann`.
  private func node(_ word: String?) throws(EngineError) -> NodeID {
    guard let word else {
      throw EngineError(
        "usage", .usage, "which node?",
        hint: "\\view cypher.graph 0, or the value of a property: \\view cypher.graph Ann")
    }
    if let number = UInt32(word), store.isThere(NodeID(number: number)) {
      return NodeID(number: number)
    }
    let text = Array(word.utf8)
    for number in 0..<store.nextNode {
      let isMeant = store.nodeProperties[number].properties.contains {
        if case .text(let value) = $0.value { value == text } else { false }
      }
      if isMeant { return NodeID(number: UInt32(number)) }
    }
    throw EngineError("reference", .reference, "there is no node '\(word)'")
  }

  func arguments(of topic: String, after words: [String]) -> [String] {
    guard topic == "cypher.graph" || topic == "cypher.store", words.isEmpty else { return [] }
    return (0..<min(store.nextNode, 50)).filter { store.isThere(NodeID(number: UInt32($0))) }
      .map { "\($0)" }
  }
}

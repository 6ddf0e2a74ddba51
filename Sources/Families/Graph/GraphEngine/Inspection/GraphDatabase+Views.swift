import EngineAPI
import Storage

extension GraphDatabase {
  var topics: [Topic] {
    [
      Topic(
        "cypher.graph", "the neighborhood of a node",
        syntax: "[NODE [DEPTH]] [type=TYPE] [to=NODE]", pane: 1),
      Topic("cypher.store", "how a node and its relationships are stored", syntax: "[NODE]"),
      Topic(
        "cypher.schema", "labels, and the relationship types that connect them", syntax: "[all]",
        pane: 2),
      Topic("cypher.plan", "the operator tree of the last query"),
      Topic("cypher.wal", "the write-ahead log, and what a power failure would lose"),
    ]
  }

  func viewModel(of topic: String, arguments: [String]) throws(EngineError) -> any ViewModel {
    switch topic {
    case "cypher.graph": return try neighborhood(arguments)
    case "cypher.store":
      guard let node = try node(arguments.first) else { return EmptyGraphViewModel(view: "store") }
      return StoreViewModel(of: node, in: store)
    case "cypher.schema":
      guard arguments.isEmpty || arguments == ["all"] else {
        throw usage("usage: \\view cypher.schema [all]")
      }
      return SchemaViewModel(store, readsAll: !arguments.isEmpty)
    case "cypher.plan": return OperatorTreeViewModel(lastQuery)
    case "cypher.wal":
      return try log.viewModel(policy: "sync=every commit")
    default: throw EngineError("reference", .reference, "there is no view '\(topic)'")
    }
  }

  private func usage(_ message: String) -> EngineError { EngineError("usage", .usage, message) }

  private func neighborhood(_ arguments: [String]) throws(EngineError) -> any ViewModel {
    var options = NeighborhoodViewModel.Options()
    var words: [String] = []
    for word in arguments {
      if word.hasPrefix("type=") {
        let type = String(word.dropFirst(5).drop { $0 == ":" })
        guard store.types.isKnown(type) else {
          throw EngineError(
            "reference", .reference, "there is no relationship type '\(type)'",
            hint: "CALL db.relationshipTypes(); lists the types")
        }
        options.type = type
      } else if word.hasPrefix("to=") {
        options.target = try node(String(word.dropFirst(3)))?.number
      } else {
        words.append(word)
      }
    }
    if words.count > 1 {
      guard words.count == 2, let depth = Int(words[1]), 1...5 ~= depth else {
        throw EngineError(
          "usage", .usage, "the depth must be one number from 1 to 5",
          hint: "Quote a name with spaces: \\view cypher.graph 'Iris Vale' 2")
      }
      options.depth = depth
    }
    guard let center = try node(words.first) else { return EmptyGraphViewModel(view: "graph") }
    return NeighborhoodViewModel(around: center, options, in: store, isCommitted: writer == nil)
  }

  /// Finds a node by its ID, or by the text of any of its properties, such as `Ann`. With no
  /// argument, returns the last node used, or else the first one; nil if the graph is empty.
  func node(_ word: String?) throws(EngineError) -> NodeID? {
    guard let word else {
      if let lastNode, store.contains(lastNode) { return lastNode }
      return store.firstNodes(countMax: 1).first
    }
    if let number = UInt32(word), store.contains(NodeID(number: number)) {
      return NodeID(number: number)
    }
    guard let node = store.firstNode(withText: Array(word.utf8)) else {
      throw EngineError(
        "reference", .reference, "there is no node '\(word)'",
        hint: "Name a node by its ID, or by the text of one of its properties.")
    }
    return node
  }

  func arguments(of topic: String, after words: [String]) -> [String] {
    guard words.isEmpty else { return [] }
    switch topic {
    case "cypher.graph", "cypher.store":
      return store.firstNodes(countMax: 50).map { "\($0.number)" }
    case "cypher.schema": return ["all"]
    default: return []
    }
  }
}

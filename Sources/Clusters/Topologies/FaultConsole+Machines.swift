import EngineAPI
import Simulation

/// The commands that only clusters of real engines have: stop modes, disks and the clients' links.
extension FaultConsole {
  /// Applies a fault to each node of a region.
  func run(each commands: [String]) throws(EngineError) -> Outcome {
    var (lines, view) = ([String](), Outcome?.none)
    for command in commands {
      let outcome = try execute(command)
      if case .tag(let text, _) = outcome { lines.append(text) } else { view = outcome }
    }
    return view ?? .tag(lines.joined(separator: "\n"), notices: [])
  }

  func stop(_ words: [Substring]) throws(EngineError) -> Outcome {
    guard words.count == 3, let mode = StopMode(rawValue: String(words[2])) else {
      throw .cluster("usage: \\stop NODE [clean | kill | power]")
    }
    let node = try cluster.node(named: words[1]).id
    return try change { () throws(EngineError) in try cluster.stop(node, mode) }
  }

  func disk(_ words: [Substring]) throws(EngineError) -> Outcome {
    let usage = EngineError.cluster("usage: \\disk NODE full | size SIZE | slow TIME | wipe | ok")
    guard words.count > 1 else { throw usage }
    let node = try cluster.node(named: words[0])
    func limit(toBytes size: Int) {
      // In a script or a load, the logs' buffers can still hold acknowledged writes.
      try? cluster.capabilities.hosting.flushBuffers()
      node.disk.capacityBytes = size
    }
    let state: String
    switch (words[1], words.count) {
    case ("full", 2):
      limit(toBytes: 0)
      state = "is full"
    case ("ok", 2):
      (node.disk.capacityBytes, node.disk.didSync, state) = (nil, nil, "works normally")
    case ("size", 3):
      guard let size = ByteSize.bytes(of: String(words[2])) else { throw usage }
      limit(toBytes: size)
      state = "holds at most \(words[2])"
    case ("slow", 3):
      guard let delay = Ticks.parse(words[2]), delay <= ClusterCommand.advanceMax else {
        throw usage
      }
      node.disk.didSync = { [network = cluster.network, id = node.id] in
        network.beginSync(on: id, lasting: delay)
      }
      state = "takes \(Ticks.exactText(delay)) for each sync"
    case ("wipe", 2):
      _ = try change { () throws(EngineError) in
        try cluster.apply(.stop(node.id))
        node.disk.capacityBytes = nil
        try cluster.wipe(node.id)
        cluster.ledger.noteUntracked("writes that only a wiped disk held")
      }
      state = "has lost its data; the node is stopped until \\start \(node.name)"
    default: throw usage
    }
    cluster.changes += 1
    return .tag("the disk of \(node.name) \(state)", notices: [])
  }

  /// A partition in which `clients` is one of the endpoints.
  func partitionClients(_ words: ArraySlice<Substring>) throws(EngineError) -> Outcome {
    guard words.count(where: { $0 == "clients" }) == 1, !words.contains(">") else {
      throw .cluster("usage: \\partition clients n2 n3 | n1")
    }
    for word in words where word != "|" && word != "clients" { _ = try cluster.node(named: word) }
    // The parser takes the clients for one more node.
    let clients = cluster.nodes.count
    let names = words.map { $0 == "clients" ? "n\(clients + 1)" : String($0) }
    let text = "partition " + names.joined(separator: " ")
    guard case .partition(let groups) = try Fault(parsing: text[...], nodeCount: clients + 1) else {
      throw .cluster("usage: \\partition clients n2 n3 | n1")
    }
    return try change { () throws(EngineError) in
      for node in groups.filter({ !$0.contains(clients) }).joined() {
        cluster.nodes[node].isCutFromClients = true
        cluster.network.note("is cut off from the clients", at: node)
      }
      let sides = groups.map { $0.filter { $0 != clients } }.filter { !$0.isEmpty }
      if sides.count > 1 { try cluster.apply(.partition(sides)) }
    }
  }
}

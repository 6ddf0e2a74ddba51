import EngineAPI
import Simulation

/// The faults of nodes, links and disks, and of the clients' links.
extension FaultConsole {
  /// Runs work on a node, or on each node of a region.
  /// - Returns: the last view, or else all messages.
  func each(of name: String, _ work: (NodeMachine) throws(EngineError) -> Outcome)
    throws(EngineError) -> Outcome
  {
    var lines: [String] = []
    var view: Outcome?
    for node in try cluster.resolve(name) {
      let outcome = try work(try cluster.presentNode(node))
      if case .tag(let text, _) = outcome { lines.append(text) } else { view = outcome }
    }
    return view ?? .tag(lines.joined(separator: "\n"), notices: [])
  }

  func inject(_ named: NamedFault) throws(EngineError) -> Outcome {
    var outcome = Outcome.tag("", notices: [])
    for fault in try named.resolved(nodeCount: cluster.nodes.count, by: cluster.resolve) {
      for node in fault.nodes { _ = try cluster.presentNode(node) }
      outcome = try change { () throws(EngineError) in try cluster.apply(fault) }
    }
    return outcome
  }

  func stop(_ name: String, _ mode: StopMode) throws(EngineError) -> Outcome {
    try each(of: name) { (node) throws(EngineError) in
      try change { () throws(EngineError) in try cluster.stop(node.id, mode) }
    }
  }

  func apply(_ fault: ClusterCommand.DiskFault, to node: NodeMachine) throws(EngineError) -> Outcome
  {
    func limit(toBytes size: Int) {
      // In a script or a load, the logs' buffers can still hold acknowledged writes.
      try? cluster.capabilities.hosting.flushBuffers()
      node.disk.capacityBytes = size
    }
    let state: String
    switch fault {
    case .full:
      limit(toBytes: 0)
      state = "is full"
    case .ok:
      node.disk.capacityBytes = nil
      node.disk.didSync = nil
      state = "works normally"
    case .size(let size):
      limit(toBytes: size.value)
      state = "holds at most \(size.text)"
    case .slow(let delay):
      node.disk.didSync = { [network = cluster.network, id = node.id] in
        network.beginSync(on: id, lasting: delay.value)
      }
      state = "takes \(Ticks.exactText(delay.value)) for each sync"
    case .wipe:
      _ = try change { () throws(EngineError) in
        try cluster.apply(.stop(node.id))
        node.disk.capacityBytes = nil
        try cluster.wipe(node.id)
        cluster.ledger.noteUntracked("writes that only a wiped disk held")
      }
      state = "has lost its data; the node is stopped until \\start \(node.name)"
    }
    cluster.changes += 1
    return .tag("the disk of \(node.name) \(state)", notices: [])
  }

  func partitionClients(_ named: NamedFault) throws(EngineError) -> Outcome {
    // The clients count as one more node.
    let clients = cluster.nodes.count
    let faults = try named.resolved(nodeCount: clients + 1) { (name) throws(EngineError) in
      guard name != "clients" else { return [clients] }
      let nodes = try cluster.resolve(name)
      for node in nodes { _ = try cluster.presentNode(node) }
      return nodes
    }
    guard case .partition(let groups)? = faults.first else {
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

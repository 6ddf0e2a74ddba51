import EngineAPI

/// A fault injected into a cluster, from the prompt or from a schedule.
package enum Fault: Equatable, Sendable {
  /// Cuts all links between different groups. A node that is in no group keeps its links.
  case partition([[Int]])
  /// Cuts a link in one direction only.
  case cut(from: Int, to: Int)
  /// Restores all links, and removes delays, message loss and duplication.
  case heal
  /// Crashes a node, which loses its unsynced writes.
  case stop(Int)
  case start(Int)
  /// Freezes a node, as in a long garbage collection pause. The node is not notified.
  case pause(Int)
  case slow(Int, by: Tick)
  /// Sets a node's clock forward or back.
  case skew(Int, by: Tick)
  case drift(Int, partsPerMillion: Int)
  /// Drops the given percentage of messages.
  case lose(percent: Double)
  /// Delivers the given percentage of messages twice.
  case duplicate(percent: Double)
}

extension Fault {
  /// The nodes that the fault targets; empty for faults of the whole network.
  package var nodes: [Int] {
    switch self {
    case .stop(let node), .start(let node), .pause(let node), .slow(let node, _),
      .skew(let node, _), .drift(let node, _):
      [node]
    case .cut(let from, let to): [from, to]
    case .partition, .heal, .lose, .duplicate: []
    }
  }
}

extension Fault: CustomStringConvertible {
  package var description: String {
    let name = Self.name(of:)
    switch self {
    case .partition(let groups):
      let texts = groups.map { $0.map(name).joined(separator: " ") }
      return "partition " + texts.joined(separator: " | ")
    case .cut(let from, let to): return "partition \(name(from)) > \(name(to))"
    case .heal: return "heal"
    case .stop(let node): return "stop \(name(node))"
    case .start(let node): return "start \(name(node))"
    case .pause(let node): return "pause \(name(node))"
    case .slow(let node, let delay): return "slow \(name(node)) \(Ticks.exactText(delay))"
    case .skew(let node, let duration):
      return "skew \(name(node)) \(duration < 0 ? "-" : "+")\(Ticks.exactText(abs(duration)))"
    case .drift(let node, let parts): return "drift \(name(node)) \(parts)ppm"
    case .lose(let percent): return "lose \(Self.text(percent))%"
    case .duplicate(let percent): return "duplicate \(Self.text(percent))%"
    }
  }

  private static func text(_ percent: Double) -> String {
    percent == percent.rounded() ? "\(Int(percent))" : "\(percent)"
  }
}

extension Fault {
  /// The fault commands, each with its syntax and a summary.
  package static let commands: [(name: String, syntax: String, summary: String)] = [
    (
      "partition", "NODE … ['|' NODE …] …",
      "partition the network; `n1 > n2` cuts only one direction"
    ),
    ("heal", "", "restore all network links and remove delays, message loss and duplication"),
    ("stop", "NODE", "crash a node"),
    ("start", "NODE", "restart a stopped node or resume a paused one"),
    ("pause", "NODE", "freeze a node to simulate a long garbage collection pause"),
    ("slow", "NODE DELAY", "delay the messages between a node and the other nodes"),
    ("skew", "NODE ±DELAY", "shift a node's clock forward or backward"),
    ("drift", "NODE PPM", "make a node's clock run fast or slow by PPM parts per million"),
    ("lose", "SHARE%", "lose a percentage of packets, which TCP sends again"),
    ("duplicate", "SHARE%", "deliver a percentage of messages twice"),
  ]

  /// Parses a fault command whose nodes have names such as `n3`.
  /// - Throws: `usage`, with the syntax.
  package init(parsing text: Substring, nodeCount: Int) throws(EngineError) {
    let named = try NamedFault(parsing: text.split(separator: " ").map(String.init))
    let faults = try named.resolved(nodeCount: nodeCount) { (name) throws(EngineError) in
      [try Self.node(name, nodeCount: nodeCount)]
    }
    assert(faults.count == 1, "each name stands for one node")
    self = faults[0]
  }

  /// The name of a node, such as `n3` for the index 2.
  package static func name(of node: Int) -> String { "n\(node + 1)" }

  /// Parses a node name such as `n3` into a 0-based index.
  package static func node(_ name: some StringProtocol, nodeCount: Int) throws(EngineError) -> Int {
    guard name.hasPrefix("n"), let number = Int(name.dropFirst()), (1...nodeCount).contains(number)
    else {
      throw .cluster("there is no node '\(name)'", hint: "The nodes are n1 to n\(nodeCount).")
    }
    return number - 1
  }
}

extension Network {
  /// Applies a network fault, and ignores a node fault.
  package mutating func apply(_ fault: Fault) {
    switch fault {
    case .partition(let groups): partition(groups)
    case .cut(let from, let to): cut(from: from, to: to)
    case .heal: heal()
    case .slow(let node, let delay): slow(node, by: delay)
    case .lose(let percent): lossShare = percent / 100
    case .duplicate(let percent): duplicateShare = percent / 100
    case .stop, .start, .pause, .skew, .drift: break
    }
  }
}

extension World {
  /// Injects a fault into the cluster.
  package mutating func apply(_ fault: Fault) {
    clearLastStep()
    trace.record(.init(time: now, location: "", words: fault.description, kind: .fault))
    switch fault {
    case .partition, .cut, .heal, .slow, .lose, .duplicate: network.apply(fault)
    case .stop(let node): stop(node)
    case .start(let node): members[node].state == .paused ? resume(node) : start(node)
    case .pause(let node):
      if members[node].state == .running { members[node].state = .paused }
    case .skew(let node, let duration): members[node].clock.jump(by: duration)
    case .drift(let node, let parts):
      members[node].clock.drift(partsPerMillion: parts, at: now)
    }
  }

  /// Crashes a node, which loses its unsynced writes.
  mutating func stop(_ node: Int) {
    let lostCount = members[node].crash(at: now, &random.disks)
    guard lostCount > 0 else { return }
    trace.record(
      .init(
        time: now, location: Self.name(node),
        words: "loses \(counted(lostCount, "record that was", "records that were")) not synced",
        kind: .remark(node: node)))
  }
}

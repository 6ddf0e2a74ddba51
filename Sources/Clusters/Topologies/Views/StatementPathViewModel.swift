import EngineAPI
import Simulation

/// `\why` on a cluster: the statement's path through the nodes, and then the engine's explanation.
package struct StatementPathViewModel: ViewModel, CustomReflectable {
  private struct Step: Sendable {
    var nanoseconds: Tick
    var nodes: String
    var event: String
  }

  /// The replicas of one log, by whether they have the statement's write now.
  private struct Copies: Sendable {
    var log: String
    var holders: [String] = []
    var lacking: [String] = []
    var down: [String] = []
    /// Their logs give no answer, as after a restart that begins a new log.
    var unknown: [String] = []
  }

  private static let messageCountMax = 6
  private static let logCountMax = 4

  private let base: any ViewModel
  private let family: String
  private let duration: Tick
  private let reason: String?
  private let steps: [Step]
  private let omittedCount: Int
  private let writes: [Copies]
  private let participants: [String]

  /// - Returns: nil on a single node, and if the explanation already follows the statement.
  package init?(_ base: any ViewModel, of session: any Session) {
    guard let trip = (session as? ClusterSession)?.lastTrip,
      !(base is QuorumViewModel || base is RouteViewModel),
      !trip.visits.isEmpty || !trip.writes.isEmpty || trip.reason != nil
    else { return nil }
    (self.base, family) = (base, trip.cluster.family.name)
    (duration, reason, participants) = (trip.duration, trip.reason, trip.cluster.nodes.map(\.name))
    let (messages, logs) = (Self.messages(of: trip), trip.logs)
    omittedCount = max(0, messages.count - Self.messageCountMax) + trip.activity.omittedCount
    steps = Self.steps(of: trip, around: messages.prefix(Self.messageCountMax))
    writes = trip.writes.map { Self.copies(of: $0, in: logs, on: trip.cluster) }
  }

  private static func messages(of trip: StatementTrip) -> [Step] {
    let sent = max(trip.start, trip.visits.first?.time ?? 0)
    return trip.activity.events.filter {
      $0.time >= sent && !trip.cluster.network.history.isHeartbeat($0.text)
    }.map { Step(nanoseconds: $0.time - trip.start, nodes: $0.line.location, event: $0.line.words) }
  }

  private static func steps(of trip: StatementTrip, around messages: ArraySlice<Step>) -> [Step] {
    let cluster = trip.cluster
    var steps = trip.visits.map { node, time, _ in
      var event = "request"
      if let from = cluster.region(of: trip.origin), let to = cluster.region(of: node) {
        event += from == to ? " within \(to)" : " from \(from) to \(to)"
      }
      if let time = trip.queueTimes[node] { event += ", queued and served in \(Ticks.text(time))" }
      return Step(
        nanoseconds: max(0, time - trip.start), nodes: "client → n\(node + 1)", event: event)
    }
    steps += messages
    let sender = trip.end == nil ? nil : trip.visits.last.map { "n\($0.node + 1) → " }
    steps.append(
      Step(
        nanoseconds: trip.duration, nodes: (sender ?? "") + "client",
        event: trip.end == nil ? "still waiting" : trip.hasFailed ? "error" : "result"))
    return steps.sorted { $0.nanoseconds < $1.nanoseconds }
  }

  private static func copies(of write: StatementTrip.Write, in logs: [LogCopy], on cluster: Cluster)
    -> Copies
  {
    var copies = Copies(log: write.logName)
    let logs = logs.filter { $0.tail.id == write.logID }
    for node in NodeSet(write.replicas + logs.map(\.node)).nodes where !cluster.nodes[node].hasLeft
    {
      let name = cluster.nodes[node].name
      let hasWrite = logs.first { $0.node == node }.flatMap {
        $0.tail.contains(write.entry) ?? (write.entry.position <= $0.tail.end.position ? true : nil)
      }
      switch hasWrite {
      case _ where cluster.network.state(of: node) == .stopped: copies.down.append(name)
      case true?: copies.holders.append(name)
      case false?: copies.lacking.append(name)
      case nil: copies.unknown.append(name)
      }
    }
    return copies
  }

  package var claim: Claim? { base.claim }
  package var playback: Playback? { base.playback }

  /// The JSON form has the members that it has on a single node, and `clusterPath`.
  package var customMirror: Mirror {
    guard case .object(let members) = JSON(reflecting: base) else {
      return Mirror(reflecting: base)
    }
    var children: [Mirror.Child] = members.map { ($0.name, $0.value) }
    children.append(
      ("clusterPath", (nanoseconds: duration, waitReason: reason, steps: steps, writes: writes)))
    return Mirror(self, children: children, displayStyle: .struct)
  }

  package func figure() -> Figure {
    let table = FigureTable(
      [.init("time", alignsRight: true), .init("nodes"), .init("event")],
      rows: steps.map { FigureTable.Row(["+" + Ticks.text($0.nanoseconds), $0.nodes, $0.event]) },
      omittedCount: omittedCount, omittedWhat: "more in \\view messages")
    var notes = writes.prefix(Self.logCountMax).map(Self.note)
    if writes.count > notes.count {
      notes.append(FigureNote("", FigureText("… \(writes.count - notes.count) more", .dim)))
    }
    if let reason {
      notes.insert(
        FigureNote("waited", FigureText("\(Ticks.text(duration)) \(reason)", .warning)), at: 0)
    }
    let panel = Figure.Panel(
      title: "path", subject: family, facts: ["cluster time \(Ticks.text(duration))"],
      body: .stack([.table(table)] + (notes.isEmpty ? [] : [.notes(notes)])), claim: nil,
      participants: participants)
    return .stack([.panel(panel), base.figure()])
  }

  private static func note(_ copies: Copies) -> FigureNote {
    var parts =
      copies.holders.isEmpty && copies.unknown.isEmpty
      ? [FigureText("no running node has the write", .bad)] : []
    func add(_ names: [String], _ one: String, _ many: String, _ role: Figure.Role) {
      guard !names.isEmpty else { return }
      parts.append(FigureText("\(names.inProse) \(names.count == 1 ? one : many)", role))
    }
    add(copies.holders, "has the write", "have the write", .good)
    add(copies.lacking, "lacks it", "lack it", .warning)
    add(copies.down, "is down", "are down", .bad)
    add(copies.unknown, "may have the write", "may have the write", .dim)
    var text = FigureText(joining: parts, separator: "; ")
    if !copies.log.isEmpty { text.append(" (\(copies.log))", .dim) }
    return FigureNote("now", text)
  }

  package static func == (one: Self, other: Self) -> Bool { one.figure() == other.figure() }
}

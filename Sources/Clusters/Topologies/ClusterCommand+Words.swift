import EngineAPI
import Simulation

/// The words of a command, as the prompt, the undo journal and the schedules of `\shake` have them.
extension ClusterCommand: Request {
  private static let stepCountMax = 1000

  package var summary: RequestSummary { RequestSummary(operation: words[0]) }

  /// The first word has a backslash, so that the journal names the step as it is typed.
  package var storedWords: [[UInt8]] {
    words.enumerated().map { Array(($0 == 0 ? "\\" + $1 : $1).utf8) }
  }

  /// The command's name, without a backslash, and its arguments.
  package var words: [String] {
    func key(_ text: String?) -> [String] { text.map { ["at", $0] } ?? [] }
    switch self {
    case .inject(let fault), .partitionClients(let fault): return fault.words
    case .stop(let node, let mode): return ["stop", node, mode.rawValue]
    case .stopDuringCommit(let node, let phase): return ["stop", node, "when", phase.rawValue]
    case .disk(let node, .size(let size)): return ["disk", node, "size", size.text]
    case .disk(let node, .slow(let delay)): return ["disk", node, "slow", delay.text]
    case .disk(let node, .full): return ["disk", node, "full"]
    case .disk(let node, .wipe): return ["disk", node, "wipe"]
    case .disk(let node, .ok): return ["disk", node, "ok"]
    case .loseMessage(let from, let to): return ["lose", from, ">", to]
    case .align(let nodes): return ["align"] + nodes
    case .join: return ["join"]
    case .leave(let node): return ["leave", node]
    case .split(let name, let text): return ["split", name] + key(text)
    case .lead(let table, let text, let node): return ["lead", table] + key(text) + ["on", node]
    case .merge(let source, let target): return ["merge", target, source]
    case .step(let count): return count.map { ["step", String($0)] } ?? ["step"]
    case .advance(let duration): return ["advance", duration.text]
    case .settle(let limit): return limit.map { ["settle", $0.text] } ?? ["settle"]
    case .run(let duration, let stopsAtEvent, let isPreview, let holdsClocks):
      let options = [("event", stopsAtEvent), ("preview", isPreview), ("held", holdsClocks)]
      return ["run", String(duration)] + options.filter(\.1).map(\.0)
    case .setClocks(let elapsed): return ["clocks", String(elapsed)]
    case .unplug(let node): return ["unplug", node]
    case .failOver(let node): return ["failover", node]
    case .serve(let mode, let addresses):
      return ["serve", mode.rawValue] + addresses.flatMap { [$0.host, String($0.port)] }
    }
  }

  /// Parses a line, with or without its backslash.
  package init(line: some StringProtocol) throws(EngineError) {
    let words = line.drop { $0 == "\\" }.split(whereSeparator: \.isWhitespace)
    try self.init(parsing: words.map { String($0) })
  }

  /// Parses ``words``.
  package init(parsing words: [String]) throws(EngineError) {
    let arguments = Array(words.dropFirst())
    switch (words.first, arguments.count) {
    case ("partition", _) where arguments.contains("clients"):
      guard arguments.count(where: { $0 == "clients" }) == 1, !arguments.contains(">") else {
        throw .cluster("usage: \\partition clients n2 n3 | n1")
      }
      self = .partitionClients(try NamedFault(parsing: words))
    case ("stop", 0), ("stop", 2...): self = try Self.stop(arguments)
    case ("disk", _): self = try Self.disk(arguments)
    case ("lose", 2...):
      let nodes = arguments.filter { $0 != ">" }
      guard nodes.count == 2 else { throw .cluster("usage: \\lose 10%, or \\lose n1 > n2") }
      self = .loseMessage(from: nodes[0], to: nodes[1])
    case ("align", _): self = .align(arguments)
    case ("join", 0): self = .join
    case ("join", _): throw .cluster("usage: \\join")
    case ("leave", 1): self = .leave(arguments[0])
    case ("leave", _): throw .cluster("usage: \\leave NODE")
    case ("split", 1): self = .split(arguments[0], at: nil)
    case ("split", 3...) where arguments[1].lowercased() == "at":
      self = .split(arguments[0], at: arguments[2...].joined(separator: " "))
    case ("split", _): throw .cluster("usage: \\split NODE [at KEY], or \\split TABLE at KEY")
    case ("lead", _): self = try Self.lead(arguments)
    case ("merge", 2): self = .merge(arguments[1], into: arguments[0])
    case ("merge", _):
      throw .cluster("usage: \\merge NODE NODE, which moves the second shard's rows to the first")
    case ("step", 0): self = .step(count: nil)
    case ("step", _):
      guard arguments.count == 1, let count = Int(arguments[0]),
        (1...Self.stepCountMax).contains(count)
      else { throw .cluster("usage: \\step [COUNT], up to \(Self.stepCountMax)") }
      self = .step(count: count)
    case ("advance", _):
      let usage = "\\advance DURATION, such as 200ms or 10s, up to an hour"
      self = .advance(try Self.duration(arguments, usage: usage))
    case ("settle", 0): self = .settle(limit: nil)
    case ("settle", _):
      let usage = "\\settle [TIME], such as 30s, up to an hour"
      self = .settle(limit: try Self.duration(arguments, usage: usage))
    case ("run", 1...):
      self = .run(
        Tick(arguments[0]) ?? 0, stopsAtEvent: arguments.contains("event"),
        isPreview: arguments.contains("preview"), holdsClocks: arguments.contains("held"))
    case ("clocks", 1):
      guard let elapsed = Tick(arguments[0]) else { throw .cluster("usage: clocks NANOSECONDS") }
      self = .setClocks(ahead: elapsed)
    case ("unplug", 1): self = .unplug(arguments[0])
    case ("failover", 1): self = .failOver(from: arguments[0])
    case ("serve", _): self = try Self.serve(arguments)
    default: self = .inject(try NamedFault(parsing: words))
    }
  }

  private static func duration(_ arguments: some Collection<String>, usage: String)
    throws(EngineError) -> Amount
  {
    guard arguments.count == 1, let text = arguments.first,
      let duration = Ticks.parse(text, atMost: advanceMax)
    else { throw .cluster("usage: \(usage)") }
    return Amount(duration, spelled: text)
  }

  private static func stop(_ arguments: [String]) throws(EngineError) -> ClusterCommand {
    if arguments.count == 2, let mode = StopMode(rawValue: arguments[1]) {
      return .stop(arguments[0], mode)
    }
    guard arguments.contains("when") else {
      throw .cluster("usage: \\stop NODE [clean | kill | power]")
    }
    guard arguments.count == 3, arguments[1] == "when",
      let phase = CommitTrap.Phase(rawValue: arguments[2])
    else { throw .cluster("usage: \\stop NODE when prepared | decided") }
    return .stopDuringCommit(arguments[0], phase)
  }

  private static func disk(_ arguments: [String]) throws(EngineError) -> ClusterCommand {
    let usage = "\\disk NODE full | size SIZE | slow TIME | wipe | ok"
    switch (arguments.dropFirst().first, arguments.count) {
    case ("full", 2): return .disk(arguments[0], .full)
    case ("wipe", 2): return .disk(arguments[0], .wipe)
    case ("ok", 2): return .disk(arguments[0], .ok)
    case ("slow", 3): return .disk(arguments[0], .slow(try duration(arguments[2...], usage: usage)))
    case ("size", 3):
      guard let size = ByteSize.bytes(of: arguments[2]) else { break }
      return .disk(arguments[0], .size(Amount(size, spelled: arguments[2])))
    default: break
    }
    throw .cluster("usage: \(usage)")
  }

  private static func lead(_ arguments: [String]) throws(EngineError) -> ClusterCommand {
    let count = arguments.count
    guard count == 3 || count > 4 && arguments[1].lowercased() == "at",
      arguments[count - 2].lowercased() == "on"
    else { throw .cluster("usage: \\lead TABLE [at KEY] on NODE") }
    let key = count == 3 ? nil : arguments[2..<count - 2].joined(separator: " ")
    return .lead(table: arguments[0], at: key, on: arguments[count - 1])
  }

  private static func serve(_ arguments: [String]) throws(EngineError) -> ClusterCommand {
    let addresses = stride(from: 2, to: arguments.count, by: 2).compactMap { index in
      UInt16(arguments[index]).map { NodeAddress(host: arguments[index - 1], port: Int($0)) }
    }
    guard arguments.count == 1 + 2 * addresses.count,
      let mode = ServedCluster.TimeMode(rawValue: arguments[0])
    else { throw .cluster("usage: serve real|frozen|virtual [HOST PORT]…") }
    return .serve(mode, addresses)
  }
}

import EngineAPI
import Simulation

/// Everything that determines one run on real engines. Its file has the format of a ``Schedule``,
/// with a line such as `family cql level=one` in place of the protocol and the number of nodes.
///
/// The clients' requests follow from the seed, so they stay the same when faults are removed.
struct ClusterSchedule: Shrinkable, Equatable, Sendable {
  /// A request that a client sends at a fixed time, whether or not its earlier ones have finished.
  struct Request {
    enum Kind {
      case read, write, serialRead, compareAndSet
    }

    var time: Tick
    var kind: Kind
    var key: Int
    var coordinator: Int
  }

  /// A fault, or a cluster command such as `join`.
  struct Step: Equatable, Sendable {
    var time: Tick
    var fault: Fault?
    var command: ClusterCommand?

    var text: String {
      let action = fault?.description ?? command?.words.joined(separator: " ") ?? ""
      return "at \(Ticks.exactText(time)) \(action)"
    }
  }

  /// The key of all conditional operations. The next keys are overwritten often, and each of the
  /// remaining ones is written once, so that no later write can hide its loss.
  static let conditionalKey = 0
  private static let sharedKeyCount = 2
  private static let clientCountMax = 10
  /// Requests come in bursts, so that they overlap even in a long schedule.
  private static let burstCount = 9
  static let burstLength = 8 * Ticks.millisecond
  static let resolution = 100 * Ticks.microsecond
  private static let subjectPrefix = "family "

  var subject: ShakeSubject
  var seed: UInt64
  var nodeCount: Int
  var clientCount = 4
  var duration = 2 * Ticks.second
  /// In the order of time, with faults before commands.
  var steps: [Step] = []

  mutating func add(_ faults: [Schedule.Step]) {
    for step in faults {
      // A network of one node has no links to cut.
      if case .partition(let groups) = step.fault, groups.count < 2 { continue }
      steps.append(Step(time: step.time, fault: step.fault))
    }
    steps.sort { ($0.time, $0.fault == nil ? 1 : 0) < ($1.time, $1.fault == nil ? 1 : 0) }
  }

  var hasSkew: Bool {
    steps.contains {
      switch $0.fault {
      case .skew, .drift: true
      default: false
      }
    }
  }

  func random(stream: Int) -> SeededRandom {
    SeededRandom(seed: StableHash.hash(UInt64(stream), seed: seed))
  }

  var bursts: [Tick] {
    var random = random(stream: 0)
    let slotCount = duration / Ticks.millisecond + 1
    return (0..<Self.burstCount).map { _ in random.below(slotCount) * Ticks.millisecond }
  }

  /// In each burst, every client writes, and half of them also read. Half of the requests go
  /// to a random node, as from a client with outdated routing.
  func writesAndReads(isRouted: Bool) -> [(time: Tick, isRead: Bool, node: Int?)] {
    var requests: [(time: Tick, isRead: Bool, node: Int?)] = []
    for client in 0..<clientCount {
      var random = random(stream: 2 + client)
      for start in bursts {
        for isRead in random.chance(1, in: 2) ? [false, true] : [false] {
          let time = start + random.below(Self.burstLength * (isRead ? 2 : 1))
          let node = random.chance(1, in: 2) ? random.below(nodeCount) : nil
          requests.append((time, isRead, isRouted ? nil : node))
        }
      }
    }
    return requests
  }

  /// Within a burst, most transactions conflict and abort, so half of them come later.
  static func transactionDelay(_ random: inout SeededRandom) -> Tick {
    random.chance(1, in: 2) ? random.below(800 * Ticks.millisecond) : 0
  }

  /// Two requests per client and burst.
  func requests(hasConditionals: Bool) -> [Request] {
    var requests: [Request] = []
    let bursts = bursts
    for client in 0..<clientCount {
      var random = random(stream: 2 + client)
      for start in bursts + bursts {
        let shared = 1 + random.below(Self.sharedKeyCount)
        let (kind, key): (Request.Kind, Int) =
          switch random.below(hasConditionals ? 16 : 12) {
          case 0..<7: (.read, shared)
          case 7..<10: (.write, shared)
          case 10..<12: (.write, 1 + Self.sharedKeyCount + requests.count)
          case 12: (.serialRead, Self.conditionalKey)
          default: (.compareAndSet, Self.conditionalKey)
          }
        let time = start + random.below(Self.burstLength)
        requests.append(
          Request(time: time, kind: kind, key: key, coordinator: random.below(nodeCount)))
      }
    }
    return requests
  }
}

// MARK: - Files

extension ClusterSchedule {
  var lines: [String] {
    [
      Schedule.heading, Self.subjectPrefix + subject.description, "seed \(seed)",
      "clients \(clientCount)", "duration \(Ticks.exactText(duration))",
    ] + steps.map(\.text)
  }

  /// - Returns: nil if the text names no family.
  static func parse(_ text: String, among families: [Family], _ budget: StatementBudget)
    throws(EngineError) -> (ClusterSchedule, ShakeTarget)?
  {
    var lines = text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
    guard let index = lines.firstIndex(where: { $0.hasPrefix(subjectPrefix) }) else { return nil }
    guard !lines.contains(where: { $0.hasPrefix("protocol") || $0.hasPrefix("nodes") }) else {
      throw .cluster(
        "a schedule with a 'family' line cannot have a 'protocol' or 'nodes' line",
        hint: "Put settings such as nodes=3 after the family's name.")
    }
    let words = lines[index].split(separator: " ").dropFirst().map(String.init)
    let target = try ShakeTarget(words, among: families, budget)
    lines[index] = "nodes \(target.nodeCount)"
    let commands = lines.map { Step(command: $0) }
    for index in lines.indices where commands[index] != nil { lines[index] = "" }
    let read = try Schedule(parsing: lines.joined(separator: "\n"))
    guard read.clientCount <= clientCountMax else {
      throw .cluster("a schedule for a family can have at most \(clientCountMax) clients")
    }
    var schedule = ClusterSchedule(
      subject: target.subject, seed: read.seed, nodeCount: read.nodeCount,
      clientCount: read.clientCount, duration: read.duration,
      steps: commands.compactMap { $0 })
    schedule.add(read.steps)
    return (schedule, target)
  }
}

extension ClusterSchedule.Step {
  /// - Returns: nil unless the line is a command that a schedule can contain.
  fileprivate init?(command line: Substring) {
    let words = line.split(separator: " ").map(String.init)
    guard words.count > 2, words[0] == "at",
      let time = Ticks.parse(words[1], atMost: ClusterCommand.advanceMax),
      let command = try? ClusterCommand(parsing: Array(words[2...]))
    else { return nil }
    switch command {
    case .join, .split(_, at: _?), .lead(_, at: _?, _): break
    case .leave(let node), .stopDuringCommit(let node, _):
      guard (try? Fault.node(node, nodeCount: Cluster.nodeCountMax)) != nil else { return nil }
    default: return nil
    }
    self.init(time: time, command: command)
  }
}

import EngineAPI
import Simulation

/// The requests and responses of one statement: `\view quorum`, and `\why` in a ring.
struct QuorumViewModel: ViewModel {
  private static let eventCountMax = 24

  /// One round of requests.
  struct Operation: Equatable, Sendable {
    var kind: String
    var level: String
    var requiredCount: Int
    var replicas: [String]
    var isSuccessful: Bool
    /// The nodes that responded before the operation ended.
    var counted: [String]
    var late: [String]
    /// The nodes that were asked and have not responded.
    var silent: [String]
    /// The replicas that got no request.
    var skipped: [String]
    var stale: [String]
    var repaired: [String]
    var hinted: [String]
  }

  struct Event: Equatable, Sendable {
    /// The time since the start of the statement. For a message, it is the time of its arrival or
    /// loss.
    var time: Tick
    /// The receiver of a request, or the sender of a response.
    var node: String
    var label: String
    var role: Figure.Role
    /// When a request, or a response that was lost, was sent. Nil for other events.
    var sent: Tick?
  }

  /// The view before the first statement that contacts replicas.
  struct Empty: ViewModel {
    var family: String

    func figure() -> Figure {
      let text = FigureText("Read or write a key to see the messages to its replicas.", .dim)
      return .panel(
        Figure.Panel(title: "quorum", subject: family, body: .notes([.init("", text)]), claim: nil))
    }
  }

  /// A read compared with the last write to its partition.
  struct Overlap: Equatable, Sendable {
    var readCount: Int
    var writeCount: Int
    var replicaCount: Int
    /// The nodes that were in both the read quorum and the write quorum.
    var shared: [String]
    var readNodes: [String]
    var writeNodes: [String]
  }

  var family: String
  var statement: String
  var coordinator: String
  /// Whether the last round got the responses that it needed.
  var isSuccessful: Bool
  var duration: Tick
  var nodes: [String]
  var operations: [Operation]
  var events: [Event]
  var omittedEventCount: Int
  var overlap: Overlap?
  /// For a single write: the running replicas that acknowledged it, and the paths in `\nodes` that
  /// show whether they store it.
  var holders: [String] = []
  var holderPaths: [String] = []
  /// Whether a client can choose its consistency level with a statement.
  var hasNamedLevels: Bool

  init(_ run: StatementRun, in cluster: RingCluster) {
    (family, statement) = (cluster.family.name, run.label)
    hasNamedLevels = cluster.support.isNative
    coordinator = cluster.members[run.coordinator].name
    isSuccessful = run.operations.last?.isSuccessful ?? true
    duration = (run.end ?? cluster.network.now) - run.start
    operations = run.operations.map { Self.operation($0, in: cluster) }
    let all = Self.events(of: run, in: cluster)
    events = Array(all.prefix(Self.eventCountMax))
    omittedEventCount = all.count - events.count + run.activity.omittedCount
    let involved = Set(all.map(\.node) + operations.flatMap(\.replicas) + [coordinator])
    nodes = cluster.members.map(\.name).filter(involved.contains)
    overlap = Self.overlap(of: run, in: cluster)
    guard run.updates.count == 1, let write = run.operations.last, write.kind == .write,
      cluster.database.table(write.plan.table.id) != nil,
      let row = cluster.recentWrites.firstIndex(where: { $0 === run })
    else { return }
    let replicas = cluster.placement.replicas(of: write.token, write.plan.table.strategy)
    for (column, member) in cluster.present.enumerated()
    where replicas.contains(member.id) && write.plan.replicas.contains(member.id)
      && write.responded.contains(member.id) && member.process != nil && member.lostRecordCount == 0
    {
      holders.append(member.name)
      holderPaths.append("rows.\(row).has.\(column)")
    }
  }

  private static func operation(_ round: RingOperation, in cluster: RingCluster) -> Operation {
    func names(_ nodes: NodeSet, except others: NodeSet = NodeSet()) -> [String] {
      cluster.nameList(nodes.nodes.filter { !others.contains($0) })
    }
    let replicas = round.plan.replicas + round.plan.pending
    return Operation(
      kind: "\(round.kind)", level: levelName(of: round, in: cluster),
      requiredCount: round.plan.requirement.count, replicas: cluster.nameList(replicas),
      isSuccessful: round.isSuccessful, counted: names(round.counted),
      late: names(round.responded, except: round.counted),
      silent: names(round.contacted, except: round.responded),
      skipped: names(NodeSet(replicas), except: round.contacted), stale: names(round.stale),
      repaired: names(round.repaired), hinted: names(round.hinted))
  }

  /// A family without named levels has only the topology's `r=` and `w=`.
  private static func levelName(of round: RingOperation, in cluster: RingCluster) -> String {
    switch round.plan.level {
    case .count(let count) where !cluster.support.isNative, .sloppy(let count):
      "\(round.kind == .write ? "w" : "r")=\(count)"
    default: round.plan.level.name
    }
  }

  private static func overlap(of run: StatementRun, in cluster: RingCluster) -> Overlap? {
    guard run.updates.isEmpty, let read = run.operations.last, read.kind == .read else {
      return nil
    }
    let write = cluster.recentWrites.flatMap(\.operations).last {
      $0.kind == .write && $0.plan.table.id == read.plan.table.id && $0.key == read.key
        && $0.start <= read.start
    }
    guard let write, write.isSuccessful, read.isSuccessful else { return nil }
    return Overlap(
      readCount: read.plan.requirement.count,
      writeCount: write.plan.level == .any ? write.counted.count : write.plan.requirement.count,
      replicaCount: read.plan.replicas.count,
      shared: cluster.nameList(read.counted.intersection(write.counted).nodes),
      readNodes: cluster.nameList(read.counted.nodes),
      writeNodes: cluster.nameList(write.counted.nodes))
  }

  // MARK: - Events

  private static func events(of run: StatementRun, in cluster: RingCluster) -> [Event] {
    var events: [Event] = []
    func add(_ time: Tick, _ node: Int, _ label: String, _ role: Figure.Role, sent: Tick? = nil) {
      events.append(
        Event(
          time: time - run.start, node: cluster.members[node].name, label: label, role: role,
          sent: sent.map { $0 - run.start }))
    }
    // The network does not record the requests that a coordinator sends to itself.
    for round in run.operations where round.responded.contains(run.coordinator) {
      let prefix = run.operations.count == 1 ? "local " : ""
      add(round.start, run.coordinator, "\(prefix)\(round.kind)", .good)
    }
    for event in run.activity.events {
      let isResponse = event.text.split(separator: " ").first?.hasSuffix("_RSP") == true
      switch event.kind {
      case .arrival(let from, _, _) where isResponse:
        let isLate = event.time > run.end ?? .max
        let label = ["READ_RSP": "data", "RANGE_RSP": "data", "READ_RSP (digest)": "digest"]
        add(event.time, from, isLate ? "late" : label[event.text] ?? "ack", isLate ? .dim : .good)
      case .arrival(_, let to, let sent):
        let label = requestLabel(event.text)
        add(event.time, to, label, label == "repair" ? .warning : .plain, sent: sent)
      case .loss(let from, let to, let sent):
        add(
          event.time, isResponse ? from : to, isResponse ? "✗ reply lost" : "✗ lost", .bad,
          sent: sent)
      case .remark(let node) where event.text.hasPrefix("stores a hint"):
        add(event.time, node, "hint", .warning)
      case .remark(let node) where event.text == "Digest mismatch":
        add(event.time, node, "mismatch", .warning)
      case .remark, .fault: break
      }
    }
    return events.sorted { $0.time < $1.time }
  }

  /// `PAXOS_PREPARE_REQ` becomes `prepare`.
  private static func requestLabel(_ verb: String) -> String {
    let word = verb.prefix { $0 != " " }.split(separator: "_").last { $0 != "REQ" }
    return word == "MUTATION" ? "write" : word?.lowercased() ?? verb
  }
}

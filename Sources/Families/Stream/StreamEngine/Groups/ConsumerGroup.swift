import EngineAPI

/// Consumers that share the partitions of their topics, and how far they have read.
///
///     Empty ─ join ─► PreparingRebalance ─ all joined ─► CompletingRebalance ─ shared ─► Stable
///       ▲                     ▲                                                           │
///       └─ no member is left ─┴──── a member comes, goes, or is not heard of any more ────┘
///
/// Invariants:
/// 1. A partition has one owner at most, and one exactly while the group is stable.
/// 2. The generation grows with every arrangement, and never falls.
///
/// **Source:** Kafka's `GroupCoordinator` and `GroupMetadata`; the states have Kafka's names.
final class ConsumerGroup {
  enum State: String, Sendable {
    case empty = "Empty"
    case preparingRebalance = "PreparingRebalance"
    case completingRebalance = "CompletingRebalance"
    case stable = "Stable"
  }

  /// One consumer, as its group knows it.
  struct Member: Equatable, Sendable {
    var id: String
    /// The session, or what a driver calls itself.
    var clientID: String
    /// A static member's name: it may be away for a while and keeps its partitions.
    var instanceID: String?
    var topics: [String]
    /// The names of those that it knows, the best first.
    var assignors: [String]
    var sessionTimeoutMilliseconds: Int64
    /// What it reads now.
    var owned: [TopicPartition] = []
    /// It has joined the arrangement that is under way.
    var hasJoined = false
    /// When it was heard of last; nil while it is there.
    var lastHeartbeat: Int64?
    /// When it is taken for stuck unless it polls, or its driver says that it is there; nil for
    /// never.
    var pollDeadline: Int64?
    /// Nil for a session of the prompt, which the group moves by itself.
    var driver: DriverPart?

    var isAlive: Bool { lastHeartbeat == nil }

    /// When the group gives it up.
    var deadline: Int64? {
      if let driver { return driver.deadline(pollDeadline, hasJoined: hasJoined) }
      return lastHeartbeat.map { $0 + sessionTimeoutMilliseconds } ?? pollDeadline
    }
  }

  let name: String
  var state = State.empty
  var generation: Int32 = 0
  /// What the members share out: `consumer`, or what other programs call their work.
  var protocolType = consumerType
  /// By name: drivers may have others than ``Assignor`` knows.
  var assignor = Assignor.range.rawValue
  var leader = ""
  /// By id.
  private(set) var members: [Member] = [] {
    didSet { table?.noteMembersChanged(of: self) }
  }
  private(set) var offsets: [TopicPartition: CommittedOffset] = [:]
  /// The last commits of each partition, oldest first: what a trend is made of.
  private(set) var progress: [TopicPartition: [CommittedOffset]] = [:]
  /// Why the arrangement that is under way began.
  var cause = ""
  var history = RebalanceHistory()

  static let consumerType = "consumer"

  /// Nil once the group has been deleted.
  weak var table: GroupTable?
  let timer: GroupDeadlines.Timer

  init(name: String, table: GroupTable) {
    self.name = name
    self.table = table
    timer = GroupDeadlines.Timer(group: name)
  }

  private static let commitsKeptMax = 16

  /// Takes notice of a commit; nil forgets the partition.
  func set(_ offset: CommittedOffset?, of partition: TopicPartition) {
    offsets[partition] = offset
    guard let offset else { return progress[partition] = nil }
    var commits = progress[partition] ?? []
    if commits.count == Self.commitsKeptMax { commits.removeFirst() }
    progress[partition] = commits + [offset]
  }

  func index(of memberID: String) -> Int? { members.firstIndex { $0.id == memberID } }

  func member(_ memberID: String) -> Member? { index(of: memberID).map { members[$0] } }

  func change(_ index: Int, _ change: (inout Member) -> Void) { change(&members[index]) }

  func add(_ member: Member) {
    let place = members.firstIndex { $0.id > member.id } ?? members.count
    members.insert(member, at: place)
  }

  func remove(_ memberID: String) { members.removeAll { $0.id == memberID } }

  func setMembers(_ members: [Member]) { self.members = members }

  /// The assignor that all members know, and most of them like best.
  var agreedAssignor: String? {
    let names = Assignor.allCases.map(\.rawValue) + Set(members.flatMap(\.assignors)).sorted()
    let known = names.filter { assignor in
      members.allSatisfy { $0.assignors.contains(assignor) }
    }
    let votes = members.compactMap { member in member.assignors.first(where: known.contains) }
    return known.max { a, b in
      let (first, second) = (votes.count { $0 == a }, votes.count { $0 == b })
      return first < second
    }
  }

  /// Members that share the partitions out themselves, as one of them tells the others.
  var hasDrivers: Bool { members.contains { $0.driver != nil } }

  /// The owner of each assigned partition, as an index into ``members``.
  var owners: [TopicPartition: Int] {
    var owners: [TopicPartition: Int] = [:]
    for (index, member) in members.enumerated().reversed() {
      for partition in member.owned { owners[partition] = index }
    }
    return owners
  }

  var deadline: Int64? { members.compactMap(\.deadline).min() }

  /// Partitions that the group has read or is to read.
  var partitions: [TopicPartition] {
    Set(offsets.keys).union(members.flatMap(\.owned)).sorted()
  }
}

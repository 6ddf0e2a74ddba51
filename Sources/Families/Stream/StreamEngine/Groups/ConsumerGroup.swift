import EngineAPI

/// A consumer group: the members that share its topics' partitions, and its committed offsets.
///
///     Empty ─ join ─► PreparingRebalance ─ all joined ─► CompletingRebalance ─ synced ─► Stable
///       ▲                     ▲                                                           │
///       └─ no member is left ─┴──────────── a member joins, leaves or times out ──────────┘
///
/// Invariants:
/// 1. A partition has at most one owner, and exactly one while the group is stable.
/// 2. The generation increases with every rebalance and never decreases.
///
/// **Source:** Kafka's `GroupCoordinator` and `GroupMetadata`; the states have Kafka's names.
final class ConsumerGroup {
  enum State: String, Sendable {
    case empty = "Empty"
    case preparingRebalance = "PreparingRebalance"
    case completingRebalance = "CompletingRebalance"
    case stable = "Stable"
  }

  /// The coordinator's state for one member of the group.
  struct Member: Equatable, Sendable {
    var id: String
    /// The session's name, or the driver's client ID.
    var clientID: String
    /// The `group.instance.id` of a static member, which keeps its partitions during a short
    /// absence.
    var instanceID: String?
    var topics: [String]
    /// The names of the assignors that the member supports, in order of preference.
    var assignors: [String]
    var sessionTimeoutMilliseconds: Int64
    /// The partitions currently assigned to the member.
    var owned: [TopicPartition] = []
    /// Whether the member has joined the rebalance in progress.
    var hasJoined = false
    /// The time of the last heartbeat of a member that has stopped; nil while it is alive.
    var lastHeartbeat: Int64?
    /// The time by which the member must poll, or its driver must send a heartbeat; nil for no
    /// limit.
    var pollDeadline: Int64?
    /// The state of a driver member; nil for a prompt session, which the coordinator rebalances
    /// directly.
    var driver: DriverMemberState?

    var isAlive: Bool { lastHeartbeat == nil }

    /// The time at which the coordinator evicts the member.
    var deadline: Int64? {
      if let driver { return driver.deadline(pollDeadline, hasJoined: hasJoined) }
      return lastHeartbeat.map { $0 + sessionTimeoutMilliseconds } ?? pollDeadline
    }
  }

  /// What the group's last record in `__consumer_offsets` says about its members.
  enum StoredMembership: Equatable {
    /// There is no record, because the group's consumers assign their own partitions.
    case standalone
    case active
    case empty(sinceMilliseconds: Int64)
  }

  let name: String
  var storedMembership = StoredMembership.standalone
  var state = State.empty
  var generation: Int32 = 0
  /// The group's protocol type: `consumer`, or another type for clients that are not consumers.
  var protocolType = consumerType
  /// The assignor's name. It is a string because drivers may use assignors that ``Assignor`` lacks.
  var assignor = Assignor.range.rawValue
  var leader = ""
  /// The members, sorted by member ID.
  private(set) var members: [Member] = [] {
    didSet { table?.membersDidChange(of: self) }
  }
  private(set) var offsets: [TopicPartition: CommittedOffset] = [:]
  /// The recent commits of each partition, oldest first. Used to compute the lag trend.
  private(set) var recentCommits: [TopicPartition: [CommittedOffset]] = [:]
  /// The reason for the rebalance in progress.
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

  /// Records an offset commit; nil deletes the partition's offset.
  func set(_ offset: CommittedOffset?, of partition: TopicPartition) {
    offsets[partition] = offset
    guard let offset else { return recentCommits[partition] = nil }
    var commits = recentCommits[partition] ?? []
    if commits.count == Self.commitsKeptMax { commits.removeFirst() }
    recentCommits[partition] = commits + [offset]
  }

  func index(of memberID: String) -> Int? { members.firstIndex { $0.id == memberID } }

  func member(_ memberID: String) -> Member? { index(of: memberID).map { members[$0] } }

  func change(_ index: Int, _ change: (inout Member) -> Void) { change(&members[index]) }

  func add(_ member: Member) {
    let insertionIndex = members.firstIndex { $0.id > member.id } ?? members.count
    members.insert(member, at: insertionIndex)
  }

  func remove(_ memberID: String) { members.removeAll { $0.id == memberID } }

  func setMembers(_ members: [Member]) { self.members = members }

  /// The assignor that all members support and that most of them prefer.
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

  /// Whether any member is a driver, in which case the group leader computes the assignment on the
  /// client.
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

  /// The partitions that have a committed offset or are assigned to a member.
  var partitions: [TopicPartition] {
    Set(offsets.keys).union(members.flatMap(\.owned)).sorted()
  }
}

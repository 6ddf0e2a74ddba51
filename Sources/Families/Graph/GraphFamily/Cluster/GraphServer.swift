import EngineAPI
import GraphEngine
import Simulation
import Topologies

/// The process on one node of a ``GraphCluster``.
///
/// Invariants:
/// 1. A write runs only on a leader that has applied its whole log, so each commit follows exactly
///    the state that it was computed from.
/// 2. Only committed transactions are applied, so a deposed leader has nothing to roll back.
final class GraphServer: RaftStateMachine {
  /// A suspended statement that resumes when a condition becomes true.
  private final class Wait {
    let statement: PendingStatement
    let isReady: () -> Bool
    let resume: () -> Void

    init(
      _ statement: PendingStatement, _ isReady: @escaping () -> Bool, _ resume: @escaping () -> Void
    ) { (self.statement, self.isReady, self.resume) = (statement, isReady, resume) }
  }

  /// A secondary that lags by more than this many bytes gets a store copy.
  private static let recentSizeBytesMax = 4 << 20

  let node: Int
  unowned let model: GraphCluster
  private(set) var replica: GraphReplica
  /// The latest commits, oldest first, for the secondaries.
  private(set) var recent: [GraphCommit] = []
  private var recentSizeBytes = 0
  private var waits: [Wait] = []
  private var isResuming = false

  init(_ node: Int, of model: GraphCluster) throws(EngineError) {
    (self.node, self.model) = (node, model)
    replica = try model.openReplica(on: node)
  }

  var isPrimary: Bool { model.settings.isPrimary(node) }
  var isLeader: Bool { model.raft.isReadyLeader(node) }

  var role: String {
    switch model.raft[node]?.role {
    case nil: "secondary"
    case .leader: isLeader ? "leader" : "candidate"
    case .candidate: "candidate"
    case .follower, .preCandidate: "follower"
    }
  }

  /// The error for a write; nil on the leader.
  var writeRefusal: EngineError? {
    guard !isLeader else { return nil }
    let leader = model.raft[node]?.leader
    return .notALeader(role: isPrimary ? role : nil, leader: leader == node ? nil : leader)
  }

  func start() throws(EngineError) {
    guard isPrimary else { return startPolling() }
    try model.raft.start(
      node, machine: self, storage: try NodeLog("raft", on: model.cluster.nodes[node].disk))
    // Without a known leader, Neo4j uses its shorter election_failure_detection_window of 3s-6s.
    let window = model.settings.failureDetection / 20 * 3
    model.raft.suspectLeader(at: node, electionAfter: window + model.network.random.below(window))
    model.network.every(5 * Ticks.second, on: node) { [weak self] in self?.addMissingVoter() }
  }

  /// On the leader, adds a primary that has joined the cluster to the Raft group.
  func addMissingVoter() {
    guard isLeader, let voters = model.raft[node]?.membership.voters,
      let missing = model.primaries.first(where: {
        !voters.contains($0) && model.isReachable($0, from: node)
      })
    else { return }
    let change = MembershipChange(voters: NodeSet([missing]))
    model.raft.propose(change, at: node, timeout: model.settings.failoverTimeout) { _ in }
  }

  // MARK: - Commit replication

  /// Replicates a commit of this leader.
  /// - Parameter done: called with nil once a majority has the commit and this server has applied
  ///   it.
  func replicate(_ commit: GraphCommit, of session: String, done: @escaping (EngineError?) -> Void)
  {
    assert(isLeader && replica.committer == nil, "only a leader with no pending commit writes")
    replica.committer = session
    model.cluster.changes += 1
    model.raft.propose(commit.encoded, at: node, timeout: model.settings.failoverTimeout) {
      switch $0 {
      case .applied: done(nil)
      case .refused: done(.leaderChanged())
      case .unknown: done(.replicationFailure())
      }
    }
  }

  func apply(_ commit: GraphCommit) throws(EngineError) {
    try replica.apply(commit)
    replica.committer = nil
    guard isPrimary, model.settings.secondaryCount > 0 else { return }
    recent.append(commit)
    recentSizeBytes += commit.sizeBytes
    guard recentSizeBytes > Self.recentSizeBytesMax else { return }
    recent.removeFirst(recent.count / 2)
    recentSizeBytes = recent.reduce(0) { $0 + $1.sizeBytes }
  }

  /// Replaces the database with a store copy, unless the copy is not newer.
  func install(_ copy: GraphCommit) throws(EngineError) {
    (recent, recentSizeBytes) = ([], 0)
    guard copy.lastID > replica.transactionID else { return }
    model.network.note("installs a store copy up to transaction \(copy.lastID)", at: node)
    // After a crash, the disk must hold either the old database or the whole copy.
    let disk = MemoryDisk()
    let staged = try GraphReplica(model.cluster.environment(of: node, disk: disk))
    try staged.apply(copy)
    try staged.engine.close()
    let image: DiskImage
    do throws(DiskError) { image = try disk.contents() } catch { throw .device(error) }
    try model.cluster.nodes[node].replaceData(with: image)
    replica = try model.openReplica(on: node)
  }

  /// Changes the database and resumes the statements waiting for the change. An error crashes the
  /// node.
  func update(_ work: () throws(EngineError) -> Void) {
    if model.cluster.attempt(on: node, work) != nil { resumeWaits() }
  }

  // MARK: - RaftStateMachine

  func apply(_ payload: [UInt8], at index: Int) {
    update { () throws(EngineError) in
      let commit = try GraphCommit(decoding: payload)
      assert(recordEntry(commit, at: index), "all servers apply one chain of committed writes")
      try apply(commit)
    }
  }

  func snapshot() -> [UInt8] { replica.storeCopy().encoded }

  func restore(_ snapshot: [UInt8], at index: Int) {
    assert(recordEntry(nil, at: index), "a snapshot has only committed transactions")
    update { () throws(EngineError) in try install(try GraphCommit(decoding: snapshot)) }
  }

  /// A commit of an earlier term is either applied or replaced before this server leads again.
  func leadershipChanged() {
    replica.committer = nil
    replica.abortWriter()
    resumeWaits()
  }

  func fail(_ error: EngineError) { model.cluster.crash(node, because: error) }

  // MARK: - Suspended statements

  /// Suspends a statement until a condition is true. Statements resume in arrival order.
  func suspend(
    _ statement: PendingStatement, until isReady: @escaping (GraphServer) -> Bool,
    timeout: (duration: Tick, error: (GraphServer) -> EngineError)?, resume: @escaping () -> Void
  ) {
    let wait = Wait(statement, { [unowned self] in isReady(self) }, resume)
    waits.append(wait)
    guard let timeout else { return }
    model.network.after(timeout.duration, on: node) { [weak self, weak wait] in
      guard let self, let index = waits.firstIndex(where: { $0 === wait }) else { return }
      waits.remove(at: index).statement.fail(timeout.error(self))
    }
  }

  func resumeWaits() {
    guard !isResuming else { return }
    isResuming = true
    defer { isResuming = false }
    while let index = waits.firstIndex(where: { $0.statement.isFinished || $0.isReady() }) {
      let wait = waits.remove(at: index)
      if !wait.statement.isFinished { wait.resume() }
    }
  }
}

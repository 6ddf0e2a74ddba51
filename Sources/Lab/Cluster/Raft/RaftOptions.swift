/// How a Raft cluster is set up, and how it may be broken on purpose.
struct RaftOptions: Equatable, Sendable {
  /// When a client is told that its write has happened.
  enum Acknowledgement: Equatable, Sendable {
    /// A majority has it: no failover loses it.
    case majority
    /// The leader has it: asynchronous replication.
    case leader
    /// So many followers have it, too: semi-synchronous replication.
    case followers(Int)
    /// Everybody has it: synchronous replication.
    case everybody
  }

  /// How the leader makes sure that it is still one before it answers a read.
  enum Reads: Equatable, Sendable {
    /// It asks a majority.
    case confirmed
    /// A majority has promised to elect nobody else for a while.
    case lease
    /// Any node answers with what it has.
    case local
  }

  /// Faults of programmers, to see what comes of them and that checkers notice.
  enum Defect: String, CaseIterable, Sendable {
    /// Says that something is on the disk before it is.
    case skipsSync = "skip-fsync"
    /// Does not write down whom it voted for.
    case forgetsVote = "forget-vote"
    /// Answers a client before anybody else has its write.
    case acknowledgesEarly = "ack-before-replicate"
    /// Takes an entry of an earlier term for committed because a majority has it.
    case countsOldTerms = "commit-old-terms"
    /// Elects whoever asks first, whatever its log lacks.
    case ignoresLogs = "vote-for-anybody"
    /// Answers reads without asking whether it is still the leader.
    case readsUnconfirmed = "stale-reads"
  }

  var electionTimeout = 150 * Ticks.millisecond...300 * Ticks.millisecond
  var heartbeatInterval = 50 * Ticks.millisecond
  /// Whoever wants to be elected first asks whether it would be: so a node that was cut off does
  /// not depose a leader when it is back.
  var hasTrialVotes = true
  /// A leader that hears of no majority for as long as an election takes steps down, and nobody
  /// votes while it hears of a leader.
  var checksQuorum = true
  /// A follower that refuses entries says where the logs may agree; else the leader goes back one
  /// by one.
  var givesHints = true
  /// Followers hear at once that something is committed, not with the next heartbeat.
  var announcesCommits = false
  var acknowledgement = Acknowledgement.majority
  var reads = Reads.confirmed
  /// How long entries lie in the leader's buffers before they leave it: if it goes down, they are
  /// gone.
  var shippingDelay: Tick = 0
  var entryCountPerMessageMax = 64
  /// Applied entries that are kept before a snapshot takes their place.
  var entryCountPerSnapshot = 1000
  var defect: Defect?
}

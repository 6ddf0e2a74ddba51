/// The settings of a Raft cluster, including defects that are injected on purpose.
package struct RaftOptions: Equatable, Sendable {
  /// When a client is told that its write has happened.
  package enum Acknowledgement: Equatable, Sendable {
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
  package enum Reads: Equatable, Sendable {
    /// It exchanges heartbeats with a majority (ReadIndex, thesis §6.4).
    case confirmed
    /// It relies on a lease, during which a majority elects no other leader (thesis §6.4.1).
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
  package var heartbeatInterval = 50 * Ticks.millisecond
  /// Pre-vote keeps a node that rejoins after a partition from deposing the leader (thesis §9.6).
  var usesPreVote = true
  /// A leader steps down when it loses contact with a majority (thesis §6.2), and a node ignores
  /// vote requests while it has a leader (thesis §4.2.3).
  var checksQuorum = true
  /// The leader uses a follower's hint to skip conflicting entries, instead of going back one entry
  /// per rejection (§5.3).
  var sendsConflictHints = true
  /// Followers hear at once that something is committed, not with the next heartbeat.
  package var announcesCommits = false
  package var acknowledgement = Acknowledgement.majority
  package var reads = Reads.confirmed
  /// How long entries lie in the leader's buffers before they leave it: if it goes down, they are
  /// gone.
  var shippingDelay: Tick = 0
  var entryCountPerMessageMax = 64
  /// Applied entries that are kept before a snapshot takes their place.
  var entryCountPerSnapshot = 1000
  var defect: Defect?

  package init() {}
}

import Simulation

/// An online split, which moves some of a shard's rows to a new shard, or a merge, which moves all
/// of them to an existing one.
///
///     staging   source ── copy of its disk ──► target      clients write to the source,
///                     └── log of its writes ─► buffer      and every write is captured
///     cut-over  source ── the end of that log ─► target    clients wait
///               the map changes: each side deletes the other's rows
///
/// A merge has the same phases. The copied rows stay separate from the target's own until the
/// cut-over adds them and removes the source.
///
/// **Source:** the copy and the captured log follow PostgreSQL's base backup. The map's epoch
/// fences requests that still go to the old shard.
struct ShardSplit: Equatable, Sendable {
  enum Phase: Equatable, Sendable {
    /// The source's disk is being copied to the target.
    case copying
    /// The writes made during the copy are being sent to the target.
    case catchingUp
    /// The cut-over is waiting for the open transactions of these clients.
    case waiting(for: [String])
    case done
    case givenUp(String)

    var words: String {
      switch self {
      case .copying: "copying"
      case .catchingUp: "catching up"
      case .waiting(let clients):
        "waiting for the open transactions of \(clients.joined(separator: ", "))"
      case .done: "done"
      case .givenUp(let reason): "aborted: \(reason)"
      }
    }
  }

  /// The keys that move to the target.
  enum Cut: Equatable, Sendable {
    case from(ShardPoint)
    /// The values that move, with list partitioning.
    case values([String])
    /// All keys move, as in a merge.
    case all

    var words: String {
      switch self {
      case .from(let point): "\(point.displayText) and above"
      case .values(let values): values.joined(separator: " ")
      case .all: "everything"
      }
    }
  }

  let source: Int
  let target: Int
  let cut: Cut
  let start: Tick
  var phase = Phase.copying
  /// When the current phase ends.
  var due: Tick
  /// The size of the source's disk at the start of the split.
  var copiedSizeBytes: Int
  /// The source's disk writes that have not been applied to the target yet.
  var captured: [DiskStep] = []
  var capturedCount = 0
  /// How long the cut-over blocked clients.
  var pause: Tick = 0
  var end: Tick?

  func involves(_ node: Int) -> Bool { node == source || node == target }
}

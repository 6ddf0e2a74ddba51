/// What clients of a trial do.
struct Workload: Equatable, Sendable {
  enum Place: Equatable, Sendable {
    /// Each client asks a node of its own.
    case ownNode
    /// Whichever comes first: what a client without a session does.
    case anyNode
    /// All ask one.
    case node(Int)
    /// Each client asks one of some nodes that stand before the others.
    case front(Range<Int>)
    /// Writes go to one node, reads to any of the others.
    case writesAt(Int)
  }

  var clientCount: Int
  var keyCount = 2
  var place = Place.ownNode
  /// Between an answer and the next question.
  var pause = Latency.uniform(5 * Ticks.millisecond, 40 * Ticks.millisecond)
  /// When a client gives up.
  var patience = Ticks.second
  var operationCountMax = 200
  var writeShare = 0.4
  var swapShare = 0.1
  /// Requests that other nodes take part, of all.
  var changeShare = 0.0
}

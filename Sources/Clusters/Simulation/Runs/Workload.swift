/// The behavior of the clients in a simulation run.
struct Workload: Equatable, Sendable {
  enum Routing: Equatable, Sendable {
    /// Each client sticks to one node.
    case sticky
    /// All clients use the given node.
    case node(Int)
    /// Each client sticks to one of the given front-end nodes.
    case front(Range<Int>)
    /// Writes go to one node, reads to any of the others.
    case writesAt(Int)
  }

  var clientCount: Int
  var keyCount = 2
  var routing = Routing.sticky
  /// A client's think time between a response and its next request.
  var pause = Latency.uniform(5 * Ticks.millisecond, 40 * Ticks.millisecond)
  /// How long a client waits for a response.
  var timeout = Ticks.second
  var operationCountMax = 200
  var writeShare = 0.4
  var swapShare = 0.1
  /// The fraction of requests that are membership changes.
  var changeShare = 0.0
}

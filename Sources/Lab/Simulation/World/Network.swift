import EngineAPI

/// The links between nodes, one for each direction.
///
/// Links of one node may be slower than those of others, a message may be lost or come twice, and
/// later messages overtake earlier ones unless `keepsOrder` is set.
package struct Network: Equatable, Sendable {
  let nodeCount: Int
  package var latency: Latency
  /// Shares of the messages, `0 ... 1`.
  package internal(set) var lossShare = 0.0
  var duplicateShare = 0.0
  /// The data centre of each node; empty where all are in one.
  package var places: [Int] = []
  /// What a message from one data centre to another takes besides.
  package var distance: Tick = 0
  /// As a connection does: what is sent first arrives first.
  package var keepsOrder = false
  /// By `from * nodeCount + to`.
  private var isCut: [Bool]
  private var lastArrivals: [Tick]
  /// What messages from and to a node take besides.
  package private(set) var delays: [Tick]

  init(nodeCount: Int, latency: Latency) {
    self.nodeCount = nodeCount
    self.latency = latency
    isCut = [Bool](repeating: false, count: nodeCount * nodeCount)
    lastArrivals = [Tick](repeating: 0, count: nodeCount * nodeCount)
    delays = [Tick](repeating: 0, count: nodeCount)
  }

  /// Whether nothing goes from one node to another.
  package func isCut(from: Int, to: Int) -> Bool { isCut[from * nodeCount + to] }

  /// Cuts one direction.
  mutating func cut(from: Int, to: Int) { isCut[from * nodeCount + to] = true }

  /// Cuts all links between groups. A node that is in none keeps all of its links: it is a bridge.
  mutating func partition(_ groups: [[Int]]) {
    for (number, group) in groups.enumerated() {
      for other in groups[(number + 1)...] {
        for one in group {
          for two in other where one != two {
            cut(from: one, to: two)
            cut(from: two, to: one)
          }
        }
      }
    }
  }

  /// Mends all links, and makes them as fast and as reliable as they were.
  mutating func heal() {
    for link in isCut.indices { isCut[link] = false }
    for node in delays.indices { delays[node] = 0 }
    (lossShare, duplicateShare) = (0, 0)
  }

  mutating func slow(_ node: Int, by delay: Tick) { delays[node] = delay }

  /// When a message arrives, and when it arrives a second time; nil if it does not.
  mutating func arrivals(
    from: Int, to: Int, departure: Tick, _ random: inout SeededRandom
  ) -> (first: Tick?, second: Tick?) {
    let link = from * nodeCount + to
    if isCut[link] { return (nil, nil) }
    if lossShare > 0, random.unit() < lossShare { return (nil, nil) }
    var arrival = departure + latency.draw(&random) + delays[from] + delays[to]
    if !places.isEmpty, places[from] != places[to] { arrival += distance }
    if keepsOrder {
      arrival = max(arrival, lastArrivals[link])
      lastArrivals[link] = arrival
    }
    guard duplicateShare > 0, random.unit() < duplicateShare else { return (arrival, nil) }
    return (arrival, arrival + latency.draw(&random))
  }
}

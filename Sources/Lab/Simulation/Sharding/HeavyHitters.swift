/// Finds the commonest of many keys with a few counters: when all are taken, a new key gets the
/// place of the rarest, and its count.
///
/// So no count is too low, and none is too high by more than the number of keys that came, divided
/// by that of the counters.
///
/// **Source:** A. Metwally, D. Agrawal, A. El Abbadi, "Efficient Computation of Frequent and Top-k
/// Elements in Data Streams", 2005.
package struct HeavyHitters<Key: Comparable & Sendable>: Sendable {
  private var counters: [(key: Key, count: Int)] = []
  private let counterCount: Int

  package init(counterCount: Int) { self.counterCount = counterCount }

  package mutating func note(_ key: Key) {
    if let place = counters.firstIndex(where: { $0.key == key }) {
      counters[place].count += 1
    } else if counters.count < counterCount {
      counters.append((key, 1))
    } else if let place = counters.indices.min(by: { counters[$0].count < counters[$1].count }) {
      counters[place] = (key, counters[place].count + 1)
    }
  }

  /// The commonest first.
  func keys(_ count: Int) -> [Key] {
    counters.sorted { ($1.count, $0.key) < ($0.count, $1.key) }.prefix(count).map(\.key)
  }

  /// The commonest, and how often it came; nil before the first.
  package var first: (key: Key, count: Int)? {
    counters.min { ($1.count, $0.key) < ($0.count, $1.key) }
  }
}

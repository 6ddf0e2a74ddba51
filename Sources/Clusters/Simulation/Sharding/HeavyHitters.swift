/// Finds the most frequent keys with a fixed number of counters (the Space-Saving algorithm). When
/// all counters are in use, a new key replaces the least frequent one and inherits its count.
///
/// A count is never too low, and is too high by at most the stream length divided by the number of
/// counters.
///
/// **Source:** A. Metwally, D. Agrawal, A. El Abbadi, "Efficient Computation of Frequent and Top-k
/// Elements in Data Streams", 2005.
package struct HeavyHitters<Key: Comparable & Sendable>: Sendable {
  private var counters: [(key: Key, count: Int)] = []
  private let counterCount: Int

  package init(counterCount: Int) { self.counterCount = counterCount }

  package mutating func record(_ key: Key) {
    if let index = counters.firstIndex(where: { $0.key == key }) {
      counters[index].count += 1
    } else if counters.count < counterCount {
      counters.append((key, 1))
    } else if let index = counters.indices.min(by: { counters[$0].count < counters[$1].count }) {
      counters[index] = (key, counters[index].count + 1)
    }
  }

  /// Up to `count` keys, most frequent first.
  func keys(_ count: Int) -> [Key] {
    counters.sorted { ($1.count, $0.key) < ($0.count, $1.key) }.prefix(count).map(\.key)
  }

  /// The most frequent key and its estimated count; nil if no key has been recorded.
  package var first: (key: Key, count: Int)? {
    counters.min { ($1.count, $0.key) < ($0.count, $1.key) }
  }
}

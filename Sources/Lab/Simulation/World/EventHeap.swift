/// Events by time and number: a heap in which each has four below it.
///
/// Invariant: no event comes before the one above it.
///
/// **Source:** D. H. Larkin, S. Sen, R. E. Tarjan, "A Back-to-Basics Empirical Study of Priority
/// Queues", 2014: four children fill a cache line and halve the depth.
struct EventHeap: Sendable {
  private static let childCount = 4

  private var events: [Event] = []

  var count: Int { events.count }
  var first: Event? { events.first }

  /// - Complexity: O(log n).
  mutating func insert(_ event: Event) {
    events.append(event)
    events.withUnsafeMutableBufferPointer { events in
      var place = events.count - 1
      while place > 0 {
        let parent = (place - 1) / Self.childCount
        guard event < events[parent] else { break }
        events[place] = events[parent]
        place = parent
      }
      events[place] = event
    }
  }

  /// - Returns: the first event; nil if there is none.
  /// - Complexity: O(log n).
  mutating func removeFirst() -> Event? {
    guard let first = events.first, let last = events.popLast() else { return nil }
    if events.isEmpty { return first }
    events.withUnsafeMutableBufferPointer { events in
      let count = events.count
      var place = 0
      while true {
        let firstChild = place * Self.childCount + 1
        guard firstChild < count else { break }
        var least = firstChild
        var child = firstChild + 1
        let end = min(firstChild + Self.childCount, count)
        while child < end {
          if events[child] < events[least] { least = child }
          child += 1
        }
        guard events[least] < last else { break }
        events[place] = events[least]
        place = least
      }
      events[place] = last
    }
    return first
  }
}

import Containers

/// The pending events of a simulation, ordered by time and then by sequence number.
struct EventHeap: Sendable {
  private struct EarliestFirst: HeapOrder {
    func precedes(_ a: Event, _ b: Event) -> Bool { a < b }
  }

  private var events = BinaryHeap(EarliestFirst())

  var first: Event? { events.first }

  mutating func insert(_ event: Event) { events.insert(event) }
  mutating func removeFirst() -> Event? { events.popFirst() }
}

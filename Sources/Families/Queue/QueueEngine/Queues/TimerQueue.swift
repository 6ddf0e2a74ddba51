import Containers

/// A priority queue of timers, earliest first.
///
/// A binary heap. Timers are never canceled, so a handler must check whether its timer is still
/// relevant.
struct TimerQueue {
  /// A timer's action. Objects are referenced by number or name, because they may be deleted before
  /// it fires.
  enum TimerAction {
    /// Checks whether a queue's head message has expired.
    case messages(queue: UInt64)
    /// Checks whether a queue has exceeded its idle time (`x-expires`).
    case idleness(queue: UInt64)
    /// Releases a message from a delayed exchange.
    case delay(number: UInt64)
    /// Checks whether a channel has exceeded the consumer timeout.
    case acknowledgement(session: String)
  }

  private struct Timer {
    var due: Int64
    /// The insertion order, which breaks ties between equal due times.
    var order: UInt64
    var action: TimerAction
  }

  private struct EarliestFirst: HeapOrder {
    func precedes(_ a: Timer, _ b: Timer) -> Bool { (a.due, a.order) < (b.due, b.order) }
  }

  private var heap = BinaryHeap(EarliestFirst())
  private var lastOrder: UInt64 = 0

  /// The earliest due time in milliseconds since the Unix epoch, or nil if there are no timers.
  var nextDue: Int64? { heap.first?.due }

  mutating func add(_ duty: TimerAction, due: Int64) {
    lastOrder += 1
    heap.insert(Timer(due: due, order: lastOrder, action: duty))
  }

  /// All timers, earliest first.
  var all: [(due: Int64, duty: TimerAction)] {
    heap.elements.sorted(by: heap.order.precedes).map { ($0.due, $0.action) }
  }

  mutating func popFirst() -> (due: Int64, duty: TimerAction)? {
    heap.popFirst().map { ($0.due, $0.action) }
  }
}

import Containers

/// What is to happen later, the next first.
///
/// A binary heap. What was set and means nothing any more stays in it: whoever handles a timer
/// looks whether it still holds.
struct TimerQueue {
  /// What falls due. Things are named by numbers and names, as they may be gone by then.
  enum Duty {
    /// The first message of a queue may be dead.
    case messages(queue: UInt64)
    /// A queue may have been idle for too long.
    case idleness(queue: UInt64)
    /// A message has waited in its exchange.
    case delay(number: UInt64)
    /// A channel may hold a message for too long.
    case acknowledgement(session: String)
  }

  private struct Timer {
    var due: Int64
    /// Tells apart what is due at one time: what was set first goes first.
    var order: UInt64
    var duty: Duty
  }

  private struct EarliestFirst: HeapOrder {
    func precedes(_ a: Timer, _ b: Timer) -> Bool { (a.due, a.order) < (b.due, b.order) }
  }

  private var heap = BinaryHeap(EarliestFirst())
  private var lastOrder: UInt64 = 0

  /// In milliseconds since 1970; nil if there is nothing to come.
  var nextDue: Int64? { heap.first?.due }

  mutating func add(_ duty: Duty, due: Int64) {
    lastOrder += 1
    heap.insert(Timer(due: due, order: lastOrder, duty: duty))
  }

  /// All timers, the next first.
  var all: [(due: Int64, duty: Duty)] {
    heap.elements.sorted(by: heap.order.precedes).map { ($0.due, $0.duty) }
  }

  mutating func popFirst() -> (due: Int64, duty: Duty)? {
    heap.popFirst().map { ($0.due, $0.duty) }
  }
}

import Containers

/// The groups in which a member can time out, in a heap with the earliest timeout first.
final class GroupDeadlines {
  /// A group's position in the heap.
  final class Timer {
    let group: String
    fileprivate var deadline: Int64 = 0
    fileprivate var position: Int?

    init(group: String) { self.group = group }
  }

  private struct Order: HeapOrder {
    func precedes(_ a: Timer, _ b: Timer) -> Bool { a.deadline < b.deadline }
    func didStore(_ timer: Timer, at index: Int) { timer.position = index }
  }

  private var heap = BinaryHeap(Order())

  var first: Int64? { heap.first?.deadline }

  /// - Parameter deadline: nil stops the timer.
  func set(_ timer: Timer, to deadline: Int64?) {
    if let position = timer.position {
      heap.remove(at: position)
      timer.position = nil
    }
    guard let deadline else { return }
    timer.deadline = deadline
    heap.insert(timer)
  }

  /// The names of the groups whose deadlines have passed, sorted.
  func expired(now: Int64) -> [String] {
    guard let first, first <= now else { return [] }
    return heap.elements.filter { $0.deadline <= now }.map(\.group).sorted()
  }
}

import Containers

/// The indices that have unrefreshed changes, in a heap with the earliest refresh first.
struct RefreshSchedule {
  private final class Entry {
    let name: String
    let dueMilliseconds: Int64
    var position = 0

    init(_ name: String, _ dueMilliseconds: Int64) {
      (self.name, self.dueMilliseconds) = (name, dueMilliseconds)
    }
  }

  private struct Order: HeapOrder {
    func precedes(_ a: Entry, _ b: Entry) -> Bool { a.dueMilliseconds < b.dueMilliseconds }
    func didStore(_ entry: Entry, at index: Int) { entry.position = index }
  }

  private var heap = BinaryHeap(Order())
  private var entries: [String: Entry] = [:]

  var firstMilliseconds: Int64? { heap.first?.dueMilliseconds }

  /// - Parameter due: nil removes the index.
  mutating func set(_ name: String, due: Int64?) {
    if let entry = entries[name] {
      if entry.dueMilliseconds == due { return }
      heap.remove(at: entry.position)
    }
    let entry = due.map { Entry(name, $0) }
    entries[name] = entry
    if let entry { heap.insert(entry) }
  }

  /// Removes the indices that are due.
  /// - Returns: their names, sorted.
  mutating func removeDue(now: Int64) -> [String] {
    var names: [String] = []
    while let entry = heap.first, entry.dueMilliseconds <= now {
      set(entry.name, due: nil)
      names.append(entry.name)
    }
    return names.sorted()
  }
}

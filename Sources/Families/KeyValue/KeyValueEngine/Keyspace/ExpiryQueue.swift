import Containers

/// The entries of a database that have an expiry, in a binary min-heap. Each entry stores its own
/// heap index.
///
/// Redis finds expired keys by random sampling; this queue finds exactly the expired ones, in
/// order.
///
/// Invariants:
/// 1. A parent expires no later than its children.
/// 2. `entries[i].queueIndex == i`.
struct ExpiryQueue {
  private struct SoonestFirst: HeapOrder {
    func precedes(_ a: Entry, _ b: Entry) -> Bool { a.expiry ?? .max < b.expiry ?? .max }
    func didStore(_ entry: Entry, at index: Int) { entry.queueIndex = index }
  }

  private var heap = BinaryHeap(SoonestFirst())

  var entries: [Entry] { heap.elements }
  var count: Int { heap.count }

  /// The entry that expires first.
  var first: Entry? { heap.first }

  /// Inserts an entry, which must have an expiry.
  mutating func insert(_ entry: Entry) { heap.insert(entry) }

  mutating func remove(_ entry: Entry) { heap.remove(at: entry.queueIndex) }

  /// Restores the order after an entry's expiry has changed.
  mutating func reorder(_ entry: Entry) { replace(entry, with: entry) }

  /// Replaces an entry that was reallocated. The new one may have another expiry.
  mutating func replace(_ entry: Entry, with newEntry: Entry) {
    heap.replace(at: entry.queueIndex, with: newEntry)
  }

  mutating func removeAll() { self = ExpiryQueue() }

  /// Checks the invariants. Used by tests.
  func checkInvariants() {
    for (index, entry) in entries.enumerated() {
      precondition(entry.queueIndex == index, "an entry stores its index in the queue")
      precondition(!heap.order.precedes(entry, entries[(index - 1) / 2]), "a parent is due first")
    }
  }
}

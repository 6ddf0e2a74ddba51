import Containers

/// The entries of a database that expire, soonest first: a binary heap that knows where each entry
/// stands.
///
/// Redis samples its keys at random to find expired ones; this finds exactly those that are due, in
/// order.
///
/// Invariants:
/// 1. A parent is due no later than its children.
/// 2. `entries[i].queueIndex == i`.
struct ExpiryQueue {
  private struct SoonestFirst: HeapOrder {
    func precedes(_ a: Entry, _ b: Entry) -> Bool { a.expiry ?? .max < b.expiry ?? .max }
    func didStore(_ entry: Entry, at index: Int) { entry.queueIndex = index }
  }

  private var heap = BinaryHeap(SoonestFirst())

  var entries: [Entry] { heap.elements }
  var count: Int { heap.count }

  /// The entry that is due first.
  var first: Entry? { heap.first }

  /// Puts in an entry that has an expiry.
  mutating func insert(_ entry: Entry) { heap.insert(entry) }

  mutating func remove(_ entry: Entry) { heap.remove(at: entry.queueIndex) }

  /// Restores the order after an entry's expiry has changed.
  mutating func reorder(_ entry: Entry) { replace(entry, with: entry) }

  /// Replaces an entry that was reallocated. The new one may have another expiry.
  mutating func replace(_ entry: Entry, with newEntry: Entry) {
    heap.replace(at: entry.queueIndex, with: newEntry)
  }

  mutating func removeAll() { self = ExpiryQueue() }

  /// Checks the invariants; for tests.
  func checkInvariants() {
    for (index, entry) in entries.enumerated() {
      precondition(entry.queueIndex == index, "an entry knows its place in the queue")
      precondition(!heap.order.precedes(entry, entries[(index - 1) / 2]), "a parent is due first")
    }
  }
}

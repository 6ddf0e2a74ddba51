import EngineAPI
import UnicodeText

/// An open-addressing hash table of documents, keyed by ID.
///
/// Each slot caches the hash of its ID, so a lookup reads only the document that it finds, and
/// resizing reads none.
///
/// Invariant: at least a third of the slots are free.
struct DocumentTable {
  private struct Slot {
    var hash = 0
    var document: StoredDocument?
  }

  private var slots = ContiguousArray(repeating: Slot(), count: 16)
  private(set) var count = 0

  var isEmpty: Bool { count == 0 }

  /// All document IDs in ascending order.
  var ids: [String] { slots.compactMap(\.document?.id).sorted() }

  subscript(id: String) -> StoredDocument? { slots[place(of: id, Self.hash(id))].document }

  /// - Returns: the replaced document with the same ID, if any.
  @discardableResult
  mutating func put(_ document: StoredDocument) -> StoredDocument? {
    let hash = Self.hash(document.id)
    let place = place(of: document.id, hash)
    let before = slots[place].document
    slots[place] = Slot(hash: hash, document: document)
    if before == nil { count += 1 }
    if count * 3 > slots.count * 2 { grow() }
    return before
  }

  /// Removes a document, and shifts displaced entries back to close the gap.
  mutating func remove(_ id: String) -> StoredDocument? {
    var gap = place(of: id, Self.hash(id))
    guard let removed = slots[gap].document else { return nil }
    let mask = slots.count - 1
    var next = (gap + 1) & mask
    while slots[next].document != nil {
      if (next &- slots[next].hash) & mask >= (next - gap) & mask {
        slots[gap] = slots[next]
        gap = next
      }
      next = (next + 1) & mask
    }
    slots[gap] = Slot()
    count -= 1
    return removed
  }

  /// Hashes the normalized ID, because canonically equivalent strings compare equal.
  private static func hash(_ id: String) -> Int {
    Int(truncatingIfNeeded: StableHash.hash(NormalizationForm.nfd.normalize(id)))
  }

  /// The slot that holds an ID, or the free slot where it would be inserted.
  private func place(of id: String, _ hash: Int) -> Int {
    let mask = slots.count - 1
    var place = hash & mask
    while slots[place].document != nil, slots[place].hash != hash || slots[place].document?.id != id
    {
      place = (place + 1) & mask
    }
    return place
  }

  private mutating func grow() {
    var old = ContiguousArray(repeating: Slot(), count: slots.count * 2)
    swap(&old, &slots)
    let mask = slots.count - 1
    for index in old.indices where old[index].document != nil {
      var place = old[index].hash & mask
      while slots[place].document != nil { place = (place + 1) & mask }
      // Swap instead of copying, to avoid touching the document's reference count.
      swap(&slots[place], &old[index])
    }
  }
}

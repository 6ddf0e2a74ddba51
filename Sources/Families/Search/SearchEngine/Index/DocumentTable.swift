import EngineAPI
import UnicodeText

/// An open-addressing hash table of documents, keyed by the bytes of their IDs.
///
/// Each slot caches the hash of its ID, so a lookup reads only the document that it finds, and
/// resizing reads none. Documents on different shards can have the same ID, so a caller passes a
/// predicate that selects among them.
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

  /// All documents, ordered by ID and then by sequence number.
  var sorted: [StoredDocument] {
    slots.compactMap(\.document).sorted {
      (ExactText($0.id), $0.sequenceNumber) < (ExactText($1.id), $1.sequenceNumber)
    }
  }

  subscript(id: String) -> StoredDocument? { first(id) { _ in true } }

  func first(_ id: String, where isWanted: (StoredDocument) -> Bool) -> StoredDocument? {
    slots[slotIndex(of: id, Self.hash(id), isWanted)].document
  }

  func contains(_ document: StoredDocument) -> Bool {
    first(document.id) { $0 === document } != nil
  }

  /// - Returns: the replaced document with the same ID, if any.
  @discardableResult
  mutating func put(
    _ document: StoredDocument, replacing isWanted: (StoredDocument) -> Bool = { _ in true }
  ) -> StoredDocument? {
    let hash = Self.hash(document.id)
    let slot = slotIndex(of: document.id, hash, isWanted)
    let before = slots[slot].document
    slots[slot] = Slot(hash: hash, document: document)
    if before == nil { count += 1 }
    if count * 3 > slots.count * 2 { grow() }
    return before
  }

  /// Removes a document, and shifts displaced entries back to close the gap.
  mutating func remove(_ id: String, where isWanted: (StoredDocument) -> Bool = { _ in true })
    -> StoredDocument?
  {
    var gap = slotIndex(of: id, Self.hash(id), isWanted)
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

  private static func hash(_ id: String) -> Int { Int(truncatingIfNeeded: StableHash.hash(id)) }

  /// The slot that holds an ID, or the free slot where it would be inserted.
  private func slotIndex(of id: String, _ hash: Int, _ isWanted: (StoredDocument) -> Bool) -> Int {
    let mask = slots.count - 1
    var slot = hash & mask
    while slots[slot].document != nil {
      if slots[slot].hash == hash, let found = slots[slot].document,
        ExactText(found.id) == ExactText(id), isWanted(found)
      {
        break
      }
      slot = (slot + 1) & mask
    }
    return slot
  }

  private mutating func grow() {
    var old = ContiguousArray(repeating: Slot(), count: slots.count * 2)
    swap(&old, &slots)
    let mask = slots.count - 1
    for index in old.indices where old[index].document != nil {
      var slot = old[index].hash & mask
      while slots[slot].document != nil { slot = (slot + 1) & mask }
      // Swap instead of copying, to avoid touching the document's reference count.
      swap(&slots[slot], &old[index])
    }
  }
}

import EngineAPI
import UnicodeText

/// Documents by their ids: a hash table with open addressing.
///
/// A slot has its id's hash. So a search reads no document but the one that it finds, and a table
/// that grows reads none.
///
/// Invariant: a third of the slots at least is free.
struct DocumentTable {
  private struct Slot {
    var hash = 0
    var document: StoredDocument?
  }

  private var slots = ContiguousArray(repeating: Slot(), count: 16)
  private(set) var count = 0

  var isEmpty: Bool { count == 0 }

  /// Ascending.
  var ids: [String] { slots.compactMap(\.document?.id).sorted() }

  subscript(id: String) -> StoredDocument? { slots[place(of: id, Self.hash(id))].document }

  /// - Returns: the document that had its id.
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

  /// Takes a document out, and moves those behind it that were pushed away from their own slots.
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

  /// Texts are equal whose letters are only composed in other ways, so their hashes are, too.
  private static func hash(_ id: String) -> Int {
    Int(truncatingIfNeeded: StableHash.hash(NormalizationForm.nfd.normalize(id)))
  }

  /// The slot of an id, or the free one where it belongs.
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
      // A copy would count a reference, which lies in the document.
      swap(&slots[place], &old[index])
    }
  }
}

import Core

/// The IDs that have been assigned to nodes or to relationships, and the pages of a
/// ``PagedColumn`` in which some are still in use.
struct IDSpace {
  static var pageBits: Int { 10 }
  static var pageSize: Int { 1 << pageBits }

  /// The lowest ID that has not been assigned.
  private(set) var next = 0
  /// The number of IDs in use in each page.
  private var liveCounts: [UInt16] = []
  /// The pages with IDs in use, in ascending order.
  private var usedPages: [Int] = []
  private var emptiedPages: Set<Int> = []

  var pageCount: Int { liveCounts.count }

  /// Marks all IDs below `end` as assigned.
  /// - Returns: whether there are more pages now.
  mutating func reserve(upTo end: Int) -> Bool {
    next = max(next, end)
    let missing = (next + Self.pageSize - 1) >> Self.pageBits - pageCount
    if missing > 0 { liveCounts += repeatElement(0, count: missing) }
    return missing > 0
  }

  /// - Precondition: no ID from `end` on is in use.
  mutating func truncate(to end: Int) { next = min(next, end) }

  /// - Returns: the ID's page, if that was unused.
  mutating func use(_ number: Int) -> Int? {
    let page = number >> Self.pageBits
    liveCounts[page] += 1
    guard liveCounts[page] == 1 else { return nil }
    usedPages.insert(page, at: usedPages.partitionPoint { $0 < page })
    return page
  }

  mutating func release(_ number: Int) {
    let page = number >> Self.pageBits
    liveCounts[page] -= 1
    guard liveCounts[page] == 0 else { return }
    usedPages.remove(at: usedPages.partitionPoint { $0 < page })
    emptiedPages.insert(page)
  }

  /// The pages that have become unused since the last call, except the one for the next ID.
  mutating func takeEmptiedPages() -> [Int] {
    guard !emptiedPages.isEmpty else { return [] }
    let current = next >> Self.pageBits
    let pages = emptiedPages.filter { liveCounts[$0] == 0 }
    emptiedPages = pages.contains(current) ? [current] : []
    return pages.filter { $0 != current }
  }

  /// The first ID of the first used page that starts at `number` or later; `next` if none does.
  func firstUsedPageStart(from number: Int) -> Int {
    let index = usedPages.partitionPoint { $0 << Self.pageBits < number }
    return index < usedPages.count ? usedPages[index] << Self.pageBits : next
  }

  /// The nearest ID in a used page, from `number` on in one direction; nil if there is none.
  func nearestInUsedPage(from number: Int, isBackward: Bool) -> Int? {
    let number = isBackward ? min(number, next - 1) : max(number, 0)
    guard number >= 0, number < next else { return nil }
    let page = number >> Self.pageBits
    if liveCounts[page] > 0 { return number }
    let index = usedPages.partitionPoint { $0 < page } - (isBackward ? 1 : 0)
    guard usedPages.indices.contains(index) else { return nil }
    return usedPages[index] << Self.pageBits + (isBackward ? Self.pageSize - 1 : 0)
  }
}

/// The IDs of all nodes or of all relationships, in ascending order. It skips unused pages, so the
/// cost does not depend on how many entities have been deleted.
struct LiveIDs: Sequence, IteratorProtocol {
  private let store: GraphStore
  private let isOfNodes: Bool
  private let end: Int
  private var position = 0

  init(_ store: GraphStore, ofNodes isOfNodes: Bool) {
    self.store = store
    self.isOfNodes = isOfNodes
    end = isOfNodes ? store.nextNode : store.nextRelationship
  }

  @inline(__always)
  mutating func next() -> Int? {
    while true {
      if position & (IDSpace.pageSize - 1) == 0, position < end { skipUnusedPages() }
      guard position < end else { return nil }
      let number = position
      position += 1
      let isLive =
        isOfNodes
        ? store.labelSetOfNode[number] != GraphStore.deletedMark
        : !store.relationships[number].isDeleted
      if isLive { return number }
    }
  }

  private mutating func skipUnusedPages() {
    let space = isOfNodes ? store.nodeSpace : store.relationshipSpace
    position = Swift.max(position, space.firstUsedPageStart(from: position))
  }
}

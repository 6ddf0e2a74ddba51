/// Follows one scan through the page model: it counts the buffer accesses that PostgreSQL would
/// make, and prunes the pages that it would prune.
///
/// A statement's first ``exactLookupCountMax`` index lookups are modeled one by one. Of the later
/// ones, one in ``sampleInterval`` is modeled and counted that many times, unless the statement is
/// an EXPLAIN ANALYZE. Pruning is never sampled.
struct PageReader {
  static let exactLookupCountMax = 1000
  static let sampleInterval = 32

  private let heap: Heap
  private let layout: HeapLayout
  private let context: ExecutionContext
  /// The heap page and the leaf that the scan holds. Staying on them is no new access.
  private var block = -1
  private var leaf: Int?
  private var mergedVersionCount = 0
  private var ringCount = 0
  /// The number of accesses that each one counts as. It stays 0 for a view's query.
  private var weight: Int
  private let isObserved: Bool
  private let prunes: Bool

  /// - Parameter prunes: false if the number of scans depends on how rows were batched.
  init(_ heap: Heap, _ context: ExecutionContext, prunes: Bool = true) {
    (self.heap, layout, self.prunes) = (heap, heap.layout, prunes)
    (self.context, isObserved) = (context, context.session.database.isObserved)
    weight = isObserved ? 0 : 1
  }

  private var mayPrune: Bool { layout.hintedCount > 0 && !isObserved && prunes }

  /// Reads the share of the table's pages that a sequential scan has reached.
  /// - Parameter blockCount: the number of pages when the scan began.
  mutating func scan(to part: Int, of partCount: Int, blockCount: Int) {
    let end = min(layout.blocks.count, blockCount * part / partCount)
    guard block + 1 < end, !isObserved else { return }
    let range = (block + 1)..<end
    block = end - 1
    if let cache = layout.file.cache, cache.usesRing(forScanOf: blockCount) {
      cache.read(range, of: layout.file, ringCount: &ringCount)
    } else {
      for number in range { layout.file.read(number) }
    }
    guard mayPrune else { return }
    for number in range where layout.isWorthPruning(number) {
      layout.pruneIfPossible(number, &context.deadVersions)
    }
  }

  /// Starts an index lookup, or continues one at a later key.
  /// - Parameter key: nil for the tree's last search.
  mutating func read(_ tree: BTreeIndex, at key: TreeKey? = nil, continues: Bool = false) {
    sample()
    guard weight > 0, let pages = tree.pages, let key = key ?? tree.lastAccess?.key else { return }
    if continues, !pages.fills.isEmpty {
      let position = pages.structure.position(of: key)
      guard position != leaf else { return }
      leaf = position
      pages.file.read(pages.structure.leaves[position].block, weight: weight)
    } else {
      (leaf, block) = (pages.descend(to: key, weight: weight), -1)
    }
    guard let leaf else { return }
    pages.noteScan(ofLeaf: leaf)
    mergedVersionCount = pages.fills[leaf].mergedVersionCount
  }

  private mutating func sample() {
    context.lookupCount &+= 1
    guard context.lookupCount > Self.exactLookupCountMax, context.meter?.isExact != true,
      !isObserved
    else { return }
    weight = context.lookupCount % Self.sampleInterval == 0 ? Self.sampleInterval : 0
  }

  /// Visits the pages of the versions that an index has found.
  mutating func fetch(_ versions: [Int]) {
    guard weight > 0 || mayPrune else { return }
    for version in versions {
      if let number = layout.locations[version]?.block { visit(number, for: version) }
    }
  }

  /// Visits the pages of a unique key's versions, from the newest to the one that the statement
  /// sees. PostgreSQL has pruned or marked most older ones.
  /// - Returns: whether the statement sees one.
  mutating func fetch(unique versions: [Int]) -> Bool {
    let visits = weight > 0 || mayPrune
    for version in versions.reversed() {
      if visits, let number = layout.locations[version]?.block { visit(number, for: version) }
      if heap.isVisible(version, to: context.visibility) { return true }
    }
    return false
  }

  /// Visits each page of a bitmap once.
  /// - Returns: the number of pages.
  mutating func fetchInPageOrder(_ versions: [Int]) -> Int {
    guard !isObserved else { return 0 }
    var found: [Int] = []
    for version in versions {
      guard let number = layout.locations[version]?.block else { continue }
      if number != found.last { found.append(number) }
    }
    found.sort()
    var count = 0
    for number in found where number != block && number < layout.blocks.count {
      layout.file.read(number)
      (block, count) = (number, count + 1)
    }
    weight = 0
    fetch(versions)
    return count
  }

  /// Visits the pages that the visibility map does not mark, as an index-only scan does. It skips
  /// the entries that an earlier scan found dead. A posting list can be marked only as a whole.
  /// - Returns: the number of heap fetches.
  mutating func checkVisibility(of entries: [TreeKey]) -> Int {
    guard weight > 0 || mayPrune else { return 0 }
    var count = 0
    for (index, entry) in entries.enumerated() {
      guard let (line, location) = layout.line(of: entry.version), !line.isKilled,
        !layout.blocks[location.block].isAllVisible,
        layout.endsChain(line, context.visibility.manager)
      else { continue }
      count += 1
      let isInList =
        index + 1 < entries.count && entries[index + 1].version < mergedVersionCount
        && entries[index + 1].hasKey(of: entry)
      if line.state == .dead || line.isEnded, !isInList,
        context.deadVersions.contains(layout.header(of: entry.version))
      {
        layout.blocks[location.block].lines[location.offset - 1].isKilled = true
      }
      visit(location.block, for: entry.version)
    }
    return count
  }

  @inline(__always)
  private mutating func visit(_ number: Int, for version: Int) {
    guard number < layout.blocks.count else { return }
    if number != block, weight > 0 { layout.file.read(number, weight: weight) }
    block = number
    // A reopened index lacks dead entries, so they must not decide what is pruned.
    if prunes, layout.isWorthPruning(number),
      !layout.header(of: version).isDead(context.visibility.manager)
    {
      layout.pruneIfPossible(number, &context.deadVersions)
    }
  }
}

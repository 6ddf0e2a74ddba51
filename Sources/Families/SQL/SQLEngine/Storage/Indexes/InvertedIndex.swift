import EngineAPI

/// A generalized inverted index (GIN). It splits each value into keys, such as an array's elements
/// or a document's lexemes, and maps each key to a posting list: the row versions that contain it.
///
///     rows                     entry tree     posting lists
///     0 {red, sale}            blue     ───►  1 2
///     1 {blue}                 red      ───►  0 2
///     2 {blue, red}            sale     ───►  0
///
/// Invariants:
/// 1. A posting list is in ascending order and has no duplicates.
/// 2. A row version is in the posting list of each of its keys.
/// 3. A key stays in the entry tree until the index is rebuilt, even if its list becomes empty.
///
/// Tests check 1 and 2 with ``covers(_:version:in:)``.
///
/// **Source:** PostgreSQL 15, manual, "GIN Indexes". **Differs:** there is no pending list, as with
/// `fastupdate = off`, and a posting list is an array however long it grows.
final class InvertedIndex: LossyIndex {
  /// The row versions that contain one key.
  struct PostingList {
    var versions: [Int] = []
    /// The greatest length that the list has had. VACUUM does not give its pages back.
    var countMax = 0
    let keyPosition: Int
    let keySizeBytes: Int
  }

  /// The most recent search, for `\view sql.gin`.
  struct Search {
    /// The posting lists that it read.
    var lists: [Int] = []
    var candidateCount = 0
  }

  /// The operator class of each indexed column.
  let classes: [InvertedClass]
  private(set) var lastSearch: Search?
  /// The size of PostgreSQL's index tuples for the last row.
  private(set) var lastInsertSizeBytes = 0
  /// Maps an encoded key to its position in ``lists``.
  private let entryTree: BTreeIndex
  private var lists: [PostingList] = []
  /// Removed row versions that are still in the lists. Taking them out one by one would shift a
  /// long list once for each.
  private var removed: Set<Int> = []
  /// The size of ``removed`` at which a pass over all lists is worthwhile.
  private var removedCountMax = 64
  /// The versions that HOT updates have made of a listed version. They share its entries until the
  /// next pass over all lists. `chainRoots` is the inverse.
  private var chains: [Int: [Int]] = [:]
  private var chainRoots: [Int: Int] = [:]

  init(classes: [InvertedClass]) {
    self.classes = classes
    entryTree = BTreeIndex(order: KeyOrder(terms: []))
  }

  private init(copying other: InvertedIndex) {
    classes = other.classes
    lastSearch = other.lastSearch
    lastInsertSizeBytes = other.lastInsertSizeBytes
    lists = other.lists
    removed = other.removed
    removedCountMax = other.removedCountMax
    (chains, chainRoots) = (other.chains, other.chainRoots)
    entryTree = BTreeIndex(copying: other.entryTree, heaps: [:])
  }

  func copy() -> any LossyIndex { InvertedIndex(copying: self) }

  /// All posting lists, in the order in which their keys first occurred.
  var postingLists: [PostingList] {
    if !removed.isEmpty || !chains.isEmpty { removeEntries { _ in false } }
    return lists
  }

  /// The position in ``postingLists`` of a key's list; nil if no row has had the key.
  func list(of key: InvertedKey, atKey position: Int) -> Int? {
    entryTree.versions(of: TreeKey(key.encoded(atKey: position), version: 0)).first
  }

  func insert(_ values: [SQLValue], version: Int, in heap: Heap) {
    lastInsertSizeBytes = 0
    for (position, value) in values.enumerated() {
      for key in classes[position].storedKeys(of: value) {
        let bytes = key.encoded(atKey: position)
        let entry = TreeKey(bytes, version: lists.count)
        let number = entryTree.versions(of: entry).first ?? lists.count
        if number == lists.count {
          entryTree.insert(entry)
          let sizeBytes = classes[position].keySizeBytes ?? bytes.count - InvertedKey.overheadBytes
          lists.append(PostingList(keyPosition: position, keySizeBytes: sizeBytes))
        }
        lists[number].insert(version)
        lastInsertSizeBytes += (8 + lists[number].keySizeBytes).aligned(to: 8)
      }
    }
  }

  /// Indexes a version that has the same keys as the one that it replaces.
  func insert(_ version: Int, sharingEntriesOf old: Int) {
    let root = chainRoots[old] ?? old
    chainRoots[version] = root
    chains[root, default: []].append(version)
  }

  /// Adds the members of their HOT chains to ascending versions.
  private func addChains(to versions: inout [Int]) {
    guard !chains.isEmpty else { return }
    let count = versions.count
    for index in 0..<count { if let chain = chains[versions[index]] { versions += chain } }
    if versions.count > count { versions.sort() }
  }

  func remove(version: Int) {
    removed.insert(version)
    if removed.count > removedCountMax { removeEntries { _ in false } }
  }

  func removeEntries(where isDead: (_ version: Int) -> Bool) {
    let removed = removed
    self.removed = []
    for number in lists.indices {
      addChains(to: &lists[number].versions)
      lists[number].versions.removeAll { isDead($0) || removed.contains($0) }
    }
    (chains, chainRoots) = ([:], [:])
    removedCountMax = 64 + lists.reduce(lists.count) { $0 + $1.versions.count } / 64
  }

  func covers(_ values: [SQLValue], version: Int, in heap: Heap) -> Bool {
    !removed.contains(version)
      && values.indices.allSatisfy { position in
        classes[position].storedKeys(of: values[position]).allSatisfy { key in
          list(of: key, atKey: position).map {
            lists[$0].versions.containsSorted(chainRoots[version] ?? version)
          } == true
        }
      }
  }

  func supports(_ symbol: String, _ operand: SQLType?, atKey position: Int) -> Bool {
    operand.map { classes[position].supports(symbol, $0) } ?? false
  }

  // MARK: - Searching

  func candidates(for conditions: [LossyCondition], in heap: Heap, _ session: any StorageContext)
    throws(EngineError) -> [Int]
  {
    lastSearch = Search()
    var parts: [[Int]] = []
    for condition in conditions {
      let query = try classes[condition.keyPosition].query(condition, session)
      if let found = try versions(query, condition.keyPosition, session) { parts.append(found) }
    }
    var found =
      Self.intersection(parts)
      ?? (0..<heap.versionCount).filter { !heap.version($0).isRemoved }
    if !parts.isEmpty { addChains(to: &found) }
    if !removed.isEmpty { found.removeAll(where: removed.contains) }
    lastSearch?.candidateCount = found.count
    return found
  }

  /// - Returns: nil if every row may match.
  private func versions(_ query: InvertedQuery, _ position: Int, _ session: any StorageContext)
    throws(EngineError) -> [Int]?
  {
    try session.evaluation.budget.check()
    switch query {
    case .key(let key): return list(of: key, atKey: position).map(read) ?? []
    case .prefix(let text):
      var numbers: [Int] = []
      entryTree.collectAll(
        beginningWith: InvertedKey.encoded(prefix: text, atKey: position), into: &numbers)
      return Self.merged(numbers.map(read), countMin: 1)
    case .all(let queries):
      var parts: [[Int]] = []
      for query in queries {
        if let found = try versions(query, position, session) { parts.append(found) }
      }
      return Self.intersection(parts)
    case .atLeast(let count, let queries):
      guard !query.matchesEveryRow else { return nil }
      var parts: [[Int]] = []
      for query in queries { parts.append(try versions(query, position, session) ?? []) }
      return Self.merged(parts, countMin: count)
    }
  }

  private func read(_ number: Int) -> [Int] {
    lastSearch?.lists.append(number)
    return lists[number].versions
  }

  /// Looks up the versions of the shortest list in the others, so a frequent key costs little.
  /// - Returns: nil if there are no lists.
  private static func intersection(_ lists: [[Int]]) -> [Int]? {
    let sorted = lists.sorted { $0.count < $1.count }
    guard var result = sorted.first else { return nil }
    for list in sorted.dropFirst() { result.removeAll { !list.containsSorted($0) } }
    return result
  }

  /// The versions that occur in at least `countMin` of the lists.
  private static func merged(_ lists: [[Int]], countMin: Int) -> [Int] {
    if lists.count == 1, countMin == 1 { return lists[0] }
    var result: [Int] = []
    var (last, count) = (-1, 0)
    for version in lists.joined().sorted() {
      (last, count) = (version, version == last ? count + 1 : 1)
      if count == countMin { result.append(version) }
    }
    return result
  }
}

extension InvertedIndex.PostingList {
  /// Adds a row version, which may contain the key more than once. It is nearly always the newest.
  fileprivate mutating func insert(_ version: Int) {
    let position = (versions.lastIndex { $0 <= version } ?? -1) + 1
    guard position == 0 || versions[position - 1] != version else { return }
    versions.insert(version, at: position)
    countMax = max(countMax, versions.count)
  }
}

extension [Int] {
  fileprivate func containsSorted(_ value: Int) -> Bool {
    let position = BTreeIndex.partitionPoint(count: count, guess: nil) { self[$0] >= value }
    return position < count && self[position] == value
  }
}

/// A sorted set value. It is a sorted ``Listpack`` of alternating members and scores while it is
/// small, and a ``TreeSortedSet`` otherwise.
///
/// A listpack stores a score as the eight bytes of the double. Conversion goes only from listpack
/// to tree.
///
/// **Source:** Redis, t_zset.c. **Differs:** Redis writes packed scores as text.
struct SortedSet {
  /// The keyspace entry that holds the set.
  let entry: Entry
  let heap: Heap
  let settings: UnsafeMutablePointer<Settings>
  let seed: UInt64

  /// The ZADD options NX, XX, GT, LT and INCR.
  struct AddOptions: OptionSet {
    let rawValue: Int
    static let onlyNew = AddOptions(rawValue: 1 << 0)
    static let onlyPresent = AddOptions(rawValue: 1 << 1)
    static let onlyGreater = AddOptions(rawValue: 1 << 2)
    static let onlyLess = AddOptions(rawValue: 1 << 3)
    static let increments = AddOptions(rawValue: 1 << 4)
  }

  enum AddResult: Equatable {
    case added(Double)
    case updated(Double)
    /// The member already had this score.
    case same(Double)
    /// An option such as NX or GT prevented the change.
    case refused
    case notANumber
  }

  var isPacked: Bool { entry.kind == .packedSortedSet }

  var pack: Listpack { Listpack(payload: entry.payload) }

  @inline(__always)
  var tree: UnsafeMutablePointer<TreeSortedSet> { TreeSortedSet.at(payload: entry.payload) }

  var count: Int { isPacked ? pack.count / 2 : tree.pointee.count }

  // MARK: - Reading

  func score(of member: Word) -> Double? {
    if isPacked {
      let pack = pack
      return pack.find(member, step: 2).map { pack.score(at: pack.next($0)) }
    }
    return tree.pointee.members.find(member)?.score
  }

  /// A member's rank in ascending order, and its score.
  func rank(of member: Word) -> (rank: Int, score: Double)? {
    guard isPacked else {
      guard let found = tree.pointee.members.find(member) else { return nil }
      return (tree.pointee.scores.rank(found.score, found), found.score)
    }
    let pack = pack
    var offset = 0
    var rank = 0
    while offset < pack.endOffset {
      let scoreOffset = pack.next(offset)
      if pack.element(at: offset).equals(member) { return (rank, pack.score(at: scoreOffset)) }
      offset = pack.next(scoreOffset)
      rank += 1
    }
    return nil
  }

  /// Calls `body` for the members in a rank range, in ascending or descending order. `body` must
  /// not modify the set.
  func forEach(_ ranks: Range<Int>, reversed: Bool = false, _ body: (Word, Double) -> Void) {
    guard !ranks.isEmpty else { return }
    if isPacked { return pack.forEachScored(ranks, reversed: reversed, body) }
    var position = tree.pointee.scores.position(
      atRank: reversed ? ranks.upperBound - 1 : ranks.lowerBound)
    for _ in ranks {
      body(position.entry.key, position.score)
      guard reversed ? position.retreat() : position.advance() else { return }
    }
  }

  func forEach(_ body: (Word, Double) -> Void) { forEach(0..<count, body) }

  // MARK: - Mutation

  /// Adds a member or updates its score, subject to the ZADD options.
  func add(_ member: Word, _ score: Double, _ rules: AddOptions) -> AddResult {
    if score.isNaN { return .notANumber }
    if isPacked {
      let pack = pack
      if let offset = pack.find(member, step: 2) {
        let change = Self.change(pack.score(at: pack.next(offset)), score, rules)
        if case .updated(let score) = change { movePacked(member, at: offset, to: score) }
        return change
      }
      if rules.contains(.onlyPresent) { return .refused }
      if pack.count / 2 + 1 <= settings.pointee.sortedSetListpackEntriesMax,
        member.count <= settings.pointee.sortedSetListpackValueMax
      {
        insertPacked(member, score)
        return .added(score)
      }
      convertToTree()
    }
    return addToTree(member, score, rules)
  }

  private func addToTree(_ member: Word, _ score: Double, _ rules: AddOptions) -> AddResult {
    let tree = tree
    let hash = tree.pointee.members.hash(member)
    tree.pointee.members.prefetchSlot(hash: hash)
    tree.pointee.scores.prefetchLeaf(for: score)
    if let present = tree.pointee.members.find(member, hash: hash) {
      let change = Self.change(present.score, score, rules)
      if case .updated(let score) = change { tree.pointee.setScore(present, to: score) }
      return change
    }
    if rules.contains(.onlyPresent) { return .refused }
    tree.pointee.insert(member, score, hash: hash)
    return .added(score)
  }

  /// The result of adding a member that already exists.
  @inline(__always)
  private static func change(_ present: Double, _ score: Double, _ rules: AddOptions) -> AddResult {
    if rules.isEmpty { return present == score ? .same(score) : .updated(score) }
    if rules.contains(.onlyNew) { return .refused }
    let newScore = rules.contains(.increments) ? present + score : score
    if newScore.isNaN { return .notANumber }
    if rules.contains(.onlyLess), newScore >= present { return .refused }
    if rules.contains(.onlyGreater), newScore <= present { return .refused }
    return newScore == present ? .same(newScore) : .updated(newScore)
  }

  /// - Returns: whether the member was present. The set may be empty afterward.
  func remove(_ member: Word) -> Bool {
    guard isPacked else {
      guard let present = tree.pointee.members.find(member) else { return false }
      tree.pointee.remove(present)
      return true
    }
    var pack = pack
    guard let offset = pack.find(member, step: 2) else { return false }
    pack.removePair(at: offset)
    return true
  }

  /// Removes the members at these ranks.
  func remove(_ ranks: Range<Int>) {
    guard !ranks.isEmpty else { return }
    if isPacked {
      var pack = pack
      let offset = pack.offset(ofIndex: ranks.lowerBound * 2)
      for _ in ranks { pack.removePair(at: offset) }
      return
    }
    for _ in ranks {
      tree.pointee.remove(tree.pointee.scores.position(atRank: ranks.lowerBound).entry)
    }
  }

  // MARK: - Listpack encoding

  private func insertPacked(_ member: Word, _ score: Double) {
    var pack = pack
    pack.insertScored(member, score, heap: heap)
    entry.payload = pack.payload
  }

  private func movePacked(_ member: Word, at offset: Int, to score: Double) {
    var pack = pack
    pack.removePair(at: offset)
    pack.insertScored(member, score, heap: heap)
    entry.payload = pack.payload
  }

  private func convertToTree() {
    let pack = pack
    let set = TreeSortedSet.make(heap: heap, seed: seed, capacity: pack.count / 2 + 1)
    pack.forEachScored(0..<pack.count / 2, reversed: false) { member, score in
      set.pointee.insert(member, score, hash: set.pointee.members.hash(member))
    }
    pack.free(heap)
    entry.kind = .treeSortedSet
    entry.payload = UInt64(UInt(bitPattern: set))
  }
}

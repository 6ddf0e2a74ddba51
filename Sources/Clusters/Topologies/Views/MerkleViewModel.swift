import EngineAPI
import Simulation

/// The Merkle trees of two replicas, as a repair compares them: `\view merkle`.
///
/// It shows the pair of replicas that differ most now. If all agree, it shows the pair that
/// differed most in the table's last repair.
struct MerkleViewModel: ViewModel {
  /// The same node of both trees.
  struct Branch: Equatable, Sendable {
    var firstLeaf: Int
    var leafCount: Int
    var hashes: [String]
    var differingLeafCount: Int
    var children: [Branch] = []
  }

  /// The tokens `first ... last`.
  struct TokenRange: Equatable, Sendable {
    var first: Int64
    var last: Int64
  }

  /// Below this depth, a branch shows only its first differing leaf.
  private static let depthShown = 3
  private static let rangeCountMax = 3

  var subject: String
  var nodes: [String] = []
  /// Nil if no two running nodes replicate the same range.
  var root: Branch?
  var hashComparisonCount = 0
  /// The first of the `rangeCount` ranges that are streamed.
  var ranges: [TokenRange] = []
  var rangeCount = 0
  /// The number of other comparisons that found a difference.
  var otherDifferenceCount = 0
  /// The partitions that the last repair streamed; nil if the view shows the current trees.
  var streamedCount: Int?

  init(_ subject: RingSubject) throws(EngineError) {
    guard subject.partition == nil else { throw .cluster("usage: \\view merkle [TABLE]") }
    self.subject = subject.title
    guard let table = subject.table else { return }
    let current = try Self.comparisons(of: table, in: subject.cluster)
    var differing = current.filter { !$0.leaves.isEmpty }
    if differing.isEmpty { differing = subject.cluster.repairedDifferences[table.id] ?? [] }
    guard let shown = differing.max(by: { $0.leaves.count < $1.leaves.count }) ?? current.first
    else { return }
    nodes = subject.cluster.nameList(shown.nodes)
    root = Self.branch(0..<1 << MerkleTree.depth, depth: 0, of: shown)
    (hashComparisonCount, rangeCount) = (shown.hashComparisonCount, shown.ranges.count)
    ranges = shown.ranges.prefix(Self.rangeCountMax).map {
      TokenRange(first: $0.lowerBound, last: $0.upperBound)
    }
    otherDifferenceCount = max(0, differing.count - 1)
    if !shown.streams.isEmpty { streamedCount = shown.streams.reduce(0) { $0 + $1.partitionCount } }
  }

  /// The comparisons that repairs of all ranges would now make, without the stopped nodes.
  private static func comparisons(of table: RingTable, in cluster: RingCluster) throws(EngineError)
    -> [MerkleComparison]
  {
    var all: [MerkleComparison] = []
    for member in cluster.present {
      for group in cluster.repairGroups(of: table, on: member.id)
      where group.replicas.first == member.id {
        var trees: [Int: MerkleTree] = [:]
        for node in group.replicas {
          let replica = cluster.members[node].replica
          trees[node] = try replica?.validationTree(of: table.id, in: group.ranges)
        }
        all += MerkleComparison.all(in: group, trees)
      }
    }
    return all
  }

  private static func branch(_ range: Range<Int>, depth: Int, of comparison: MerkleComparison)
    -> Branch
  {
    let differing = comparison.leaves.filter { range.contains($0) }
    let hashes = comparison.trees.map { tree -> String in
      let hash = tree.hash(of: range)
      return hash == 0 ? "empty" : String(Hexadecimal.text(of: hash).prefix(6))
    }
    var result = Branch(
      firstLeaf: range.lowerBound, leafCount: range.count, hashes: hashes,
      differingLeafCount: differing.count)
    guard let leaf = differing.first, range.count > 1 else { return result }
    let middle = range.lowerBound + range.count / 2
    let parts: [Range<Int>] =
      depth < depthShown
      ? [range.lowerBound..<middle, middle..<range.upperBound] : [leaf..<leaf + 1]
    result.children = parts.map { branch($0, depth: depth + 1, of: comparison) }
    return result
  }

  func figure() -> Figure {
    guard let root else {
      let text =
        "A repair compares two replicas of a table. Create a table with a replication factor of "
        + "at least 2, and start its nodes."
      let body = Figure.notes([.init("", FigureText(text, .dim))])
      return .panel(Figure.Panel(title: "merkle", subject: subject, body: body, claim: nil))
    }
    let facts = [nodes.inProse, streamedCount == nil ? "now" : "at the last repair"]
    return .panel(
      Figure.Panel(
        title: "merkle", subject: subject, facts: facts,
        body: .stack([.tree(Self.tree(root)), .notes(notes)]), claim: claim, participants: nodes))
  }

  private static func tree(_ branch: Branch) -> FigureTree {
    let differs = branch.differingLeafCount > 0
    let hashes = branch.hashes.joined(separator: differs ? " ≠ " : " = ")
    guard branch.leafCount > 1 else {
      let levels = MerkleTree.depth - depthShown
      return FigureTree("leaf \(branch.firstLeaf), \(levels) levels down  \(hashes)", role: .bad)
    }
    var label = "leaves \(branch.firstLeaf)-\(branch.firstLeaf + branch.leafCount - 1)  \(hashes)"
    if branch.differingLeafCount > 1 { label += "  \(branch.differingLeafCount) differ" }
    return FigureTree(label, role: differs ? .warning : .dim, children: branch.children.map(tree))
  }

  private var notes: [FigureNote] {
    var lines = ranges.map { "tokens \($0.first) … \($0.last)" }
    if rangeCount > ranges.count {
      lines.append("… \(counted(rangeCount - ranges.count, "more range"))")
    }
    let label = streamedCount == nil ? "to stream" : "streamed"
    var notes = lines.enumerated().map { FigureNote($0 == 0 ? label : "", FigureText($1)) }
    if otherDifferenceCount > 0 {
      let text = "\(counted(otherDifferenceCount, "other pair")) of trees with differences"
      notes.append(.init("not shown", FigureText(text)))
    }
    let text =
      "Loupe divides all tokens into \(1 << MerkleTree.depth) leaves. Cassandra sizes the tree "
      + "of each range by its number of partitions."
    return notes + [.init("leaves", FigureText(text, .dim))]
  }

  var claim: Claim? {
    guard let root else { return nil }
    let rule = Claim.Basis.rule(source: "DeCandia et al., Dynamo, 2007, section 4.7")
    guard root.differingLeafCount > 0 else {
      return Claim("the root hashes are equal, so a repair streams nothing between them", rule)
    }
    let leaves = counted(root.differingLeafCount, "differing leaf", "differing leaves")
    let found = "\(leaves) in \(hashComparisonCount) hash comparisons"
    guard let streamedCount else {
      return Claim("a repair skips equal branches, and would find \(found)", rule)
    }
    return Claim(
      "the last repair found \(found), and streamed \(counted(streamedCount, "partition"))",
      .observation)
  }
}

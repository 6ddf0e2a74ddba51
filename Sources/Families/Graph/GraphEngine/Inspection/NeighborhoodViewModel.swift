import EngineAPI

/// A node, its neighbors, and theirs. Only the relationships that are drawn are read, unless a
/// type filter or a path is requested.
///
///     (Ann:Person) ◉
///     ├─KNOWS─▶ (Bob:Person)
///     │  └─LIKES─▶ (Jazz:Genre)
///     └◀─KNOWS─ (Cat:Person)
struct NeighborhoodViewModel: ViewModel {
  /// The maximum number of branches drawn per node; the remainder is only counted.
  static let branchCountMax = 6
  static let lineCountMax = 14
  /// **Source:** the default of Neo4j's `db.relationship_grouping_threshold`.
  static let denseDegree = 50

  /// Options that select the neighbors and the path to draw.
  struct Options: Equatable {
    var depth = 2
    /// Only relationships of this type are followed.
    var type: String?
    /// A shortest path to this node is shown.
    var target: UInt32?
  }

  struct Branch: Equatable {
    var type: String
    var isOutgoing: Bool
    var node: String
    var number: UInt32
    var degree: Int
    /// The relationship's first property: `since 2019`.
    var property: String?
    /// Whether the node is also drawn elsewhere.
    var isKnown: Bool
    var branches: [Branch] = []
    var omittedCount = 0

    /// This branch and those below it.
    var all: [Branch] { [self] + branches.flatMap(\.all) }
  }

  var centre: String
  var number: UInt32
  var degree: Int
  var branches: [Branch] = []
  var omittedCount = 0
  /// Whether no transaction has uncommitted changes, so that other sessions see the same graph.
  var isCommitted: Bool
  var options: Options
  /// The first entries of the center's adjacency lists.
  var relationships: [UInt32]
  var path: PathSummary?

  init(around node: NodeID, _ options: Options, in store: GraphStore, isCommitted: Bool) {
    (self.options, self.isCommitted) = (options, isCommitted)
    centre = store.summary(of: node.number)
    number = node.number
    degree = store.degree(of: node.number)
    relationships = store.firstLinks(of: node.number, countMax: 4).map(\.link.relationship)
    var walk = Walk(store: store, type: options.type, known: [node.number])
    (branches, omittedCount) = walk.branches(of: node.number, depth: options.depth, via: nil)
    path = options.target.map { PathSummary(from: node.number, to: $0, type: options.type, store) }
  }

  private struct Walk {
    let store: GraphStore
    let type: String?
    var known: Set<UInt32>
    var remainingLineCount = NeighborhoodViewModel.lineCountMax

    /// - Parameter relationship: the one that led here, which is not followed back.
    mutating func branches(of node: UInt32, depth: Int, via relationship: UInt32?) -> (
      [Branch], omittedCount: Int
    ) {
      let typeNumber = type.map { store.types.number(of: $0) ?? .max }
      let shown = store.firstLinks(of: node, countMax: min(branchCountMax, remainingLineCount)) {
        $0.relationship != relationship && (typeNumber == nil || $0.type == typeNumber)
      }
      remainingLineCount -= shown.count
      var branches: [Branch] = []
      for (link, isOutgoing) in shown {
        branches.append(
          Branch(
            type: store.types[link.type], isOutgoing: isOutgoing,
            node: store.summary(of: link.neighbor), number: link.neighbor,
            degree: store.degree(of: link.neighbor),
            property: store.firstProperty(ofRelationship: link.relationship),
            isKnown: !known.insert(link.neighbor).inserted))
      }
      for index in shown.indices where depth > 1 && !branches[index].isKnown {
        (branches[index].branches, branches[index].omittedCount) = self.branches(
          of: branches[index].number, depth: depth - 1, via: shown[index].link.relationship)
      }
      let count = typeNumber.map { store.degree(of: node, type: $0) } ?? store.degree(of: node)
      return (branches, count - shown.count - (relationship == nil ? 0 : 1))
    }
  }

  var claim: Claim? {
    var counts = [(number, degree)]
    var words =
      "one hop from \(centre) reads \(counted(degree, "relationship")), with no index lookup"
    if let dense = branches.flatMap(\.all).max(by: { $0.degree < $1.degree }),
      dense.degree >= Self.denseDegree, dense.degree > 2 * degree
    {
      counts.append((dense.number, dense.degree))
      words =
        "one hop from \(centre) reads \(counted(degree, "relationship")), but a hop from "
        + "\(dense.node) reads \(dense.degree): avoid traversing through dense nodes"
    }
    guard isCommitted else { return Claim(words, .observation) }
    return Claim(
      words,
      shownBy: counts.map { node, degree in
        .run("MATCH (n)-[r]-() WHERE id(n) = \(node) RETURN count(r) AS count;", due: "\(degree)")
      })
  }
}

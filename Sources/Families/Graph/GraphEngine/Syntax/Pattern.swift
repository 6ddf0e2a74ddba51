/// A path pattern: `p = (a:Person {name: 'Ann'})-[:KNOWS*1..3]->(b)`.
struct PathPattern: Equatable, Sendable {
  enum Selector: Equatable, Sendable {
    case all
    /// `shortestPath(…)`
    case anyShortest
    /// `allShortestPaths(…)`
    case allShortest
    /// `SHORTEST 3`, `ANY SHORTEST`, `ANY`: this many paths per pair of endpoints.
    case shortest(Int)
    /// `SHORTEST 3 GROUPS`, `ALL SHORTEST`: all paths of this many distinct lengths.
    case shortestGroups(Int)

    /// Whether the selector uses function syntax, which allows only one relationship pattern.
    var isCall: Bool { self == .anyShortest || self == .allShortest }
  }

  struct Hop: Equatable, Sendable {
    var link: RelationshipPattern
    var node: NodePattern
  }

  var variable: String?
  var selector = Selector.all
  var start: NodePattern
  var hops: [Hop] = []
  /// The WHERE predicate inside the pattern's own parentheses.
  var condition: Expression?
  var span: CypherSpan
}

extension PathPattern {
  /// Whether a selector such as `SHORTEST …` or `ANY …` keeps only some of the paths.
  var isSelective: Bool { selector != .all && !selector.isCall }
}

struct NodePattern: Equatable, Sendable {
  var variable: String?
  var labels: LabelExpression?
  /// A map literal or a parameter.
  var properties: Expression?
  var condition: Expression?
  var span: CypherSpan
}

struct RelationshipPattern: Equatable, Sendable {
  enum Direction: Sendable {
    case right, left, either

    var reversed: Direction {
      switch self {
      case .right: .left
      case .left: .right
      case .either: .either
      }
    }
  }

  /// The length bounds, as in `*2..5`. A bare `*` means one or more.
  struct Length: Equatable, Sendable {
    var min: Int
    /// Nil if there is no upper bound.
    var max: Int?
  }

  var variable: String?
  var types: LabelExpression?
  var properties: Expression?
  var condition: Expression?
  var direction: Direction
  /// Nil for exactly one relationship.
  var length: Length?
  /// The quantified path pattern used instead of a relationship; `length` is its quantifier.
  var group: RepeatedPath?
  var span: CypherSpan
  /// Tells apart the MATCH clauses that were merged into one. Relationships are unique only within
  /// a clause.
  var clauseNumber = 0
}

/// A quantified path pattern such as `((a)-[r]->(b) WHERE a.x < b.x){1,3}`. Outside the pattern,
/// its variables are lists.
indirect enum RepeatedPath: Equatable, Sendable {
  case path(PathPattern, where: Expression?)

  var pattern: PathPattern {
    switch self {
    case .path(let pattern, _): pattern
    }
  }

  var condition: Expression? {
    switch self {
    case .path(_, let condition): condition
    }
  }
}

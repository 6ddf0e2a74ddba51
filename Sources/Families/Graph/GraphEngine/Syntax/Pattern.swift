/// `p = (a:Person {name: 'Ann'})-[:KNOWS*1..3]->(b)`
struct PathPattern: Equatable, Sendable {
  enum Selector: Equatable, Sendable {
    case all
    /// `shortestPath(…)`
    case anyShortest
    /// `allShortestPaths(…)`
    case allShortest
    /// `SHORTEST 3`, `ANY SHORTEST`, `ANY`: so many paths between two nodes.
    case shortest(Int)
    /// `SHORTEST 3 GROUPS`, `ALL SHORTEST`: all paths of so many lengths.
    case shortestGroups(Int)

    /// Whether the pattern stands in a call, which takes one relationship only.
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
  /// Behind a WHERE in its own parentheses.
  var condition: Expression?
  var place: Place
}

extension PathPattern {
  /// `SHORTEST …`, `ANY …`: some of the paths are chosen.
  var isSelective: Bool { selector != .all && !selector.isCall }
}

struct NodePattern: Equatable, Sendable {
  var variable: String?
  var labels: LabelExpression?
  /// A map or a parameter.
  var properties: Expression?
  var condition: Expression?
  var place: Place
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

  /// `*2..5`; without bounds from 1 on.
  struct Length: Equatable, Sendable {
    var min: Int
    /// Nil for any length.
    var max: Int?
  }

  var variable: String?
  var types: LabelExpression?
  var properties: Expression?
  var condition: Expression?
  var direction: Direction
  /// Nil for exactly one relationship.
  var length: Length?
  /// What is repeated in place of a relationship; `length` says how often.
  var group: RepeatedPath?
  var place: Place
}

/// `((a)-[r]->(b) WHERE a.x < b.x)`, with `{1,3}` behind it. Its variables are lists outside.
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

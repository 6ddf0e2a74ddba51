import EngineAPI

/// A query as a tree, from which planner and matcher are made.
indirect enum Filter {
  case and([Filter])
  case or([Filter])
  case nor([Filter])
  case not(Filter)
  /// Some value at a path meets a condition.
  case path(String, Condition)
  /// `$expr`, with what it says of single fields.
  case expression(Expression, [ExpressionBound])
  case schema(JSONSchema)
  case text(TextQuery)
  case script(String)
  case constant(Bool)

  /// All that must hold, one by one.
  var conjuncts: [Filter] {
    if case .and(let parts) = self { return parts.flatMap(\.conjuncts) }
    return [self]
  }

  /// The bounds that its `$expr` conditions imply.
  var expressionBounds: [ExpressionBound] {
    switch self {
    case .and(let parts): parts.flatMap(\.expressionBounds)
    case .expression(_, let bounds): bounds
    default: []
    }
  }

  /// Refuses the operators that only `find` and writes may use, for `$match` and validators.
  func checkIsPlain(allowsText: Bool) throws(EngineError) {
    for leaf in leaves {
      switch leaf {
      case .script: throw .server(.badValue, "$where is not allowed in this context")
      case .text where !allowsText: throw .server(.badValue, "$text is not allowed in this context")
      case .path(_, .within(.near)):
        throw .server(
          5_626_500, "$geoNear, $near, and $nearSphere are not allowed in this context",
          hint: "Use $geoWithin, or the $geoNear stage.")
      default: break
      }
    }
  }

  /// Refuses the operators that cannot apply to array elements, for `$pull`, `arrayFilters` and the
  /// query of a positional projection.
  func checkAppliesToElements() throws(EngineError) {
    try checkIsPlain(allowsText: false)
    for leaf in leaves {
      switch leaf {
      case .expression:
        throw .server(.queryFeatureNotAllowed, "$expr is not allowed in this context")
      case .schema:
        throw .server(.queryFeatureNotAllowed, "$jsonSchema is not allowed in this context")
      default: break
      }
    }
  }

  /// The conditions below all logical operators.
  var leaves: [Filter] {
    switch self {
    case .and(let parts), .or(let parts), .nor(let parts): parts.flatMap(\.leaves)
    case .not(let inner): inner.leaves
    default: [self]
    }
  }
}

/// What is asked of one value.
indirect enum Condition {
  /// How a value stands to another one of its type.
  enum Comparison: String { case equal, less, lessOrEqual, greater, greaterOrEqual }

  case compare(Comparison, BSONValue)
  case oneOf([BSONValue], patterns: [Pattern])
  case pattern(Pattern)
  case exists
  case types(Set<BSONType>)
  case remainder(divisor: Int64, Int64)
  case bits(BitTest)
  /// These look at an array as a whole.
  case size(Int)
  case elementMatches(Filter)
  case elementMeets([Condition])
  case not([Condition])
  case within(GeoShape)
  case intersects(GeoShape)

  /// Whether an array is looked at as a whole.
  var isAboutArray: Bool {
    switch self {
    case .size, .elementMatches, .elementMeets, .within, .intersects: true
    default: false
    }
  }
}

/// `$bitsAllSet` and its kin.
struct BitTest {
  enum Kind { case allSet, allClear, anySet, anyClear }

  var kind: Kind
  /// Positions from the lowest bit, ascending.
  var positions: [Int]

  func passes(_ isSet: (Int) -> Bool) -> Bool {
    switch kind {
    case .allSet: positions.allSatisfy(isSet)
    case .allClear: !positions.contains(where: isSet)
    case .anySet: positions.contains(where: isSet)
    case .anyClear: !positions.allSatisfy(isSet)
    }
  }
}

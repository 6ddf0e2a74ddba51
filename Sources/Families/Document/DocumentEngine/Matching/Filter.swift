import EngineAPI

/// A parsed query filter: the input to both the planner and the matcher.
indirect enum Filter {
  case and([Filter])
  case or([Filter])
  case nor([Filter])
  case not(Filter)
  /// Matches if any value at the path satisfies the condition.
  case path(String, Condition)
  /// An `$expr`, with the bounds that it implies for individual fields.
  case expression(Expression, [ExpressionBound])
  case schema(JSONSchema)
  case text(TextQuery)
  case script(String)
  case constant(Bool)

  /// The filter's top-level conjuncts, with nested `$and`s flattened.
  var conjuncts: [Filter] {
    if case .and(let parts) = self { return parts.flatMap(\.conjuncts) }
    return [self]
  }

  /// The bounds implied by the filter's `$expr` conditions.
  var expressionBounds: [ExpressionBound] {
    switch self {
    case .and(let parts): parts.flatMap(\.expressionBounds)
    case .expression(_, let bounds): bounds
    default: []
    }
  }

  /// Rejects the operators that only `find` and writes may use. Called for `$match` and validators.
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

  /// Rejects the operators that cannot apply to array elements. Called for `$pull`, `arrayFilters`
  /// and the query of a positional projection.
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

  /// The leaf conditions below all logical operators.
  var leaves: [Filter] {
    switch self {
    case .and(let parts), .or(let parts), .nor(let parts): parts.flatMap(\.leaves)
    case .not(let inner): inner.leaves
    default: [self]
    }
  }
}

/// A predicate on a single value.
indirect enum Condition {
  /// A comparison operator, applied to values of the same type.
  enum Comparison: String { case equal, less, lessOrEqual, greater, greaterOrEqual }

  case compare(Comparison, BSONValue)
  case oneOf([BSONValue], patterns: [Pattern])
  case pattern(Pattern)
  case exists
  case types(Set<BSONType>)
  case remainder(divisor: Int64, Int64)
  case bits(BitTest)
  /// `$size`. Like the `$elemMatch` and geospatial conditions, it tests an array as a whole.
  case size(Int)
  case elementMatches(Filter)
  case elementMeets([Condition])
  case not([Condition])
  case within(GeoShape)
  case intersects(GeoShape)

  /// Whether the condition tests an array as a whole rather than its elements.
  var testsWholeArray: Bool {
    switch self {
    case .size, .elementMatches, .elementMeets, .within, .intersects: true
    default: false
    }
  }
}

/// A bitwise test: `$bitsAllSet`, `$bitsAllClear`, `$bitsAnySet` or `$bitsAnyClear`.
struct BitTest {
  enum Kind { case allSet, allClear, anySet, anyClear }

  var kind: Kind
  /// The bit positions to test, in ascending order, where 0 is the least significant bit.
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

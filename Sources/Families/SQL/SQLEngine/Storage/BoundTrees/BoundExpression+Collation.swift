import Collations
import EngineAPI

extension BoundExpression {
  /// The same value with another collation.
  func collated(_ collation: Collation?) -> BoundExpression {
    guard type.collation?.ofColumn != collation?.ofColumn else { return self }
    let target = type.collated(collation)
    switch self {
    case .constant(let value, _): return .constant(value, target)
    case .parameter(let number, _): return .parameter(number, target)
    default: return .cast(self, to: target, isExplicit: false)
    }
  }

  var withoutCollation: BoundExpression {
    guard outerCollation != nil, case .cast(let operand, _, _) = self else { return self }
    return operand.withoutCollation
  }

  /// The collation of a COLLATE clause that applies to the whole expression.
  var outerCollation: Collation? {
    guard case .cast(let operand, let type, isExplicit: false) = self, operand.type == type,
      type.collation?.derivation == .explicit
    else { return nil }
    return type.collation
  }
}

extension Relation {
  /// Whether values that an index key equates are always in the same partition.
  func isPartitioned(likeKey key: IndexDefinition.Key) -> Bool {
    partitioning?.keys.contains { part in
      part.attribute == key.attribute
        && part.bound.type.hasCollation(of: key.bound.type, forEquality: true)
    } == true
  }
}

extension IndexDefinition {
  /// Whether one of its keys is an expression under that expression's collation.
  func hasKey(_ expression: BoundExpression) -> Bool {
    keys.contains { key in
      key.bound.withoutCollation.matches(expression.withoutCollation)
        && key.bound.type.collation?.ofColumn == expression.type.collation?.ofColumn
    }
  }
}

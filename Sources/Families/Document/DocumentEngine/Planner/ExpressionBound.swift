import EngineAPI

/// A constraint that an `$expr` places on a document's value, such as `{$gt: ["$a", 5]}` or `{$eq:
/// ["$a", "$$key"]}`.
///
/// Expressions compare values of all types, and arrays as a whole. An index interval therefore
/// extends to the ends of the index, and a multikey field cannot be used.
///
/// **Source:** MongoDB 7.0 manual, "$expr (aggregation), Behavior".
struct ExpressionBound {
  enum Relation: Equatable {
    case compares(Condition.Comparison)
    /// The key is an element of the value.
    case isElement
    /// The value is an element of the key.
    case hasElement
  }

  /// The operand that reads the document.
  let key: BSONValue
  /// The field path, if the key is an indexable field.
  let path: String?
  let relation: Relation
  /// A missing value is `undefined`, to which it compares equal.
  let value: BSONValue

  /// The comparison, if index keys can decide it. A missing field has the key of null, which is
  /// less than all these types.
  var indexComparison: Condition.Comparison? {
    guard path != nil, case .compares(let comparison) = relation else { return nil }
    switch value {
    case .int32, .int64, .double, .decimal128, .bool, .date, .objectID, .string: return comparison
    default: return nil
    }
  }

  /// The bounds that hold wherever an expression is true.
  /// - Parameter scope: has the values of the parser's variables.
  static func all(in expression: BSONValue, _ parser: ExpressionParser, _ scope: ExpressionScope)
    throws(EngineError) -> [ExpressionBound]
  {
    guard let (name, operand) = expression.document?.first(where: { _ in true }),
      let operands = operand.array, parser.variables["CURRENT"] == nil
    else { return [] }
    var bounds: [ExpressionBound] = []
    for part in operands where name == "$and" { bounds += try all(in: part, parser, scope) }
    guard operands.count == 2, let relations = relations[name] else { return bounds }
    for (side, relation) in relations.enumerated() {
      let (key, other) = (operands[side], operands[1 - side])
      guard FieldUsage.readsOnlyFields(key), FieldUsage.isIndependent(other) else { continue }
      do throws(EngineError) {
        let value = try parser.parse(other).evaluate(scope)
        bounds.append(
          ExpressionBound(key: key, path: path(key), relation: relation, value: value ?? .undefined)
        )
      } catch {
        // Any other error is raised by the filter, if evaluation reaches this operand.
        if error.category == .interrupted { throw error }
      }
    }
    return bounds
  }

  /// Turns `{$expr: {$or: [a, b]}}` into `{$or: [{$expr: a}, {$expr: b}]}`, so that each branch has
  /// its own bounds.
  static func splittingAlternatives(in filter: BSONDocument) -> BSONDocument {
    guard let expression = filter["$expr"]?.document, expression.count == 1, filter["$or"] == nil,
      let branches = expression["$or"]?.array, branches.count > 1,
      !branches.contains(where: FieldUsage.isIndependent)
    else { return filter }
    let alternatives = BSONValue.array(branches.map { ["$expr": $0] })
    return BSONDocument(
      filter.map {
        $0.name == "$expr" && $0.value == .document(expression)
          ? ("$or", alternatives) : ($0.name, $0.value)
      })
  }

  /// The relation for each operator, with the key as its first operand and as its second.
  private static let relations: [String: [Relation]] = [
    "$eq": [.compares(.equal), .compares(.equal)],
    "$gt": [.compares(.greater), .compares(.less)],
    "$gte": [.compares(.greaterOrEqual), .compares(.lessOrEqual)],
    "$lt": [.compares(.less), .compares(.greater)],
    "$lte": [.compares(.lessOrEqual), .compares(.greaterOrEqual)],
    "$in": [.isElement, .hasElement],
  ]

  private static func path(_ operand: BSONValue) -> String? {
    guard case .string(let text) = operand, text.hasPrefix("$"), !text.hasPrefix("$$") else {
      return nil
    }
    // In an index, `a.0` is the first array element; in an expression, it is a field named 0.
    let steps = text.utf8.dropFirst().split(separator: UInt8(ascii: "."))
    let hasNumber = steps.contains { $0.allSatisfy { UInt8(ascii: "0")...UInt8(ascii: "9") ~= $0 } }
    return hasNumber ? nil : String(text.dropFirst())
  }
}

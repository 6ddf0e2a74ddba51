@testable import DocumentEngine

/// MongoDB's query semantics, written from its manual on decoded values. It shares no code with the
/// engine's parser, matcher, planner or comparisons, and knows integers, strings and null.
enum NaiveFilter {
  static func matches(_ document: BSONDocument, _ filter: BSONDocument) -> Bool {
    filter.allSatisfy { name, value in
      let branches = (value.array ?? []).lazy.map { matches(document, $0.document ?? [:]) }
      switch name {
      case "$and": return !branches.contains(false)
      case "$or": return branches.contains(true)
      case "$nor": return !branches.contains(true)
      default:
        let found = values(.document(document), name.split(separator: ".").map(String.init)[...])
        return holds(value, found, expands: true)
      }
    }
  }

  /// The values at a path; nil represents a missing field.
  private static func values(_ value: BSONValue?, _ path: ArraySlice<String>) -> [BSONValue?] {
    guard let name = path.first else { return [value] }
    switch value {
    case .document(let document)?: return values(document[name], path.dropFirst())
    case .array(let elements)?:
      return elements.filter { $0.document != nil }.flatMap { values($0, path) }
    default: return [nil]
    }
  }

  private static func isOperators(_ value: BSONValue) -> Bool {
    value.document?.names.first?.hasPrefix("$") ?? false
  }

  /// - Parameter expands: whether an array also matches through its elements.
  private static func holds(_ condition: BSONValue, _ found: [BSONValue?], expands: Bool) -> Bool {
    guard isOperators(condition), let operators = condition.document else {
      return holds("$eq", condition, found, expands: expands)
    }
    return operators.allSatisfy { holds($0.name, $0.value, found, expands: expands) }
  }

  private static func holds(
    _ name: String, _ operand: BSONValue, _ found: [BSONValue?], expands: Bool
  ) -> Bool {
    let arrays = found.compactMap { $0?.array }
    let candidates: [BSONValue?] = found + (expands ? arrays.flatMap { $0 } : []).map { $0 }
    func has(_ value: BSONValue) -> Bool { candidates.contains { equals($0, value) } }
    let list = operand.array ?? []
    switch name {
    case "$eq": return has(operand)
    case "$ne": return !has(operand)
    case "$in": return list.contains(where: has)
    case "$nin": return !list.contains(where: has)
    case "$all": return !list.isEmpty && list.allSatisfy(has)
    case "$not": return !holds(operand, found, expands: expands)
    case "$exists": return found.contains { $0 != nil } == (operand == true)
    case "$size": return arrays.contains { $0.count == operand.integer }
    case "$elemMatch":
      return arrays.joined().contains { element in
        if isOperators(operand) { return holds(operand, [element], expands: false) }
        // An array in an array is searched as a document whose field names are its positions.
        let inner = element.array == nil ? element.document : [:]
        return inner.map { matches($0, operand.document ?? [:]) } ?? false
      }
    default:
      let wanted = ["$lt": [-1], "$lte": [-1, 0], "$gt": [1], "$gte": [0, 1]][name] ?? []
      return candidates.contains { order($0, operand).map(wanted.contains) ?? false }
    }
  }

  /// The only patterns are of the form `^prefix`.
  private static func equals(_ value: BSONValue?, _ wanted: BSONValue) -> Bool {
    guard case .regex(let pattern, _) = wanted else { return value ?? .null == wanted }
    return value?.text?.hasPrefix(String(pattern.dropFirst())) ?? false
  }

  /// Nil for values of different types.
  private static func order(_ value: BSONValue?, _ other: BSONValue) -> Int? {
    switch (value ?? .null, other) {
    case (.int32(let a), .int32(let b)): a < b ? -1 : a == b ? 0 : 1
    case (.string(let a), .string(let b)): a < b ? -1 : a == b ? 0 : 1
    case (.null, .null): 0
    default: nil
    }
  }
}

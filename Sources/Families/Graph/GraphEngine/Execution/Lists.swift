import EngineAPI

enum Lists {
  /// The maximum nesting depth of lists and maps.
  static let depthMax = 1000

  /// - Returns: the list's elements, or nil for null.
  static func values(of value: GraphValue) throws(EngineError) -> [GraphValue]? {
    switch value.unpacked {
    case .null: return nil
    case .list(let values): return values
    default: throw .type("Expected List<Any> but was \(value.typeName)")
    }
  }

  /// Evaluates `list[from..to]`. Negative bounds count from the end, and out-of-range bounds are
  /// clamped.
  static func slice(_ value: GraphValue, from: GraphValue, to: GraphValue) throws(EngineError)
    -> GraphValue
  {
    guard let values = try values(of: value), !from.isNull, !to.isNull else { return .null }
    guard case .integer(let from) = from, case .integer(let to) = to else {
      throw .type("The bounds of a slice must be integers")
    }
    func offset(_ bound: Int64) -> Int {
      min(max(0, Int(clamping: bound < 0 ? Int64(values.count) + bound : bound)), values.count)
    }
    let (start, end) = (offset(from), offset(to))
    return .list(start < end ? Array(values[start..<end]) : [])
  }

  /// Evaluates `value IN list`; nil means unknown (null).
  static func contains(_ values: [GraphValue], _ value: GraphValue) -> Bool? {
    var isKnown = true
    for other in values {
      switch GraphValue.equals(value, other) {
      case true?: return true
      case nil: isKnown = false
      case false?: break
      }
    }
    return isKnown ? false : nil
  }
}

extension GraphValue {
  /// Whether lists and maps are nested more than `depth` levels deep.
  func isNested(deeperThan depth: Int) -> Bool {
    switch self {
    case .list(let values):
      depth == 0 || values.contains { $0.isNested(deeperThan: depth - 1) }
    case .map(let map):
      depth == 0 || map.entries.contains { $0.value.isNested(deeperThan: depth - 1) }
    default: false
    }
  }
}

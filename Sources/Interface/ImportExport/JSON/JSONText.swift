import EngineAPI

/// Cells that are JSON.
enum JSONText {
  static func readings(_ cell: ArraySlice<UInt8>) -> TypeCandidates {
    (try? JSON(parsing: Array(cell))) == nil ? [] : .json
  }
}

extension Record {
  /// Adds a value of JSON as a cell.
  mutating func add(_ value: JSON) {
    switch value {
    case .null: endMissing()
    case .bool(let flag): add((flag ? "true" : "false").utf8, .value)
    case .number(let digits): add(digits.utf8, .value)
    case .string(let text): add(text.utf8, .text)
    case .array, .object: add(value.serialized(spaced: true).utf8, .json)
    }
  }
}

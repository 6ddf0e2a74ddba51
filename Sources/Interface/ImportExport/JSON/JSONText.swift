import EngineAPI

/// Recognizes cells that contain JSON.
enum JSONText {
  static func candidates(_ cell: ArraySlice<UInt8>) -> TypeCandidates {
    (try? JSON(parsing: Array(cell))) == nil ? [] : .json
  }

  /// The text with `0` for each `NaN` and `Infinity`, to check the remaining syntax.
  static func withoutNonFinite(_ text: [UInt8]) -> [UInt8] {
    var (result, rest) = ([UInt8](), text[...])
    while let byte = rest.first {
      let word = ["NaN", "Infinity"].first { rest.starts(with: $0.utf8) }
      result.append(word == nil ? byte : UInt8(ascii: "0"))
      rest = rest.dropFirst(word?.utf8.count ?? 1)
    }
    return result
  }
}

extension Record {
  /// Appends a JSON value as a cell.
  mutating func add(_ value: JSON) {
    switch value {
    case .null: addNull()
    case .bool(let flag): add((flag ? "true" : "false").utf8, .value)
    case .number(let digits): add(digits.utf8, .value)
    case .string(let text): add(text.utf8, .text)
    case .array, .object: add(value.serialized(spaced: true).utf8, .json)
    }
  }
}

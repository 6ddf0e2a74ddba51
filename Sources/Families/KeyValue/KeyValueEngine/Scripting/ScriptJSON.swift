import CLua
import EngineAPI

/// The `cjson` library. Its settings last for one script run.
///
/// **Source:** the behavior of lua-cjson 2.1.0 in redis-server 7.0.15.
struct ScriptJSON {
  enum InvalidNumbers {
    case refused, written, null
  }

  static let depthMax = 1000

  /// Polled while encoding a sparse array.
  let budget: StatementBudget
  var convertsSparseArrays = false
  var sparseRatio = 2.0
  var sparseSafeCount = 10.0
  var encodingDepthMax = depthMax
  var decodingDepthMax = depthMax
  var precision = 14
  var keepsBuffer = true
  var invalidNumbers = InvalidNumbers.refused
  var readsInvalidNumbers = true

  init(_ budget: StatementBudget) { self.budget = budget }

  // MARK: - Settings

  /// `encode_sparse_array([convert [, ratio [, safe]]])`
  mutating func setSparseArrays(
    _ arguments: ScriptReader, _ output: inout ScriptBytes
  ) throws(ScriptError) {
    var arguments = arguments
    if !arguments.isAtEnd {
      let name = "encode_sparse_array"
      convertsSparseArrays = try Self.flag(&arguments, of: name)
      sparseRatio = Double(
        try Self.integer(&arguments, at: 2, of: name, in: 0...Int(Int32.max)) ?? Int(sparseRatio))
      sparseSafeCount = Double(
        try Self.integer(&arguments, at: 3, of: name, in: 0...Int(Int32.max))
          ?? Int(sparseSafeCount))
    }
    output.append(convertsSparseArrays)
    output.append(sparseRatio)
    output.append(sparseSafeCount)
  }

  mutating func set(
    _ setting: WritableKeyPath<ScriptJSON, Int>, _ name: String, greatest: Int,
    _ arguments: ScriptReader, _ output: inout ScriptBytes
  ) throws(ScriptError) {
    var arguments = arguments
    if let value = try Self.integer(&arguments, at: 1, of: name, in: 1...greatest) {
      self[keyPath: setting] = value
    }
    output.append(Double(self[keyPath: setting]))
  }

  mutating func set(
    _ setting: WritableKeyPath<ScriptJSON, Bool>, _ name: String, _ arguments: ScriptReader,
    _ output: inout ScriptBytes
  ) throws(ScriptError) {
    var arguments = arguments
    if !arguments.isAtEnd { self[keyPath: setting] = try Self.flag(&arguments, of: name) }
    output.append(self[keyPath: setting])
  }

  /// `encode_invalid_numbers([true | false | "null"])`
  mutating func setInvalidNumbers(
    _ arguments: ScriptReader, _ output: inout ScriptBytes
  ) throws(ScriptError) {
    var arguments = arguments
    if !arguments.isAtEnd {
      var named = arguments
      if case .string(let word) = named.next(), word.isWord("null") {
        invalidNumbers = .null
      } else {
        invalidNumbers =
          try Self.flag(&arguments, of: "encode_invalid_numbers") ? .written : .refused
      }
    }
    switch invalidNumbers {
    case .null: output.append("null")
    case .written: output.append(true)
    case .refused: output.append(false)
    }
  }

  private static func flag(
    _ arguments: inout ScriptReader, of function: String
  ) throws(ScriptError) -> Bool {
    switch arguments.next() {
    case .boolean(let value): return value
    case .string(let word) where word.isWord("on") || word.isWord("off"): return word.isWord("on")
    case let value:
      throw .type(value, at: 1, of: function, expected: "boolean")
    }
  }

  private static func integer(
    _ arguments: inout ScriptReader, at index: Int, of function: String, in range: ClosedRange<Int>
  ) throws(ScriptError) -> Int? {
    guard let number = try arguments.number(at: index, of: function) else { return nil }
    guard let value = Int(exactly: number.rounded(.towardZero)), range.contains(value) else {
      throw ScriptError(
        argument: index, of: function,
        "expected integer between \(range.lowerBound) and \(range.upperBound)")
    }
    return value
  }
}

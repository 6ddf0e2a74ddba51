import EngineAPI

/// An error raised by a host function, such as a bad argument. The script location is added when it
/// is raised in Lua.
struct ScriptError: Error {
  var text: String
  /// Set if the script must be aborted.
  var stop: StatementBudget.Stop?

  init(_ text: String) { self.text = text }

  init(_ stop: StatementBudget.Stop) {
    text = "stopped"
    self.stop = stop
  }

  /// - Parameter index: 1-based.
  init(argument index: Int, of function: String, _ reason: String) {
    text = "bad argument #\(index) to '\(function)' (\(reason))"
  }

  static func type(
    _ found: ScriptReader.Value, isPresent: Bool = true, at index: Int, of function: String,
    expected: String
  ) -> ScriptError {
    let name = isPresent ? ScriptType.name(of: found) : "no value"
    return ScriptError(argument: index, of: function, "\(expected) expected, got \(name)")
  }
}

extension ScriptReader {
  /// Reads the next argument, which must be a string or a number.
  mutating func string(at index: Int, of function: String) throws(ScriptError) -> [UInt8] {
    let isThere = !isAtEnd
    let value = next()
    switch value {
    case .string(let word): return word.copied
    case .number(let number): return Array(ScriptNumber.text(number).utf8)
    default:
      throw .type(value, isPresent: isThere, at: index, of: function, expected: "string")
    }
  }

  /// Reads the next argument, which must be a number if present.
  mutating func number(at index: Int, of function: String) throws(ScriptError) -> Double? {
    guard !isAtEnd else { return nil }
    let value = next()
    switch value {
    case .missing: return nil
    case .number(let number): return number
    case .string(let word):
      if let number = NumberText.double(word) { return number }
      fallthrough
    default: throw .type(value, at: index, of: function, expected: "number")
    }
  }
}

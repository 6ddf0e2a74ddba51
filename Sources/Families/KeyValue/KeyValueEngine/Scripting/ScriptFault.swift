import EngineAPI

/// What a function of the host has to say against its arguments. The place in the script is added
/// where it is raised.
struct ScriptFault: Error {
  var text: String
  /// Set if the script has to end.
  var stop: StatementBudget.Stop?

  init(_ text: String) { self.text = text }

  init(_ stop: StatementBudget.Stop) {
    text = "stopped"
    self.stop = stop
  }

  /// - Parameter index: counted from 1.
  init(argument index: Int, of function: String, _ reason: String) {
    text = "bad argument #\(index) to '\(function)' (\(reason))"
  }

  static func type(
    _ found: ScriptReader.Value, isThere: Bool = true, at index: Int, of function: String,
    expected: String
  ) -> ScriptFault {
    let name = isThere ? ScriptType.name(of: found) : "no value"
    return ScriptFault(argument: index, of: function, "\(expected) expected, got \(name)")
  }
}

extension ScriptReader {
  /// The next argument, which has to be a string.
  mutating func string(at index: Int, of function: String) throws(ScriptFault) -> [UInt8] {
    let isThere = !isAtEnd
    let value = next()
    switch value {
    case .string(let word): return word.copied
    case .number(let number): return Array(ScriptNumber.text(number).utf8)
    default:
      throw .type(value, isThere: isThere, at: index, of: function, expected: "string")
    }
  }

  /// The next argument, which has to be a number, if it is there.
  mutating func number(at index: Int, of function: String) throws(ScriptFault) -> Double? {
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

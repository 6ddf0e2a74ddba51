import EngineAPI
import Rendering
import Simulation
import Workbench

/// What a placeholder in a command's syntax stands for. The type follows from its name.
enum ParameterType: Equatable, Sendable {
  case count, duration, delay, seconds, size, node, family, file, view, format
  /// A side of a comparison or a race.
  case sideSetting
  /// One that only the command knows.
  case setting
  case lesson, rate, viewArgument
  /// One word, whose meaning the command gives in ``MetaCommand/argument``.
  case word
  /// All remaining words.
  case text

  init(placeholder: String) {
    self =
      switch placeholder {
      case "N", "COUNT", "NUMBER", "SEED", "RUNS": .count
      case "DURATION": .duration
      case "DELAY", "TIME": .delay
      case "SECONDS": .seconds
      case "SIZE": .size
      case "NODE", "@NODE": .node
      case "FAMILY": .family
      case "FILE", "FILE.svg", "FILE.js", "DIR", "FOLDER": .file
      case "VIEW": .view
      case "FORMAT": .format
      case "\"SETTING\"": .sideSetting
      case "SETTING", "PARAMETER=VALUE": .setting
      case "LESSON": .lesson
      case "RATE": .rate
      case "ARGUMENT": .viewArgument
      case "TEXT", "STATEMENT", "QUERY", "COMMAND", "WORDS": .text
      default: .word
      }
  }

  /// What an error calls a value of this type; nil if any word will do. The commands check names
  /// themselves, because they know the alternatives.
  var noun: String? {
    switch self {
    case .count: "a whole number"
    case .duration, .seconds: "a duration, such as 500ms or 60s"
    case .delay: "a duration with its unit, such as 50ms"
    case .size: "a size, such as 2MB"
    default: nil
    }
  }

  /// A word in the one spelling that commands receive; nil if it is not of this type.
  func normalized(_ word: String) -> String? {
    switch self {
    case .count: return Int(word) ?? -1 >= 0 || UInt64(word) != nil ? word : nil
    case .duration:
      let text = word.dropFirst(word.hasPrefix("+") ? 1 : 0)
      guard Ticks.parseMilliseconds(text) != nil else { return nil }
      return Double(text) == nil ? String(text) : text + "s"
    case .delay: return Ticks.parse(word) == nil ? nil : word
    case .seconds:
      guard Double(word) == nil else { return word }
      return Ticks.parseMilliseconds(word).map { "\(Double($0) / 1000)" }
    case .size: return word.first?.isNumber == true ? word : nil
    case .node: return word.count > 1 && word.hasPrefix("@") ? String(word.dropFirst()) : word
    default: return word
    }
  }
}

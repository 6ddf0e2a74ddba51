import EngineAPI
import SQLSyntax

/// The options of an EXPLAIN statement.
struct ExplainOptions {
  enum Format: String { case text, json, xml, yaml }

  var analyzes = false
  var isVerbose = false
  var showsCosts = true
  var showsTiming = true
  var showsSummary = false
  var showsBuffers = false
  var showsSettings = false
  var showsLog = false
  var format = Format.text

  init() {}

  /// - Throws: 42601 for an unknown option, or 22023 for an invalid value.
  init(_ settings: [OptionSetting]) throws(EngineError) {
    var summary: Bool?
    var timing: Bool?
    for option in settings {
      let name = option.name.text
      if name == "format" {
        format = try Self.format(option)
        continue
      }
      let isOn = try option.flag()
      switch name {
      case "analyze": analyzes = isOn
      case "verbose": isVerbose = isOn
      case "costs": showsCosts = isOn
      case "timing": timing = isOn
      case "summary": summary = isOn
      case "buffers": showsBuffers = isOn
      case "settings": showsSettings = isOn
      case "wal": showsLog = isOn
      default:
        throw .syntax("unrecognized EXPLAIN option \"\(name)\"", at: option.name.span)
      }
    }
    if showsLog, !analyzes { throw .invalidParameter("EXPLAIN option WAL requires ANALYZE") }
    if timing == true, !analyzes {
      throw .invalidParameter("EXPLAIN option TIMING requires ANALYZE")
    }
    showsTiming = timing ?? true
    showsSummary = summary ?? analyzes
  }

  private static func format(_ option: OptionSetting) throws(EngineError) -> Format {
    let word = option.word ?? ""
    guard let format = Format(rawValue: word) else {
      throw .invalidParameter("unrecognized value for EXPLAIN option \"format\": \"\(word)\"")
    }
    return format
  }
}

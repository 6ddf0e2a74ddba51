import EngineAPI
import SQLSyntax

/// The output format of logical decoding, which is fixed when a slot is created.
enum OutputPlugin: String, Sendable {
  /// PostgreSQL's readable format: `table public.data: INSERT: id[integer]:1 data[text]:'1'`.
  case test = "test_decoding"
  /// One JSON object per row, with its key and columns converted as by `to_jsonb`. It always has
  /// the whole row, including unchanged TOAST values, because `\flow` needs them.
  case json = "json_decoding"
}

/// The output plugin options of a call, given as name-value pairs.
struct DecodingOptions: Equatable {
  var includesXIDs = true
  var includesTimestamps = false
  var skipsEmpty = false
  /// If set, only changes to this table and its partitions are emitted.
  var table: ObjectID?

  /// - Throws: 22023, as the plugin would.
  init(_ texts: [String], of plugin: OutputPlugin) throws(EngineError) {
    guard texts.count % 2 == 0 else {
      throw .sql(.invalidParameterValue, "array must have even number of elements")
    }
    for index in stride(from: 0, to: texts.count, by: 2) {
      let (name, value) = (texts[index], texts[index + 1])
      switch (plugin, name) {
      case (.test, "include-xids"): includesXIDs = try Self.flag(name, value)
      case (.test, "include-timestamp"): includesTimestamps = try Self.flag(name, value)
      case (.test, "skip-empty-xacts"): skipsEmpty = try Self.flag(name, value)
      case (.json, "table"):
        guard let id = ObjectID(value) else { throw Self.unreadable(name, value) }
        table = id
      default: throw .sql(.invalidParameterValue, "option \"\(name)\" = \"\(value)\" is unknown")
      }
    }
  }

  private static func flag(_ name: String, _ value: String) throws(EngineError) -> Bool {
    do throws(EngineError) { return try ScalarText.parseBoolean(Array(value.utf8)) } catch {
      throw unreadable(name, value)
    }
  }

  private static func unreadable(_ name: String, _ value: String) -> EngineError {
    .sql(.invalidParameterValue, "could not parse value \"\(value)\" for parameter \"\(name)\"")
  }
}

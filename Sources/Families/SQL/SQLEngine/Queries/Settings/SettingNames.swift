import EngineAPI
import SQLSyntax

/// Looks up settings by their lowercase names.
///
/// A name with a dot that is not in ``SettingDefinition/all`` is a custom setting, which holds any
/// text. Some names that start with `loupe.` hold session state that rolls back like a setting.
enum SettingNames {
  /// Set if a driver has connected.
  static let client = "loupe.client"
  /// The channels of LISTEN.
  static let channels = "loupe.channels"
  static let defaults = SettingDefinition.all.mapValues(\.defaultValue)

  static func isInternal(_ key: String) -> Bool { internalKeys.contains(key) }

  private static let internalKeys: Set = [
    client, channels, "loupe.autocommit", "loupe.database", "loupe.user", "loupe.role",
    "loupe.session_authorization",
  ]

  /// The values with which SET restores a setting's text: one, except for a list of names.
  static func items(of value: String, for key: String) -> [String] {
    let names = key == "search_path" ? IdentifierList.names(inList: value) : []
    return names.isEmpty ? [value] : names
  }

  /// The lowercase form of a name that SET accepts.
  /// - Throws: 42704, 42602.
  static func key(of name: String) throws(EngineError) -> String {
    let key = name.lowercased()
    guard defaults[key] == nil else { return key }
    let parts = key.split(separator: ".", omittingEmptySubsequences: false)
    guard parts.count > 1 else { throw unrecognized(name) }
    guard parts.allSatisfy(isSimpleIdentifier) else {
      throw .sql(
        .invalidName, "invalid configuration parameter name \"\(name)\"",
        detail: "Custom parameter names must be two or more simple identifiers separated by dots.")
    }
    return key
  }

  private static func isSimpleIdentifier(_ part: Substring) -> Bool {
    guard let first = part.first, !first.isNumber, first != "$" else { return false }
    return part.allSatisfy { !$0.isASCII || $0.isLetter || $0.isNumber || $0 == "_" || $0 == "$" }
  }

  static func unrecognized(_ name: String) -> EngineError {
    .sql(.undefinedObject, "unrecognized configuration parameter \"\(name)\"")
  }

  /// A setting's name as SHOW prints it.
  static func displayName(_ name: String) -> String {
    SettingDefinition.all[name.lowercased()]?.name ?? name.lowercased()
  }

  /// Whether EXPLAIN (SETTINGS) lists the setting.
  static func isPlannerSetting(_ key: String) -> Bool {
    let others = [
      "work_mem", "search_path", "hash_mem_multiplier", "temp_buffers", "force_parallel_mode",
      "max_parallel_workers", "max_parallel_workers_per_gather", "parallel_leader_participation",
    ]
    return others.contains(key)
      || SettingDefinition.all[key]?.category.hasPrefix("Query Tuning") == true
  }

  static func invalid(
    _ name: String, _ value: String, hint: String? = nil, detail: String? = nil
  ) -> EngineError {
    .sql(
      .invalidParameterValue, "invalid value for parameter \"\(name)\": \"\(value)\"", hint: hint,
      detail: detail)
  }
}

import EngineAPI

/// The definition of a topic, broker or client setting: its name, default and valid values.
///
/// **Source:** Kafka 3.7's documentation, 3.2 "Topic Configs"; names, defaults and bounds are
/// Kafka's.
struct ConfigurationKey: Sendable {
  enum Kind: Equatable, Sendable {
    case number(atLeast: Int64, atMost: Int64)
    case ratio
    case boolean
    case word([String])
    /// A comma-separated list of the given words.
    case list([String])
    case text
    /// Kafka types that are used only by settings without an effect.
    case decimal, texts, className, password
  }

  /// The level of support that Loupe has for a setting.
  enum Support: Sendable {
    case honored
    /// The value is stored but has no effect, because it only tunes a real broker.
    case idle
    /// Any value but the default is refused.
    case fixed
  }

  var name: String
  var kind: Kind
  var defaultValue: String
  var summary: String
  var support = Support.honored
  /// False if the default is null. ``defaultValue`` is then empty.
  var hasDefault = true
  /// Whether AlterConfigs may change it on a running broker.
  var isDynamic = true

  /// Defines a numeric setting with bounds.
  static func number(
    _ name: String, _ defaultValue: Int64, _ summary: String, atLeast: Int64 = 0,
    atMost: Int64 = .max
  ) -> ConfigurationKey {
    ConfigurationKey(
      name: name, kind: .number(atLeast: atLeast, atMost: atMost), defaultValue: "\(defaultValue)",
      summary: summary)
  }

  /// A number of Kafka's type INT.
  static func integer(_ name: String, _ defaultValue: Int64, _ summary: String, atLeast: Int64 = 0)
    -> ConfigurationKey
  {
    number(name, defaultValue, summary, atLeast: atLeast, atMost: Int64(Int32.max))
  }

  static func word(
    _ name: String, _ defaultValue: String, of words: [String], _ summary: String
  ) -> ConfigurationKey {
    ConfigurationKey(name: name, kind: .word(words), defaultValue: defaultValue, summary: summary)
  }

  static func flag(_ name: String, _ defaultValue: Bool, _ summary: String) -> ConfigurationKey {
    ConfigurationKey(
      name: name, kind: .boolean, defaultValue: "\(defaultValue)", summary: summary)
  }

  /// Returns a modified copy of the key.
  func with(_ change: (inout ConfigurationKey) -> Void) -> ConfigurationKey {
    var key = self
    change(&key)
    return key
  }

  var idle: ConfigurationKey { with { $0.support = .idle } }
  var fixed: ConfigurationKey { with { $0.support = .fixed } }
  var readOnly: ConfigurationKey { with { $0.isDynamic = false } }

  /// - Throws: `InvalidConfigurationException`, with Kafka's message.
  func check(_ value: String) throws(EngineError) {
    switch kind {
    case .number(let least, let most):
      guard let number = Int64(value) else {
        throw invalidValueError(
          value, "Not a number of type \(most <= Int64(Int32.max) ? "INT" : "LONG")")
      }
      if number < least { throw invalidValueError(value, "Value must be at least \(least)") }
      if number > most { throw invalidValueError(value, "Value must be no more than \(most)") }
    case .ratio:
      guard let number = Double(value) else {
        throw invalidValueError(value, "Not a number of type DOUBLE")
      }
      guard (0...1).contains(number) else {
        throw invalidValueError(value, "Value must be between 0 and 1")
      }
    case .boolean:
      guard ["true", "false"].contains(value.lowercased()) else {
        throw invalidValueError(value, "Expected value to be either true or false")
      }
    case .word(let words):
      guard words.contains(value) else {
        throw invalidValueError(value, "String must be one of: \(words.joined(separator: ", "))")
      }
    case .list(let words):
      let parts = value.split(separator: ",").map { $0.filter { $0 != " " } }
      guard parts.allSatisfy(words.contains) else {
        throw invalidValueError(value, "String must be one of: \(words.joined(separator: ", "))")
      }
    case .decimal:
      guard Double(value) != nil else {
        throw invalidValueError(value, "Not a number of type DOUBLE")
      }
    case .text, .texts, .className, .password: break
    }
    guard support == .fixed, !hasDefault || value.lowercased() != defaultValue.lowercased() else {
      return
    }
    throw .invalidConfiguration(
      "Loupe does not support "
        + (defaultValue.isEmpty
          ? "setting \(name)" : "a value of \(name) other than \(defaultValue)"))
  }

  private func invalidValueError(_ value: String, _ reason: String) -> EngineError {
    .invalidConfiguration("Invalid value \(value) for configuration \(name): \(reason)")
  }
}

/// The validated values of explicitly set settings, keyed by name.
struct Configuration: Equatable, Sendable {
  private(set) var values: [String: String] = [:]

  var isEmpty: Bool { values.isEmpty }

  /// The settings, sorted by name.
  var sorted: [(name: String, value: String)] {
    values.sorted { $0.key < $1.key }.map { ($0.key, $0.value) }
  }

  subscript(name: String) -> String? { values[name] }

  /// Sets a value; nil restores the default.
  mutating func set(_ name: String, _ value: String?) { values[name] = value }

  /// Returns the configuration with `changes` applied.
  func applying(_ changes: [ConfigurationChange]) -> Configuration {
    var changed = self
    for change in changes { changed.set(change.name, change.value) }
    return changed
  }

  func text(_ key: ConfigurationKey) -> String { values[key.name] ?? key.defaultValue }

  /// Returns a numeric setting. The value was validated when it was set.
  func number(_ key: ConfigurationKey) -> Int64 { Int64(text(key)) ?? 0 }

  func flag(_ key: ConfigurationKey) -> Bool {
    let text = text(key)
    return text == "true" || text.lowercased() == "true"
  }

  /// The settings in the format of Kafka's tools: `a=1,b=2`.
  var description: String { sorted.map { "\($0.name)=\($0.value)" }.joined(separator: ",") }
}

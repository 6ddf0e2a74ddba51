import EngineAPI

/// APOC's rules for merging the properties of several entities, chosen per property key.
///
///     {properties: {name: 'discard', `addr.*`: 'overwrite', `.*`: 'combine'}}
///
/// **Source:** APOC's documentation, "Merge nodes".
struct PropertyMerge {
  enum PropertyMergeStrategy: String {
    /// Keep the first value.
    case discard
    /// Keep the last value.
    case overwrite, override
    /// Keep all values in a list.
    case combine
  }

  private var rules: [(name: String, way: PropertyMergeStrategy)] = []
  /// The rule for all other names; nil if no rules were given.
  private var fallback: PropertyMergeStrategy?
  private let keepsSingleElementLists: Bool
  private let patterns = PatternCache()

  init(_ options: Options) throws(EngineError) {
    keepsSingleElementLists = try options.boolean("singleElementAsArray") ?? false
    switch options.value("properties") {
    case nil: break
    case .map(let map)?:
      fallback = .overwrite
      for entry in map.entries {
        let way = try Self.strategy(ValueText.plain(entry.value))
        if entry.name == ".*" { fallback = way } else { rules.append((entry.name, way)) }
      }
    case let name?: fallback = try Self.strategy(ValueText.plain(name))
    }
  }

  private static func strategy(_ name: String) throws(EngineError) -> PropertyMergeStrategy {
    guard let way = PropertyMergeStrategy(rawValue: name.lowercased()) else {
      throw .argument("properties must be 'discard', 'overwrite' or 'combine', not '\(name)'")
    }
    return way
  }

  private func strategy(of name: String) throws(EngineError) -> PropertyMergeStrategy? {
    if let rule = rules.first(where: { $0.name == name }) { return rule.way }
    for rule in rules where try patterns.matches(Array(name.utf8), Array(rule.name.utf8), nil) {
      return rule.way
    }
    return fallback
  }

  /// Merges the property lists of several entities, in the given order.
  func merged(_ lists: [[Property]], fallback usual: PropertyMergeStrategy, _ store: GraphStore)
    throws(EngineError)
    -> [Property]
  {
    var merged: [Property] = []
    for property in lists.joined() {
      guard let index = merged.firstIndex(where: { $0.key == property.key }) else {
        merged.append(property)
        continue
      }
      switch try strategy(of: store.keys[property.key]) ?? usual {
      case .discard: break
      case .overwrite, .override: merged[index].value = property.value
      case .combine: merged[index].value = combined(merged[index].value, property.value)
      }
    }
    return merged
  }

  /// Combines the distinct values. Mixed types become strings, as a stored list must be
  /// homogeneous.
  private func combined(_ first: GraphValue, _ second: GraphValue) -> GraphValue {
    var values: [GraphValue] = []
    for value in [first, second] {
      let parts = if case .list(let parts) = value { parts } else { [value] }
      for part in parts where !values.contains(where: { GraphValue.compare($0, part) == 0 }) {
        values.append(part)
      }
    }
    if values.count == 1, !keepsSingleElementLists { return values[0] }
    guard Set(values.map(\.typeName)).count > 1 else { return .list(values) }
    return .list(values.map { .text(ValueText.plain($0)) })
  }
}

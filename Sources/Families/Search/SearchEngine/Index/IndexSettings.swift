import EngineAPI
import RegularExpressions

/// Settings keyed by full name, such as `index.number_of_replicas: "1"`. As in Elasticsearch, all
/// values are strings or lists of strings.
struct IndexSettings {
  private(set) var values: [String: JSON] = [:]

  init() {}

  /// Parses settings in nested or dotted form, with or without the `index.` prefix.
  init(_ json: JSON, prefix: String = "index.") {
    collect(json, "")
    var named: [String: JSON] = [:]
    for (name, value) in values.sorted(by: { $0.key < $1.key }) {
      named[name.hasPrefix(prefix) || name == "*" ? name : prefix + name] = value
    }
    values = named
  }

  private mutating func collect(_ json: JSON, _ path: String) {
    for member in json.members {
      let name = path.isEmpty ? member.name : path + "." + member.name
      switch member.value {
      case .object: collect(member.value, name)
      case .array(let elements) where elements.allSatisfy { !$0.isObject }:
        values[name] = .array(elements.map { .string($0.text ?? "") })
      case .null: values[name] = .null
      default: values[name] = member.value.text.map { .string($0) } ?? member.value
      }
    }
  }

  subscript(name: String) -> JSON? {
    get { values[name] }
    set { values[name] = newValue }
  }

  func int(_ name: String, _ standard: Int) -> Int { values[name]?.int ?? standard }

  /// The number of primaries and replicas.
  var shardCopyCount: Int {
    Int(Int16(clamping: int("index.number_of_shards", 1)))
      * (1 + Int(Int32(clamping: int("index.number_of_replicas", 1))))
  }

  /// - Parameter other: the new settings. A null value removes a setting.
  mutating func merge(_ other: IndexSettings) {
    for (name, value) in other.values {
      guard case .null = value else { continue }
      let glob = Glob(name)
      values = values.filter { !glob.matches($0.key) }
    }
    for (name, value) in other.values where value != .null {
      values[name] = value
    }
  }

  var flat: JSON {
    .object(values.sorted { $0.key < $1.key }.map { .init($0.key, $0.value) })
  }

  /// The settings as nested objects, one level for each dot in a name.
  var nested: JSON {
    var result = JSON.object([])
    for (name, value) in values.sorted(by: { $0.key < $1.key }) {
      let path = name.split(separator: ".", maxSplits: 50).map(String.init)
      Self.insert(value, at: path[...], into: &result)
    }
    return result
  }

  private static func insert(_ value: JSON, at path: ArraySlice<String>, into json: inout JSON) {
    guard let first = path.first else { return }
    if path.count == 1 { return json.set(first, value) }
    var inner = json[first] ?? .object([])
    if !inner.isObject { inner = .object([]) }
    insert(value, at: path.dropFirst(), into: &inner)
    json.set(first, inner)
  }

  func json(isFlat: Bool) -> JSON { isFlat ? flat : nested }

  /// Applies `index.auto_expand_replicas` for a single node, which can hold no replica.
  mutating func expandReplicas() throws(SearchError) {
    guard let text = values["index.auto_expand_replicas"]?.text, text != "false" else { return }
    let bounds = text.split(separator: "-")
    guard bounds.count == 2, let least = Int32(bounds[0]),
      bounds[1] == "all" || Int(bounds[1]) != nil
    else {
      return try Options.reject(
        .illegalArgument("failed to parse [index.auto_expand_replicas] from value: [\(text)]"))
    }
    values["index.number_of_replicas"] = .string("\(least)")
  }

  /// Rejects a wait for more shard copies than the index has.
  /// - Parameter activeShards: a request's `wait_for_active_shards`.
  func check(activeShards: String?) throws(SearchError) {
    let (setting, replicas) = (
      "index.write.wait_for_active_shards", int("index.number_of_replicas", 1)
    )
    for (name, text) in [
      (setting, values[setting]?.text), ("wait_for_active_shards", activeShards),
    ] {
      guard let count = text.flatMap({ Int($0) }), count > 1, count - 1 > replicas else { continue }
      throw .illegalArgument(
        "invalid \(name)[\(count)]: cannot be greater than number of shard copies [\(replicas + 1)]"
      )
    }
  }
}

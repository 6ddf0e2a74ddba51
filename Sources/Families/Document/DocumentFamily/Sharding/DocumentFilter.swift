import Cluster
import Core

/// What canonical Extended JSON says of a sharding key.
enum DocumentFilter {
  private static let numbers = ["$numberInt", "$numberLong", "$numberDouble", "$numberDecimal"]
  /// Names that begin a value, not an operator.
  private static let values = numbers + ["$oid", "$date", "$binary", "$timestamp"]

  /// The key of a document. One that has none has null.
  static func key(of document: JSON, at path: String) -> ShardKey {
    shardKey(value(at: path, in: document) ?? .null)
  }

  /// The key of a document that is to have its place by it.
  static func ownKey(of document: JSON, at path: String) throws(EngineError) -> ShardKey {
    if case .array? = value(at: path, in: document) {
      throw EngineError(
        "ShardKeyNotFound", .constraint,
        "Shard key cannot contain array values or array descendants.",
        hint: "A document is on one shard: '\(path)' says on which.")
    }
    return key(of: document, at: path)
  }

  private static func value(at path: String, in document: JSON) -> JSON? {
    if let value = document[path] { return value }
    guard let dot = path.firstIndex(of: "."), let inner = document[String(path[..<dot])] else {
      return nil
    }
    return value(at: String(path[path.index(after: dot)...]), in: inner)
  }

  /// Equal numbers have one text, whatever their types.
  static func shardKey(_ value: JSON) -> ShardKey {
    switch value {
    case .null: return ShardKey(nil)
    case .string(let text): return ShardKey(text)
    case .object(let members) where members.count == 1:
      guard let text = members[0].value.stringValue else { break }
      if numbers.contains(members[0].name), let number = Double(text) {
        return ShardKey(Int64(exactly: number).map { "\($0)" } ?? "\(number)")
      }
      if members[0].name == "$oid" { return ShardKey(text) }
    default: break
    }
    return ShardKey(value.serialized())
  }

  /// The keys that documents may have which a filter finds; nil for any.
  static func keys(in filter: JSON, at path: String) -> [ShardKey]? {
    guard let condition = condition(on: path, in: filter) else { return nil }
    if let key = exactKey(condition) { return [key] }
    guard case .array(let choices)? = condition["$in"],
      choices.allSatisfy({ $0["$regularExpression"] == nil })
    else { return nil }
    return choices.map(shardKey)
  }

  /// The one key that a filter names; nil if it names several, or none.
  static func exactKey(in filter: JSON, at path: String) -> ShardKey? {
    condition(on: path, in: filter).flatMap(exactKey)
  }

  private static func condition(on path: String, in filter: JSON) -> JSON? {
    if let condition = filter[path] { return condition }
    guard case .array(let parts)? = filter["$and"] else { return nil }
    return parts.lazy.compactMap { condition(on: path, in: $0) }.first
  }

  private static func exactKey(_ condition: JSON) -> ShardKey? {
    guard case .object(let members) = condition, let first = members.first,
      first.name.hasPrefix("$"), !values.contains(first.name)
    else { return shardKey(condition) }
    return condition["$eq"].map(shardKey)
  }

  /// The collections that stages of a pipeline read besides their own.
  static func otherCollections(in pipeline: JSON) -> [String] {
    var names: [String] = []
    func look(_ json: JSON) {
      switch json {
      case .array(let elements): elements.forEach(look)
      case .object(let members):
        for member in members {
          switch (member.name, member.value) {
          case ("$lookup", let stage), ("$graphLookup", let stage):
            if let name = stage["from"]?.stringValue { names.append(name) }
          case ("$unionWith", let stage):
            if let name = stage.stringValue ?? stage["coll"]?.stringValue { names.append(name) }
          default: break
          }
          look(member.value)
        }
      default: break
      }
    }
    look(pipeline)
    return names
  }
}

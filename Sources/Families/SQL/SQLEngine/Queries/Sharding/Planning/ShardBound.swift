import EngineAPI

/// The shards that can have rows which satisfy a plan's conditions on the shard key.
indirect enum ShardBound {
  /// `key symbol value`; with `isArray`, `key = ANY (value)`.
  case comparison(Key, symbol: String, value: BoundExpression, isArray: Bool)
  case all([ShardBound])
  case any([ShardBound])

  /// A column whose value determines the shard that produces a row.
  struct Key {
    var name: String
    var type: ShardKeyType
    /// Whether an outer join can make it NULL on any shard.
    var isNullable = false
  }

  /// Evaluates a bound, and describes the result.
  struct Evaluation {
    let session: any PlanningContext
    let host: any ShardHost
    /// Whether the shards will be asked, so that the keys count toward their load.
    let isRequest: Bool
    /// Returns nil for a value that is unknown.
    let value: (BoundExpression) -> SQLValue?
    private(set) var reason: String?

    /// Contradictory conditions leave no shard, so any that runs can return the empty result.
    mutating func shards(within bound: ShardBound) -> [Int] {
      guard let found = allowed(by: bound) else {
        reason = nil
        return host.shards
      }
      if found.count > 1 { reason = "the matching keys are on \(found.count) of the shards" }
      if !found.isEmpty { return found.sorted() }
      reason = "no shard key satisfies the conditions"
      return [host.shards.first { (try? host.requireReachable($0)) != nil } ?? 0]
    }

    private mutating func allowed(by bound: ShardBound) -> Set<Int>? {
      switch bound {
      case .all(let parts):
        return parts.compactMap { allowed(by: $0) }.reduce(nil) { $0?.intersection($1) ?? $1 }
      case .any(let parts):
        let found = parts.compactMap { allowed(by: $0) }
        return found.count == parts.count ? Set(found.joined()) : nil
      case .comparison(let key, let symbol, let expression, let isArray):
        guard let found = value(expression) else { return nil }
        guard symbol == "=" else { return found.isNull ? [] : try? range(key, symbol, found) }
        guard isArray, case .array(let array) = found else { return try? owners(key, [found]) }
        return try? owners(key, array.elements)
      }
    }

    private mutating func owners(_ key: Key, _ values: [SQLValue]) throws(EngineError) -> Set<Int> {
      var found: Set<Int> = []
      for value in values where !value.isNull {
        let text = try key.type.key(of: value, session)
        let shard = host.shard(ofKey: text, isRequest: isRequest)
        if found.isEmpty { reason = "\(key.name) = \(text ?? "NULL") is on n\(shard + 1)" }
        found.insert(shard)
      }
      return found
    }

    private mutating func range(_ key: Key, _ symbol: String, _ value: SQLValue)
      throws(EngineError) -> Set<Int>?
    {
      var edge = try key.type.key(of: value, session)
      // A shard's range starts at its first key, which `<` excludes.
      if symbol == "<", case .int(let number) = value, edge != nil, edge != "infinity",
        number > .min
      {
        edge = try key.type.key(of: .int(number - 1), session)
      }
      guard let found = host.shards(beyond: edge, isUpperBound: symbol.hasPrefix("<")) else {
        return nil
      }
      reason = "this range of \(key.name) is on one shard"
      return Set(found)
    }
  }
}

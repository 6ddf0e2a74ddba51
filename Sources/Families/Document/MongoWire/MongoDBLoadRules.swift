import EngineAPI
import RemoteClient

/// `\load there` on MongoDB.
struct MongoDBLoadRules: LoadRules {
  /// Only a user with the role `clusterMonitor` can see the limit.
  func freeConnectionCount(on server: OwnConnection) throws(EngineError) -> Int? {
    try server.numbers(
      "(() => { try { return [db.serverStatus().connections.available] } "
        + "catch (error) { return [] } })()"
    ).first
  }

  /// A TTL index empties the collection if Loupe is killed.
  func create(_ plan: LoadPlan, on server: OwnConnection) throws(EngineError) -> any LoadStore {
    // From MongoDB 7.0 on, `create` accepts an existing collection.
    guard try server.numbers("[db.\(plan.name).findOne() ? 1 : 0]") == [0] else {
      throw EngineError("load", .conflict, "the name \(plan.name) is in use")
    }
    _ = try server.execute(
      "db.\(plan.name).createIndex({at: 1}, {expireAfterSeconds: \(LoadPlan.lifetimeSeconds)})")
    return LoadCollection(name: plan.name)
  }
}

private struct LoadCollection: LoadStore {
  let name: String
  let expires = true

  var requests: (write: String, read: String) {
    (
      "db.\(name).updateOne({_id: :key}, {$set: {n: :n}, $currentDate: {at: true}}, "
        + "{upsert: true})",
      "db.\(name).findOne({_id: :key}, {n: 1})"
    )
  }

  func values(of keys: [Int], on server: OwnConnection) throws(EngineError) -> [Int: Int] {
    let numbers = try server.numbers(
      "db.\(name).find({_id: {$in: \(keys)}}).batchSize(\(keys.count + 1)).toArray()"
        + ".flatMap(own => [own._id, own.n])")
    return stride(from: 1, to: numbers.count, by: 2).reduce(into: [:]) {
      $0[numbers[$1 - 1]] = numbers[$1]
    }
  }

  func remove(keys: [Int], on server: OwnConnection) throws(EngineError) {
    _ = try server.execute("db.\(name).drop()")
  }
}

extension OwnConnection {
  /// Evaluates an array of whole numbers in the shell.
  fileprivate func numbers(_ expression: String) throws(EngineError) -> [Int] {
    guard case .value(.text(let text)) = try execute("(\(expression)).join(' ')") else {
      throw .malformedResponse("a query of the load has no result")
    }
    return text.split(separator: " ").compactMap { Int($0) }
  }
}

import EngineAPI
import Workbench

/// What a load must ask of one system, so that it can run there without harming other users.
package protocol LoadRules: Sendable {
  /// The requests that give another connection the settings of the user's session.
  /// - Throws: if that connection would not reach the same data.
  func settings(of client: any ProtocolClient) throws(EngineError) -> [[[UInt8]]]
  /// The further connections that the server accepts from this login; nil if it does not say.
  func freeConnectionCount(on server: OwnConnection) throws(EngineError) -> Int?
  /// Makes room for the default load's data.
  /// - Throws: if the name is taken, or the data would harm the server. Nothing is created then.
  func create(_ plan: LoadPlan, on server: OwnConnection) throws(EngineError) -> any LoadStore
}

extension LoadRules {
  package func settings(of client: any ProtocolClient) throws(EngineError) -> [[[UInt8]]] {
    client.sessionState.setup
  }
}

/// The name and the limits of a default load's data.
package struct LoadPlan {
  /// Where the system has expiry, the data outlives a killed Loupe by this long.
  package static let lifetimeSeconds = 24 * 60 * 60

  package let name: String
  package let keyCount: Int
  package let connectionCount: Int
}

/// The table, collection or keys that ``LoadRules/create(_:on:)`` has made.
package protocol LoadStore {
  /// The statements of the load, with `:key` and `:n`.
  var requests: (write: String, read: String) { get }
  var expires: Bool { get }
  /// Reads one batch. A missing key has no entry.
  func values(of keys: [Int], on server: OwnConnection) throws(EngineError) -> [Int: Int]
  /// Whether the server may have removed some of the data to free memory.
  func hasEvicted(on server: OwnConnection) throws(EngineError) -> Bool
  func remove(keys: [Int], on server: OwnConnection) throws(EngineError)
}

extension LoadStore {
  package func hasEvicted(on server: OwnConnection) throws(EngineError) -> Bool { false }
}

/// A connection for Loupe's own statements, with the database and settings of the user's session.
package struct OwnConnection {
  let session: ServerSession

  package func execute(_ statement: String) throws(EngineError) -> Outcome {
    try session.execute(statement)
  }

  package func withClient<Result>(_ work: (any ProtocolClient) throws(EngineError) -> Result)
    throws(EngineError) -> Result
  { try session.withConnection(work) }
}

/// The data of a default load, under a random name. Each step has a connection of its own, so that
/// none is held while the load runs, and each finds the current primary.
final class ServerLoadData: LoadData {
  private static let batchKeyCount = 2000

  let name: String
  private let store: any LoadStore
  private let engine: BackgroundEngine
  private let startMilliseconds: Int64

  init(keyCount: Int, connectionCount: Int, on engine: BackgroundEngine) throws(EngineError) {
    let plan = LoadPlan(
      name: "loupe_load_" + engine.server.uniqueWord(), keyCount: keyCount,
      connectionCount: connectionCount)
    (name, self.engine, startMilliseconds) = (plan.name, engine, engine.nowMilliseconds)
    // After Ctrl-C, it would be unknown whether the data exists.
    store = try engine.withOwnConnection(isInterruptible: false) { (server) throws(EngineError) in
      do throws(EngineError) { return try engine.rules.create(plan, on: server) } catch {
        var error = error
        if error.endsConnection { error.hint = "If \(plan.name) was created, remove it." }
        throw error
      }
    }
  }

  var requests: (write: String, read: String) { store.requests }

  var mayHaveExpired: Bool {
    store.expires && engine.nowMilliseconds - startMilliseconds > LoadPlan.lifetimeSeconds * 990
  }

  func values(of keys: [Int]) throws(EngineError) -> [Int: Int]? {
    try engine.withOwnConnection { (server) throws(EngineError) in
      var values: [Int: Int] = [:]
      for start in stride(from: 0, to: keys.count, by: Self.batchKeyCount) {
        let batch = Array(keys[start...].prefix(Self.batchKeyCount))
        values.merge(try store.values(of: batch, on: server)) { $1 }
      }
      return try store.hasEvicted(on: server) ? nil : values
    }
  }

  func remove(keys: [Int], isLeaving: Bool) throws(EngineError) {
    try engine.withOwnConnection(isInterruptible: !isLeaving) { (server) throws(EngineError) in
      try store.remove(keys: keys, on: server)
    }
  }
}

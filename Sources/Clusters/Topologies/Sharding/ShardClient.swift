import EngineAPI
import Simulation

/// The state of one client of a sharded cluster: its settings and its open transaction.
package final class ShardClient {

  /// A session setting, which stays in effect until it is changed.
  package struct Setting: Sendable {
    var statement: ClientStatement
    /// The setting's name, used to drop earlier values. Nil if the statement may depend on earlier
    /// ones.
    package var name: String?

    package init(statement: ClientStatement, name: String? = nil) {
      (self.statement, self.name) = (statement, name)
    }
  }

  /// The state of a Redis transaction (MULTI … EXEC), which must stay on one shard.
  package struct Queue {
    /// The transaction's shard; nil until a key determines it.
    package var node: Int?
    /// Whether MULTI has been issued; false after only WATCH.
    package var isOpen: Bool
    package var hasFailed: Bool

    package init(node: Int? = nil, isOpen: Bool, hasFailed: Bool = false) {
      (self.node, self.isOpen, self.hasFailed) = (node, isOpen, hasFailed)
    }
  }

  package let name: String
  /// The shard to which the client is connected directly; nil if it goes through the router.
  package let node: Int?
  /// The client's settings in order, replayed when it opens a session on another shard.
  package private(set) var settings: [Setting] = []
  /// The settings of a restored or copied client, on top of which ``settings`` are replayed.
  var initialState: [UInt8] = []
  /// The client's state for each shard whose engine is not open.
  var heldStates: [Int: [UInt8]] = [:]
  /// The session that holds the client's variables and cursors, if the router runs its statements.
  package internal(set) var routerSession: (any Session)?
  /// For kv: the state of the client's WATCH or MULTI.
  package var queue: Queue?
  /// Whether the client's transaction was lost in a shard crash that has not been reported yet.
  var hasLostTransaction = false
  /// The statement that waits on a shard.
  var blocked: PendingStatement?
  /// The statement that the router is running.
  var current: PendingStatement?
  /// The result of the blocked statement's part that has ended first.
  var shardResult: (node: Int, result: Result<Outcome, EngineError>)?
  /// Continues the blocked statement.
  var resume: Completion<Void>?
  /// The requests of a load's statement whose time has yet to pass, in order.
  var rounds: [ShardedCluster.Round] = []
  /// The route of the last statement, for `\why`.
  package var route = Route()
  /// The router's state for this client.
  package var routerState: AnyObject?

  private static let settingCountMax = 1000

  package init(name: String, node: Int?) { (self.name, self.node) = (name, node) }

  /// Ends the blocked statement without a result.
  package func cancelBlockedStatement() {
    let running = current
    blocked.take()?.cancel()
    current = running
  }

  private func record(_ setting: Setting) {
    if let name = setting.name { settings.removeAll { $0.name == name } }
    settings.append(setting)
    if settings.count > Self.settingCountMax { settings.removeFirst() }
  }

  package func record(setting statement: ClientStatement, of name: String? = nil) {
    record(Setting(statement: statement, name: name))
  }
}

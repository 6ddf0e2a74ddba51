import EngineAPI
import Simulation

/// The state of one client of a sharded cluster: its settings and its open transaction.
package final class ShardClient {
  /// A statement with the time and random seed that it ran with, so that replay is deterministic.
  package struct ReplayableStatement: Sendable {
    enum Status: Sendable { case done, blocked, failed }

    var statement: ClientStatement
    var milliseconds: Int64
    var seed: UInt64
    /// How the statement ended. One that failed is expected to fail again on replay.
    var status = Status.done
  }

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

  /// An open transaction. A shard joins it on the first statement that is routed there.
  package struct Transaction {
    package struct Savepoint {
      package var name: String
      package var settingCount: Int

      package init(name: String, settingCount: Int) {
        (self.name, self.settingCount) = (name, settingCount)
      }
    }

    /// The statements that a shard runs when it joins: BEGIN, savepoints, and settings made since
    /// then.
    package var opening: [ReplayableStatement]
    var statements: [Int: [ReplayableStatement]] = [:]
    /// The shards that may have written data.
    package var writers = NodeSet()
    /// Whether a statement has failed, after which only ending the transaction is accepted.
    package var hasFailed = false
    /// Whether the transaction has run DDL, which other clients cannot see yet.
    package var hasDDL = false
    /// Settings that persist after the transaction if it commits.
    package var settings: [Setting] = []
    package var savepoints: [Savepoint] = []

    package init(opening: [ReplayableStatement], hasFailed: Bool = false) {
      (self.opening, self.hasFailed) = (opening, hasFailed)
    }

    package var nodes: [Int] { statements.keys.sorted() }

    /// Records the status of the last statement on a shard.
    mutating func recordStatus(_ end: ReplayableStatement.Status, at node: Int) {
      guard let index = statements[node]?.indices.last else { return }
      statements[node]?[index].status = end
    }

    /// Marks the oldest blocked statement on a shard as finished.
    mutating func endWait(at node: Int, hasFailed: Bool) {
      guard let index = statements[node]?.firstIndex(where: { $0.status == .blocked }) else {
        return
      }
      statements[node]?[index].status = hasFailed ? .failed : .done
      if hasFailed { self.hasFailed = true }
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
  /// The session that holds the client's variables and cursors, if the router runs its statements.
  package internal(set) var routerSession: (any Session)?
  package var transaction: Transaction?
  /// For kv: the state of the client's WATCH or MULTI.
  package var queue: Queue?
  /// Whether the client's transaction was lost in a shard crash that has not been reported yet.
  var hasLostTransaction = false
  /// The statement that waits on a shard.
  var blocked: PendingStatement?
  /// The statement that the router is running.
  var current: PendingStatement?
  /// The results of the blocked statement's parts that have ended, by shard.
  var shardResults: [Int: Result<Outcome, EngineError>] = [:]
  /// Continues the blocked statement.
  var resume: Completion<Void>?
  /// The route of the last statement, for `\why`.
  package var route = Route()
  /// The router's state for this client. If it conforms to `StatementPreparer`, it handles the
  /// driver's requests instead of a shard's session.
  package var routerState: AnyObject?

  private static let settingCountMax = 1000

  package init(name: String, node: Int?) { (self.name, self.node) = (name, node) }

  package func record(_ setting: Setting) {
    if let name = setting.name { settings.removeAll { $0.name == name } }
    settings.append(setting)
    if settings.count > Self.settingCountMax { settings.removeFirst() }
  }

  package func record(setting statement: ClientStatement, of name: String? = nil) {
    record(Setting(statement: statement, name: name))
  }
}

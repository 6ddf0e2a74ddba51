import EngineAPI
import Simulation

/// A client of a family that is spread over shards: what it has set, and where its transaction is.
package final class ShardClient {
  /// A statement with all that decides what it does, so that it can be done again.
  package struct ReplayableStatement: Sendable {
    enum End: Sendable { case done, waits, failed }

    var statement: ClientStatement
    var milliseconds: Int64
    var seed: UInt64
    /// One that has failed does so again.
    var end = End.done
  }

  /// What holds for a client until it is set anew.
  package struct Setting: Sendable {
    var statement: ClientStatement
    /// Of what is set: what was said of that before is forgotten. Nil where a statement may build
    /// on the ones before it.
    package var name: String?

    package init(statement: ClientStatement, name: String? = nil) {
      (self.statement, self.name) = (statement, name)
    }
  }

  /// An open transaction. A shard has a part in it from the first statement on that it is asked.
  package struct Transaction {
    package struct Savepoint {
      package var name: String
      package var settingCount: Int

      package init(name: String, settingCount: Int) {
        (self.name, self.settingCount) = (name, settingCount)
      }
    }

    /// What each shard does first: BEGIN, savepoints, and what was set since.
    package var opening: [ReplayableStatement]
    var deeds: [Int: [ReplayableStatement]] = [:]
    /// Shards that may have written something.
    package var writers = NodeSet()
    /// A statement has failed: only its end is taken now.
    package var hasFailed = false
    /// It has made or changed tables, which nobody else sees yet.
    package var hasDefined = false
    /// They hold from its end on, if it is committed.
    package var settings: [Setting] = []
    package var savepoints: [Savepoint] = []

    package init(opening: [ReplayableStatement], hasFailed: Bool = false) {
      (self.opening, self.hasFailed) = (opening, hasFailed)
    }

    package var nodes: [Int] { deeds.keys.sorted() }

    /// The last statement of a shard has come to an end, or waits.
    mutating func note(_ end: ReplayableStatement.End, at node: Int) {
      guard let place = deeds[node]?.indices.last else { return }
      deeds[node]?[place].end = end
    }

    /// A shard's statement has waited, and is over. Those that wait end in their order.
    mutating func endWait(at node: Int, hasFailed: Bool) {
      guard let place = deeds[node]?.firstIndex(where: { $0.end == .waits }) else { return }
      deeds[node]?[place].end = hasFailed ? .failed : .done
      if hasFailed { self.hasFailed = true }
    }
  }

  /// Commands between MULTI and EXEC: they are one shard's.
  package struct Queue {
    /// Nil until a key has said which.
    package var node: Int?
    /// MULTI has been typed, and not only WATCH.
    package var isOpen: Bool
    package var hasFailed: Bool

    package init(node: Int? = nil, isOpen: Bool, hasFailed: Bool = false) {
      (self.node, self.isOpen, self.hasFailed) = (node, isOpen, hasFailed)
    }
  }

  package let name: String
  /// The shard that it talks to past the router; nil for all.
  package let node: Int?
  /// In their order, for shards that it has not asked yet.
  package private(set) var settings: [Setting] = []
  /// Holds its variables and cursors, if the router runs its statements.
  package internal(set) var routerSession: (any Session)?
  package var transaction: Transaction?
  /// Of kv: the shard that has what it watches, and its queue of commands.
  package var queue: Queue?
  /// Its transaction went down with a shard, and it has not been told.
  var hasLostTransaction = false
  /// Of the last statement: for `\why`.
  package var route = Route()
  /// What the family's router keeps for this client. If it conforms to `Preparing`, it answers the
  /// driver's questions in place of a shard's session.
  package var routerState: AnyObject?

  private static let settingCountMax = 1000

  package init(name: String, node: Int?) { (self.name, self.node) = (name, node) }

  package func note(_ setting: Setting) {
    if let name = setting.name { settings.removeAll { $0.name == name } }
    settings.append(setting)
    if settings.count > Self.settingCountMax { settings.removeFirst() }
  }

  package func note(setting statement: ClientStatement, of name: String? = nil) {
    note(Setting(statement: statement, name: name))
  }
}

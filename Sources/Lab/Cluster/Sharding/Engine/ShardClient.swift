import Core

/// A client of a family that is spread over shards: what it has set, and where its transaction is.
final class ShardClient {
  /// A statement with all that decides what it does, so that it can be done again.
  struct Deed: Sendable {
    enum End: Sendable { case done, waits, failed }

    var statement: ClientStatement
    var milliseconds: Int64
    var seed: UInt64
    /// One that has failed does so again.
    var end = End.done
  }

  /// What holds for a client until it is set anew.
  struct Setting: Sendable {
    var statement: ClientStatement
    /// Of what is set: what was said of that before is forgotten. Nil where a statement may build
    /// on the ones before it.
    var name: String?
  }

  /// An open transaction. A shard has a part in it from the first statement on that it is asked.
  struct Transaction {
    struct Savepoint {
      var name: String
      var settingCount: Int
    }

    /// What each shard does first: BEGIN, savepoints, and what was set since.
    var opening: [Deed]
    var deeds: [Int: [Deed]] = [:]
    /// Shards that may have written something.
    var writers = NodeSet()
    /// A statement has failed: only its end is taken now.
    var hasFailed = false
    /// It has made or changed tables, which nobody else sees yet.
    var hasDefined = false
    /// They hold from its end on, if it is committed.
    var settings: [Setting] = []
    var savepoints: [Savepoint] = []

    init(opening: [Deed], hasFailed: Bool = false) {
      (self.opening, self.hasFailed) = (opening, hasFailed)
    }

    var nodes: [Int] { deeds.keys.sorted() }

    /// The last statement of a shard has come to an end, or waits.
    mutating func note(_ end: Deed.End, at node: Int) {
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
  struct Queue {
    /// Nil until a key has said which.
    var node: Int?
    /// MULTI has been typed, and not only WATCH.
    var isOpen: Bool
    var hasFailed = false
  }

  let name: String
  /// The shard that it talks to past the router; nil for all.
  let node: Int?
  /// In their order, for shards that it has not asked yet.
  private(set) var settings: [Setting] = []
  var transaction: Transaction?
  /// Of kv: the shard that has what it watches, and its queue of commands.
  var queue: Queue?
  /// Its transaction went down with a shard, and it has not been told.
  var hasLostTransaction = false
  /// Of the last statement: for `\why`.
  var route = Route()

  private static let settingCountMax = 1000

  init(name: String, node: Int?) { (self.name, self.node) = (name, node) }

  func note(_ setting: Setting) {
    if let name = setting.name { settings.removeAll { $0.name == name } }
    settings.append(setting)
    if settings.count > Self.settingCountMax { settings.removeFirst() }
  }

  func note(setting statement: ClientStatement, of name: String? = nil) {
    note(Setting(statement: statement, name: name))
  }
}

import EngineAPI
import EngineHost
import Topologies
import Workbench

/// The statements of a race, which the script reader collects without running them.
///
/// Each named session is an actor. The main session's statements run before the race if they
/// precede those of the actors, and otherwise after it.
struct RaceScript {
  struct Statement: Hashable {
    var family: Int
    var session: String
    var text: String
    /// The argument of `\gset`; nil without that command.
    var variablePrefix: String?

    var client: String { ClientIdentity(parsing: session).owner }
  }

  static let clientCountMax = 4
  private static let statementCountMax = 100
  private static let statementSizeBytesMax = 64 << 10

  private(set) var setup: [Statement] = []
  private(set) var racing: [Statement] = []
  private(set) var checks: [Statement] = []

  var clients: [String] { Set(racing.map(\.client)).sorted() }

  /// The part that one side of a comparison between families runs.
  func keeping(family: Int) -> RaceScript {
    var part = self
    for list in [\RaceScript.setup, \.racing, \.checks] {
      part[keyPath: list].removeAll { $0.family != family }
    }
    return part
  }

  /// Gives each client that names no node a leader of its own, where several accept writes.
  /// A session that is already open stays where it is, because it may have variables.
  func spreadOverLeaders(of workbench: Workbench) throws(EngineError) -> RaceScript {
    var spread = self
    let clients = clients
    for (index, statement) in racing.enumerated()
    where statement.session == statement.client && workbench.engines.isReplicated(statement.family)
    {
      let host = try workbench.engines.host(statement.family)
      guard let leaders = (host.engine as? ClusterEngine)?.independentLeaders, !leaders.isEmpty,
        host.existingSession(named: statement.session) == nil,
        let position = clients.firstIndex(of: statement.client)
      else { continue }
      let node = leaders[position % leaders.count]
      spread.racing[index].session = ClientIdentity(statement.client, node: node).name
    }
    return spread
  }

  var isEmpty: Bool { setup.isEmpty && racing.isEmpty }

  /// Lets the last statement set variables, for a `\gset` that follows its semicolon.
  mutating func setVariables(prefix: String) throws(EngineError) {
    let lists = [\RaceScript.checks, \.racing, \.setup]
    guard let list = lists.first(where: { !self[keyPath: $0].isEmpty }) else {
      throw .usage("\\gset must follow a statement")
    }
    self[keyPath: list][self[keyPath: list].count - 1].variablePrefix = prefix
  }

  mutating func append(_ statement: Statement) throws(EngineError) {
    guard statement.text.utf8.count <= Self.statementSizeBytesMax else {
      throw .usage("a statement in a race can have at most 64 KiB")
    }
    guard statement.client != Workbench.mainSession else {
      return racing.isEmpty ? setup.append(statement) : checks.append(statement)
    }
    guard checks.isEmpty else {
      throw .usage(
        "the main session's statements must come before or after those of the other sessions",
        hint: "Give each statement of the race a session, as in FAMILY/A.")
    }
    guard racing.count < Self.statementCountMax,
      Set(clients + [statement.client]).count <= Self.clientCountMax
    else {
      throw .usage(
        "a race takes at most \(Self.clientCountMax) sessions and \(Self.statementCountMax) "
          + "statements")
    }
    racing.append(statement)
  }
}

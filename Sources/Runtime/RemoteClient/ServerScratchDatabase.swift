import EngineAPI
import Workbench

/// The statements that manage a system's scratch databases.
package struct ScratchRules: Sendable {
  package var create: @Sendable (_ name: String) -> String
  package var drop: @Sendable (_ name: String) -> String
  /// Removes everything from the database. In any other one, it fails and changes nothing.
  package var clear: @Sendable (_ name: String) -> String
  /// Whether a statement of a dump concerns roles, which the whole server shares.
  package var isAboutRoles: @Sendable (String) -> Bool
  /// The words of a statement that let it act outside its database; nil if it has none.
  package var serverWideWords: @Sendable (String) -> String?

  package init(
    create: @escaping @Sendable (String) -> String, drop: @escaping @Sendable (String) -> String,
    clear: @escaping @Sendable (String) -> String,
    isAboutRoles: @escaping @Sendable (String) -> Bool,
    serverWideWords: @escaping @Sendable (String) -> String?
  ) {
    (self.create, self.drop, self.clear) = (create, drop, clear)
    (self.isAboutRoles, self.serverWideWords) = (isAboutRoles, serverWideWords)
  }
}

/// A database with a random name.
///
/// Invariants:
/// 1. Only a database that this object has created is ever dropped.
/// 2. No statement is sent until the server has confirmed that the connection is in that database.
///    A pooler can lead any name to the user's data.
final class ServerScratchDatabase: ScratchDatabase {
  private let rules: ScratchRules
  private let name: String
  private let (outside, inside): (ServerEngine, ServerEngine)
  private var filler: ServerSession?
  let family: Family

  init(_ rules: ScratchRules, on server: ServerEngine) throws(EngineError) {
    (self.rules, name) = (rules, "loupe_race_" + server.uniqueWord())
    var settings = server.currentSettings
    settings.ignoredOptions = []
    outside = try server.sibling(settings)
    (settings.address.path, settings.purpose) = (name, .scratch(database: name))
    inside = try server.sibling(settings)
    var family = server.family
    let (system, own, network) = (server.system, server.family, server.network)
    family.open = { [settings] (environment) throws(EngineError) in
      try ServerEngine(system, settings, own, network, environment)
    }
    self.family = family
    do throws(EngineError) { try runToEnd(rules.create(name)) } catch {
      throw EngineError(
        error.code, error.category, "cannot create the scratch database \(name): \(error.message)",
        hint: error.hint)
    }
  }

  /// An interrupted statement could still take effect, so Ctrl-C does not end this one.
  private func runToEnd(_ statement: String) throws(EngineError) {
    let budget = outside.environment.budget.ignoringInterrupts()
    let session = try ServerSession("scratch", of: outside, budget)
    defer { session.close() }
    _ = try session.execute(statement)
  }

  func check(_ statement: String) throws(EngineError) {
    guard let words = rules.serverWideWords(statement) else { return }
    throw EngineError(
      "usage", .usage, "a race on a server cannot use \(words), which acts outside its database",
      hint: "Strings count too, because they can be code. Without `there`, the race runs on the "
        + "built-in engine.")
  }

  func fill(from dump: [UInt8]) throws(EngineError) {
    let session =
      if let filler { filler } else {
        try ServerSession("scratch", of: inside, inside.environment.budget)
      }
    filler = session
    let statements = session.statementRanges(in: dump.span).map { Array(dump[$0]) }
      .filter { !rules.isAboutRoles($0.text) }
    for statement in statements { try check(statement.text) }
    // Each request costs a round trip, so only a statement with data ends one.
    var requests = [Array(rules.clear(name).utf8), []]
    for statement in statements {
      guard statement.last(where: { !ASCII.isSpace($0) }) == UInt8(ascii: ";") else {
        requests += [statement, []]
        continue
      }
      requests[requests.count - 1] += statement
    }
    for statement in requests where !statement.isEmpty {
      do throws(EngineError) { _ = try session.execute(statement.span, parameters: .none) } catch {
        guard error.category != .interrupted else { throw error }
        throw EngineError(
          error.code, error.category, "cannot copy the data to the server: \(error.message)")
      }
    }
  }

  func drop() throws(EngineError) {
    filler.take()?.close()
    do throws(EngineError) { try runToEnd(rules.drop(name)) } catch {
      throw EngineError(
        error.code, error.category, "cannot drop the scratch database \(name): \(error.message)",
        hint: "Run `\(rules.drop(name))` on the server.")
    }
  }
}

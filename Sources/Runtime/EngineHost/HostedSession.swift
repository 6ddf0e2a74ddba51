import EngineAPI

/// A session that a host holds open, under its name.
public final class HostedSession {
  /// The session of whoever names none.
  public static let mainName = "main"

  public let name: String
  /// What holds it while ``isOpen``: a host lets go of the sessions that it closes, so there is no
  /// cycle, and a session that somebody still keeps has a host.
  public internal(set) var host: EngineHost
  public let session: any Session
  /// It has not been closed, by its user or by what happened to the engine.
  public internal(set) var isOpen = true
  /// Statements of this session that wait and have not been answered.
  var waitCount = 0
  /// Its number in the host's journal.
  let journalNumber: Int
  /// Stops the statement that this session runs, and none of another. Any thread may hold it.
  public let interrupt: InterruptFlag.Holder
  /// Gets what happens to the session besides its answers; nil where whoever asks the host does.
  public var listener: ((HostEvent) -> Void)?

  init(
    name: String, session: any Session, host: EngineHost, journalNumber: Int,
    interrupt: InterruptFlag.Holder
  ) {
    self.interrupt = interrupt
    self.name = name
    self.session = session
    self.host = host
    self.journalNumber = journalNumber
  }

  public var isWaiting: Bool { waitCount > 0 }

  /// How it is addressed: `kv`, `kv/B`, `kv@n2`.
  public var label: String { host.family.name + Self.suffix(of: name) }

  /// What stands behind a family's name for a session: nothing for the main one, `/B`, `@n2` for
  /// one at a node of a cluster.
  public static func suffix(of name: String) -> String {
    name == mainName ? "" : name.hasPrefix("@") ? name : "/\(name)"
  }
}

import EngineAPI

/// An engine that forwards statements to a remote server instead of running them in this process.
public protocol RemoteEngine: Engine, WallClock {
  /// Details of the most recently opened connection.
  var connection: RemoteConnection { get }
  /// Removes and returns the connection notices collected since the last call.
  func takeNotices() -> [Notice]
  /// The lines of a result, without what must differ between two servers, such as generated IDs.
  func comparable(_ lines: [String]) -> [String]
  /// The last known state of a view, for a pane, which must not wait.
  /// - Returns: nil until the server has answered for the first time.
  func latestViewModel(of topic: String, arguments: [String]) throws(EngineError)
    -> (any ViewModel)?
  /// Whether a pane's query is in progress.
  var isReadingViews: Bool { get }
  /// Continues that query.
  func advanceViews()
  /// Asks the user for a password that a login needs; nil if there is no terminal.
  var askPassword: PasswordPrompt? { get set }
  /// Opens an engine for clients that have the settings of one of this engine's sessions.
  /// - Throws: `unsupported` unless loads can run on the system.
  func background(like session: any Session) throws(EngineError) -> any BackgroundServer
  /// - Throws: `unsupported` unless the system has scratch databases.
  func makeScratchDatabase() throws(EngineError) -> any ScratchDatabase
}

extension RemoteEngine {
  /// The view with the plan of the last query; nil if the server offers none.
  package var planTopic: String? { topics.first { $0.name.hasSuffix(".plan") }?.name }
}

/// Shows a prompt and reads a password. It returns nil if the user gives none.
public typealias PasswordPrompt = (_ prompt: String) -> String?

/// A session of a ``RemoteEngine``.
package protocol RemoteSession: Session {
  /// The database and the user, for a person to read; empty if the address names neither.
  var loginSummary: String { get }
  /// Lets the next statement open a new session, because the user has read that this one is lost.
  func acknowledgeLoss()
  /// The result columns of a statement, which is not run.
  func columns(of statement: [UInt8]) throws(EngineError) -> [Column]
}

/// Real time, even if the workbench's clock is virtual.
public protocol WallClock {
  var nowMilliseconds: Int64 { get }
  /// Sleeps for the shortest time that the clients can measure.
  func pause()
}

/// A server whose statements all report that they are blocked. Their results arrive as events.
public protocol BackgroundServer: Engine, WallClock {
  /// The node that has acknowledged a session's write, if it was no primary before.
  func newPrimary(writtenBy session: String) -> String?
  /// Whether the server has closed the connection of an idle session.
  func isLost(_ session: String) -> Bool
  /// The statements and the state that each session needs on the client's side.
  var localSetup: (statements: [String], state: [UInt8]) { get }
  /// Whether both engines' sessions have the same database, user and settings on the server.
  func hasSameTarget(as other: any BackgroundServer) -> Bool
  /// The further connections that the server accepts; nil if it does not say.
  func freeConnectionCount() throws(EngineError) -> Int?
  /// Creates the data of a default load.
  /// - Throws: if that would harm the server's other users.
  func makeData(keyCount: Int, connectionCount: Int) throws(EngineError) -> any LoadData
}

/// The data that Loupe has created on a real server for a default load.
public protocol LoadData: AnyObject {
  var name: String { get }
  /// The statements of the load, with `:key` and `:n`.
  var requests: (write: String, read: String) { get }
  /// Whether the oldest keys are about to reach the end of their time to live.
  var mayHaveExpired: Bool { get }
  /// The number under each key that exists.
  /// - Returns: nil if the server has evicted keys, so that a missing one proves nothing.
  func values(of keys: [Int]) throws(EngineError) -> [Int: Int]?
  /// - Parameter isLeaving: waits only briefly for the server, but also after Ctrl-C.
  func remove(keys: [Int], isLeaving: Bool) throws(EngineError)
}

/// A database on a real server that Loupe has created for one experiment.
public protocol ScratchDatabase: AnyObject {
  /// Its engine sends statements to this database.
  var family: Family { get }
  /// - Throws: `usage` if a statement can act outside the database.
  func check(_ statement: String) throws(EngineError)
  /// Replaces the contents with those of a dump, without its roles and privileges.
  func fill(from dump: [UInt8]) throws(EngineError)
  /// Drops the database, even after Ctrl-C.
  func drop() throws(EngineError)
}

/// A description of a server connection. It contains no secrets.
public struct RemoteConnection: Equatable, Sendable {
  /// The server's product and version, such as `PostgreSQL 15.4`.
  public var product: String
  /// The server's host and port, such as `127.0.0.1:5432`.
  public var endpoint: String
  public var isEncrypted: Bool

  public init(product: String = "", endpoint: String = "", isEncrypted: Bool = false) {
    (self.product, self.endpoint, self.isEncrypted) = (product, endpoint, isEncrypted)
  }

  package var summary: String { "\(product) at \(endpoint)" + (isEncrypted ? ", over TLS" : "") }
}

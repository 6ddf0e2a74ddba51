import EngineAPI

/// The way to other programs. It is handed in: the program's has sockets, that of tests has none.
public protocol Network: Sendable {
  /// - Throws: `connection` with the system's reason.
  func open(_ host: String, port: Int, timeoutMilliseconds: Int) throws(EngineError) -> any Link
  /// A variable of the process, where clients look for passwords.
  func variable(_ name: String) -> String?
  /// An unpredictable string.
  func nonce() -> String
  /// Reads a client's configuration file; nil if it does not exist or cannot be read.
  func file(at path: String) -> ClientFile?
  /// A monotonic clock. Unlike the engines' clock, it is never virtual.
  var nowMilliseconds: Int64 { get }
  func sleep(milliseconds: Int)
}

/// A password file, service file or private key.
public struct ClientFile: Sendable {
  /// Nil unless it is a regular file.
  public var contents: [UInt8]?
  /// The permission bits, such as `0o600`.
  public var permissions: Int
  public var isOwnedByRoot: Bool

  public init(contents: [UInt8]?, permissions: Int, isOwnedByRoot: Bool = false) {
    (self.contents, self.permissions, self.isOwnedByRoot) = (contents, permissions, isOwnedByRoot)
  }
}

/// One connection to a server. It ends when nothing holds it any more.
public protocol Link: AnyObject {
  /// - Throws: `connection` when the connection is over.
  func send(_ bytes: [UInt8]) throws(EngineError)
  /// What has come; nothing if nothing has in time.
  /// - Throws: `connection` when the connection is over.
  func receive(waitingMilliseconds: Int) throws(EngineError) -> [UInt8]
}

extension EngineError {
  private static let connectionCode = "connection"

  /// A connection can't be made, or is over.
  public static func connection(_ message: String, hint: String? = nil) -> EngineError {
    EngineError(connectionCode, .device, message, hint: hint)
  }

  /// Whether the protocol state is unknown, so that the connection can no longer be used.
  package var endsConnection: Bool {
    code == Self.connectionCode || code == Self.interrupted().code || scope == .connection
  }
}

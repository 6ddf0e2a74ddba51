import EngineAPI

/// An engine that forwards statements to a remote server instead of running them in this process.
public protocol RemoteEngine: Engine {
  /// Details of the most recently opened connection.
  var connection: RemoteConnection { get }
  /// Removes and returns the connection notices collected since the last call.
  func takeNotices() -> [Notice]
  /// A result line from the built-in engine, without the details that a server does not report.
  func comparable(_ line: String) -> String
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

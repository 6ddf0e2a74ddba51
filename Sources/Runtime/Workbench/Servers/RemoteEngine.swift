import EngineAPI

/// An engine that forwards statements to a remote server instead of running them in this process.
public protocol RemoteEngine: Engine {
  /// How its last connection was made.
  var connection: RemoteConnection { get }
  /// What a person should know of its connections, since it was asked last.
  func takeRemarks() -> [String]
  /// A line that the family's own engine has answered, without what a server does not tell.
  func comparable(_ line: String) -> String
}

/// What is known of a connection to a server. No secret is.
public struct RemoteConnection: Equatable, Sendable {
  /// `PostgreSQL 15.4`
  public var product: String
  /// `127.0.0.1:5432`
  public var place: String
  public var isEncrypted: Bool

  public init(product: String = "", place: String = "", isEncrypted: Bool = false) {
    (self.product, self.place, self.isEncrypted) = (product, place, isEncrypted)
  }

  package var words: String { "\(product) at \(place)" + (isEncrypted ? ", over TLS" : "") }
}

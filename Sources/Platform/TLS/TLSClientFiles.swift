/// The PEM files that a TLS client uses.
public struct TLSClientFiles: Equatable, Sendable {
  /// The trusted certificate authorities; nil for the system's.
  public var rootsPath: String?
  public var revocationListPath: String?
  /// The client certificate, followed by any intermediate certificates.
  public var certificatePath: String?
  /// The private key; nil if it is in the certificate's file.
  public var keyPath: String?
  /// Decrypts the private key.
  public var keyPassword: String?

  public init() {}
}

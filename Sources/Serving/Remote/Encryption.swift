import Core

/// What an address asks of TLS, in the words of whichever system.
struct Encryption: Equatable {
  enum Level: Equatable {
    case none
    /// If the server offers it; only PostgreSQL's protocol can ask.
    case offered
    /// Whoever has signed the certificate.
    case required
    /// The certificate is signed by an authority that is trusted.
    case signed
    /// And it is one for the host.
    case verified
  }

  private static let switches = ["tls", "ssl"]
  private static let roots = ["ca", "sslrootcert", "tlscafile", "cacertfile"]
  private static let trusting = ["insecure", "tlsinsecure", "tlsallowinvalidcertificates"]
  static let optionNames = switches + roots + trusting + ["sslmode"]

  private static let modes: KeyValuePairs<String, Level> = [
    "disable": .none, "allow": .offered, "prefer": .offered, "require": .required,
    "verify-ca": .signed, "verify-full": .verified,
  ]
  private static let secureSchemes = ["rediss", "amqps", "https", "bolt+s", "neo4j+s"]

  var level: Level
  /// Of the authorities that are trusted; nil for the system's.
  var rootsPath: String?

  /// - Parameter usual: where the address says nothing.
  init(_ address: ServerAddress, usual: Level) throws(EngineError) {
    rootsPath = address.option(Self.roots)
    if let mode = address.options["sslmode"] {
      guard let named = Self.modes.first(where: { $0.key == mode })?.value else {
        let known = Self.modes.map(\.key).joined(separator: ", ")
        throw EngineError("usage", .usage, "sslmode is one of \(known)")
      }
      // As in libpq, an authority that is named counts.
      level = named == .required && rootsPath != nil ? .signed : named
    } else if address.scheme.hasSuffix("+ssc") || address.isOn(Self.trusting) {
      level = .required
    } else {
      let isAsked = Self.secureSchemes.contains(address.scheme) || address.isOn(Self.switches)
      level = isAsked || rootsPath != nil ? .verified : usual
    }
  }
}

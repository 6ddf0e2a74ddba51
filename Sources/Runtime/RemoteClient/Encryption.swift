import EngineAPI
import TLS

/// The TLS settings of an address. Every scheme accepts the option names of every system.
package struct Encryption: Equatable, Sendable {
  package enum Level: Comparable, Sendable {
    case none
    /// Uses TLS if the server offers it. Only a protocol that negotiates TLS supports this.
    case offered
    /// Requires TLS, but accepts a certificate from any issuer.
    case required
    /// Requires a certificate signed by a trusted CA.
    case signed
    /// Requires a trusted certificate that also matches the host name.
    case verified
  }

  /// The defaults of a protocol that negotiates TLS.
  package struct Negotiation: Sendable {
    /// Supplies the files that the address does not name.
    package typealias Completion =
      @Sendable (inout TLSClientFiles, inout AddressOptions) throws(EngineError) -> Void

    fileprivate let mode: String
    fileprivate let requireSSL: String
    fileprivate let rootCertificate: String
    fileprivate let complete: Completion

    /// Takes the names of the environment variables that replace three options.
    package init(
      sslmode: String, requiressl: String, sslrootcert: String, complete: @escaping Completion
    ) {
      (mode, requireSSL, rootCertificate) = (sslmode, requiressl, sslrootcert)
      self.complete = complete
    }
  }

  fileprivate static let modes: KeyValuePairs<String, Level> = [
    "disable": .none, "allow": .offered, "prefer": .offered, "require": .required,
    "verify-ca": .signed, "verify-full": .verified,
  ]
  private static let certificateChecks: KeyValuePairs<String, Bool> = [
    "required": true, "optional": true, "none": false, "CERT_REQUIRED": true, "CERT_NONE": false,
    "verify_peer": true, "verify_none": false,
  ]

  package var level = Level.none
  package var files = TLSClientFiles()
  /// The name to request and verify instead of the host's.
  var serverName: String?

  /// As in libpq, an explicitly configured CA is checked even if TLS is optional.
  var checksAuthority: Bool { level >= .signed || level == .offered && files.rootsPath != nil }

  /// The levels that the parts of an address allow. Two parts that exclude each other are an error.
  private struct Bounds {
    var least = (level: Level.none, source: "")
    var most = (level: Level.verified, source: "")
    var isStated = false

    mutating func allow(_ levels: ClosedRange<Level>, by source: String) throws(EngineError) {
      isStated = true
      if levels.lowerBound > least.level { least = (levels.lowerBound, source) }
      if levels.upperBound < most.level { most = (levels.upperBound, source) }
      guard least.level <= most.level else {
        throw .address("\(least.source) conflicts with \(most.source)")
      }
    }
  }

  init() {}

  /// Reads the TLS options. The result is the strictest level that all of them allow.
  /// - Parameter request: what an option that only this system has says about TLS.
  init(
    scheme: String, of system: WireProtocol, _ options: inout AddressOptions,
    request: (isOn: Bool, option: String)?
  ) throws(EngineError) {
    var bounds = try Self.bounds(of: scheme, in: system)
    if let request { try bounds.allow(Self.levels(request.isOn), by: request.option) }
    let requiresSSL = try options.flag("requiressl") == true
    if requiresSSL { try bounds.allow(Self.levels(true), by: options.label("requiressl")) }
    try Self.readSwitches(&options, into: &bounds)
    try readFiles(&options)
    let negotiation = system.tlsNegotiation
    if files.rootsPath != nil, !options.has(["sslmode"]) {
      // A variable may raise the level implied by a CA in the address, but may not disable TLS.
      let variable = bounds.isStated ? nil : try negotiation?.level(&options)
      let most = variable == .required || variable == .signed ? Level.signed : .verified
      try bounds.allow(.required...most, by: "the certificate authority")
    }
    // Naming a certificate asks for TLS, so the connection must not fall back to plain text.
    let impliesTLS =
      files.certificatePath != nil || files.revocationListPath != nil || serverName != nil
    var isRootNamed = files.rootsPath != nil
    if let negotiation {
      if !isRootNamed {
        options.fill("sslrootcert", from: negotiation.rootCertificate)
        files.rootsPath = try options.text("sslrootcert")
        isRootNamed = files.rootsPath != nil
      }
      try negotiation.complete(&files, &options)
      if files.rootsPath == "system" {
        files.rootsPath = nil
        try bounds.allow(.verified ... .verified, by: "sslrootcert=system")
      }
    } else if impliesTLS {
      try bounds.allow(Self.levels(true), by: "a TLS option")
    }
    guard files.certificatePath != nil || files.keyPath == nil && files.keyPassword == nil else {
      throw .address("a private key needs a client certificate", hint: "Add `cert=FILE`.")
    }
    var mode = try options.choice(["sslmode"], Self.modes) ?? (requiresSSL ? .required : nil)
    if mode == nil, let negotiation, !bounds.isStated {
      mode = max(try negotiation.level(&options) ?? .offered, impliesTLS ? .required : .none)
    }
    if let mode {
      // As in libpq, `require` verifies the certificate if a CA is configured.
      let most = mode == .required && files.rootsPath != nil ? Level.signed : mode
      try bounds.allow(mode...most, by: "sslmode")
    }
    level = bounds.isStated ? bounds.most.level : .none
    // libpq falls back to plain text if its default CA rejects an optional TLS connection.
    if level == .offered, !isRootNamed { files.rootsPath = nil }
  }

  private mutating func readFiles(_ options: inout AddressOptions) throws(EngineError) {
    files.rootsPath = try options.text(
      "ca", "sslrootcert", "tlscafile", "cacertfile", "cacert", "ssl_ca_certs", "ca_certs",
      "ssl.ca.location", "ssl_cafile")
    files.revocationListPath = try options.text(
      "sslcrl", "tlscrlfile", "ssl.crl.location", "ssl_crlfile")
    files.certificatePath = try options.text(
      "cert", "sslcert", "tlscertificatekeyfile", "ssl_certfile", "usercert", "certfile",
      "client_cert", "ssl.certificate.location")
    files.keyPath = try options.text(
      "key", "sslkey", "ssl_keyfile", "userkey", "keyfile", "client_key", "ssl.key.location")
    files.keyPassword = try options.text(
      "key_password", "sslpassword", "tlscertificatekeyfilepassword", "ssl_password",
      "ssl.key.password")
    serverName = try options.text("server_name_indication")
    guard serverName != "disable" else {
      throw .address("the option 'server_name_indication' must be a host name")
    }
  }

  private static func bounds(of scheme: String, in system: WireProtocol) throws(EngineError)
    -> Bounds
  {
    var bounds = Bounds()
    if system.tlsSchemes.contains(scheme) {
      try bounds.allow(.required ... .verified, by: "the scheme \(scheme)")
    } else if system.unverifiedTLSSchemes.contains(scheme) {
      try bounds.allow(.required ... .required, by: "the scheme \(scheme)")
    }
    return bounds
  }

  private static func levels(_ isOn: Bool) -> ClosedRange<Level> {
    isOn ? Level.required...Level.verified : Level.none...Level.none
  }

  private static func readSwitches(_ options: inout AddressOptions, into bounds: inout Bounds)
    throws(EngineError)
  {
    for name in ["tls", "ssl", "use_ssl"] {
      guard let isOn = try options.flag(name) else { continue }
      try bounds.allow(levels(isOn), by: options.label(name))
    }
    for name in ["insecure", "tlsinsecure", "tlsallowinvalidcertificates"] {
      guard try options.flag(name) == true else { continue }
      try bounds.allow(.required ... .required, by: options.label(name))
    }
    for name in ["ssl_cert_reqs", "verify", "verify_certs"] {
      let checks =
        name == "verify_certs"
        ? try options.flag(name) : try options.choice([name], certificateChecks)
      guard let checks else { continue }
      try bounds.allow(
        checks ? .signed ... .verified : .required ... .required, by: options.label(name))
    }
    for (name, skipping) in [("tlsallowinvalidhostnames", true), ("ssl_check_hostname", false)] {
      guard try options.flag(name) == skipping else { continue }
      try bounds.allow(.required ... .signed, by: options.label(name))
    }
  }
}

extension Encryption.Negotiation {
  /// The level that the environment variables ask for.
  fileprivate func level(_ options: inout AddressOptions) throws(EngineError) -> Encryption.Level? {
    options.fill("sslmode", from: mode)
    if let level = try options.choice(["sslmode"], Encryption.modes) { return level }
    options.fill("requiressl", from: requireSSL)
    return try options.flag("requiressl") == true ? .required : nil
  }
}

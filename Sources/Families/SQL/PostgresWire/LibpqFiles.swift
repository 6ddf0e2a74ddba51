import EngineAPI
import RemoteClient
import TLS

/// The files that libpq reads: passwords, services and certificates.
///
/// **Source:** PostgreSQL 15, manual, "The Password File", "The Connection Service File" and "SSL
/// Support".
enum LibpqFiles {
  /// The path of a file in the home directory.
  static func path(atHome name: String, _ network: any Network) -> String? {
    network.variable("HOME").flatMap { $0.isEmpty ? nil : "\($0)/\(name)" }
  }

  private static func lines(of bytes: [UInt8]) -> [ArraySlice<UInt8>] {
    bytes.split(separator: 0x0A, omittingEmptySubsequences: false).map {
      $0.last == 0x0D ? $0.dropLast() : $0
    }
  }

  // MARK: - Passwords

  /// The password in the first line of a password file that matches.
  /// - Parameter keys: the host, port, database and user.
  static func password(for keys: [String], at path: String, _ dialer: Dialer) -> String? {
    guard let file = dialer.network.file(at: path) else { return nil }
    guard let contents = file.contents else {
      dialer.warn("password file \"\(path)\" is not a plain file")
      return nil
    }
    guard file.permissions & 0o077 == 0 else {
      dialer.warn(
        "password file \"\(path)\" has group or world access; "
          + "permissions should be u=rw (0600) or less")
      return nil
    }
    for line in lines(of: contents) where line.first != UInt8(ascii: "#") {
      let fields = fields(of: line)
      guard fields.count > keys.count,
        zip(fields, keys).allSatisfy({ $0.isWildcard || $0.bytes.elementsEqual($1.utf8) })
      else { continue }
      let password = fields[keys.count].bytes
      return password.isEmpty ? nil : password.text
    }
    return nil
  }

  /// Splits a line at its colons. A backslash escapes the next character.
  private static func fields(of line: ArraySlice<UInt8>) -> [(bytes: [UInt8], isWildcard: Bool)] {
    var fields: [(bytes: [UInt8], isWildcard: Bool)] = []
    var (rest, bytes) = (line, [UInt8]())
    var isWildcard = rest.starts(with: "*:".utf8)
    while let byte = rest.popFirst() {
      guard byte == UInt8(ascii: ":") else {
        bytes.append(byte == UInt8(ascii: "\\") ? rest.popFirst() ?? byte : byte)
        continue
      }
      fields.append((bytes, isWildcard))
      (bytes, isWildcard) = ([], rest.starts(with: "*:".utf8))
    }
    return fields + [(bytes, isWildcard)]
  }

  // MARK: - Services

  /// The options of a service, from the user's service file or else the system's.
  static func service(named name: String, label: String, _ network: any Network)
    throws(EngineError) -> [(name: String, value: String)]
  {
    let paths = [
      network.variable("PGSERVICEFILE") ?? path(atHome: ".pg_service.conf", network),
      network.variable("PGSYSCONFDIR").map { $0 + "/pg_service.conf" },
    ]
    for case let path? in paths {
      let lines = lines(of: network.file(at: path)?.contents ?? []).map { line in
        var line = line.drop(while: ASCII.isSpace)
        while line.last.map(ASCII.isSpace) == true { line.removeLast() }
        return Array(line).text
      }
      guard let header = lines.firstIndex(where: { $0.hasPrefix("[\(name)]") }) else { continue }
      var options: [(name: String, value: String)] = []
      for index in lines[(header + 1)...].prefix(while: { !$0.hasPrefix("[") }).indices
      where !lines[index].isEmpty && !lines[index].hasPrefix("#") {
        let parts = lines[index].split(
          separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
        guard parts.count == 2, parts[0].utf8.allSatisfy(ASCII.isWord) else {
          throw .address("syntax error in service file \"\(path)\", line \(index + 1)")
        }
        options.append((String(parts[0]), String(parts[1])))
      }
      return options
    }
    throw .address(
      "definition of service \"\(name)\" not found",
      hint: "Define the service that \(label) names in ~/.pg_service.conf or in PGSERVICEFILE.")
  }

  // MARK: - Certificates

  /// Fills in TLS files missing from the address, from environment variables or `~/.postgresql`.
  static let completeTLS: Encryption.Negotiation.Completion = {
    (files, options) throws(EngineError) in
    let network = options.network
    func variable(_ name: String) -> String? {
      network.variable(name).flatMap { $0.isEmpty ? nil : $0 }
    }
    /// As in libpq, a default file that does not exist is skipped.
    func existing(_ named: String?, or name: String) -> String? {
      (named ?? path(atHome: ".postgresql/" + name, network)).flatMap {
        network.file(at: $0) == nil ? nil : $0
      }
    }
    files.rootsPath = files.rootsPath ?? existing(nil, or: "root.crt")
    files.revocationListPath =
      files.revocationListPath ?? variable("PGSSLCRL") ?? existing(nil, or: "root.crl")
    options.fill("sslcertmode", from: "PGSSLCERTMODE")
    guard try options.keyword("sslcertmode", among: ["disable", "allow"]) != "disable" else {
      (files.certificatePath, files.keyPath, files.keyPassword) = (nil, nil, nil)
      return
    }
    let key = files.keyPath ?? variable("PGSSLKEY") ?? existing(nil, or: "postgresql.key")
    // A default certificate without its key must not block connections that need neither.
    if files.certificatePath == nil, key != nil || variable("PGSSLCERT") != nil {
      files.certificatePath = existing(variable("PGSSLCERT"), or: "postgresql.crt")
    }
    if files.certificatePath != nil { files.keyPath = key }
  }

  /// - Throws: if other users can access the private key.
  static func checkKey(of files: TLSClientFiles, _ network: any Network) throws(EngineError) {
    guard let path = files.keyPath ?? files.certificatePath, let file = network.file(at: path),
      file.permissions & (file.isOwnedByRoot ? 0o037 : 0o077) != 0
    else { return }
    throw .address(
      "private key file \"\(path)\" has group or world access",
      hint: "Its permissions must be u=rw (0600) or less, or u=rw,g=r (0640) if root owns it. "
        + "To connect without a client certificate, add `sslcertmode=disable`.")
  }
}

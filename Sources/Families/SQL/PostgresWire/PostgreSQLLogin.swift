import Digests
import EngineAPI
import RemoteClient
import SQLSyntax
import TLS
import UnicodeText

/// The messages between a client and a PostgreSQL server before the first statement.
///
/// **Source:** PostgreSQL 15, manual, "Start-up" and "SASL Authentication".
struct PostgreSQLLogin {
  /// The `require_auth` method names, by authentication request code.
  private static let methods: [Int32: String] = [3: "password", 5: "md5", 10: "scram-sha-256"]

  private let wire: Wire
  private let dialer: Dialer
  let user: String
  let database: String
  private(set) var version = ""
  /// The backend process ID and secret key, which a cancel request must send.
  private(set) var key: [UInt8] = []
  /// How long the login took, which is at least one round trip.
  private(set) var durationMilliseconds = 0
  private var scram: SCRAM?
  private var method = "none"
  private var isChannelBound = false
  private var usesPasswordFile = false

  var process: Int { Int(BigEndian.integer(Array(key.prefix(4)), as: Int32.self) ?? 0) }

  private var settings: PostgreSQLSettings { dialer.settings.postgreSQL }

  init(_ wire: Wire, _ dialer: Dialer) throws(EngineError) {
    (self.wire, self.dialer) = (wire, dialer)
    user = dialer.address.user ?? dialer.network.variable("USER") ?? "postgres"
    database = dialer.address.path.isEmpty ? user : dialer.address.path
    let start = dialer.network.nowMilliseconds
    defer { durationMilliseconds = Int(dialer.network.nowMilliseconds - start) }
    try encrypt()
    var body = BigEndian.bytes(UInt32(3 << 16))
    let parameters = ["user", user, "database", database, "client_encoding", "UTF8"]
    let name =
      switch dialer.settings.purpose {
      case .view: ServerViews.clientName
      case .load: settings.applicationName + "-load"
      case .user, .scratch: settings.applicationName
      }
    for text in parameters + ["application_name", name] + settings.parameters + [""] {
      MessageWriter.append(text, to: &body)
    }
    try wire.send(BigEndian.bytes(Int32(truncatingIfNeeded: body.count + 4)) + body)
    var isAuthenticated = false
    while true {
      var (letter, reader) = try wire.postgreSQLMessage()
      switch letter {
      case "R": isAuthenticated = try authenticate(&reader)
      case "S": if try reader.text() == "server_version" { version = try reader.text() }
      case "K": key = Array(try reader.take(8))
      case "N": dialer.notify(try ServerNotice(&reader).notice)
      case "E": throw loginError(try ServerNotice(&reader))
      case "Z" where isAuthenticated: return
      case "Z": throw .malformedResponse("the server has skipped authentication")
      default: break
      }
    }
  }

  private func loginError(_ notice: ServerNotice) -> EngineError {
    var error = notice.error(in: [])
    // As in libpq, the next host of the address is tried.
    if error.sqlState == .cannotConnectNow { error.category = .device }
    if error.sqlState == .invalidPassword, usesPasswordFile, let path = settings.passwordFilePath {
      error.detail = "password retrieved from file \"\(path)\""
    }
    return error
  }

  private func encrypt() throws(EngineError) {
    let encryption = dialer.encryption
    guard encryption.level != .none else { return }
    try wire.send(BigEndian.bytes(Int32(8)) + BigEndian.bytes(StartupRequest.sslCode))
    switch Unicode.Scalar(try wire.take(1)[0]) {
    case "S":
      try LibpqFiles.checkKey(of: encryption.files, dialer.network)
      try dialer.encrypt(wire)
    case "N" where encryption.level == .offered: break
    case "N": throw .connection("server does not support SSL, but SSL was required")
    default: throw .malformedResponse("\(wire.endpoint) is not a PostgreSQL server")
    }
  }

  /// The password from the address or the environment, or else from the password file. The file
  /// takes precedence after `\connect` has switched to another role.
  private mutating func password() throws(EngineError) -> String {
    let given = dialer.address.password ?? ""
    let keys = [wire.endpoint.host, "\(wire.endpoint.port)", database, user]
    guard given.isEmpty || dialer.address.user != dialer.settings.address.user,
      let path = settings.passwordFilePath,
      let stored = LibpqFiles.password(for: keys, at: path, dialer)
    else { return try dialer.password() }
    usesPasswordFile = true
    return stored
  }

  /// Responds to an authentication request.
  /// - Returns: whether the server has accepted the login.
  private mutating func authenticate(_ reader: inout MessageReader) throws(EngineError) -> Bool {
    let request = try reader.integer(Int32.self)
    method = Self.methods[request] ?? method
    if request == 0 || Self.methods[request] != nil { try checkRequirements(for: request) }
    var response: [UInt8] = []
    switch request {
    case 0:
      // A server that started SCRAM must complete it before AuthenticationOk.
      try scram?.check([])
      return true
    case 3: MessageWriter.append(try password(), to: &response)
    case 5:
      let inner = Digest.md5.hash(Array((try password() + user).utf8))
      let outer = try Digest.md5.hash(Hexadecimal.digits(of: inner) + reader.take(4))
      MessageWriter.append("md5" + Hexadecimal.text(of: outer), to: &response)
    case 10:
      response = try beginSCRAM(offering: reader.rest().split(separator: 0).map { Array($0).text })
    case 11: response = try scram?.proof(for: reader.rest()) ?? []
    case 12:
      try scram?.check(reader.rest())
      scram = nil
      return false
    default:
      throw EngineError(
        .invalidAuthorizationSpecification, .unsupported,
        "authentication method \(request) is not supported")
    }
    var message: [UInt8] = []
    MessageWriter.write("p", to: &message) { $0 += response }
    try wire.send(message)
    return false
  }

  /// Enforces `require_auth` and `channel_binding` before a password is sent.
  private func checkRequirements(for request: Int32) throws(EngineError) {
    guard settings.allowedMethods.contains(method) else {
      throw .connection("require_auth does not allow the server's authentication method, \(method)")
    }
    if settings.channelBinding == "require", request != 10, request != 0 || !isChannelBound {
      throw Self.missingChannelBinding
    }
  }

  private static var missingChannelBinding: EngineError {
    .connection(
      "channel_binding=require, but the server does not offer channel binding",
      hint: "Channel binding needs TLS and a SCRAM password.")
  }

  /// - Returns: the body of SASLInitialResponse.
  private mutating func beginSCRAM(offering mechanisms: [String]) throws(EngineError) -> [UInt8] {
    var binding = SCRAM.ChannelBinding.unused
    if settings.channelBinding != "disable", let hash = wire.peerCertificateHash {
      isChannelBound = mechanisms.contains("SCRAM-SHA-256-PLUS")
      binding = isChannelBound ? .serverEndPoint(hash) : .notOffered
    }
    guard isChannelBound || settings.channelBinding != "require" else {
      throw Self.missingChannelBinding
    }
    let begun = SCRAM(
      .sha256, user: "", password: SASLprep.prepare(try password()), nonce: dialer.network.nonce(),
      binding: binding)
    scram = begun
    var response: [UInt8] = []
    MessageWriter.append(isChannelBound ? "SCRAM-SHA-256-PLUS" : "SCRAM-SHA-256", to: &response)
    response.append(begun.firstMessage, sizedBy: Int32.self)
    return response
  }
}

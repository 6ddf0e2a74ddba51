import Digests
import EngineAPI
import EngineHost
import SQLFamily
import ServerKit
import TLS
import Testing

@testable import PostgresWire
@testable import Server
@testable import Workbench

/// Authentication on the PostgreSQL port.
struct PostgreSQLLoginTests {
  private let harness = Harness([sqlFamily])

  /// Runs statements at the prompt, which needs no login.
  /// - Returns: the notices of the last one.
  @discardableResult private func run(_ statements: String...) throws -> [String] {
    var notices: [String] = []
    for statement in statements {
      let session = try harness.workbench.hostedSession(family: 0, session: "main")
      let outcome = try harness.workbench.execute(Array(statement.utf8).span, in: session)
      if case .tag(_, let given) = outcome { notices = given.map(\.text) }
    }
    return notices
  }

  private func send(_ line: String, from id: Int) -> [String] {
    PostgreSQLMessages.lines(of: harness.send(PostgreSQLMessages.bytes(of: line) ?? [], from: id))
  }

  /// Logs in as a driver does.
  /// - Returns: `trust`, `md5` or `scram` if the login succeeded, otherwise the SQLSTATE.
  private func logIn(
    _ user: String, _ password: String = "", database: String = "postgres", id: Int? = nil
  ) throws -> String {
    let id = id ?? harness.connect()
    func respond(_ body: [UInt8]) -> [UInt8] {
      var message: [UInt8] = []
      MessageWriter.write("p", to: &message) { $0 += body }
      return harness.send(message, from: id)
    }
    let startup = PostgreSQLMessages.bytes(of: "Startup user \(user) database \(database)") ?? []
    var (reply, method) = (harness.send(startup, from: id), "trust")
    switch PostgreSQLMessages.lines(of: reply).first {
    case "R 5":
      let inner = Hexadecimal.digits(of: Digest.md5.hash(Array((password + user).utf8)))
      let outer = Hexadecimal.digits(of: Digest.md5.hash(inner + reply.suffix(4)))
      (reply, method) = (respond(Array("md5".utf8) + outer + [0]), "md5")
    case "R 10":
      var scram = SCRAM(.sha256, user: "", password: password, nonce: "nonce")
      var first = Array("SCRAM-SHA-256\0".utf8)
      first.append(scram.firstMessage, sizedBy: Int32.self)
      (reply, method) = (respond(try scram.proof(for: Array(respond(first).dropFirst(9)))), "scram")
      if reply.first == UInt8(ascii: "R") { try scram.check(Array(reply[9...Int(reply[4])])) }
    default: break
    }
    let last = PostgreSQLMessages.lines(of: reply).last ?? ""
    #expect(harness.closedClients.contains(id) == (last != "Z I"))
    return last == "Z I" ? method : String(last.dropFirst("E S=FATAL C=".count).prefix(5))
  }

  @Test func `a password is enforced, and can be changed and removed`() throws {
    #expect(try logIn("unknown") == "trust")
    let notices = try run("CREATE USER ann PASSWORD 'right one'")
    #expect(notices.first?.contains("\"postgres\" has no password") == true)
    #expect(try logIn("ann", "right one") == "scram")
    #expect(try logIn("ann", "wrong one") == "28P01")
    #expect(try logIn("ann", "wrong one", database: "postgres@copy") == "28P01")
    #expect(try logIn("unknown") == "28000")
    #expect(try logIn("postgres") == "trust")
    try run("BEGIN", "ALTER ROLE ann PASSWORD 'other'")
    #expect(try logIn("ann", "other") == "28P01")
    try run("COMMIT")
    #expect(try logIn("ann", "other") == "scram")
    #expect(try run("ALTER ROLE ann PASSWORD NULL").first?.contains("\"ann\" has no") == true)
    #expect(try logIn("ann") == "trust")
  }

  /// The verifier of RFC 7677's example, whose password is `pencil`.
  private static let pencil =
    "SCRAM-SHA-256$4096:W22ZaJ0SNY7soEsUEjb6gQ==$WG5d8oPm3OtcPnkdi4Uo7BkeZkBFzpcXkuLmtbsT4qY="
    + ":wfPLwcE6nTWhTAmQ7tl2KeoiWGPlZqQxSrmfPwDl2dU="

  @Test(arguments: [
    ("LOGIN", "scram"), ("NOLOGIN", "28000"), ("LOGIN VALID UNTIL '1999-01-01'", "28P01"),
    ("LOGIN VALID UNTIL '2400-01-01'", "scram"), ("LOGIN VALID UNTIL 'infinity'", "scram"),
    ("LOGIN VALID UNTIL '-infinity'", "28P01"), ("LOGIN CONNECTION LIMIT 0", "53300"),
  ])
  func `a role's options decide whether it may log in`(options: String, result: String) throws {
    try run("CREATE ROLE ann PASSWORD '\(Self.pencil)' \(options)")
    #expect(try logIn("ann", "pencil") == result)
  }

  @Test func `NOLOGIN and the CONNECT privilege apply without a password`() throws {
    try run("CREATE ROLE readers", "CREATE USER ann", "CREATE DATABASE shop")
    try run("REVOKE CONNECT ON DATABASE shop FROM PUBLIC")
    #expect(try logIn("readers") == "28000")
    #expect(try logIn("misspelled") == "28000")
    #expect(try logIn("pg_read_all_data") == "28000")
    #expect(try logIn("ann") == "trust")
    #expect(try logIn("ann", database: "shop") == "42501")
  }

  @Test func `max_connections is enforced, and reserves slots for superusers`() throws {
    try run("CREATE USER ann", "ALTER SYSTEM SET superuser_reserved_connections = 1")
    try run("ALTER SYSTEM SET max_connections = 2")
    #expect(try logIn("ann") == "trust")
    #expect(try logIn("ann") == "53300")
    #expect(try logIn("postgres") == "trust")
    #expect(try logIn("postgres") == "53300")
  }

  @Test func `an MD5 verifier gets the MD5 exchange`() throws {
    try run("SET password_encryption = md5", "CREATE USER ann PASSWORD 'right'")
    #expect(try logIn("ann", "right") == "md5")
    #expect(try logIn("ann", "wrong") == "28P01")
  }

  @Test(arguments: [true, false])
  func `the superuser's password survives a crash, and disables passwordless login`(
    isCheckpointed: Bool
  ) throws {
    let password = String(repeating: "longer than a block ", count: 4)
    try run("CREATE USER ann", "ALTER USER postgres PASSWORD '\(password)'")
    if isCheckpointed { try run("CHECKPOINT") }
    try harness.workbench.engines.host(0).crash()
    #expect(try logIn("postgres", password) == "scram")
    #expect(try logIn("postgres") == "28P01")
    #expect(try logIn("ann") == "28P01")
  }

  @Test func `a client cannot skip the login, or change its role afterward`() throws {
    try run("CREATE USER ann PASSWORD '\(Self.pencil)'")
    let early = harness.connect()
    #expect(send("Startup user ann", from: early) == ["R 10"])
    #expect(send("Query select 1", from: early).first?.hasPrefix("E S=FATAL C=08P01") == true)
    let id = harness.connect()
    #expect(try logIn("ann", "pencil", id: id) == "scram")
    for statement in [
      "RESET loupe.client", "RESET ALL", "DISCARD ALL", "\\connect \"postgres\" \"postgres\"",
      "SET ROLE postgres", "SET SESSION AUTHORIZATION postgres",
    ] { _ = send("Query \(statement)", from: id) }
    #expect(send("Query select current_user", from: id).contains("D ann"))
    #expect(send("Query table pg_authid", from: id).first?.contains("C=42501") == true)
  }

  @Test func `a database or user with @ in its name is not a copy`() throws {
    try run("CREATE DATABASE \"postgres@home\"", "CREATE USER \"postgres@work\" SUPERUSER")
    for (user, database) in [("postgres", "postgres@home"), ("postgres@work", "postgres@work")] {
      let id = harness.connect()
      #expect(try logIn(user, database: database, id: id) == "trust")
      #expect(harness.workbench.hub.copies.isEmpty)
      harness.disconnect(id)
    }
  }
}

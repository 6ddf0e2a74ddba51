import Digests
import EngineAPI
import ServerKit
import TLS
import TestKit
import Testing

@testable import RemoteClient
@testable import Server
@testable import Shell
@testable import Workbench

/// Tests `\connect`, which attaches the prompt to an external server.
struct ServerTests {
  @Test(arguments: try GoldenScript.all(in: "Scripts/Servers"))
  func `server responses match the golden scripts`(script: GoldenScript) {
    ConnectedPrompt.check(script, among: allFamilies, protocols: wireProtocols)
  }

  @Test(arguments: [
    ("host=h  dbname = shop ", ["host": "h", "dbname": "shop"]),
    (#"password='a \' b' user=x\ y port=''"#, ["password": "a ' b", "user": "x y"]),
    ("host=a host=b", ["host": "b"]), ("host=h shop", nil), ("password='open", nil),
  ])
  func `a connection string is read as libpq reads it`(text: String, options: [String: String]?) {
    #expect((try? KeywordAddress.options(in: text)) == options)
  }

  @Test(arguments: [
    ("redis://:pw@h:1/2", "redis://@h:1/2"), ("\\c amqp://a:p@ss@h x", "\\c amqp://a@h x"),
    ("postgresql://a:p/w@h/db", "postgresql://a@h/db"),
    ("http://h?ApiKey=k&ca=f", "http://h?ca=f"), ("bolt://h?password=p", "bolt://h"),
    ("postgresql://a@localhost:5432/shop@test-1", nil),
    ("postgresql://127.0.0.1:5432/shop@test-1", nil),
    ("postgresql://h?sslpassword=p&sslkey=k", "postgresql://h?sslkey=k"),
    ("mongodb://h?w=1;tlsCertificateKeyFilePassword=p", "mongodb://h?w=1"),
    ("kafka://h?sasl.password=a;b", "kafka://h"),
    ("SELECT 1/2, 'a:b@c'", nil),
  ])
  func `secrets are redacted from addresses`(text: String, cleaned: String?) {
    #expect(AddressSecret.removed(from: text) == cleaned ?? text)
    #expect(
      InputRewriter(ConnectedPrompt(allFamilies).console).isSensitive(text) == (cleaned != nil))
  }

  @Test func `a partly typed statement is not sent to a newly connected server`() {
    let prompt = ConnectedPrompt(allFamilies)
    _ = prompt.reply("sql")
    let typing = InputRewriter(prompt.console)
    #expect(typing.take("DELETE FROM t\n\\conninfo") == "\\conninfo")
    #expect(typing.take(";") == "DELETE FROM t\n;")
    _ = prompt.reply(typing.take("DELETE FROM t\n\\connect postgresql://localhost") ?? "")
    #expect(typing.take("SELECT 1;") == "SELECT 1;")
  }

  @Test func `every component of an address is parsed`() throws {
    let address = try ServerAddress("Redis://a%20b:p%2F@[::1]:7,h/x@y?TLS=true", defaultPort: 9)
    #expect(address.scheme == "redis" && address.user == "a b" && address.password == "p/")
    #expect(address.endpoints.map(\.description) == ["[::1]:7", "h:9"] && address.path == "x@y")
    #expect(address.options == ["tls": "true"])
  }

  /// Uses the example exchange from RFC 7677.
  @Test func `SCRAM proves the password and rejects a server that does not know it`() throws {
    var scram = SCRAM(.sha256, user: "user", password: "pencil", nonce: "rOprNGfwEbeRWgbNEkqO")
    let nonce = "rOprNGfwEbeRWgbNEkqO%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0"
    let proof = try scram.proof(for: Array("r=\(nonce),s=W22ZaJ0SNY7soEsUEjb6gQ==,i=4096".utf8))
    #expect(proof.text == "c=biws,r=\(nonce),p=dHzbZapWIk4jUhN+Ute9ytag9zjfMHgsqmmiz7AndVQ=")
    try scram.check(Array("v=6rriTRBi23WpRR/wtup+mMhUZUn/dB5nLTJRsjl95G4=".utf8))
    #expect(throws: EngineError.self) { try scram.check(Array("v=AAAA".utf8)) }
  }

}

import Foundation
import TestKit
import Testing

/// Passwords never appear in a recording, the history or a session file.
@Suite struct PasswordTests {
  private static let secret = [
    "sql CREATE ROLE ann LOGIN PASSWORD 'Sesame';",
    "sql ALTER ROLE ann PASSWORD /* new */ E'Sesame';",
    "sql CRATE ROLE bob PASSWORD 'Sesame';", "sql UPDATE accounts SET password = 'Sesame';",
    "sql INSERT INTO accounts (id, password) VALUES (1, 'Sesame');", "kv AUTH Sesame",
    "kv/B ACL SETUSER ann on >Sesame", "kv CREATE ROLE ann PASSWORD 'Sesame'",
    "cql CREATE ROLE ann WITH PASSWORD = 'Sesame';", "queue rabbitmqctl add_user ann Sesame",
    "doc db.createUser({user: 'ann', pwd: 'Sesame', roles: []})",
    "doc connect('mongodb://ann:Sesame@127.0.0.1:1/shop')",
    "cypher CREATE USER ann SET PASSWORD 'Sesame';",
    "cypher ALTER CURRENT USER SET PASSWORD FROM 'Sesame' TO 'Sesame2';",
    "search POST /_security/user/ann {\"password\": \"Sesame\"}",
    "search curl -u ann:Sesame localhost:9200/",
    "stream kafka-configs.sh --alter --add-config SCRAM-SHA-256=[password=Sesame]",
    "\\connect mysql://ann:123/Sesame@db/shop", "\\connect mysql://ann:x@y/Sesame@db",
    "\\connect 'mysql://ann:open Sesame@db'", "\\connect mysql://ann:1?Sesame@db",
    "\\set pw Sesame", "\\export SELECT 1 WHERE password = 'Sesame' to out.csv",
    "\\load 0/s keys=9 AUTH Sesame", "kv \\load 0/s HELLO 3 AUTH ann Sesame",
    "\\operation login kv AUTH Sesame", "\\set login AUTH Sesame",
    "doc \\export db.auth('ann', 'Sesame') to out.csv", "cql LOGIN ann 'Sesame'",
    "kv redis-cli -a Sesame PING", "sql INSERT INTO accounts VALUES (2, 'Sesame');",
  ]
  private static let plain = [
    "sql CREATE TABLE accounts (id int, password text);",
    "sql SELECT password FROM accounts WHERE id::text = '7';", "kv SET author ann",
    "kv SET page https://example.org:8080/@ann", "\\echo auth is next",
    "sql CREATE TABLE users (password text, role text DEFAULT 'member');",
    "sql INSERT INTO users (role) VALUES ('Cannot reset my password');",
  ]

  @Test(arguments: ["session.txt", "session.lesson.md"])
  func `a recording leaves out statements with passwords, and only those`(name: String) throws {
    let home = try ScratchHome()
    let output = try home.run(
      lines: ["\\record \(name)"] + Self.plain + Self.secret + ["\\record off"])
    let text = try #require(home.text(of: name))
    #expect(!text.contains("Sesame"), "\(text)")
    for line in Self.plain { #expect(text.contains(line.drop { $0 != " " }), "\(text)") }
    #expect(output.components(separatedBy: "is not recorded").count == Self.secret.count + 1)
  }

  @Test(arguments: [
    "sql CREATE ROLE ann PASSWORD 'Sesame';\n\\why", "kv AUTH Sesame\n\\why",
    "queue rabbitmqctl add_user ann Sesame\nqueue \\why",
    "doc\ndb.setProfilingLevel(2)\ndb.createUser({user: 'a', pwd: 'Sesame', roles: []})\n"
      + "db.system.profile.find()",
  ])
  func `a later command does not repeat a password`(script: String) throws {
    let output = try ScratchHome().run(["--keep-going", "-c", script]).output
    #expect(!output.contains("Sesame"), "\(output)")
    #expect(output.contains("has a password") || output.contains("xxx"), "\(output)")
  }

  @Test(arguments: [
    (
      ["kv CONFIG SET slowlog-log-slower-than 0", "kv AUTH Sesame", "kv SLOWLOG GET"], "(redacted)"
    ),
    (
      ["\\topology sql raft", "CREATE ROLE ann PASSWORD 'Sesame';", "\\view replication"],
      "ROLE ann …"
    ),
    (
      ["\\topology sql sharded", "CREATE ROLE ann PASSWORD 'Sesame';", "\\view messages"],
      "ROLE ann …"
    ),
    (
      ["sql", "\\compare default vs raft", "CREATE ROLE ann PASSWORD 'Sesame';", "\\back"],
      "with a password"
    ),
    (["\\load 5/s AUTH Sesame", "\\advance 1s", "\\view load", "\\timeline"], "with a password"),
    (["\\operation login AUTH Sesame", "\\operation"], "with a password"),
  ])
  func `a log does not show a password`(lines: [String], shown: String) throws {
    let output = try ScratchHome().run(lines: lines)
    #expect(!output.contains("Sesame") && output.contains(shown), "\(output)")
  }

  @Test(arguments: ["", "\\panes"])
  func `no frame of an animation has a password`(opening: String) throws {
    let home = try ScratchHome()
    let lines = Self.secret.filter { !$0.contains("connect") && !$0.hasPrefix("\\") }
    // A positional INSERT is a secret only if its table exists, and `\back` may remove that.
    let steps = lines.flatMap {
      ($0.contains("accounts VALUES") ? [Self.plain[0]] : []) + [$0, "\\back"]
    }
    let script = ([opening] + steps).joined(separator: "\n")
    try script.write(
      to: home.url.appendingPathComponent("s.txt"), atomically: true, encoding: .utf8)
    _ = try home.run(["run", "s.txt", "--keep-going", "--svg", "s.svg", "--animate"])
    let picture = try #require(home.text(of: "s.svg"))
    let showsPassword = picture.contains("Sesame")
    #expect(!showsPassword)
  }

  @Test func `neither the history nor the session file has a password`() throws {
    let home = try ScratchHome()
    let terminal = try home.start("exec \"$LOUPE\"")
    try terminal.type("", until: "kv>")
    let pasted = "\u{1B}[200~kv PING\nqueue rabbitmqctl add_user bob Sesame\u{1B}[201~"
    for (number, line) in (Self.plain + Self.secret + [pasted, "kv@n1 AUTH Sesame"]).enumerated() {
      try terminal.type(
        "\(line)\rkv INCRBY n\(number) \(7000 + number)\r", until: ") \(7000 + number)")
    }
    let names = try FileManager.default.contentsOfDirectory(atPath: home.url.path)
      .filter { $0.hasPrefix(".loupe_history") }
    #expect(names.count >= 2)
    let text = names.compactMap(home.text).joined()
    #expect(!text.contains("Sesame") && text.contains("CREATE TABLE accounts"), "\(text)")
  }
}

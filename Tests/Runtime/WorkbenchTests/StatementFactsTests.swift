import EngineAPI
import EngineHost
import ServerKit
import Testing
import Workbench

/// Each family states what its statements do, and which of them hold a credential.
struct StatementFactsTests {
  private let workbench = Harness(FamilyScript.all.map(\.family)).workbench

  private func session(of family: String) throws -> any Session {
    let index = try workbench.families.requireIndex(named: family)
    return try workbench.hostedSession(family: index, session: Workbench.mainSession).session
  }

  private static let effects: [(family: String, text: String, facts: StatementFacts?)] = [
    ("sql", "WITH d AS (SELECT 1) INSERT INTO t (a) TABLE d", .addsData),
    ("sql", "SELECT 1 INTO t", .addsData), ("sql", "SELECT 'insert', 'drop'", []),
    ("sql", "EXPLAIN DELETE FROM t", []), ("sql", "EXPLAIN ANALYZE DELETE FROM t", .destroysData),
    ("sql", "/* insert */ DROP TABLE t", .dropsObject), ("sql", "CALL p()", .unknown),
    ("sql", "COPY t (a) FROM STDIN;\n1\n\\.\n", .addsData), ("sql", "COPY t TO STDOUT", []),
    ("sql", "SELEC 1", nil),
    (
      "cql", "BEGIN BATCH DELETE FROM t WHERE k = 1; UPDATE t SET a = 1 WHERE k = 2; APPLY BATCH",
      .unknown
    ),
    ("cql", "COPY t (a) FROM STDIN;\n1\n", .addsData), ("cql", "TRUNCATE t", .destroysData),
    ("cypher", "CALL db.import.batch()", .unknown), ("cypher", "CALL db.labels()", []),
    ("cypher", "MATCH (n {set: 1}) DELETE n", .destroysData), ("cypher", ":rollback", []),
    ("cypher", "FOREACH (i IN [1] | CREATE ())", .addsData),
    ("doc", "db.c.find().forEach(d => db.e.insertOne(d))", .addsData),
    ("doc", "db.c.aggregate([{$out: 'e'}])", .addsData), ("doc", "db.update.find()", []),
    ("doc", "db.runCommand({insert: 'c', documents: [{}]})", .addsData),
    ("doc", "db.c.drop()", .dropsObject), ("doc", "fill()", .unknown), ("doc", "show dbs", []),
    ("kv", "SUNIONSTORE a b", .addsData), ("kv", "GET set", []), ("kv", "DEL set", .destroysData),
    ("kv", "FLUSHALL", .dropsObject), ("kv", "GET", nil),
    ("search", "POST /update/_search", []), ("search", "POST /i/_import\n[]", .addsData),
    ("search", "DELETE /i/_doc/1", .destroysData), ("search", "DELETE /i", .dropsObject),
    ("stream", "produce t x", .addsData), ("stream", "consume produce", []),
    ("stream", "kafka-topics --delete --topic t", .dropsObject),
    ("queue", "publish q x", .addsData), ("queue", "get publish", []),
    ("queue", "rabbitmqctl -p v purge_queue q", .destroysData),
  ]

  @Test func `the parser says whether a statement adds or destroys data`() throws {
    for row in Self.effects {
      #expect(try session(of: row.family).facts(ofText: row.text) == row.facts, "\(row.text)")
    }
  }

  private static let mentions = [
    "sql CREATE TABLE u (id int, password text, role text DEFAULT 'member');",
    "sql CREATE TABLE v (password text CHECK (length(password) >= 12), a text DEFAULT 'b');",
    "sql INSERT INTO tickets VALUES ('Cannot reset my password');",
    "sql INSERT INTO tickets (title) VALUES ('Reset password: the link has expired');",
    "sql INSERT INTO users (name, password) VALUES ('ann', NULL);",
    "sql INSERT INTO users VALUES ('ann', DEFAULT);",
    "sql SELECT password FROM users WHERE name = 'user';", "sql ALTER ROLE ann PASSWORD NULL;",
    "sql UPDATE users SET password = NULL WHERE name = 'ann';",
    "sql CREATE FUNCTION f(p text) RETURNS bigint LANGUAGE sql\n"
      + "AS $$ SELECT count(*) FROM users WHERE password = p AND name <> 'root' $$;",
    "cql INSERT INTO t (id, title) VALUES (1, 'Cannot reset my password');",
    "cypher MERGE (t:Ticket {title: 'Cannot reset my password'});",
    "cypher MATCH (u:User {name: 'ann'}) RETURN u.password;",
    "doc db.users.find({role: 'user'}, {password: 0})",
    "doc db.users.updateMany({password: {$exists: true}}, {$unset: {password: ''}})",
    "doc db.t.insertOne({title: 'Cannot reset my password', user: 'ann'})",
    #"search PUT /u {"mappings": {"properties": {"password": {"type": "keyword"}}}}"#,
    #"search POST /t/_doc {"title": "Cannot reset my password", "user": "ann"}"#,
    "kv HSET user:1 title 'Cannot reset my password' by ann", "kv HGET user:1 password",
    "stream produce user 'Cannot reset my password'",
    "queue publish user 'Cannot reset my password'", "kv redis-cli -p 6379 PING",
    "queue rabbitmqctl list_queues -p shop", "sql psql -p 5432", "kv SET login ann",
  ]
  private static let secrets = [
    "sql INSERT INTO users VALUES ('ann', 'Sesame');",
    "sql INSERT INTO users (password, name) SELECT 'Sesame', 'ann';",
    "sql COPY users FROM STDIN;\nann\tSesame\n\\.",
    "sql CREATE TABLE w (password text);\nINSERT INTO w VALUES ('Sesame');",
    "sql UPDATE users SET (name, password) = ('ann', 'Sesame');",
    "sql ALTER TABLE users ALTER password SET DEFAULT 'Sesame';",
    "sql SELECT * FROM users WHERE password IN ('Sesame');",
    "sql SELECT * FROM users WHERE password LIKE 'Sesame';",
    "sql SELECT * FROM users WHERE 'Sesame' = password;",
    "sql SELECT * FROM users WHERE password = crypt('Sesame', password);",
    "sql DO $$ BEGIN CREATE ROLE ann PASSWORD 'Sesame'; END $$;",
    "sql DO $$ BEGIN INSERT INTO users (password) VALUES ('Sesame'); END $$;",
    #"sql SELECT '{"password": "Sesame"}'::jsonb;"#, "sql SELECT f('host=h password=Sesame');",
    "sql SET app.api_key TO 'Sesame';", "sql SELECT 1; -- password: Sesame",
    "cql INSERT INTO t (id, password) VALUES (1, 'Sesame');", "cql LOGIN ann 'Sesame'",
    "cql USE k; login ann Sesame", "cql CREATE USER ann WITH PASSWORD 'Sesame';",
    "cqlsh db -u ann -p Sesame", "mongosh -u ann -p Sesame", "mongo shop -pSesame",
    "cql UPDATE t SET old_password = 'Sesame' WHERE id = 1;", "sql LOGIN ann 'Sesame'",
    "cypher CREATE (:User {password: 'Sesame'});",
    "cypher :param password => 'Sesame'", "doc db.users.find({password: {$eq: 'Sesame'}})",
    "doc db.runCommand({createUser: 'ann', pwd: secret})", "doc user['password'] = 'Sesame'",
    #"search POST /u/_doc {"password": "Sesame"}"#, "kv HSET user:1 password Sesame",
    #"kv SET user:1 "{\"password\": \"Sesame\"}""#, #"stream produce t '{"password": "Sesame"}'"#,
    "stream INSERT INTO s (id, password) VALUES (1, 'Sesame');",
    "queue connection.open user=ann password=Sesame",
  ]
  private static let pasted = [
    "redis-cli -a Sesame PING", "valkey-cli --pass Sesame", "redis-cli -h db AUTH Sesame",
    "REDISCLI_AUTH=Sesame redis-cli", "docker exec -it db /usr/bin/redis-cli -a Sesame",
    "mongosh -u ann -p Sesame", "mongodump -pSesame", "cqlsh db -u ann -p Sesame",
    "cqlsh -e \"LOGIN ann 'Sesame'\"", "nodetool -u ann -pw Sesame status", "mysql -u ann -pSesame",
    "cypher-shell -u neo4j \\\n  -p Sesame", "curl -su ann:Sesame db/", "PGPASSWORD=Sesame psql",
    "kcat -X sasl.password=Sesame -L", "neo4j-admin dbms set-initial-password Sesame",
  ]

  @Test func `only a password's value is a secret`() throws {
    _ = try session(of: "sql").execute("CREATE TABLE users (name text, password text)")
    _ = try session(of: "sql").execute("CREATE TABLE tickets (title text)")
    for text in Self.mentions { #expect(!workbench.hasPassword(inLines: text), "\(text)") }
    for text in Self.secrets { #expect(workbench.hasPassword(inLines: text), "\(text)") }
  }

  @Test(arguments: FamilyScript.all.map(\.name))
  func `a pasted tool's password is a secret in every family`(family: String) throws {
    for text in Self.pasted {
      #expect(try session(of: family).hasPassword(in: text), "\(text)")
      #expect(workbench.hasPassword(inLines: "\(family) \(text)"), "\(text)")
      #expect(workbench.passwords.isIn(text), "\(text)")
    }
  }
}

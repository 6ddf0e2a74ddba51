import EngineAPI
import ServerKit
import Testing
import Workbench

/// Passwords are recognized without an open session of their family.
struct HiddenPasswordTests {
  private let workbench = Harness(FamilyScript.all.map(\.family)).workbench

  @Test(arguments: [
    "CREATE ROLE ann PASSWORD 'Sesame';", "ALTER ROLE ann WITH PASSWORD = 'Sesame';",
    "AUTH Sesame", "kv AUTH ann Sesame", "kv/B \"auth\" Sesame", "HELLO 3 AUTH ann Sesame",
    "ACL SETUSER ann on >Sesame", "CONFIG SET requirepass Sesame", "CONFIG SET masterauth Sesame",
    "MIGRATE db 1 k 0 5 AUTH2 ann Sesame", "db.auth('ann', 'Sesame')",
    "db.createUser({user: 'ann', pwd: 'Sesame'})", "db.changeUserPassword('ann', 'Sesame')",
    "ALTER CURRENT USER SET PASSWORD FROM 'Sesame' TO 'x';", "curl -u ann:Sesame db/",
    "--add-config SCRAM-SHA-256=[password=Sesame]", "rabbitmqctl add_user ann Sesame",
    "rabbitmqctl change_password ann Sesame", "rabbitmqctl authenticate_user ann Sesame",
    "rabbitmqadmin -p Sesame list queues", "\\connect redis://:Sesame@db", "\\set pw Sesame",
    "SET api_key = 'Sesame'", "apikey=Sesame", "passphrase: Sesame",
  ])
  func `every form of a password is hidden`(text: String) {
    #expect(workbench.passwords.hiding(text) == PasswordText.placeholder)
    #expect(!SecretWords.truncating(text).contains("Sesame"))
  }

  @Test(arguments: [
    "", "SET auth 1", "SET author ann", "SELECT auth FROM t;", "SELECT add_user(1) FROM t;",
    "CREATE TABLE t (password text);", "CONFIG GET requirepass", "SET page https://example.org/",
  ])
  func `other statements are unchanged`(text: String) {
    #expect(workbench.passwords.hiding(text) == text)
  }
}

import DocumentEngine
import EngineAPI
import ServerKit
import TLS
import Testing

@testable import MongoWire
@testable import RemoteClient

/// Each connection option and environment variable is either applied or rejected before anything is
/// sent.
struct ConnectionSettingsTests {
  private static let files = [
    "/home/.pg_service.conf": """
    # services
    [shop]
      host=db
    port=6000
    dbname=shop
    sslmode=require
    [broken]
    host = db
    [odd]
    krbsrvname=x
    """,
    "/tls/.postgresql/root.crt": "", "/tls/.postgresql/postgresql.crt": "",
    "/tls/.postgresql/postgresql.key": "", "c": "", "/keyless/.postgresql/postgresql.crt": "",
  ]

  /// - Parameter line: `NAME=VALUE` for each variable, then the address.
  private static func settings(_ line: String) throws -> ConnectionSettings {
    var words = line.split(separator: " ").map(String.init)
    let text = words.removeLast()
    let pairs = words.map { $0.split(separator: "=", maxSplits: 1).map(String.init) }
    let network = LoopbackNetwork(nil)
    network.variables = Dictionary(uniqueKeysWithValues: pairs.map { ($0[0], $0[1]) })
    network.files = files.mapValues { ClientFile(contents: Array($0.utf8), permissions: 0o600) }
    let scheme = ServerAddress.scheme(of: text)
    let system = try #require(wireProtocols.first { $0.schemes.contains(scheme) })
    return try ConnectionSettings(try system.address(text), of: system, network)
  }

  @Test(arguments: [
    ("redis://h", "none"), ("redis://h?ssl=True", "verified"), ("mongodb://h?TLS=ON", "verified"),
    ("rediss://h?ssl_cert_reqs=none", "required"), ("rediss://h?insecure=false", "verified"),
    ("amqp://h?cacertfile=f", "verified"), ("amqp://h?verify=verify_peer", "verified"),
    ("mongodb://h?authSource=a;tls=true", "verified"), ("bolt+ssc://h", "required"),
    ("mongodb://h?tlsCAFile=f&tlsAllowInvalidHostnames=true", "signed"),
    ("kafka://u@h?security.protocol=sasl_ssl", "verified"), ("http://h?use_ssl=1", "verified"),
    ("postgresql://h", "offered"), ("postgresql://h?ssl=false", "none"),
    ("postgresql://h?sslmode=REQUIRE", "required"), ("postgresql://h?requiressl=1", "required"),
    ("postgresql://h?sslmode=require&sslrootcert=f", "signed"),
    ("postgresql://h?sslmode=disable&sslrootcert=f", "none"),
    ("postgresql://h?sslrootcert=system", "verified"),
    ("PGSSLMODE=verify-full postgresql://h", "verified"),
    ("PGSSLMODE=verify-full postgresql://h?sslmode=disable", "none"),
    ("PGSSLMODE=disable postgresql://h?ca=f", "verified"),
    ("PGSSLMODE=require PGSSLROOTCERT=f postgresql://h", "signed"),
    ("PGREQUIRESSL=1 postgresql://h", "required"), ("PGSSLMODE=require redis://h", "none"),
    ("redis://h?cert=c", "verified"), ("postgresql://h?sslcert=c", "required"),
    ("PGSSLCERT=c postgresql://h", "offered"),
    ("HOME=/tls postgresql://h?sslmode=require", "signed"),
    ("HOME=/home PGSSLMODE=disable postgresql://?service=shop", "required"),
    ("mongodb://h?authMechanism=MONGODB-X509", "verified"),
    ("cassandra://h?ssl=true&validate=false", "required"),
    ("kafka://h?ssl.ca.location=f&ssl.endpoint.identification.algorithm=none", "signed"),
  ])
  func `TLS settings follow the address`(line: String, level: String) throws {
    #expect("\(try Self.settings(line).encryption.level)" == level)
  }

  @Test(arguments: [
    ("postgresql://h/a?dbname=b&host=x,y&port=1,2", "x:1,y:2/b"),
    ("PGHOST=x PGPORT=1 PGDATABASE=b postgresql://", "x:1/b"),
    ("PGHOST=x PGPORT=1 PGDATABASE=b postgresql://h:5432/a", "h:5432/a"),
    ("PGPORT=1 PGDATABASE=b postgresql://h?dbname=c", "h:1/c"),
    ("postgresql://?hostaddr=::1", "[::1]:5432/"), ("redis://h/1?db=2", "h:6379/2"),
    ("cassandra://h?keyspace=k", "h:9042/k"), ("NEO4J_DATABASE=d bolt://h", "h:7687/d"),
    ("amqps://h", "h:5671/"), ("amqp://h", "h:5672/"), ("postgresql://h?hostaddr=::1", "h:5432/"),
    ("HOME=/home PGHOST=x PGPORT=1 PGSERVICE=shop postgresql://", "db:6000/shop"),
    ("HOME=/home postgresql://h/a?service=shop", "h:6000/a"),
  ])
  func `the connection target follows the address`(line: String, target: String) throws {
    let address = try Self.settings(line).address
    #expect(
      address.endpoints.map(\.description).joined(separator: ",") + "/" + address.path == target)
  }

  @Test(arguments: [
    ("redis://h?ssl=maybe", "'ssl'"), ("rediss://h?ssl=false", "conflicts"),
    ("redis://h?ssl=true&ssl=false", "two values"), ("redis://h?tls=1&ssl=0", "conflicts"),
    ("rediss://h?sslmode=disable", "conflicts"), ("redis://h?tls=false&ca=f", "conflicts"),
    ("redis://h:1,ssl=true", "host name"), ("redis://h/0&ssl=true", "number"),
    ("redis://h?port=2", "'port'"), ("redis://:1?secret@h", "an option of the address"),
    ("postgresql://h?sslmode=verify-full&insecure=true", "conflicts"),
    ("redis://h?key=k", "needs a client certificate"), ("postgresql://h?host=/tmp", "'host'"),
    ("postgresql://a,b?hostaddr=::1", "1 hostaddr"), ("postgresql://h/a%00b", "zero byte"),
    ("postgresql://h?port=1,2", "2 port numbers"), ("PGPORT=x postgresql://h", "PGPORT"),
    ("PGSSLMODE=strict postgresql://h", "PGSSLMODE"),
    ("PGSERVICE=s postgresql://h", "\"s\" not found"),
    ("PGCHANNELBINDING=always postgresql://h", "PGCHANNELBINDING"),
    ("PGCLIENTENCODING=LATIN1 postgresql://h", "PGCLIENTENCODING"),
    ("HOME=/home postgresql://?service=broken", "line 8"),
    ("HOME=/home postgresql://?service=odd", "'krbsrvname' of the service file"),
    ("postgresql://h?require_auth=md5,!none", "'require_auth'"),
    ("redis://h?ssl=false&cert=c", "conflicts"),
    ("redis://h?socket_timeout=nan", "'socket_timeout'"),
    ("mongodb://h?w=0", "'w'"), ("mongodb://h?readPreference=secondary", "'readpreference'"),
    ("mongodb://a,b?directConnection=true", "one host"), ("kafka://h/topic", "no path"),
    ("kafka://u:p@h?mechanism=GSSAPI", "'mechanism'"), ("amqp://h?channel_max=1", "'channel_max'"),
    ("kafka://h?security.protocol=SASL_SSL", "user name"), ("bolt://h?policy=p", "'policy'"),
    ("cassandra://h?consistency=ALL", "'consistency'"), ("http://h?index=i", "'index'"),
  ])
  func `an unsupported option is rejected by name`(line: String, reason: String) {
    let error = #expect(throws: EngineError.self) { try Self.settings(line) }
    #expect(error?.message.contains(reason) == true)
  }

  @Test(arguments: [
    ("postgresql://h?sslcert=c&sslkey=k&sslpassword=p&sslrootcert=r", "r c k p"),
    ("PGSSLCERT=c PGSSLKEY=k PGSSLROOTCERT=r postgresql://h", "r c k -"),
    ("HOME=/keyless postgresql://h", "- - - -"),
    ("PGSSLCERT=missing PGSSLKEY=k postgresql://h", "- - - -"),
    ("PGSSLCERT=c PGSSLCERTMODE=disable postgresql://h", "- - - -"),
    (
      "HOME=/tls postgresql://h",
      "- /tls/.postgresql/postgresql.crt /tls/.postgresql/postgresql.key -"
    ),
    ("mongodb://h?tlsCertificateKeyFile=c&tlsCertificateKeyFilePassword=p&tlsCAFile=r", "r c - p"),
    ("rediss://h?ssl_certfile=c&ssl_keyfile=k&ssl_password=p", "- c k p"),
    ("cassandra://h?certfile=r&usercert=c&userkey=k", "r c k -"),
    ("neo4j+s://h?certfile=c&keyfile=k", "- c k -"),
    ("https://h?client_cert=c&client_key=k", "- c k -"),
    ("kafka://h?ssl.certificate.location=c&ssl.key.location=k&ssl.key.password=p", "- c k p"),
    ("amqps://h?cacertfile=r&certfile=c&keyfile=k", "r c k -"),
  ])
  func `TLS file options accept each driver's names`(line: String, expected: String) throws {
    let files = try Self.settings(line).encryption.files
    let found = [files.rootsPath, files.certificatePath, files.keyPath, files.keyPassword]
    #expect(found.map { $0 ?? "-" }.joined(separator: " ") == expected)
  }

  @Test func `MongoDB's concerns are added to the commands that accept them`() throws {
    let settings = try Self.settings("mongodb://h?w=2&journal=true&readConcernLevel=majority")
    func added(_ command: BSONDocument) -> [String] {
      let fields = settings.mongoDB.addingConcerns(command)
      return ["writeConcern", "readConcern"].filter { fields[$0] != nil }
    }
    #expect(added(["insert": "c"]) == ["writeConcern"] && added(["find": "c"]) == ["readConcern"])
    #expect(added(["aggregate": "c", "pipeline": [["$out": "d"]]]).count == 2)
    #expect(added(["insert": "c", "autocommit": false]).isEmpty)
    #expect(added(["commitTransaction": 1, "autocommit": false]) == ["writeConcern"])
    let own: BSONDocument = ["insert": "c", "writeConcern": ["w": 1]]
    #expect(settings.mongoDB.addingConcerns(own) == own)
  }

}

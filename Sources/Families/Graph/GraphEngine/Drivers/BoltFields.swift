import EngineAPI

/// Reads the maps of Bolt messages other than HELLO, BEGIN and RUN. Neo4j accepts unknown keys in
/// all of them, so that newer drivers can add some; a known key must have the right type.
///
/// **Source:** Neo4j documentation, "Bolt protocol": Message specification.
package enum BoltFields {
  /// Reads the options of PULL and DISCARD.
  /// - Returns: the number of records, or -1 for all; and the result's ID.
  package static func stream(_ extra: Value) throws(EngineError) -> (count: Int64, id: Int64?) {
    try read(extra, of: "PULL or DISCARD") { (options) throws(EngineError) in
      guard let count = try options.integer("n"), count == -1 || count > 0 else {
        throw .argument("`n` in PULL or DISCARD must be -1 or at least 1")
      }
      return (Int64(count), try options.integer("qid").map { Int64($0) })
    }
  }

  /// Reads a ROUTE message. The routing context holds the parameters of the driver's URL.
  package static func route(context: Value, extra: Value) throws(EngineError)
    -> (address: String?, policy: String?, database: String?)
  {
    let database = try read(extra, of: "ROUTE") { (options) throws(EngineError) in
      try options.refuse("imp_user")
      return try options.text("db")
    }
    return try read(context, of: "a routing context") { (options) throws(EngineError) in
      (try options.text("address"), try options.text("policy"), database)
    }
  }

  /// Validates a LOGON message. Any user name and password are accepted.
  package static func checkLogOn(_ token: Value) throws(EngineError) {
    try read(token, of: "LOGON") { (options) throws(EngineError) in
      try options.acceptWithoutEffect("scheme", "principal", "credentials", "realm", as: .text)
    }
  }

  static func read<Result>(
    _ map: Value, of owner: String, _ body: (Options) throws(EngineError) -> Result
  ) throws(EngineError) -> Result {
    var reader = PackStreamReader(PackStreamWriter.encoded(map))
    return try Options.read(try reader.value(), of: owner) { (options) throws(EngineError) in
      defer { _ = options.remainder() }
      return try body(options)
    }
  }
}

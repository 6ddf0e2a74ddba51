import Digests
import EngineAPI
import SQLSyntax

/// pgcrypto: digests, random bytes, and bcrypt password hashing. Encryption is not implemented.
///
/// **Source:** PostgreSQL 15, manual, "pgcrypto".
enum CryptographyExtension {
  static let bundle = BundledExtension(
    name: "pgcrypto", version: "1.3", comment: "cryptographic functions",
    functions: digests + random + passwords)

  private static func digest(_ a: [SQLValue]) throws(EngineError) -> SQLValue {
    .text(try algorithm(named: a[1].string).hash(a[0].bytes))
  }

  private static func authenticate(_ a: [SQLValue]) throws(EngineError) -> SQLValue {
    .text(try algorithm(named: a[2].string).hmac(a[0].bytes, key: a[1].bytes))
  }

  private static func algorithm(named name: String) throws(EngineError) -> Digest {
    if let digest = Digest(rawValue: name.lowercased()) { return digest }
    throw .sql(.invalidParameterValue, "Cannot use \"\(name)\": No such hash algorithm")
  }

  private static let digests: [FunctionDefinition] = [
    function("digest(text, text) bytea") { a, _ throws(EngineError) in try digest(a) },
    function("digest(bytea, text) bytea") { a, _ throws(EngineError) in try digest(a) },
    function("hmac(text, text, text) bytea") { a, _ throws(EngineError) in try authenticate(a) },
    function("hmac(bytea, bytea, text) bytea") { a, _ throws(EngineError) in
      try authenticate(a)
    },
  ]

  private static let random: [FunctionDefinition] = [
    function("gen_random_bytes(int4) bytea", .volatile) { a, context throws(EngineError) in
      guard (1...1024).contains(a[0].integer) else {
        throw .sql(.externalRoutineInvocationException, "Length not in range")
      }
      return .text((0..<a[0].position).map { _ in randomByte(&context) })
    },
    function("gen_random_uuid() uuid", .volatile) { _, context in
      .uuid(UUIDFunctions.random(&context))
    },
  ]

  private static func randomByte(_ context: inout EvaluationContext) -> UInt8 {
    UInt8(truncatingIfNeeded: context.random.nextUnique() >> 24)
  }

  /// A hash of this cost takes a few seconds.
  private static let costMax = 16

  private static let passwords: [FunctionDefinition] = [
    function("gen_salt(text) text", .volatile) { a, context throws(EngineError) in
      try salt(a[0].string, rounds: 6, &context)
    },
    function("gen_salt(text, int4) text", .volatile) { a, context throws(EngineError) in
      try salt(a[0].string, rounds: a[1].position, &context)
    },
    function("crypt(text, text) text") { a, context throws(EngineError) in
      try context.budget.checkLimits()
      if let cost = Bcrypt.cost(of: a[1].string), cost > costMax {
        throw .sql(
          .programLimitExceeded, "bcrypt cost \(cost) exceeds the maximum of \(costMax)",
          hint: "Each step doubles the time, and the hash cannot be interrupted.")
      }
      guard let hash = Bcrypt.hash(a[0].bytes, salt: a[1].string) else {
        throw .sql(
          .invalidParameterValue, "invalid salt",
          hint: "Use gen_salt('bf'), the only supported algorithm.")
      }
      return .text(hash)
    },
  ]

  private static func salt(_ kind: String, rounds: Int, _ context: inout EvaluationContext)
    throws(EngineError) -> SQLValue
  {
    guard kind.lowercased() == "bf" else {
      if ["md5", "des", "xdes"].contains(kind.lowercased()) {
        throw .unsupported("gen_salt('\(kind)')")
      }
      throw .sql(.invalidParameterValue, "gen_salt: Unknown salt algorithm")
    }
    let bytes = (0..<16).map { _ in randomByte(&context) }
    guard let salt = Bcrypt.salt(cost: rounds, random: bytes) else {
      throw .sql(.invalidParameterValue, "gen_salt: Incorrect number of rounds")
    }
    return .text(salt)
  }
}

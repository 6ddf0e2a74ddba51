import EngineAPI

/// The error replies of replication, Sentinel and Redis Cluster, worded as in Redis 7.0.
extension EngineError {
  /// Creates an error whose code is the first word of `text`.
  static func redis(_ text: String, _ category: Category = .usage, hint: String? = nil)
    -> EngineError
  { EngineError(String(text.prefix { $0 != " " }), category, text, hint: hint) }

  static func redisArity(_ command: String) -> EngineError {
    redis("ERR wrong number of arguments for '\(command)' command", .syntax)
  }

  static func redisUnsupported(_ what: String, hint: String? = nil) -> EngineError {
    redis("ERR \(what) is not supported by Loupe", .unsupported, hint: hint)
  }

  static let redisSyntax = redis("ERR syntax error", .syntax)
  static let redisNotInteger = redis("ERR value is not an integer or out of range")
  static let clusterDown = redis(
    "CLUSTERDOWN The cluster is down", .conflict,
    hint: "A slot has no working primary, or this node cannot reach most primaries. See \\nodes.")
  static let waitOnReplica = redis(
    "ERR WAIT cannot be used with replica instances. Please also note that since Redis 4.0 if a "
      + "replica is configured to be writable (which is not the default) writes to replicas are "
      + "just local and are not propagated.")
  static let unblockedByDemotion = redis(
    "UNBLOCKED force unblock from blocking operation, instance state changed (master -> replica?)",
    .conflict)
}

/// The words of a command, with the conversions that the server's own commands need.
struct RedisCommand {
  let words: [[UInt8]]

  init(_ words: [[UInt8]]) { self.words = words }

  var count: Int { words.count }

  /// A word as text; empty if there is none.
  func text(_ index: Int) -> String {
    index < count ? String(decoding: words[index].prefix(128), as: UTF8.self) : ""
  }

  /// A word in lowercase; empty if there is none.
  subscript(index: Int) -> String { text(index).lowercased() }

  func integer(_ index: Int) throws(EngineError) -> Int {
    guard let number = Int(text(index)) else { throw .redisNotInteger }
    return number
  }

  /// Checks the number of words of a subcommand.
  func expectCount(_ range: ClosedRange<Int>) throws(EngineError) {
    guard range.contains(count) else { throw .redisArity("\(self[0])|\(self[1])") }
  }
}

extension Reply {
  static func number(_ value: Int) -> Reply { .integer(Int64(value)) }

  /// A map in RESP3, and a flat array in RESP2.
  static func fields(_ pairs: [(String, Reply)], protocolVersion: Int) -> Reply {
    let flat = pairs.flatMap { [Reply.text($0.0), $0.1] }
    return protocolVersion == 3 ? .map(flat) : .array(flat)
  }
}

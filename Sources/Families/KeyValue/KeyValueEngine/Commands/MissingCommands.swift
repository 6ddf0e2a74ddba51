import EngineAPI

/// The commands and options of Redis 8 and of modules, which Loupe refuses with an explanation.
enum MissingCommands {
  /// The modules, by the prefix of their commands. Redis 8 includes all but the last four.
  private static let modules: [Substring: String] = [
    "json": "RedisJSON", "ft": "RediSearch", "_ft": "RediSearch", "ts": "RedisTimeSeries",
    "bf": "RedisBloom", "cf": "RedisBloom", "cms": "RedisBloom", "topk": "RedisBloom",
    "tdigest": "RedisBloom", "graph": "RedisGraph", "rg": "RedisGears", "ai": "RedisAI",
    "cl": "redis-cell",
  ]
  private static let nearest: [Substring: String] = [
    "json": "a hash (HSET), or the doc family", "ft": "the search family",
    "ts": "a stream (XADD) or a sorted set", "bf": "a set (SADD)", "cf": "a set (SADD)",
    "graph": "the cypher family",
  ]
  private static let vectorSets = [
    "vadd", "vcard", "vdim", "vemb", "vgetattr", "vinfo", "vismember", "vlinks", "vrandmember",
    "vrange", "vrem", "vsetattr", "vsim",
  ]
  private static let newer = [
    "delex", "digest", "hotkeys", "msetex", "xackdel", "xcfgset", "xdelex",
  ]
  private static let referenceOptions = ["keepref", "delref", "acked"]
  private static let newerOptions = [
    "set": ["ifeq", "ifne", "ifdeq", "ifdne"], "bitop": ["diff", "diff1", "andor", "one"],
    "xadd": referenceOptions + ["idmp", "idmpauto"], "xtrim": referenceOptions,
    "xreadgroup": ["claim"],
  ]

  /// The sentence that explains an unknown command; nil if Redis does not have it either.
  static func explanation(of command: String) -> String? {
    let name = command.lowercased()
    let parts = name.split(separator: ".")
    let origin: String
    if parts.count == 2, let module = modules[parts[0]] {
      origin = "belongs to the \(module) module"
    } else if vectorSets.contains(name) {
      origin = "belongs to the vector sets of Redis 8"
    } else if newer.contains(name) {
      origin = "is a command of Redis 8"
    } else {
      return nil
    }
    return "\(name.uppercased()) \(origin). Loupe follows Redis 7.4 and does not implement it."
      + (nearest[parts[0]].map { " The nearest is \($0)." } ?? "")
  }

  /// Adds a hint to the syntax error that an option of Redis 8 caused.
  @inline(never)
  static func explaining(_ error: EngineError, of command: String, _ words: Words) -> EngineError {
    guard let options = newerOptions[command], error.hint == nil,
      error.reason == .unexpectedToken
    else { return error }
    // Keys and values are not options.
    let candidates =
      command == "bitop" ? words.dropFirst().prefix(1) : words.dropFirst(command == "set" ? 3 : 2)
    guard let option = candidates.first(where: { options.contains($0.text.lowercased()) }) else {
      return error
    }
    var explained = error
    explained.hint =
      "\(option.text.uppercased()) is an option of Redis 8. Loupe follows Redis 7.4 and does not "
      + "implement it."
    return explained
  }
}

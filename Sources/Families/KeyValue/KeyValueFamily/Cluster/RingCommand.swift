import EngineAPI
import KeyValueEngine

/// A command as the coordinator sees it: the keys it needs and how it uses them.
struct RingCommand {
  /// Commands that block, or that need all nodes to agree on one order.
  private static let leaderCommands: Set = [
    "multi", "exec", "watch", "eval", "evalsha", "eval_ro", "evalsha_ro", "script", "fcall",
    "fcall_ro", "function", "subscribe", "psubscribe", "ssubscribe",
    "blpop", "brpop", "blmove", "blmpop", "bzpopmin", "bzpopmax", "bzmpop", "brpoplpush", "wait",
    "waitaof",
  ]
  private static let keySizeBytesMax = 32 << 20

  let description: CommandDescription
  /// The session's database.
  let database: Int
  /// The command name, in lowercase.
  let name: String

  init(_ description: CommandDescription, in database: Int) {
    (self.description, self.database) = (description, database)
    name = Self.lowercased(description.words.first ?? [])
  }

  var words: [[UInt8]] { description.words }

  private static func lowercased(_ word: [UInt8]) -> String {
    String(decoding: word.prefix(40), as: UTF8.self).lowercased()
  }

  /// A word in lowercase; empty if the command is shorter.
  func option(_ index: Int) -> String { index < words.count ? Self.lowercased(words[index]) : "" }

  private func options(from index: Int) -> [String] { words.dropFirst(index).map(Self.lowercased) }

  static func needsLeader(_ subject: String) -> EngineError {
    EngineError(
      "unsupported", .unsupported, "\(subject) needs a leader, and a quorum cluster has none",
      hint: "`\\topology kv raft` has a leader.")
  }

  func checkSupport() throws(EngineError) {
    if Self.leaderCommands.contains(name) { throw Self.needsLeader(name.uppercased()) }
    if name == "client", option(1) == "pause" { throw Self.needsLeader("CLIENT PAUSE") }
    // No single node sees every write, so none could report them all.
    if name == "client", option(1) == "tracking", option(2) == "on" {
      throw Self.needsLeader("CLIENT TRACKING")
    }
    for key in description.keys { try Self.checkSize(of: key) }
  }

  static func checkSize(of key: [UInt8]) throws(EngineError) {
    guard key.count > keySizeBytesMax else { return }
    throw EngineError("ERR", .limit, "ERR a key in a quorum cluster has at most 32 MiB")
  }

  /// The distinct keys that the command names.
  var addresses: [KeyAddress] {
    guard description.name != nil, !["spublish", "sunsubscribe"].contains(name) else { return [] }
    var found = description.keys.map { KeyAddress($0, in: database) }
    if name == "move", let target = databaseNumber(at: 2) {
      found.append(KeyAddress(words[1], in: target))
    } else if name == "copy", let index = options(from: 3).lastIndex(of: "db"),
      let target = databaseNumber(at: index + 4)
    {
      found[1].database = target
    }
    return Set(found).sorted()
  }

  private func databaseNumber(at index: Int) -> Int? {
    Int(option(index)).flatMap { (0..<KeyAddress.databaseCount).contains($0) ? $0 : nil }
  }

  /// The databases in which the command reads every key.
  var scannedDatabases: [Int] {
    switch description.name {
    case "keys", "dbsize", "randomkey", "flushdb": [database]
    case "flushall": Array(0..<KeyAddress.databaseCount)
    case "swapdb": [1, 2].compactMap(databaseNumber)
    case "debug" where description.isWrite: [database]
    // A BY or GET pattern can refer to any key.
    case "sort", "sort_ro":
      words.dropFirst(2).joined().contains(UInt8(ascii: "*")) ? [database] : []
    default: []
    }
  }

  /// Whether neither its effect nor its reply depends on the values that its keys had.
  var isBlindWrite: Bool {
    name == "set"
      ? !options(from: 3).contains(where: ["nx", "xx", "get", "keepttl"].contains)
      : ["setex", "psetex", "mset"].contains(name)
  }

  var isDeletion: Bool { name == "del" || name == "unlink" }

  /// Whether it depends only on the existence of its keys, on which all siblings agree.
  var ignoresValues: Bool { isDeletion || name == "exists" || name == "touch" }

  /// The members or fields that it writes even if they already have that value.
  var assignedElements: Set<[UInt8]> {
    switch name {
    case "sadd": Set(words.dropFirst(2))
    case "smove": [words[3]]
    case "hset", "hmset": Set(stride(from: 2, to: words.count, by: 2).map { words[$0] })
    default: []
    }
  }
}

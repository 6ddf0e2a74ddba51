import EngineAPI
import Topologies

extension RaceSupport {
  /// By type: the command that reads a whole value, and its arguments after the key.
  private static let readCommands = [
    "string": ("GET", ""), "list": ("LRANGE", " 0 -1"), "set": ("SMEMBERS", ""),
    "hash": ("HMGET", ""), "zset": ("ZRANGE", " 0 -1 WITHSCORES"), "stream": ("XRANGE", " - +"),
  ]

  /// These have no condition, although their replies can depend on the old value.
  private static let overwritingCommands: Set<Substring> = [
    "set", "getset", "hset", "zadd", "geoadd", "setbit", "bitfield",
  ]

  /// In a larger keyspace, a race compares only the keys that its statements name.
  private static let listedKeyCountMax = 1000

  static let redis: RaceSupport = {
    var support = RaceSupport()
    support.isAtomic = { _, _ in true }
    support.isRedundantWrite = { text, _ in
      let words = words(of: text)
      return overwritingCommands.contains(words.first ?? "")
        && Set(words.dropFirst(2)).isDisjoint(with: ["nx", "xx", "gt", "lt", "ifeq"])
    }
    support.eviction = { (run) throws(EngineError) in
      guard let limit = try run("CONFIG GET maxmemory").last, limit != "0" else { return }
      // Redis evicts before it runs a command.
      for text in ["CONFIG SET maxmemory 1", "DBSIZE", "CONFIG SET maxmemory \(limit)"] {
        _ = try run(text)
      }
    }
    support.listing = { (engine, names) throws(EngineError) in
      let session = try engine.openSession(named: "listing")
      defer { session.close() }
      guard case .reply(.array(let keys)) = try session.execute("KEYS *") else { return [] }
      let wanted = keys.count > listedKeyCountMax ? names.map { Set($0) } : nil
      var entries: [DataEntry] = []
      for case .bulk(let key) in keys {
        let (name, quoted) = (String(decoding: key, as: UTF8.self), QuotedBytes.text(of: key))
        guard wanted?.contains(name) != false,
          case .reply(.status(let type)) = try session.execute("TYPE \(quoted)"),
          var (command, arguments) = readCommands[type]
        else { continue }
        // The order of a hash's fields means nothing.
        if type == "hash", case .reply(.array(let fields)) = try session.execute("HKEYS \(quoted)")
        {
          var words: [String] = []
          for case .bulk(let field) in fields { words.append(" " + QuotedBytes.text(of: field)) }
          arguments = words.sorted().joined()
        }
        entries.append(DataEntry(name, contents: .query("\(command) \(quoted)\(arguments)")))
      }
      return entries
    }
    return support
  }()
}

import EngineAPI

/// The commands of a record as Redis would write them to its append-only file and send them to its
/// replicas.
///
/// Loupe stores a command with the time at which it ran. Redis stores no time, so it rewrites each
/// relative expiry as an absolute one.
///
/// **Source:** Redis 7.0, `setGenericCommand`, `expireGenericCommand` and `getexCommand`; Redis 7.4
/// for the fields of hashes.
struct LoggedCommands {
  private typealias Words = [[UInt8]]

  /// Longer text is truncated.
  private static let sizeBytesMax: Int = 200

  private let commands: [Words]
  private let databaseIndex: Int
  private let time: Int64

  init(_ commands: [[[UInt8]]], databaseIndex: Int, time: Int64) {
    (self.commands, self.databaseIndex, self.time) = (commands, databaseIndex, time)
  }

  init(_ record: CommandLog.Record) {
    self.init(record.commands, databaseIndex: record.databaseIndex, time: record.time)
  }

  /// The commands on one line. A record is assumed to start in database 0.
  var text: String {
    var (parts, room): ([String], Int) = ([], Self.sizeBytesMax)
    var (selected, wanted): (String, String) = ("0", "\(databaseIndex)")
    // In a transaction's record, each command follows a SELECT of its database.
    let isAtomic: Bool = commands.lazy.filter { !Self.isSelect($0) }.prefix(2).count > 1
    for words in commands {
      guard !Self.isSelect(words) else {
        wanted = String(decoding: words[1], as: UTF8.self)
        continue
      }
      if wanted != selected { parts.append("SELECT \(wanted)") }
      selected = wanted
      var shown: [String] = []
      for word in rewritten(words) where room >= -1 {
        shown.append(room > 0 ? QuotedBytes.plain(Array(word.prefix(room))) : "")
        room -= word.count + 1
      }
      parts.append(shown.joined(separator: " "))
      if room < -1 { break }
    }
    let line: String = (isAtomic ? "MULTI; " : "") + parts.joined(separator: "; ")
    return line + (room < -1 ? "…" : isAtomic ? "; EXEC" : "")
  }

  private static func isSelect(_ words: Words) -> Bool {
    words.count == 2 && words[0] == "SELECT".commandBytes
  }

  private static func name(_ word: [UInt8]) -> String {
    String(decoding: word.prefix(16), as: UTF8.self).uppercased()
  }

  /// The Unix time in milliseconds that an option such as `EX` and its argument stand for.
  private func expiry(_ option: String, _ argument: [UInt8]) -> Int64? {
    guard ["EX", "PX", "EXAT", "PXAT"].contains(option),
      let amount = Int64(String(decoding: argument, as: UTF8.self))
    else { return nil }
    let scale: Int128 = option.hasPrefix("EX") ? 1000 : 1
    return Int64(clamping: Int128(amount) * scale + Int128(option.hasSuffix("AT") ? 0 : time))
  }

  private func rewritten(_ words: Words) -> Words {
    guard words.count > 1 else { return words }
    let (name, key): (String, [UInt8]) = (Self.name(words[0]), words[1])
    func command(_ name: String, _ arguments: Words = []) -> Words {
      [name.commandBytes, key] + arguments
    }
    func set(_ value: [UInt8], until expiry: Int64) -> Words {
      command("SET", [value, "PXAT".commandBytes, "\(expiry)".commandBytes])
    }
    switch (name, words.count) {
    case ("SET", 4...):
      for index in 3..<words.count - 1 {
        if let end = expiry(Self.name(words[index]), words[index + 1]) {
          return set(words[2], until: end)
        }
      }
      return words[..<3] + words[3...].filter { Self.name($0) != "GET" }
    case ("SETEX", 4), ("PSETEX", 4):
      return expiry(name == "SETEX" ? "EX" : "PX", words[2]).map { set(words[3], until: $0) }
        ?? words
    case ("GETSET", 3): return command("SET", [words[2]])
    case ("GETDEL", 2): return command("DEL")
    case ("GETEX", 3): return command("PERSIST")
    case ("GETEX", 4):
      guard let end = expiry(Self.name(words[2]), words[3]) else { return words }
      return end <= time ? command("DEL") : command("PEXPIREAT", ["\(end)".commandBytes])
    case ("RESTORE", 4...):
      guard let end = expiry("PX", words[2]), end != time,
        !words[4...].contains(where: { Self.name($0) == "ABSTTL" })
      else { return words }
      return command(name, ["\(end)".commandBytes] + words[3...] + ["ABSTTL".commandBytes])
    default: return rewrittenExpiration(name, words) ?? words
    }
  }

  /// Rewrites EXPIRE, HEXPIRE and their variants; nil for another command.
  private func rewrittenExpiration(_ name: String, _ words: Words) -> Words? {
    let options: [String: String] = [
      "EXPIRE": "EX", "PEXPIRE": "PX", "EXPIREAT": "EXAT", "PEXPIREAT": "PXAT",
    ]
    let isHash: Bool = name.hasPrefix("H")
    guard words.count > 2, let option = options[String(name.dropFirst(isHash ? 1 : 0))],
      let end = expiry(option, words[2])
    else { return nil }
    guard end <= time else {
      let absolute: String = isHash ? "HPEXPIREAT" : "PEXPIREAT"
      return [absolute.commandBytes, words[1], "\(end)".commandBytes] + words[3...]
    }
    guard isHash else { return ["DEL".commandBytes, words[1]] }
    return ["HDEL".commandBytes, words[1]]
      + words[3...].drop { Self.name($0) != "FIELDS" }.dropFirst(2)
  }
}

/// Commands that took longer than `slowlog-log-slower-than`, newest first.
struct Slowlog {
  struct Item: Equatable {
    var id: Int64
    /// The Unix time in seconds.
    var time: Int64
    var microseconds: Int64
    var words: [[UInt8]]
    var session: String
    var clientName: [UInt8]
  }

  /// As in Redis, an entry keeps at most this many words, each truncated to `wordSizeMax` bytes.
  static let wordCountMax = 32
  static let wordSizeMax = 128

  private(set) var items: [Item] = []
  private var nextID: Int64 = 0
  var lengthMax = 128

  mutating func add(_ words: Words, nanoseconds: UInt64, now: Int64, session: KeyValueSession) {
    var kept = words.prefix(Self.wordCountMax).map { word in
      word.count <= Self.wordSizeMax
        ? word.copied
        : Array(word.prefix(Self.wordSizeMax))
          + Array("... (\(word.count - Self.wordSizeMax) more bytes)".utf8)
    }
    Self.redactSecrets(in: &kept)
    if words.count > Self.wordCountMax {
      kept[Self.wordCountMax - 1] = Array(
        "... (\(words.count - Self.wordCountMax + 1) more arguments)".utf8)
    }
    items.insert(
      Item(
        id: nextID, time: now / 1000, microseconds: Int64(nanoseconds / 1000), words: kept,
        session: session.name, clientName: session.clientName), at: 0)
    nextID += 1
    trim()
  }

  /// Redacts the same sensitive arguments as Redis.
  private static func redactSecrets(in words: inout [[UInt8]]) {
    let names = words.map { String(decoding: $0, as: UTF8.self).lowercased() }
    func redact(_ count: Int, after index: Int) {
      for secret in words.indices.dropFirst(index + 1).prefix(count) {
        words[secret] = Array("(redacted)".utf8)
      }
    }
    for (index, name) in names.enumerated() {
      switch (names[0], name) {
      case ("auth", "auth"), ("acl", "setuser"): redact(.max, after: index)
      case ("hello", "auth"), ("migrate", "auth2"): redact(2, after: index)
      case ("migrate", "auth"), ("config", "requirepass"), ("config", "masterauth"),
        ("config", "masteruser"):
        redact(1, after: index)
      default: break
      }
    }
  }

  mutating func trim() {
    if items.count > lengthMax { items.removeLast(items.count - max(lengthMax, 0)) }
  }

  mutating func removeAll() { items.removeAll() }
}

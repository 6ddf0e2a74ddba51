import EngineAPI

/// The flags declared in a script's shebang line: `#!lua flags=no-writes`.
struct ScriptFlags: OptionSet, Sendable {
  let rawValue: Int
  static let noWrites = ScriptFlags(rawValue: 1 << 0)
  static let allowsOutOfMemory = ScriptFlags(rawValue: 1 << 1)
  static let allowsStale = ScriptFlags(rawValue: 1 << 2)
  static let noCluster = ScriptFlags(rawValue: 1 << 3)
  static let allowsCrossSlotKeys = ScriptFlags(rawValue: 1 << 4)

  /// The flag names, in the order that replies list them.
  static let names: [(name: String, flag: ScriptFlags)] = [
    ("no-writes", .noWrites), ("allow-oom", .allowsOutOfMemory), ("allow-stale", .allowsStale),
    ("no-cluster", .noCluster), ("allow-cross-slot-keys", .allowsCrossSlotKeys),
  ]

  static func flag(named name: String) -> ScriptFlags? { names.first { $0.name == name }?.flag }

  var names: [String] { Self.names.filter { contains($0.flag) }.map(\.name) }
}

/// A cached script, which EVALSHA looks up by its digest.
struct Script {
  /// The SHA-1 digest of the source, as 40 hexadecimal digits.
  let name: String
  let text: [UInt8]
  /// The declared flags, or nil if there is no shebang line.
  let flags: ScriptFlags?
  /// The offset of the Lua code. It is at the end of the shebang line, which preserves line
  /// numbers.
  let start: Int

  init(_ text: Word) throws(EngineError) {
    self.init(name: SHA1.text(of: text), text: text.copied, try Self.parseShebang(of: text))
  }

  private init(name: String, text: [UInt8], _ head: (flags: ScriptFlags?, start: Int)) {
    self.name = name
    self.text = text
    flags = head.flags
    start = head.start
  }

  private static func parseShebang(of text: Word) throws(EngineError) -> (ScriptFlags?, Int) {
    guard text.starts(with: "#!".utf8) else { return (nil, 0) }
    guard let end = text.firstIndex(of: 0x0A) else {
      throw .reply("ERR Invalid script shebang", .syntax)
    }
    let words = Word(rebasing: text[..<end]).text.split(separator: " ")
    guard words.first == "#!lua" else {
      throw .reply("ERR Unexpected engine in script shebang: \(words.first ?? "")", .syntax)
    }
    var flags: ScriptFlags = []
    for option in words.dropFirst() {
      guard option.hasPrefix("flags=") else {
        throw .reply("ERR Unknown lua shebang option: \(option)", .syntax)
      }
      for name in option.dropFirst("flags=".count).split(separator: ",") {
        guard let flag = ScriptFlags.flag(named: String(name)) else {
          throw .reply("ERR Unexpected flag in script shebang: \(name)", .syntax)
        }
        flags.insert(flag)
      }
    }
    return (flags, end)
  }
}

/// The script cache for EVALSHA. It lives as long as the engine. The undo journal's images include
/// the scripts, so time travel restores them.
///
/// Scripts added by EVAL are evicted when there are too many, unless EVALSHA has used them.
/// Applications that interpolate values into their scripts create a new script on every call.
///
/// **Source:** Redis 7.4, which has the same limit; 7.0 keeps all scripts.
struct ScriptCache {
  static let evaluatedCountMax = 500

  private var scripts: [String: Script] = [:]
  /// The digests of scripts exempt from eviction, in insertion order.
  private var pinned: [String] = []
  private var pinnedNames: Set<String> = []
  private var evaluated: [String] = []

  var count: Int { scripts.count }
  var sizeBytes: Int { scripts.values.reduce(0) { $0 + $1.text.count } }

  subscript(name: String) -> Script? { scripts[name] }

  /// Caches a script and exempts it from eviction.
  mutating func pin(_ script: Script) {
    guard pinnedNames.insert(script.name).inserted else { return }
    scripts[script.name] = script
    pinned.append(script.name)
    evaluated.removeAll { $0 == script.name }
  }

  /// - Returns: the digest of the evicted script, if any.
  mutating func add(evaluated script: Script) -> String? {
    guard scripts.updateValue(script, forKey: script.name) == nil else { return nil }
    evaluated.append(script.name)
    guard evaluated.count > Self.evaluatedCountMax else { return nil }
    let oldest = evaluated.removeFirst()
    scripts[oldest] = nil
    return oldest
  }

  mutating func removeAll() { self = ScriptCache() }

  /// The SCRIPT LOAD commands that restore this cache in a new engine.
  var statements: [String] {
    (pinned + evaluated).compactMap { scripts[$0] }.map {
      "SCRIPT LOAD \(QuotedBytes.text(of: $0.text))"
    }
  }
}

/// "Did you mean": the known name that is fewest slips of the fingers away from what was typed.
public enum NearestName {
  /// Names further away than this are no help.
  public static let distanceMax = 2

  private static let deletingVerbs: Set<String> = [
    "del", "delete", "drop", "flush", "flushall", "flushdb", "truncate", "unlink", "remove",
    "getdel", "hdel", "xdel", "ltrim", "xtrim", "lrem", "srem", "zrem", "zremrangebylex",
    "zremrangebyrank", "zremrangebyscore", "lpop", "rpop", "spop", "lmpop", "zmpop", "zpopmin",
    "zpopmax", "blpop", "brpop", "blmpop", "bzmpop", "bzpopmin", "bzpopmax", "shutdown", "reset",
    "crash", "discard", "rollback", "abort",
  ]

  /// Whether a command, or a statement, deletes something or gives it up.
  public static func deletes(_ command: String) -> Bool {
    deletingVerbs.contains(command.prefix { $0 != " " }.lowercased())
  }

  /// Commands that may be suggested: a person who is lost types what stands in a hint.
  public static func harmless(_ commands: [String]) -> [String] {
    commands.filter { !deletes($0) }
  }

  /// The nearest of some names, ignoring case; the first of several that are equally near.
  /// - Returns: nil if none is near enough: at most two slips, and fewer than half of the letters.
  public static func find(_ typed: String, among names: some Sequence<String>) -> String? {
    guard !typed.isEmpty else { return nil }
    let word = typed.lowercased().utf8.map(UInt32.init)
    var best: (name: String, distance: Int)?
    for name in names {
      let other = name.lowercased().utf8.map(UInt32.init)
      guard abs(word.count - other.count) <= distanceMax else { continue }
      let distance = EditDistance(countsSwaps: true).between(word, other)
      guard distance <= distanceMax, distance * 2 <= max(2, word.count) else { continue }
      if let found = best, found.distance <= distance { continue }
      best = (name, distance)
    }
    return best?.name
  }

  /// A hint for an error, nil if there is nothing near.
  public static func hint(_ typed: String, among names: some Sequence<String>, prefix: String = "")
    -> String?
  {
    find(typed, among: names).map { "Did you mean `\(prefix)\($0)`?" }
  }
}

/// "Did you mean" suggestions: finds the known name with the smallest edit distance from the input.
public enum NearestName {
  /// The maximum edit distance of a suggestion.
  public static let distanceMax = 2

  /// Finds the closest name, ignoring case. The first one wins a tie.
  /// - Returns: nil if no name is close enough: at most two edits, and at most half the input's
  ///   length (one edit is always allowed).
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

  /// A "Did you mean" hint for an error, or nil if no name is close enough.
  public static func hint(_ typed: String, among names: some Sequence<String>, prefix: String = "")
    -> String?
  {
    find(typed, among: names).map { "Did you mean `\(prefix)\($0)`?" }
  }
}

/// A session's cache of recently compiled regular expressions.
public struct RegularExpressionCache {
  private struct Key: Hashable {
    var pattern: [UInt8]
    var options: RegularExpression.Options
  }

  /// The same as PostgreSQL's `MAX_CACHED_RES`.
  private static let countMax = 32

  private var expressions: [Key: RegularExpression] = [:]
  /// The keys in insertion order, for eviction.
  private var order: [Key] = []

  /// Whether the current collation classifies non-ASCII characters. Applies to later lookups.
  public var isUnicode = false

  public init() {}

  /// Returns the cached expression for a pattern, compiling it on a miss.
  public mutating func expression(_ pattern: [UInt8], _ options: RegularExpression.Options)
    throws(RegularExpressionError) -> RegularExpression
  {
    var options = options
    options.isUnicode = isUnicode
    let key = Key(pattern: pattern, options: options)
    if let found = expressions[key] { return found }
    let made = try RegularExpression(pattern, options)
    if order.count >= Self.countMax { expressions[order.removeFirst()] = nil }
    order.append(key)
    expressions[key] = made
    return made
  }
}

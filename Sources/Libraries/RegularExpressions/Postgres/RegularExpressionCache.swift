/// The regular expressions that a session compiled last.
public struct RegularExpressionCache {
  private struct Key: Hashable {
    var pattern: [UInt8]
    var options: RegularExpression.Options
  }

  /// PostgreSQL keeps as many.
  private static let countMax = 32

  private var expressions: [Key: RegularExpression] = [:]
  /// The keys, the oldest first.
  private var order: [Key] = []

  /// Whether the locale of the next expressions knows the characters outside ASCII.
  public var isUnicode = false

  public init() {}

  /// A pattern's expression, made anew if it isn't among the last ones.
  public mutating func expression(_ pattern: [UInt8], _ options: RegularExpression.Options)
    throws(RegularExpressionFault) -> RegularExpression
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

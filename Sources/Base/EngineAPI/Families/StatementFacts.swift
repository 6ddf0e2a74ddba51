/// What a statement may do, as its family's parser or command table states it.
public struct StatementFacts: OptionSet, Sendable {
  public let rawValue: UInt8

  public init(rawValue: UInt8) { self.rawValue = rawValue }

  /// It may store more data, and so is refused when memory is short.
  public static let addsData = StatementFacts(rawValue: 1)
  /// It may delete data, or drop or rename an object.
  public static let destroysData = StatementFacts(rawValue: 2)
  /// It holds a password or a key, and so must not be written to a file. Only text is examined.
  public static let holdsCredential = StatementFacts(rawValue: 4)
  /// It drops or renames an object, possibly in a transaction that views do not show yet.
  public static let dropsObject: StatementFacts = [destroysData, StatementFacts(rawValue: 8)]

  /// The assumption for a statement whose effect is not known before it runs.
  public static let unknown: StatementFacts = [addsData, destroysData]

  /// The stack that a parser may use to find the facts. A running statement may have used the rest.
  public static let stackSizeBytes = 512 << 10

  /// These facts, and ``holdsCredential`` if the condition is true.
  public func holdingCredential(if condition: Bool) -> StatementFacts {
    condition ? union(.holdsCredential) : self
  }
}

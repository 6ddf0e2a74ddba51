import EngineAPI

/// Small sample data sets. Every family gets the same customers, friends, sensors and messages,
/// modeled idiomatically for that database.
public enum Sample: String, CaseIterable, Sendable {
  case shop, social, sensors, chat

  /// A one-line description of the sample.
  public var summary: String {
    switch self {
    case .shop: "customers, products, orders"
    case .social: "people, followers and posts"
    case .sensors: "five sensors, a day of readings"
    case .chat: "three rooms and their messages"
    }
  }

  /// The script that loads this sample into a family.
  /// - Parameter seed: each seed generates different data with the same structure.
  /// - Returns: nil if the family has no sample writer.
  public func script(for family: Family, seed: UInt64 = 1) -> SampleScript? {
    guard let writer = family.support((any SampleWriter).self) else { return nil }
    return switch self {
    case .shop: writer.script(for: Shop(seed: seed))
    case .social: writer.script(for: Social(seed: seed))
    case .sensors: writer.script(for: Sensors(seed: seed))
    case .chat: writer.script(for: Chat(seed: seed))
    }
  }
}

/// The statements that load a sample, and an example query on it.
public struct SampleScript: Sendable {
  /// A statement that returns 0 or fails if the sample is not loaded yet; nil if loading it twice
  /// fails anyway.
  public var probe: String?
  public var statements: [String]
  /// Replaces the first statement on a cluster.
  public var clusterOpening: String?
  /// The statement that rolls back a failed load; nil if only the first statement can fail.
  public var rollback: String?
  /// A summary of the loaded data, such as "3 rooms, 40 messages".
  public var contents: String
  /// A suggested first query.
  public var exampleQuery: String

  package init(
    probe: String? = nil, statements: [String], rollback: String? = nil, contents: String,
    exampleQuery: String
  ) {
    (self.probe, self.statements, self.rollback) = (probe, statements, rollback)
    (self.contents, self.exampleQuery) = (contents, exampleQuery)
  }
}

/// Models each sample in a family's own language. A family adds its writer as a support.
package protocol SampleWriter: Sendable {
  func script(for shop: Shop) -> SampleScript
  func script(for social: Social) -> SampleScript
  func script(for sensors: Sensors) -> SampleScript
  func script(for chat: Chat) -> SampleScript
}

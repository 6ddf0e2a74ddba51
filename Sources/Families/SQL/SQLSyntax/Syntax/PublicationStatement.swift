/// `CREATE PUBLICATION p FOR TABLE t (a, b) WHERE (…) WITH (…)`, and `ALTER PUBLICATION`.
public struct PublicationStatement: Equatable, Sendable {
  public var name: Identifier
  public var action: Action
  public var isForAllTables = false
  public var objects: [Object] = []
  public var options: [OptionSetting] = []

  /// The operation on the publication. `set` with no objects changes only the options.
  public enum Action: Equatable, Sendable { case create, add, set, drop }

  /// A table or a schema whose changes are published.
  public enum Object: Equatable, Sendable {
    case table(TableReference, columns: [Identifier], filter: Expression?)
    /// The tables in a schema. A nil name means CURRENT_SCHEMA.
    case schema(Identifier?)
  }
}

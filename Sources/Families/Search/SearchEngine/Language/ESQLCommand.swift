/// A step of a query.
enum ESQLCommand {
  /// A column with a name, or with its own text for a name.
  struct Definition {
    var name: String
    var node: ESQLNode
    /// Which rows an aggregate counts: `COUNT(*) WHERE status >= 500`.
    var condition: ESQLNode?
  }

  struct Order {
    var node: ESQLNode
    var isDescending: Bool
    var isNullFirst: Bool
  }

  case from([String], metadata: [String])
  case row([Definition])
  case show
  case filter(ESQLNode)
  case evaluate([Definition])
  case aggregate([Definition], by: [Definition])
  case sort([Order])
  case limit(Int)
  case keep([(pattern: String, offset: Int)])
  /// Columns by their whole names.
  case select([String])
  case drop([(pattern: String, offset: Int)])
  case rename([(old: String, new: String, offset: Int)])
  case dissect(ESQLNode, DissectPattern)
  case grok(ESQLNode, GrokPattern)
  case expand(String, offset: Int)
}

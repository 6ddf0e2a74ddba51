/// One command in an ES|QL pipeline.
enum ESQLCommand {
  /// A column definition. Its name defaults to the text of its expression.
  struct Definition {
    var name: String
    var node: ESQLNode
    /// The row filter of an aggregate, as in `COUNT(*) WHERE status >= 500`.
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
  /// Selects columns by exact name, without wildcards.
  case select([String])
  case drop([(pattern: String, offset: Int)])
  case rename([(old: String, new: String, offset: Int)])
  case dissect(ESQLNode, DissectPattern)
  case grok(ESQLNode, GrokPattern)
  case expand(String, offset: Int)
}

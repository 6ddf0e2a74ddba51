/// The kind of statement that a WHERE clause belongs to, which determines the allowed restrictions.
enum StatementKind: String, Sendable {
  case select = "SELECT"
  case insert = "INSERT"
  case update = "UPDATE"
  case delete = "DELETE"
  /// The WHERE clause of a materialized view.
  case view = "VIEW"

  var allowsPartitionRanges: Bool { self == .select || self == .view }

  var allowsClusteringSlices: Bool { self == .select || self == .delete || self == .view }

  var allowsOtherColumns: Bool { self == .select || self == .view }

  var usesIndexes: Bool { self == .select }
}

/// The context shared by all stages of a statement's execution.
struct StatementContext {
  /// The statement's source text, from which relations and terms are quoted.
  var text: [UInt8]
  var evaluation: EvaluationContext
  /// The driver's default timestamp in microseconds, for writes without USING TIMESTAMP.
  var timestamp: Int64?
  /// False if the statement has a clause that a cached plan would lose.
  var isPlanCacheable = true

  var nowMilliseconds: Int64 { evaluation.nowMilliseconds }

  private static let summaryLengthMax = 60

  /// The statement on one line, truncated to ``summaryLengthMax``.
  var summary: String {
    let words = String(decoding: text, as: UTF8.self).split(whereSeparator: \.isWhitespace)
    let line = words.joined(separator: " ")
    return line.count > Self.summaryLengthMax ? line.prefix(Self.summaryLengthMax - 1) + "…" : line
  }
}

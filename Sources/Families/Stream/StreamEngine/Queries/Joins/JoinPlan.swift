import EngineAPI

/// The plan for joining one more source in a query.
///
/// | source | joined | matches |
/// | --- | --- | --- |
/// | stream | table | the table's current row for the key |
/// | stream | stream | all records with the same key within the join window |
/// | table | table | the row for the key; a change on either side changes the result |
struct JoinPlan {
  enum Kind: Equatable {
    case table
    case stream(QuerySelect.Span)
  }

  var source: QuerySource
  var kind: Kind
  var keepsLeft: Bool
  var keepsRight: Bool
  /// The join key on the left side, evaluated over the row so far. `rightKey` is evaluated over the
  /// joined row.
  var leftKey: QueryExpression
  var rightKey: QueryExpression
  /// The first slot of the joined source's columns in the combined row.
  var start: Int

  /// The equivalent expressions for the result's key, one from each side if possible.
  var keys: [QueryExpression] {
    guard case .slot(let slot) = rightKey else { return [leftKey] }
    return [leftKey, .slot(start + slot)]
  }

  init(
    _ join: QuerySelect.Join, _ joined: QuerySource, to source: QuerySource, _ left: QueryScope,
    isFirst: Bool
  ) throws(EngineError) {
    self.source = joined
    (keepsLeft, keepsRight) = (join.keepsLeft, join.keepsRight)
    start = left.entries.count
    kind = try Self.kind(join, joined, to: source, isFirst: isFirst)
    var right = QueryScope()
    right.add(joined, as: join.source.alias)
    (leftKey, rightKey) = try Self.keys(join, left, right)
    guard kind == .table else { return }
    guard joined.keyColumns.count == 1, joined.window == nil else {
      throw .query("joins of windowed tables or of tables with multi-column keys are not supported")
    }
    let key = joined.columns.firstIndex(where: \.isKey) ?? 0
    guard rightKey == .slot(key) else {
      throw .query(
        "Invalid join condition: the table must be joined on its PRIMARY KEY "
          + joined.columns[key].name)
    }
  }

  private static func kind(
    _ join: QuerySelect.Join, _ joined: QuerySource, to source: QuerySource, isFirst: Bool
  ) throws(EngineError) -> Kind {
    if joined.isTable {
      guard join.within == nil else {
        throw .query("A WITHIN clause is only for joins of two streams.")
      }
      guard !join.keepsRight else {
        throw .query("RIGHT and FULL joins with a table are not supported", hint: "LEFT JOIN")
      }
      return .table
    }
    guard !source.isTable else {
      throw .query(
        "Invalid join order: table-stream joins are not supported; only stream-table joins.",
        hint: "Put the stream after FROM.")
    }
    guard let span = join.within else {
      throw .query(
        "Stream-Stream joins must have a WITHIN clause specified. None was provided.",
        hint: "JOIN … WITHIN 1 HOUR ON …")
    }
    guard isFirst else { throw .query("a second joined stream is not supported") }
    guard span.graceMilliseconds == nil || !join.keepsLeft && !join.keepsRight else {
      throw .query(
        "GRACE PERIOD with LEFT, RIGHT and FULL is not supported",
        hint: "Without it, unmatched records are emitted immediately.")
    }
    return .stream(span)
  }

  /// Extracts the join keys from a condition such as `o.user_id = u.id`, in either operand order.
  private static func keys(
    _ join: QuerySelect.Join, _ left: QueryScope, _ right: QueryScope
  ) throws(EngineError) -> (QueryExpression, QueryExpression) {
    guard case .binary("=", let a, let b) = join.condition else {
      throw .query("a join condition must be an equality")
    }
    if let first = try? left.bind(a), let second = try? right.bind(b) { return (first, second) }
    if let first = try? left.bind(b), let second = try? right.bind(a) { return (first, second) }
    // Bind against both sides, so that an unknown column name reports its own error.
    var whole = left
    for entry in right.entries where !entry.isPseudo { whole.add(entry) }
    _ = (try whole.bind(a), try whole.bind(b))
    throw .query("a join condition must compare one side with the other")
  }
}

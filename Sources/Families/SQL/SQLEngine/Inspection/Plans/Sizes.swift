/// Row width estimates for EXPLAIN.
extension StatementPlan {
  /// A column's average width in bytes, from ANALYZE statistics or else from its type.
  func widthBytes(of id: ColumnID, _ session: SQLSession) -> Int {
    if let source = columnSources[id], source.attribute >= 0,
      let relation = session.catalog.relation(source.relation),
      source.attribute < relation.columns.count
    {
      let known = session.database.statistics.cached(relation.heap)?.columns[source.attribute]
      return known?.averageWidth ?? relation.columns[source.attribute].type.typicalWidthBytes
    }
    switch columnOrigins[id] {
    case .expression(.column(let other, _))? where other != id:
      return widthBytes(of: other, session)
    case .expression(let expression)?: return expression.type.typicalWidthBytes
    case .aggregate(let call)?: return call.types.result.typicalWidthBytes
    case .window(let call)?: return call.types.result.typicalWidthBytes
    case .table?, nil: return 4
    }
  }

  /// A column's type; nil for some columns of functions and subqueries.
  func type(of id: ColumnID, _ session: SQLSession) -> SQLType? {
    if let source = columnSources[id],
      let columns = session.catalog.relation(source.relation)?.columns,
      columns.indices.contains(source.attribute)
    {
      return columns[source.attribute].type
    }
    return switch columnOrigins[id] {
    case .expression(let expression)?: expression.type
    case .aggregate(let call)?: call.types.result
    case .window(let call)?: call.types.result
    case .table?, nil: columns.first { $0.id == id }?.type
    }
  }
}

extension SQLType {
  /// The assumed width of a value of this type when there are no statistics.
  ///
  /// **Source:** PostgreSQL 15, `get_typavgwidth`.
  var typicalWidthBytes: Int {
    switch id {
    case .bool: return 1
    case .int2: return 2
    case .int4, .float4, .date, .oid: return 4
    case .int8, .float8, .timestamp, .timestamptz, .time: return 8
    case .timetz: return 12
    case .interval, .uuid: return 16
    case .varchar where modifier > 0:
      let length = Int(modifier) - 4
      return length <= 32 ? length + 4 : length < 1000 ? 32 + (length - 32) / 2 : 32 + 484
    default: return 32
    }
  }
}

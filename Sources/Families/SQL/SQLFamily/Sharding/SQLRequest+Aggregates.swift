import EngineAPI
import SQLSyntax
import Simulation
import Topologies

/// Aggregate pushdown: each shard aggregates its own rows, and the router combines the partial
/// results.
extension SQLRequest {
  /// - Parameter functions: the combine function for each output column.
  func aggregate(_ functions: [String]) throws(EngineError) -> Outcome {
    client.route.reason = "each shard aggregates its own rows"
    state.readNodes = NodeSet(cluster.serving)
    let replies = cluster.dispatch(cluster.serving, statement.label, for: client) {
      (node) throws(EngineError) -> Outcome in
      let outcome = try cluster.run(statement, at: node, for: client).materialized()
      client.route.recordMovedRows(1, from: node)
      return outcome
    }
    var (rows, columns) = ([String](), [Column]())
    for case .rows(let source) in try cluster.awaitResults(of: replies, for: client) {
      columns = source.columns
      for row in try source.cellTexts() {
        let cells = zip(row, columns).map { text, column in
          "CAST(\(text.map { Deparser.literal($0) } ?? "NULL") AS \(column.type))"
        }
        rows.append("(\(cells.joined(separator: ", ")))")
      }
    }
    let names = columns.indices.map { "c\($0)" }
    let items = zip(zip(functions, names), columns).map { part, column in
      "CAST(\(part.0)(\(part.1)) AS \(column.type)) AS \(Deparser.quoted(column.name))"
    }
    let text =
      "SELECT \(items.joined(separator: ", ")) FROM (VALUES \(rows.joined(separator: ", "))) "
      + "AS parts (\(names.joined(separator: ", ")));"
    let sum = ClientStatement(Array(text.utf8))
    let session = try homeSession()
    return try withResultForms(in: session) { () throws(EngineError) in
      try sum.run(in: session).materialized()
    }
    .addingNotices(client.route.notice.map { [Notice($0)] } ?? [])
  }
}

extension SelectCore {
  private static let functions = ["count": "sum", "sum": "sum", "min": "min", "max": "max"]

  /// The combine function for each output column; nil if any output cannot be combined from partial
  /// results.
  fileprivate var itemCombineFunctions: [String]? {
    var found: [String] = []
    for item in items {
      guard case .call(let call) = item.expression.kind, call.name.schema == nil,
        let function = Self.functions[call.name.name.text], !call.isDistinct, call.over == nil,
        call.orderBy.isEmpty, call.filter == nil
      else { return nil }
      found.append(function)
    }
    return found.isEmpty ? nil : found
  }

  var combineFunctions: [String]? {
    guard case .all = distinct, groupBy == nil, having == nil, into == nil, windows.isEmpty else {
      return nil
    }
    return itemCombineFunctions
  }
}

extension Query {
  /// Whether the query has no WITH, ORDER BY, LIMIT, OFFSET or locking clause.
  var isPlain: Bool {
    with == nil && orderBy.isEmpty && limit == nil && offset == nil && locking.isEmpty
  }
}

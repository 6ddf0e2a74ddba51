import EngineAPI
import SQLSyntax

/// tablefunc's `connectby`: a depth-first traversal of a table in which rows name their parent.
///
/// **Source:** PostgreSQL 15, manual, appendix "tablefunc".
struct TreeTraversal {
  static let functions: [FunctionDefinition] = [false, true].flatMap { isOrdered in
    [false, true].map { hasBranch in
      let order = isOrdered ? "text, " : ""
      let signature = "connectby(text, text, text, \(order)text, int4\(hasBranch ? ", text" : ""))"
      return TableFunctions.querying(signature) { a, types, queries throws(EngineError) in
        let traversal = TreeTraversal(a, isOrdered: isOrdered, hasBranch: hasBranch)
        try traversal.check(types)
        return try traversal.rows(queries)
      }
    }
  }

  /// As in PostgreSQL, the names are fragments of SQL, so they may be quoted or qualified.
  private let table: String
  private let key: String
  private let parentKey: String
  private let order: String?
  private let root: [UInt8]
  /// The maximum traversal depth, or 0 for no limit.
  private let depthMax: Int
  /// Separates the keys in the branch column; nil if there is none.
  private let delimiter: [UInt8]?

  private init(_ a: [SQLValue], isOrdered: Bool, hasBranch: Bool) {
    (table, key, parentKey) = (a[0].string, a[1].string, a[2].string)
    order = isOrdered ? a[3].string : nil
    let next = isOrdered ? 4 : 3
    (root, depthMax) = (a[next].bytes, Int(a[next + 1].integer))
    delimiter = hasBranch ? a[next + 2].bytes : nil
  }

  private func check(_ types: [SQLType]) throws(EngineError) {
    let rest: [TypeID] = [.int4] + (delimiter == nil ? [] : [.text]) + (order == nil ? [] : [.int4])
    guard types.map(\.id) != [types[0].id, types[0].id] + rest else { return }
    throw .sql(
      .datatypeMismatch, "invalid return type",
      detail: "The columns must be two keys of the same type, an integer level"
        + (delimiter == nil ? "" : ", a text branch")
        + (order == nil ? "." : ", and an integer position."))
  }

  private func children(of parent: [UInt8], _ queries: InnerQueries) throws(EngineError)
    -> [[UInt8]]
  {
    let literal = Deparser.literal(String(decoding: parent, as: UTF8.self))
    let text =
      "SELECT \(key) FROM \(table) WHERE \(parentKey) = \(literal) AND \(key) <> \(parentKey)"
      + (order.map { " ORDER BY \($0)" } ?? "")
    return try queries.texts(try queries.plan(Array(text.utf8))).compactMap { $0.first ?? nil }
  }

  private func rows(_ queries: InnerQueries) throws(EngineError) -> [TableFunctions.TextRow] {
    var rows: [TableFunctions.TextRow] = []
    var pending = [(key: root, level: 0)]
    var path: [[UInt8]] = []
    while let (key, level) = pending.popLast() {
      path.removeLast(path.count - level)
      guard !path.contains(key) else {
        throw .sql(.invalidRecursion, "infinite recursion detected")
      }
      var row: TableFunctions.TextRow = [key, path.last, Array(String(level).utf8)]
      path.append(key)
      if let delimiter { row.append(Array(path.joined(separator: delimiter))) }
      if order != nil { row.append(Array(String(rows.count + 1).utf8)) }
      try queries.session.evaluation.budget.check(taking: row.reduce(0) { $0 + ($1?.count ?? 0) })
      rows.append(row)
      guard depthMax <= 0 || level < depthMax else { continue }
      pending += try children(of: key, queries).reversed().map { ($0, level + 1) }
    }
    return rows
  }
}

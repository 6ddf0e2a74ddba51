import DataFormats
import EngineAPI

extension Router {
  static let languageRoutes: [(String, Handler)] = [
    ("POST /_query", query), ("POST /_esql", query),
    ("GET,POST /_sql", sql),
  ]

  /// The options that ES|QL and SQL share.
  private struct TableRequest {
    let text: String
    let parameters: [JSON]
    let filter: JSON?
    let isColumnar: Bool

    init(_ body: Options) throws(SearchError) {
      text = try body.text("query") ?? ""
      (parameters, filter) = (body.json("params")?.list ?? [], try body.object("filter"))
      isColumnar = try body.flag("columnar") ?? false
      try body.hint(.text, "version")
      if let zone = try body.text("time_zone"), zone != "Z", zone != "UTC" {
        try body.unsupported("time_zone")
      }
    }
  }

  /// ES|QL.
  private static func query(_ call: Call) throws(SearchError) -> Response {
    let request = try Options.read(try call.body(), of: .object("esql/query")) {
      (body) throws(SearchError) in
      if let locale = try body.text("locale"), !DateFormat.isEnglish(locale: locale) {
        try body.unsupported("locale")
      }
      if try body.flag("profile") == true { try body.unsupported("profile") }
      try body.hint(.flag, "include_ccs_metadata", "allow_partial_results")
      try body.hint(.object, "pragma")
      return try TableRequest(body)
    }
    guard !request.text.trimmed.isEmpty else { throw .validation("[query] is required") }
    let beginning = call.nanoseconds
    let table = try ESQLRunner.run(request.text, request.parameters, call, filter: request.filter)
    return try response(table, request, call) { columns, values in
      [
        "took": call.milliseconds(since: beginning), "is_partial": false, "columns": columns,
        "values": values,
      ]
    }
  }

  private static func sql(_ call: Call) throws(SearchError) -> Response {
    let (request, countMax) = try Options.read(try call.body(), of: .object("sql/query")) {
      (body) throws(SearchError) in
      if body.has("cursor") { throw .unsupported("[cursor] in [_sql]") }
      if try body.flag("field_multi_value_leniency") == true {
        try body.unsupported("field_multi_value_leniency")
      }
      try body.hint(.duration, "request_timeout", "page_timeout")
      try body.hint(.text, "mode")
      try body.hint(.flag, "index_include_frozen")
      return (try TableRequest(body), try body.int("fetch_size", from: 1) ?? .max)
    }
    guard !request.text.trimmed.isEmpty else {
      throw .validation("one of [query] or [cursor] is required")
    }
    let query = try SQLQuery(request.text, request.parameters)
    let table = try ESQLRunner.run(query.commands, query.lexer, call, filter: request.filter)
    guard table.rows.count <= countMax else {
      throw .unsupported("paging with [fetch_size] instead of LIMIT")
    }
    return try response(table, request, call) { columns, values in
      [
        "columns": .array(
          columns.list.map {
            $0["type"] == "date" ? ["name": $0["name"] ?? "", "type": "datetime"] : $0
          }),
        "rows": values,
      ]
    }
  }

  /// Renders a result table in the requested format.
  private static func response(
    _ table: ESQLTable, _ request: TableRequest, _ call: Call,
    _ json: (_ columns: JSON, _ values: JSON) -> JSON
  ) throws(SearchError) -> Response {
    let columns = JSON.array(
      table.columns.map { ["name": .string($0.name), "type": .string($0.type.rawValue)] })
    switch try call.url.text("format") ?? "json" {
    case "json":
      func cell(_ row: [ESQLValue], _ column: Int) -> JSON {
        guard table.columns[column].type == .source else { return row[column].json }
        return (try? JSON(parsing: row[column].text)) ?? .null
      }
      let columnIndexes = table.columns.indices
      let values =
        request.isColumnar
        ? columnIndexes.map { column in JSON.array(table.rows.map { cell($0, column) }) }
        : table.rows.map { row in JSON.array(columnIndexes.map { cell(row, $0) }) }
      return Response(status: 200, json(columns, .array(values)))
    case "txt": return Self.text(of: table)
    case "csv": return lines(of: table, ",")
    case "tsv": return lines(of: table, "\t")
    case let other: throw .illegalArgument("Invalid request content type: format [\(other)]")
    }
  }

  private static func lines(of table: ESQLTable, _ separator: Unicode.Scalar) -> Response {
    let rows = table.rows.map { $0.map { $0.isNull ? "" : $0.text } }
    let dialect = CSVDialect(delimiter: UInt8(ascii: separator))
    return Response(
      status: 200, contentType: separator == "," ? "text/csv" : "text/tab-separated-values",
      body: ([table.columns.map(\.name)] + rows).flatMap(dialect.line))
  }

  /// Renders a table as plain text with centered headers.
  private static func text(of table: ESQLTable) -> Response {
    let rows = [table.columns.map(\.name)] + table.rows.map { $0.map(\.text) }
    let widths = table.columns.indices.map { column in
      max(15, rows.map { $0[column].count }.max() ?? 0)
    }
    func line(_ cells: [String], isHead: Bool) -> String {
      zip(cells, widths).map { cell, width in
        let missing = width - cell.count
        let before = isHead ? missing / 2 : 0
        return String(repeating: " ", count: before) + cell
          + String(repeating: " ", count: missing - before)
      }.joined(separator: "|")
    }
    let rule = widths.map { String(repeating: "-", count: $0) }.joined(separator: "+")
    let lines =
      [line(rows[0], isHead: true), rule] + rows.dropFirst().map { line($0, isHead: false) }
    return Response(
      status: 200, contentType: "text/plain", body: Array(lines.map { $0 + "\n" }.joined().utf8))
  }
}

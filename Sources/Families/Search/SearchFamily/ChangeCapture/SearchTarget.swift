import ChangeCapture
import EngineAPI

/// A CDC target that stores each row as a document. The change's sequence number is the external
/// version, so a stale change is rejected.
struct SearchTarget: ChangeTarget {
  let family = "search"

  private func index(_ shape: FlowShape) -> String { shape.plainName.lowercased() }

  /// Explicit mappings for PostgreSQL types that dynamic mapping could infer wrongly from the first
  /// value.
  private static let types = [
    "smallint": "long", "integer": "long", "bigint": "long", "numeric": "double", "real": "double",
    "double precision": "double", "boolean": "boolean", "date": "date",
    "timestamp without time zone": "date", "timestamp with time zone": "date",
  ]

  /// Elasticsearch reports a failure as a status.
  func run(_ statement: RawStatement, _ databases: any Databases) throws(EngineError) {
    guard case .response(let response) = try databases.run(statement, in: family),
      // 409: a newer version is stored. 404: there is nothing to delete.
      response.status >= 400, response.status != 409, response.status != 404
    else { return }
    let error = (try? JSON(parsing: response.body))?["error"]
    let type = error?["type"]?.stringValue ?? "\(response.status)"
    if type == "resource_already_exists_exception" { return }
    throw EngineError(type, .constraint, error?["reason"]?.stringValue ?? type)
  }

  func destination(_ shape: FlowShape) -> String { "the index \(index(shape))" }

  func isReserved(_ shape: FlowShape) -> Bool { index(shape) == "flow-positions" }

  func hasData(_ shape: FlowShape, _ databases: any Databases) throws(EngineError) -> Bool {
    _ = try databases.run("POST /\(index(shape))/_refresh", in: family)
    let outcome = try databases.run("GET /\(index(shape))/_count", in: family)
    guard case .response(let response) = outcome, response.status == 200 else { return false }
    return (try? JSON(parsing: response.body))?["count"] != .number("0")
  }

  func open(_ shape: FlowShape, _ databases: any Databases) throws(EngineError) {
    try expectNoOtherID(in: shape)
    let properties = shape.columns.compactMap { column in
      Self.types[column.type].map { JSON.Member(column.name, ["type": .string($0)]) }
    }
    let mappings: JSON = ["date_detection": false, "properties": .object(properties)]
    let body: JSON = ["mappings": mappings]
    try run(.text("PUT /\(index(shape))\n\(body.serialized())"), databases)
  }

  func statements(for change: Change, _ shape: FlowShape) -> [RawStatement] {
    let path = "/\(index(shape))/_doc/\(Self.escaped(change.name))"
    let version = "?version=\(change.number)&version_type=external"
    guard let row = change.row else { return [.text("DELETE \(path)\(version)")] }
    // `_id` is a reserved metadata field in Elasticsearch.
    let fields = row.filter { $0.name != "_id" }
    return [.text("PUT \(path)\(version)\n\(JSON.object(fields).serialized())")]
  }

  /// Percent-encodes every byte except ASCII letters and digits, for use in a URL path.
  private static func escaped(_ text: String) -> String {
    text.utf8.map { byte in
      ASCII.isLetter(byte) || ASCII.isDigit(byte)
        ? String(UnicodeScalar(byte)) : "%" + Hexadecimal.text(of: [byte])
    }.joined()
  }

  func storedOffset(_ shape: FlowShape, _ databases: any Databases) throws(EngineError) -> Int? {
    let outcome = try databases.run("GET /flow-positions/_doc/\(index(shape))", in: family)
    guard case .response(let response) = outcome, response.status == 200,
      case .number(let digits)? = (try? JSON(parsing: response.body))?["_source"]?["place"]
    else { return nil }
    return Int(digits)
  }

  func saving(offset: Int, _ shape: FlowShape) -> RawStatement {
    .text("PUT /flow-positions/_doc/\(index(shape))\n{\"place\": \(offset)}")
  }
}

import DocumentEngine
import EngineAPI
import Workbench

/// How `\view requests` reads MongoDB's commands and replies.
package var mongoMonitoring: MonitorSupport {
  var support = MonitorSupport(queryPrefixes: ["find ", "aggregate ", "count "])
  support.describe = { request, text in
    text += request.summary.line.utf8
    guard let request = request as? DocumentRequest else { return RequestShape(text) }
    if request.command.sizeBytes <= CommandText.decodedSizeBytesMax {
      for name in CommandText.arguments[request.name] ?? [] {
        guard let value = request.command[name] else { continue }
        text.append(0x20)
        CommandText.append(value, to: &text)
      }
    }
    var shape = RequestShape(text, hasJSONStrings: true)
    if CommandText.background.contains(request.name) { shape.kind = .background }
    shape.isExplainable = request.name == "insert" || CommandText.arguments[request.name] != nil
    return shape
  }
  support.result = { _, outcome, shape in
    guard case .reply(.bulk(let bytes)) = outcome else { return .ok }
    return CommandText.result(of: BSONDocument(trusting: bytes), &shape)
  }
  support.values = { request in
    guard let request = request as? DocumentRequest, request.name == "insert" else { return nil }
    return request.command["documents"].map(CommandText.text)
  }
  support.resultValues = { _, outcome in
    guard case .reply(.bulk(let bytes)) = outcome, bytes.count <= CommandText.decodedSizeBytesMax
    else { return nil }
    let reply = BSONDocument(trusting: bytes)
    let batch = reply["cursor"]?.document.flatMap { $0["firstBatch"] ?? $0["nextBatch"] }
    return (batch ?? reply["value"] ?? reply["values"]).map(CommandText.text)
  }
  support.largeScan = { why in
    let count = MonitorSupport.count(why["documentsExamined"])
    guard case .array(let stages)? = why["stages"], stages.contains("COLLSCAN"),
      count >= MonitorSupport.largeScanRowCount
    else { return nil }
    return "\(count) documents in a collection scan"
  }
  return support
}

private enum CommandText {
  /// A larger command or batch is not decoded a second time.
  static let decodedSizeBytesMax = 16 << 10
  static let background: Set = ["ping", "endSessions", "buildInfo", "buildinfo", "killCursors"]
  /// The fields that are shown. All others, such as the password of `createUser`, are never copied.
  static let arguments = [
    "find": ["filter", "sort"], "aggregate": ["pipeline"], "count": ["query"],
    "distinct": ["key", "query"], "update": ["updates"], "delete": ["deletes"],
    "findAndModify": ["query", "update"], "createIndexes": ["indexes"],
  ]

  static func text(of value: BSONValue) -> String {
    var text: [UInt8] = []
    append(value, to: &text)
    return String(decoding: text, as: UTF8.self)
  }

  /// Writes a value as the shell does, up to the size that the monitor keeps.
  static func append(_ value: BSONValue, to text: inout [UInt8], depth: Int = 0) {
    let sizeMax = MonitorSupport.textSizeBytesMax
    switch value {
    case .document(let document) where depth < 16:
      text += "{".utf8
      for (index, field) in document.enumerated() where text.count < sizeMax {
        text += "\(index > 0 ? ", " : "")\(field.name): ".utf8
        append(field.value, to: &text, depth: depth + 1)
      }
      text += "}".utf8
    case .array(let values) where depth < 16:
      text += "[".utf8
      for (index, value) in values.enumerated() where text.count < sizeMax {
        if index > 0 { text += ", ".utf8 }
        append(value, to: &text, depth: depth + 1)
      }
      text += "]".utf8
    case .string(let string): text += JSON.string(string).serialized().utf8
    case .int32(let number): text += String(number).utf8
    case .int64(let number): text += String(number).utf8
    case .double(let number): text += String(number).utf8
    case .bool(let flag): text += String(flag).utf8
    case .null: text += "null".utf8
    case .objectID(let id): text += "ObjectId(\"\(id.text)\")".utf8
    default: text += "<\(value.type.name)>".utf8
    }
  }

  static func result(of reply: BSONDocument, _ shape: inout RequestShape) -> RequestResult {
    let error =
      reply["writeErrors"]?.array?.first?.document ?? reply["writeConcernError"]?.document ?? reply
    if let message = error["errmsg"]?.text {
      let code = error["codeName"]?.text ?? "E\(error["code"]?.integer ?? 0)"
      // The message of a command whose fields are not shown may quote one of them.
      return .failure(code: code, shape.isExplainable ? message : code)
    }
    if let count = reply["n"]?.integer { return .count(count, noun: "document") }
    guard reply.sizeBytes <= decodedSizeBytesMax else {
      return .count(reply.sizeBytes, noun: "byte")
    }
    guard let cursor = reply["cursor"]?.document else { return .ok }
    let next = cursor["nextBatch"]?.array
    if next?.isEmpty == true { shape.kind = .background }
    return .count((next ?? cursor["firstBatch"]?.array)?.count ?? 0, noun: "document")
  }
}

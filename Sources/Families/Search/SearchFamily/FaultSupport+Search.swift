import EngineAPI
import SearchEngine
import Workbench

extension FaultSupport {
  static var search: FaultSupport {
    let rejection = "reject-item"
    return FaultSupport(
      messages: [rejection: "rejected execution of primary operation"],
      isCode: { (400..<600).contains(Int($0) ?? 0) },
      possibleErrors: { $0.request?.isBulk == true ? ["429", rejection] : ["429"] },
      injection: { error, request in
        guard error.code == rejection else { return nil }
        return request.rejectingLastItem(because: error.message)
          ?? .respond(.failure(EngineError("429", .conflict, error.message)))
      })
  }
}

extension Request {
  fileprivate var isBulk: Bool { summary.operation.hasSuffix(" _bulk") }

  /// Elasticsearch reports a rejected item inside a response whose status is 200.
  /// - Returns: nil unless this is a well-formed bulk request.
  fileprivate func rejectingLastItem(because reason: String) -> FaultSupport.Injection? {
    guard isBulk else { return nil }
    let words = storedWords
    var lines = words[2].split(separator: 0x0A)[...]
    var last: (start: Int, action: JSON.Member)?
    while let line = lines.popFirst() {
      guard case .object(let members)? = try? JSON(parsing: Array(line)), let action = members.first
      else { return nil }
      last = (line.startIndex, action)
      if action.name != "delete" { lines = lines.dropFirst() }
    }
    let head = words.prefix(2).map { String(decoding: $0, as: UTF8.self) }
    guard let (start, action) = last,
      let others = try? RESTRequest(
        httpMethod: head[0], target: head[1], body: Array(words[2][..<start]))
    else { return nil }
    let id = action.value["_id"].map { JSON.string($0.stringValue ?? $0.serialized()) }
    let item: JSON = [
      "_index": action.value["_index"] ?? .string(summary.targets.first ?? ""), "_type": "_doc",
      "_id": id ?? .null, "status": 429,
      "error": ["type": "es_rejected_execution_exception", "reason": .string(reason)],
    ]
    func response(after body: JSON?) -> ClientSession.StatementResult {
      var items: [JSON] = if case .array(let applied)? = body?["items"] { applied } else { [] }
      items.append(.object([.init(action.name, item)]))
      let whole: JSON = ["took": body?["took"] ?? 0, "errors": .bool(true), "items": .array(items)]
      return .success(.response(Response(status: 200, whole)))
    }
    guard start > 0 else { return .respond(response(after: nil)) }
    return .run(others) { outcome in
      guard case .response(let applied) = outcome, applied.status == 200,
        let body = try? JSON(parsing: applied.body)
      else { return .success(outcome) }
      return response(after: body)
    }
  }
}

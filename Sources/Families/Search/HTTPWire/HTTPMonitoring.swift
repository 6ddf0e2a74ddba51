import EngineAPI
import SearchEngine
import Workbench

/// How `\view requests` reads Elasticsearch's requests and responses.
package var httpMonitoring: MonitorSupport {
  var support = MonitorSupport(queryPrefixes: ["get "])
  support.describe = { request, text in
    let words = request.storedWords
    let path = words[1].prefix { $0 != UInt8(ascii: "?") }.split(separator: UInt8(ascii: "/"))
      .map { String(decoding: $0, as: UTF8.self) }
    let endpoint = path.first { $0.hasPrefix("_") } ?? ""
    // Only a query's body is shown. Others hold documents, settings or credentials.
    let isQuery = ["_search", "_count", "_delete_by_query", "_update_by_query"].contains(endpoint)
    let body = isQuery ? Array(words[2].prefix(MonitorSupport.textSizeBytesMax)) : []
    // Percent-encoding would disguise a password in a URL.
    let target = String(decoding: words[1], as: UTF8.self)
    let shown =
      target.utf8.contains(0x25)
      ? target.replacing("%2F", with: "/").replacing("%40", with: "@") : target
    text += [words[0], Array(shown.utf8), body].joined(separator: [0x20])
    // In `/index/_doc/ID`, the ID is a parameter.
    let route = path.first == endpoint ? path : Array(path.prefix(2))
    let bodyShape = RequestShape(body, hasJSONStrings: true)
    var shape = RequestShape(
      hash: StableHash.hash(words[0] + route.joined(separator: "/").utf8, seed: bodyShape.hash))
    if path.isEmpty || endpoint == "_nodes" { shape.kind = .background }
    return shape
  }
  support.result = { request, outcome, _ in
    guard case .response(let response) = outcome else { return .ok }
    guard response.status >= 400 else {
      let isPartial = response.body.prefix(48).contains("\"errors\":true".utf8)
      return isPartial
        ? .failure(code: "item errors", "some items of the bulk request failed")
        : .status(response.status == 201 ? "201 Created" : "\(response.status) OK")
    }
    let error = (try? JSON(parsing: response.body))?["error"]
    // The reason may quote a body that is not shown, and so is not checked for passwords.
    let isShown = request.storedWords[2].isEmpty || request.summary.operation.hasSuffix("_search")
    let parts = [error?["type"], isShown ? error?["reason"] : nil].compactMap { $0?.stringValue }
    return .failure(
      code: "\(response.status)",
      parts.isEmpty ? "HTTP status \(response.status)" : parts.joined(separator: ": "))
  }
  support.values = { request in
    let operation = request.summary.operation
    guard ["_doc", "_create", "_update", "_bulk", "_mget"].contains(where: operation.hasSuffix)
    else { return nil }
    return String(
      decoding: request.storedWords[2].prefix(MonitorSupport.textSizeBytesMax), as: UTF8.self)
  }
  support.resultValues = { _, outcome in
    guard case .response(let response) = outcome, response.body.count <= 16 << 10,
      let body = try? JSON(parsing: response.body)
    else { return nil }
    if case .array(let hits)? = body["hits"]?["hits"] ?? body["docs"] {
      return "[" + hits.map { ($0["_source"] ?? $0).serialized() }.joined(separator: ", ") + "]"
    }
    return (body["_source"] ?? body["count"])?.serialized()
  }
  return support
}

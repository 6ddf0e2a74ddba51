import EngineAPI

/// Failures that Elasticsearch reports inside a response with a successful status.
extension Response {
  /// An error if the request timed out, or failed on some shards or documents.
  package var partialFailure: EngineError? {
    let marks = [#""timed_out""#, #""_shards""#, #""failures""#]
    guard status < 300, marks.contains(where: mentions), let json = try? JSON(parsing: body) else {
      return nil
    }
    let parts = [json] + Self.elements(json["responses"]) + [json["response"] ?? .null]
    return parts.lazy.compactMap(Self.failure).first
  }

  private func mentions(_ text: String) -> Bool {
    body.indices.contains { body[$0] == UInt8(ascii: "\"") && body[$0...].starts(with: text.utf8) }
  }

  private static func elements(_ json: JSON?) -> [JSON] {
    if case .array(let elements)? = json { elements } else { [] }
  }

  private static func failure(in json: JSON) -> EngineError? {
    // A stored document may have fields of these names, but no execution time or shard counts.
    guard json["took"] != nil || json["_shards"]?["total"] != nil else { return nil }
    let failures = elements(json["_shards"]?["failures"]) + elements(json["failures"])
    let message: String
    if case .number(let count)? = json["_shards"]?["failed"], count != "0" {
      message = "\(count) of \(json["_shards"]?["total"]?.serialized() ?? count) shards failed"
    } else if json["timed_out"] == .bool(true) {
      message = "the request timed out"
    } else if !failures.isEmpty {
      message = "the request failed for \(failures.count) of its documents"
    } else {
      return nil
    }
    let isSearch = json["hits"] != nil || json["aggregations"] != nil
    return EngineError(
      "partial_result", .usage, message + "; the result is incomplete",
      hint: isSearch
        ? "Add allow_partial_search_results=true to the URL to accept partial results."
        : "The request may have been applied in part.",
      detail: failures.first?.serialized(spaced: true))
  }
}

import EngineAPI
import HTTPWire
import Workbench

/// Decides whether a response fails a script.
enum ScriptResponse {
  /// The endpoints that only read, even with POST.
  private static let readEndpoints: Set<Substring> = [
    "_search", "_count", "_mget", "_msearch", "_explain", "_termvectors", "_mtermvectors",
    "_field_caps", "_validate", "_analyze", "_terms_enum",
  ]
  /// The types of the errors that a misspelled request gets.
  private static let syntaxErrors: Set = [
    "parsing_exception", "parse_exception", "x_content_parse_exception", "json_parse_exception",
    "named_object_not_found_exception", "illegal_argument_exception",
  ]
  /// A response with a successful status reports its failures within this many bytes.
  private static let headSizeBytes = 160

  static func failure(in response: Response, to request: Span<UInt8>)
    -> ShellSupport.ReportedFailure?
  {
    guard response.status >= 400 || mayHaveFailedPart(response) else { return nil }
    let words =
      request.withUnsafeBufferPointer { String(decoding: $0.prefix(4096), as: UTF8.self) }
      .split(whereSeparator: \.isNewline)
      .first { $0.first { !$0.isWhitespace }?.isLetter == true }?
      .split(whereSeparator: \.isWhitespace) ?? []
    let parts = words.dropFirst().first?.split { "/?&".contains($0) } ?? []
    let isRead =
      ["GET", "HEAD"].contains(words.first?.uppercased())
      || words.first?.uppercased() == "POST" && parts.contains(where: readEndpoints.contains)
    let json = try? JSON(parsing: response.body)
    guard response.status < 400 else {
      return failure(response.status, json?["error"], isRead: isRead)
    }
    // `_source` returns a stored document, whose fields must not be mistaken for failure reports.
    guard let json, !parts.contains("_source") else { return nil }
    if parts.contains("_bulk") || parts.contains("_msearch"),
      let failure = failedItem(in: json, isRead: isRead)
    {
      return failure
    }
    guard !parts.contains("allow_partial_search_results=true") else { return nil }
    return response.partialFailure.map { .init($0) }
  }

  /// Keeps the hits of a search, and the items of a successful bulk request, from being parsed.
  private static func mayHaveFailedPart(_ response: Response) -> Bool {
    let head = response.body.prefix(headSizeBytes).filter { !ASCII.isSpace($0) }
    func offsets(after text: String) -> [Int] {
      let bytes = Array(text.utf8)
      return head.indices.filter { head[$0] == bytes[0] && head[$0...].starts(with: bytes) }
        .map { $0 + bytes.count }.filter { $0 < head.count }
    }
    func has(_ text: String) -> Bool { !offsets(after: text).isEmpty }
    if has(#""errors":false"#) { return false }
    // `filter_path` can remove `errors` from a bulk response.
    return has(#""errors":"#) || has(#""items":"#) || has(#""responses":"#)
      || has(#""timed_out":true"#)
      || offsets(after: #""failed":"#).contains { head[$0] != UInt8(ascii: "0") }
  }

  private static func failedItem(in json: JSON, isRead: Bool) -> ShellSupport.ReportedFailure? {
    var results: [JSON] = []
    if case .array(let responses)? = json["responses"] { results = responses }
    if case .array(let items)? = json["items"] {
      for case .object(let actions) in items { results += actions.map(\.value) }
    }
    let failures = results.filter { $0["error"] != nil }.map {
      failure(Int($0["status"]?.serialized() ?? "") ?? 500, $0["error"], isRead: isRead)
    }.filter { !$0.isMiss }
    guard var first = failures.first else {
      let error = EngineError("errors", .constraint, "an item of the request failed")
      return json["errors"] == .bool(true) ? .init(error) : nil
    }
    first.error.message =
      "\(failures.count) of \(counted(results.count, "item")) failed: \(first.error.message)"
    return first
  }

  private static func failure(_ status: Int, _ error: JSON?, isRead: Bool)
    -> ShellSupport.ReportedFailure
  {
    let type = error?["type"]?.stringValue
    // A request for which there is no handler gets an error without a type.
    let isMisspelled =
      type.map(syntaxErrors.contains) ?? (status == 400 || status == 405)
      || error?["caused_by"]?["type"] == "json_parse_exception"
    let category: EngineError.Category =
      isMisspelled ? .syntax : status == 404 && error != nil ? .reference : .constraint
    let reason = error?["reason"]?.stringValue ?? error?.stringValue ?? "HTTP status \(status)"
    return .init(
      EngineError(type ?? "\(status)", category, reason), status: status,
      isMiss: isRead && status == 404)
  }
}

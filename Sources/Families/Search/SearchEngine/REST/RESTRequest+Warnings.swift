import EngineAPI

extension RESTRequest {
  /// The tuning settings in the body that are stored but have no effect, each in brackets.
  package var ineffectiveSettings: [String] {
    guard method == "PUT" || method == "POST", hasBody, let first = path.first else { return [] }
    let names: [String]
    if path == ["_cluster", "settings"] {
      let body = (try? json()) ?? .null
      names = ["persistent", "transient"].flatMap {
        Setting.ineffectiveNames(in: IndexSettings(body[$0] ?? .null, prefix: ""), ofCluster: true)
      }
    } else if path.last == "_settings" || path.count == 1 && !first.hasPrefix("_")
      || ["_template", "_index_template", "_component_template"].contains(first)
    {
      let body = (try? json()) ?? .null
      let flat = path.last == "_settings" ? body : .null
      let settings = body["settings"] ?? body["template"]?["settings"] ?? flat
      names = Setting.ineffectiveNames(in: IndexSettings(settings), ofCluster: false)
    } else {
      return []
    }
    return names.map { "[\($0)]" }
  }
}

extension RESTRequest {
  /// A console request has been converted to JSON, so Kibana's syntax can come only from a client.
  func checkBodySyntax(_ strictness: Strictness) throws(SearchError) {
    guard path.last != "_import", ConsoleText.needsConsole(body) else { return }
    try strictness.refuse(
      request: SearchError(
        "json_parse_exception", "only Kibana's Console accepts # comments and triple quotes"))
  }
}

extension Response {
  /// Adds the warnings for an HTTP client. A request that has failed needs none.
  package func addingWarnings(_ notices: SettingNotices) -> Response {
    var response = self
    if status < 400 { response.warnings = notices.names.map(SettingNotices.text(for:)) }
    return response
  }
}

import EngineAPI

extension RESTRequest {
  package var ineffectiveSettingWarnings: [String] {
    ineffectiveSettings.map(SettingNotices.text(for:))
  }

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

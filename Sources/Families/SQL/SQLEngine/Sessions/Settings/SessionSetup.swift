import EngineAPI

/// The statements that give a new session the settings and prepared statements of another one.
package func sqlSetupStatements(of session: any Session) -> [String] {
  guard let session = session as? SQLSession else { return [] }
  func literal(_ text: String) -> String {
    "E'\(text.replacing("\\", with: "\\\\").replacing("'", with: "''"))'"
  }
  let settings = session.settings.layers.assigned.filter { key, _ in
    !SettingNames.isInternal(key) && key != "is_superuser"
  }
  return settings.sorted { $0.key < $1.key }.map {
    "SELECT set_config(\(literal($0.key)), \(literal($0.value)), false)"
  }
    + session.prepared.sorted.filter(\.value.isFromSQL).map {
      String(decoding: $0.value.text, as: UTF8.self)
    }
}

/// The rows of pg_settings and `pg_show_all_settings()`.
struct SettingListing {
  let session: SQLSession

  static let columns =
    "name text, setting text, unit text, category text, short_desc text, extra_desc text,"
    + " context text, vartype text, source text, min_val text, max_val text, enumvals _text,"
    + " boot_val text, reset_val text, sourcefile text, sourceline int4, pending_restart bool"

  var rows: [[SQLValue]] { SettingDefinition.listed.map(row) }

  private func row(_ setting: SettingDefinition) -> [SQLValue] {
    let (key, number) = (setting.key, setting.number)
    // Numbers are listed in the setting's base unit.
    func listed(_ text: String?) -> SQLValue {
      CatalogReader.optional(
        NumericSetting.value(of: key, text).flatMap { number?.printed($0) } ?? text)
    }
    var choices = SQLValue.null
    if case .choice(let names) = setting.kind { choices = CatalogReader.names(names) }
    let initial = session.settings.layers.initial[key]?.value ?? session.serverSetting(key)
    let limits = [number?.range.lowerBound, number?.range.upperBound].map { limit in
      CatalogReader.optional(limit.flatMap { number?.printed($0) })
    }
    return [
      .text(setting.name), listed(session.access.setting(key)),
      CatalogReader.optional(number?.unit?.rawValue), .text(setting.category),
      .text(setting.summary), .null, .text(setting.context.rawValue), .text(setting.typeName),
      .text(source(of: key)), limits[0], limits[1], choices, listed(setting.defaultValue),
      listed(initial ?? setting.defaultValue), .null, .null, .bool(false),
    ]
  }

  private func source(of key: String) -> String {
    let layers = session.settings.layers
    if session.settingCommands.transactionMode(named: key) != nil { return "override" }
    if layers.assigned[key] != nil { return "session" }
    if let initial = layers.initial[key] { return initial.source }
    if session.catalog.serverSetting(key) != nil { return "configuration file" }
    return session.replication?.settings[key] == nil ? "default" : "configuration file"
  }

  /// `pg_show_all_settings()`.
  static let function = systemSetFunction(
    "pg_show_all_settings() setof record", outputs: outputs, .stable
  ) { _, session, _ in
    ListProducer(SettingListing(session: session).rows)
  }

  private static var outputs: [FunctionDefinition.Output] {
    columns.split(separator: ",").map { column in
      let words = column.split(separator: " ")
      let type: TypeID? = BuiltinTypes.byName[String(words[1])]
      return FunctionDefinition.Output(name: String(words[0]), type: type ?? TypeID.text)
    }
  }
}

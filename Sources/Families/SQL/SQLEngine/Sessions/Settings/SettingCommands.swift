import EngineAPI
import SQLSyntax

/// Runs SET, SHOW and RESET on a session's ``Settings``. The `transaction_…` settings read and
/// change the modes of the open transaction instead.
struct SettingCommands {
  let session: SQLSession

  func set(_ statement: SetStatement) throws(EngineError) -> Outcome {
    let isLocal = statement.scope == .local
    switch statement.target {
    case .variable, .fromCurrent, .sessionAuthorization:
      if isLocal { session.warnUnlessInBlock("SET LOCAL") }
      let (key, value) = try assignment(statement.target)
      try change(key, value, isLocal: isLocal)
      if value != nil { TuningNotices(session: session).note(setting: key, session.setting(key)) }
    case .transaction(let modes):
      session.warnUnlessInBlock("SET TRANSACTION")
      try session.apply(modes)
    case .snapshot(let name): try ExportedSnapshots(session: session).importSnapshot(name)
    case .characteristics(let modes): setDefaults(modes)
    }
    return session.tag("SET")
  }

  /// The setting that a SET names, and its new value; nil for DEFAULT.
  func assignment(_ target: SetStatement.Target) throws(EngineError) -> (
    key: String, value: String?
  ) {
    switch target {
    case .variable(let name, let values):
      let key = try key(of: name)
      guard values.count <= 1 || ["search_path", "datestyle", "temp_tablespaces"].contains(key)
      else { throw .invalidParameter("SET \(name.text) takes only one argument") }
      return (key, values.isEmpty ? nil : values.map { $0.text(of: key) }.joined(separator: ", "))
    case .fromCurrent(let name): return (name.text.lowercased(), try value(of: name))
    case .sessionAuthorization(let role): return ("session_authorization", role)
    default: throw .unsupported("this form of SET")
    }
  }

  /// Checks an assignment that is stored for later: that of a role, a database or a function.
  func validated(_ target: SetStatement.Target) throws(EngineError) -> (key: String, value: String?)
  {
    let (key, value) = try assignment(target)
    try SettingNames.requireChangeable(key, in: session)
    if let value {
      let text = try SettingRules.canonical(key, [value], current: session.setting(key))
      TuningNotices(session: session).note(setting: key, text)
    }
    return (key, value)
  }

  /// A function's option, with a SET clause checked and FROM CURRENT replaced by the value.
  func resolved(_ option: FunctionOption) throws(EngineError) -> FunctionOption {
    guard case .set(let clause) = option else { return option }
    let (key, value) = try validated(clause.target)
    guard case .fromCurrent(let name) = clause.target, let value else { return option }
    let values = SettingNames.items(of: value, for: key).map(SettingValue.string)
    return .set(SetStatement(scope: clause.scope, target: .variable(name, values)))
  }

  private func key(of name: Identifier) throws(EngineError) -> String {
    do throws(EngineError) { return try SettingNames.key(of: name.text) } catch {
      var located = EngineError.sql(code: error.code, error.message, detail: error.detail)
      located.span = name.span.source
      throw located
    }
  }

  private func value(of name: Identifier) throws(EngineError) -> String {
    guard let value = session.access.setting(name.text) else {
      throw .sql(.undefinedObject, SettingNames.unrecognized(name.text).message, at: name.span)
    }
    return value
  }

  /// Changes a setting if the current role may.
  /// - Parameters:
  ///   - value: nil for the value that the session began with.
  ///   - isLocal: only until the transaction ends.
  /// - Throws: 22023, 42501, 55P02.
  func change(_ key: String, _ value: String?, isLocal: Bool) throws(EngineError) {
    try SettingNames.requireChangeable(key, in: session)
    try assign(key, value, isLocal: isLocal)
  }

  /// Changes a setting whose privilege check has been done.
  func assign(_ key: String, _ value: String?, isLocal: Bool) throws(EngineError) {
    if let mode = try modeSet(by: key, value) { return try session.apply([mode]) }
    if key == "role" || key == "session_authorization" {
      guard session.security.definers.isEmpty else {
        throw .sql(
          .insufficientPrivilege, "cannot set parameter \"\(key)\" within security-definer function"
        )
      }
      return try session.roleSwitch.changeRole(key, to: value, isLocal: isLocal)
    }
    guard let value else { return session.settings.put(key, nil, isLocal: isLocal) }
    var text = try SettingRules.canonical(key, [value], current: session.setting(key))
    try session.gateway?.require(.setting(name: key, value: text))
    if key == "seed" { return try session.seedRandom(NumericSetting.value(of: key, value) ?? 0) }
    if key == "default_text_search_config" { text = try searchConfiguration(named: text) }
    session.settings.put(key, text, isLocal: isLocal)
  }

  private func searchConfiguration(named name: String) throws(EngineError) -> String {
    guard let found = try? SearchConfigurationName(name, session.access) else {
      throw SettingNames.invalid("default_text_search_config", name)
    }
    return SearchConfiguration.names.contains(found.text) ? "pg_catalog." + found.text : name
  }

  /// Runs a function's body under its SET clauses.
  func applying<T>(_ clauses: [SetStatement], _ body: () throws(EngineError) -> T)
    throws(EngineError) -> T
  {
    let (before, wasReadOnly) = (session.settings, session.transaction?.isReadOnly == true)
    var keys: [String] = []
    defer {
      if keys.contains("transaction_read_only") { session.transaction?.isReadOnly = wasReadOnly }
    }
    do throws(EngineError) {
      for clause in clauses {
        let (key, value) = try assignment(clause.target)
        try change(key, value, isLocal: true)
        keys += Self.roleKeys.contains(key) ? Self.roleKeys : [key]
      }
      let entered = session.settings
      let result = try body()
      session.settings.leaveFunction(keys: keys, before: before, entered: entered)
      return result
    } catch {
      session.settings.rollBack(to: before)
      throw error
    }
  }

  static func columns(of statement: ShowStatement) -> [Column] {
    switch statement {
    case .variable(let name): [Column(textColumn: SettingNames.displayName(name.text))]
    case .all: ["name", "setting", "description"].map(Column.init(textColumn:))
    }
  }

  func show(_ statement: ShowStatement) throws(EngineError) -> Outcome {
    guard case .variable(let name) = statement else { return showAll() }
    var batch = RowBatch(columnCount: 1)
    batch.append(try value(of: name))
    return .rows(RowList(columns: Self.columns(of: statement), batch: batch, tag: "SHOW"))
  }

  private func showAll() -> Outcome {
    var batch = RowBatch(columnCount: 3)
    for setting in SettingDefinition.listed {
      batch.append(setting.name)
      batch.append(session.access.setting(setting.key))
      batch.append(setting.summary)
    }
    return .rows(RowList(columns: Self.columns(of: .all), batch: batch, tag: "SHOW"))
  }

  func reset(_ statement: ResetStatement) throws(EngineError) -> Outcome {
    switch statement {
    case .variable(let name): try change(try key(of: name), nil, isLocal: false)
    case .all:
      session.settings.resetAll { SettingNames.isInternal($0) || Self.roleKeys.contains($0) }
    case .sessionAuthorization: try change("session_authorization", nil, isLocal: false)
    }
    return session.tag("RESET")
  }

  /// The settings that SET ROLE and SET SESSION AUTHORIZATION change.
  private static let roleKeys = [
    "session_authorization", "loupe.session_authorization", "role", "loupe.role", "is_superuser",
  ]

  /// The value of a `transaction_…` setting in the open transaction; nil for any other setting.
  func transactionMode(named name: String) -> String? {
    guard let transaction = session.transaction else { return nil }
    return switch name {
    case "transaction_isolation":
      (session.gateway == nil ? transaction.isolation : .serializable).rawValue
    case "transaction_read_only": transaction.isReadOnly ? "on" : "off"
    case "transaction_deferrable": transaction.isDeferrable ? "on" : "off"
    default: nil
    }
  }

  /// The mode that a setting such as `transaction_read_only` gives the running transaction.
  /// - Parameter value: nil for the default.
  /// - Returns: nil for any other setting.
  private func modeSet(by name: String, _ value: String?) throws(EngineError) -> TransactionMode? {
    guard transactionMode(named: name) != nil, let given = value ?? SettingNames.defaults[name]
    else { return nil }
    let text = try SettingRules.canonical(name, [given], current: nil)
    switch name {
    case "transaction_read_only": return text == "on" ? .readOnly : .readWrite
    case "transaction_deferrable": return text == "on" ? .deferrable : .notDeferrable
    default: return SQLSyntax.IsolationLevel(rawValue: text).map { .isolation($0) }
    }
  }

  /// Runs SET SESSION CHARACTERISTICS AS TRANSACTION, which sets the defaults of later
  /// transactions.
  private func setDefaults(_ modes: [TransactionMode]) {
    for mode in modes {
      let (name, value) =
        switch mode {
        case .isolation(let level): ("isolation", level.rawValue)
        case .readOnly, .readWrite: ("read_only", mode == .readOnly ? "on" : "off")
        case .deferrable, .notDeferrable: ("deferrable", mode == .deferrable ? "on" : "off")
        }
      session.settings.put("default_transaction_" + name, value, isLocal: false)
    }
  }
}

extension SettingValue {
  var text: String {
    switch self {
    case .word(let text), .string(let text), .number(let text): text
    case .interval(let text, _): Self.hours(text) ?? text
    }
  }

  /// Converts an offset such as `-08:30` to a number of hours.
  private static func hours(_ text: String) -> String? {
    let parts = text.split(separator: ":").map { Int($0) }
    guard (1...3).contains(parts.count), let hours = parts[0], abs(hours) <= 168 else { return nil }
    let rest = parts.dropFirst().reduce(0.0) { $0 * 60 + Double($1 ?? 0) }
    let fraction = rest / (parts.count == 3 ? 3600 : 60)
    return String(Double(hours) + (text.hasPrefix("-") ? -fraction : fraction))
  }
}

extension SettingValue {
  /// The stored form of the value. Names in `search_path` are quoted where necessary.
  func text(of setting: String) -> String {
    guard setting == "search_path", self != .number(text) else { return text }
    return text.isEmpty ? "\"\"" : Deparser.quoted(text)
  }
}

import EngineAPI
import SQLSyntax

/// Runs SET, SHOW and RESET on a session's ``Settings``. The `transaction_…` settings read and
/// change the modes of the open transaction instead.
struct SettingCommands {
  let session: SQLSession

  func set(_ statement: SetStatement) throws(EngineError) -> Outcome {
    if statement.scope == .local, session.transaction?.isExplicit != true,
      session.routines.depth == 0
    {
      session.notices.append("WARNING:  SET LOCAL can only be used in transaction blocks")
    }
    switch statement.target {
    case .variable(let name, let values):
      let key = name.text.lowercased()
      guard SettingNames.defaults[key] != nil || key.contains(".") else {
        throw .sql("42704", "unrecognized configuration parameter \"\(name.text)\"", at: name.span)
      }
      try change(key, values.map { $0.text(of: key) }, isLocal: statement.scope == .local)
      return session.tag("SET")
    case .transaction(let modes):
      try session.apply(modes)
      return session.tag("SET")
    case .characteristics(let modes):
      setDefaults(modes)
      return session.tag("SET")
    case .sessionAuthorization(let role):
      session.roles.choose(nil, "role", isLocal: statement.scope == .local)
      try change(
        "session_authorization", role.map { [$0] } ?? [], isLocal: statement.scope == .local)
      return session.tag("SET")
    default: throw .unsupported("this form of SET")
    }
  }

  /// Applies a setting of the client's startup message. RESET returns to this value.
  func setInitial(_ key: String, _ value: String) throws(EngineError) {
    try change(key, [value], isLocal: false)
    session.settings.put(Self.initialPrefix + key, session.settings.values[key], isLocal: false)
  }

  /// Initial values are stored among the settings, so that they are saved with the session.
  private static let initialPrefix = "loupe.initial."

  /// Changes a setting. With no values, restores the connection's initial value or the default.
  /// - Parameter isLocal: only until the transaction ends.
  /// - Throws: 22023, 55P02.
  func change(_ key: String, _ values: [String], isLocal: Bool) throws(EngineError) {
    try SettingNames.requireChangeable(key)
    if let mode = try modeSet(by: key, values) { return try session.apply([mode]) }
    if isLocal, session.transaction == nil { return }
    let initial = session.settings.values[Self.initialPrefix + key]
    if ["role", "session_authorization"].contains(key) {
      return try session.roles.changeRole(key, to: values.first ?? initial, isLocal: isLocal)
    }
    let text =
      values.isEmpty
      ? initial : try SettingRules.canonical(key, values, current: session.setting(key))
    session.settings.put(key, text, isLocal: isLocal)
  }

  static func columns(of statement: ShowStatement) -> [Column] {
    switch statement {
    case .variable(let name): [Column(ofTexts: SettingNames.shown(name.text))]
    case .all: ["name", "setting", "description"].map(Column.init(ofTexts:))
    }
  }

  func show(_ statement: ShowStatement) throws(EngineError) -> Outcome {
    guard case .variable(let name) = statement else { return showAll() }
    let key = name.text.lowercased()
    var value = session.setting(key)
    if let mode = transactionMode(named: key) { value = mode }
    guard let value else {
      throw .sql("42704", "unrecognized configuration parameter \"\(name.text)\"", at: name.span)
    }
    var batch = RowBatch(columnCount: 1)
    batch.append(value)
    return .rows(RowList(columns: Self.columns(of: statement), batch: batch, tag: "SHOW"))
  }

  private func showAll() -> Outcome {
    var batch = RowBatch(columnCount: 3)
    for name in SettingNames.defaults.keys.sorted() {
      batch.append(name)
      batch.append(transactionMode(named: name) ?? session.setting(name))
      batch.append(SettingNames.descriptions[name] ?? "")
    }
    return .rows(RowList(columns: Self.columns(of: .all), batch: batch, tag: "SHOW"))
  }

  func reset(_ statement: ResetStatement) throws(EngineError) -> Outcome {
    switch statement {
    case .variable(let name): try change(name.text.lowercased(), [], isLocal: false)
    case .all:
      var fresh = Settings()
      for (key, value) in session.settings.values where key.hasPrefix(Self.initialPrefix) {
        fresh.put(key, value, isLocal: false)
        fresh.put(String(key.dropFirst(Self.initialPrefix.count)), value, isLocal: false)
      }
      // A reset keeps the session's database and role.
      for key in Self.identitySettings {
        fresh.put(key, session.settings.values[key], isLocal: false)
      }
      session.settings = fresh
    case .sessionAuthorization:
      session.roles.choose(nil, "role", isLocal: false)
      session.roles.choose(session.roles.connectedRole, "session_authorization", isLocal: false)
    }
    return session.tag("RESET")
  }

  private static let identitySettings = [
    "loupe.database", "loupe.user", "session_authorization", "loupe.session_authorization", "role",
    "loupe.role", SettingNames.client, SettingNames.channels,
  ]

  /// What SHOW answers for a mode of the running transaction; nil for any other setting.
  func transactionMode(named name: String) -> String? {
    guard let transaction = session.transaction else { return nil }
    return switch name {
    case "transaction_isolation": transaction.isolation.rawValue
    case "transaction_read_only": transaction.isReadOnly ? "on" : "off"
    case "transaction_deferrable": transaction.isDeferrable ? "on" : "off"
    default: nil
    }
  }

  /// The mode that a setting such as `transaction_read_only` gives the running transaction.
  /// - Parameter values: none for the default.
  /// - Returns: nil for any other setting.
  private func modeSet(by name: String, _ values: [String]) throws(EngineError) -> TransactionMode?
  {
    guard transactionMode(named: name) != nil else { return nil }
    let text =
      values.isEmpty
      ? SettingNames.defaults[name] : try SettingRules.canonical(name, values, current: nil)
    switch name {
    case "transaction_read_only": return text == "on" ? .readOnly : .readWrite
    case "transaction_deferrable": return text == "on" ? .deferrable : .notDeferrable
    default:
      guard let text, let level = SQLSyntax.IsolationLevel(rawValue: text.lowercased()) else {
        throw .invalidParameter("invalid value for parameter \"\(name)\": \"\(text ?? "")\"")
      }
      return .isolation(level)
    }
  }

  /// SET SESSION CHARACTERISTICS AS TRANSACTION: what later transactions begin with.
  private func setDefaults(_ modes: [TransactionMode]) {
    for mode in modes {
      switch mode {
      case .isolation(let level):
        session.settings.values["default_transaction_isolation"] = level.rawValue
      case .readOnly: session.settings.values["default_transaction_read_only"] = "on"
      case .readWrite: session.settings.values["default_transaction_read_only"] = "off"
      case .deferrable: session.settings.values["default_transaction_deferrable"] = "on"
      case .notDeferrable: session.settings.values["default_transaction_deferrable"] = "off"
      }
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

  /// `-08:30` as a number of hours.
  private static func hours(_ text: String) -> String? {
    let parts = text.split(separator: ":").map { Int($0) }
    guard (1...3).contains(parts.count), let hours = parts[0], abs(hours) <= 168 else { return nil }
    let rest = parts.dropFirst().reduce(0.0) { $0 * 60 + Double($1 ?? 0) }
    let fraction = rest / (parts.count == 3 ? 3600 : 60)
    return String(Double(hours) + (text.hasPrefix("-") ? -fraction : fraction))
  }
}

extension SettingValue {
  /// As it is kept: in a list of names each is quoted where it needs that.
  func text(of setting: String) -> String {
    guard setting == "search_path", !text.isEmpty else { return text }
    return Deparser.quoted(text)
  }
}

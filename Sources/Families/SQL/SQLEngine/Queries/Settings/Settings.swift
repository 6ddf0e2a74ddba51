import EngineAPI

/// The run-time parameters of a session, with typed forms of those that every statement reads.
///
/// A higher layer hides the lower ones:
///
///     SET LOCAL, a function's SET clause    until the transaction or the function ends
///     SET                                   until RESET
///     the startup message                ┐
///     ALTER ROLE … IN DATABASE … SET     │  initial values, fixed when the session connects
///     ALTER ROLE … SET                   │
///     ALTER DATABASE … SET               ┘
///     the server's value, the default       not stored here
///
/// Savepoints keep a copy. Copying and comparing unchanged settings costs one
/// reference, because each change creates a new immutable box.
///
/// **Source:** PostgreSQL 15, manual, "SET" and "Setting Parameters".
struct Settings: Equatable {
  /// The value that RESET restores.
  struct Initial: Equatable {
    var value: String
    /// pg_settings.source.
    var source: String
  }

  struct Layers: Equatable {
    var initial: [String: Initial] = [:]
    /// The values of SET and SET LOCAL.
    var assigned: [String: String] = [:]
    /// The assigned values that SET LOCAL hides until the transaction ends.
    var hidden: [String: String?] = [:]
    /// The custom settings that were ever assigned. Without a value they read as empty, not NULL.
    var customKeys: Set<String> = []
  }

  private final class Box: Sendable {
    let layers: Layers
    let values: [String: String]
    let parsed: Parsed

    init(_ layers: Layers, _ values: [String: String], _ parsed: Parsed) {
      self.layers = layers
      self.values = values
      self.parsed = parsed
    }
  }

  private struct Parsed {
    var slowLimits = SlowLimits()
    var timeoutMilliseconds: Int64 = 0
    var lockTimeoutMilliseconds: Int64 = 0
    var defaultModes = TransactionModes()
    var durability = Durability.fsync
    var clientEncoding: ClientEncoding?
    var hasStandardStrings = true
    var idleTimeouts: (session: Int64, transaction: Int64) = (0, 0)
  }

  /// The modes of a transaction that BEGIN does not override.
  struct TransactionModes {
    var isolation = IsolationLevel.readCommitted
    var isReadOnly = false
    var isDeferrable = false
  }

  private var box = Box(Layers(), [:], Parsed())

  var layers: Layers {
    get { box.layers }
    set {
      let values = newValue.assigned.merging(newValue.initial.mapValues(\.value)) { own, _ in own }
      box = Box(newValue, values, values == box.values ? box.parsed : Self.parse(values))
    }
  }

  /// The effective values of all layers.
  var values: [String: String] { box.values }

  /// Whether any SET LOCAL is in effect.
  var hasLocal: Bool { !box.layers.hidden.isEmpty }
  var slowLimits: SlowLimits { box.parsed.slowLimits }
  /// `statement_timeout`; 0 for none.
  var timeoutMilliseconds: Int64 { box.parsed.timeoutMilliseconds }
  /// `lock_timeout`; 0 for none.
  var lockTimeoutMilliseconds: Int64 { box.parsed.lockTimeoutMilliseconds }
  var defaultModes: TransactionModes { box.parsed.defaultModes }
  /// The guarantee of COMMIT, from `durability` or else from `synchronous_commit`.
  var durability: Durability { box.parsed.durability }
  /// The client encoding; nil for UTF-8.
  var clientEncoding: ClientEncoding? { box.parsed.clientEncoding }
  /// `standard_conforming_strings`.
  var hasStandardStrings: Bool { box.parsed.hasStandardStrings }
  var idleTimeouts: (session: Int64, transaction: Int64) { box.parsed.idleTimeouts }
  var hasIdleTimeout: Bool { idleTimeouts != (0, 0) }

  /// The value of a duration setting whose default is 0.
  func milliseconds(of name: String) -> Int64 { Self.milliseconds(of: name, in: values) }

  /// Whether `client_min_messages` lets a notice through.
  func sends(notice: Notice) -> Bool {
    let levels = ["debug", "log", "info", "notice", "warning", "error"]
    let threshold = (values["client_min_messages"] ?? "notice").prefix { !$0.isNumber }
    let severity = notice.severity.rawValue.lowercased()
    return severity == "info"
      || levels.firstIndex(of: severity) ?? 0 >= levels.firstIndex(of: String(threshold)) ?? 0
  }

  /// Compares the effective values.
  static func == (a: Settings, b: Settings) -> Bool {
    a.box === b.box || a.box.values == b.box.values
  }

  /// - Parameter value: nil for the initial value.
  mutating func put(_ key: String, _ value: String?, isLocal: Bool) {
    var changed = layers
    if !isLocal {
      changed.hidden[key] = nil
    } else if changed.hidden[key] == nil {
      changed.hidden[key] = .some(changed.assigned[key])
    }
    changed.assigned[key] = value
    if key.contains("."), !SettingNames.isInternal(key) { changed.customKeys.insert(key) }
    layers = changed
  }

  /// Turns assigned values into the values that RESET restores.
  mutating func makeInitial(_ keys: [String], source: String) {
    var changed = layers
    for key in keys {
      changed.initial[key] = changed.assigned.removeValue(forKey: key).map {
        Initial(value: $0, source: source)
      }
    }
    layers = changed
  }

  /// Removes the assigned values of all settings except some.
  mutating func resetAll(keeping isKept: (String) -> Bool) {
    var changed = layers
    changed.assigned = changed.assigned.filter { isKept($0.key) }
    changed.hidden = changed.hidden.filter { isKept($0.key) }
    layers = changed
  }

  mutating func endTransaction() {
    var changed = layers
    for (key, value) in changed.hidden { changed.assigned[key] = value }
    changed.hidden = [:]
    layers = changed
  }

  /// Returns to an earlier state. Custom settings stay defined.
  mutating func rollBack(to earlier: Settings) {
    guard box !== earlier.box else { return }
    let customKeys = layers.customKeys
    self = earlier
    if customKeys.count != layers.customKeys.count { layers.customKeys = customKeys }
  }

  /// Ends a function's SET clauses. A plain SET in the function's body stays in effect.
  /// - Parameters:
  ///   - before: the settings before the clauses were applied with SET LOCAL.
  ///   - entered: the settings right after that.
  mutating func leaveFunction(keys: [String], before: Settings, entered: Settings) {
    guard box !== entered.box else { return rollBack(to: before) }
    var changed = layers
    for key in keys where changed.hidden[key] == entered.layers.hidden[key] {
      changed.assigned[key] = before.layers.assigned[key]
      changed.hidden[key] = before.layers.hidden[key]
    }
    layers = changed
  }

  private static func parse(_ values: [String: String]) -> Parsed {
    let level = values["default_transaction_isolation"].flatMap(IsolationLevel.init)
    return Parsed(
      slowLimits: SlowLimits { values[$0] ?? SettingNames.defaults[$0] },
      timeoutMilliseconds: milliseconds(of: "statement_timeout", in: values),
      lockTimeoutMilliseconds: milliseconds(of: "lock_timeout", in: values),
      defaultModes: TransactionModes(
        isolation: level ?? .readCommitted,
        isReadOnly: values["default_transaction_read_only"] == "on",
        isDeferrable: values["default_transaction_deferrable"] == "on"),
      durability: values["durability"].flatMap(Durability.init)
        ?? (values["synchronous_commit"] == "off" ? .group : .fsync),
      clientEncoding: values["client_encoding"].flatMap { try? ClientEncoding(named: $0) },
      hasStandardStrings: values["standard_conforming_strings"] != "off",
      idleTimeouts: (
        milliseconds(of: "idle_session_timeout", in: values),
        milliseconds(of: "idle_in_transaction_session_timeout", in: values)
      ))
  }

  private static func milliseconds(of name: String, in values: [String: String]) -> Int64 {
    Int64(max(NumericSetting.value(of: name, values[name]) ?? 0, 0))
  }
}

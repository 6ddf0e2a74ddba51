/// The run-time parameters that SET has changed in a session, with typed forms of those that every
/// statement reads.
///
/// Savepoints and cached plans keep a copy. Copying and comparing unchanged settings costs one
/// reference, because each change creates a new immutable box.
struct Settings: Equatable {
  private final class Box: Sendable {
    let values: [String: String]
    /// What SET LOCAL hides until the transaction ends.
    let hidden: [String: String?]
    let parsed: Parsed

    init(_ values: [String: String], hidden: [String: String?], _ parsed: Parsed) {
      self.values = values
      self.hidden = hidden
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
  }

  /// The modes of a transaction that BEGIN does not override.
  struct TransactionModes {
    var isolation = IsolationLevel.readCommitted
    var isReadOnly = false
    var isDeferrable = false
  }

  private var box = Box([:], hidden: [:], Parsed())

  var values: [String: String] {
    get { box.values }
    set { update(newValue, hidden: box.hidden) }
  }

  /// SET LOCAL has an effect.
  var hasLocal: Bool { !box.hidden.isEmpty }
  var slowLimits: SlowLimits { box.parsed.slowLimits }
  /// `statement_timeout`; 0 for none.
  var timeoutMilliseconds: Int64 { box.parsed.timeoutMilliseconds }
  /// `lock_timeout`; 0 for none.
  var lockTimeoutMilliseconds: Int64 { box.parsed.lockTimeoutMilliseconds }
  var defaultModes: TransactionModes { box.parsed.defaultModes }
  /// The guarantee of COMMIT, from `durability` or else from `synchronous_commit`.
  var durability: Durability { box.parsed.durability }
  /// Nil for UTF-8.
  var clientEncoding: ClientEncoding? { box.parsed.clientEncoding }

  /// The value of a duration setting; 0 for any other setting.
  func milliseconds(of name: String) -> Int64 {
    Self.milliseconds(of: name, in: values)
  }

  static func == (a: Settings, b: Settings) -> Bool {
    a.box === b.box || (a.box.values == b.box.values && a.box.hidden == b.box.hidden)
  }

  mutating func put(_ key: String, _ value: String?, isLocal: Bool) {
    var (values, hidden) = (box.values, box.hidden)
    if !isLocal {
      hidden[key] = nil
    } else if hidden[key] == nil {
      hidden[key] = .some(values[key])
    }
    values[key] = value
    update(values, hidden: hidden)
  }

  mutating func endTransaction() {
    var values = box.values
    for (key, value) in box.hidden { values[key] = value }
    update(values, hidden: [:])
  }

  private mutating func update(_ values: [String: String], hidden: [String: String?]) {
    box = Box(values, hidden: hidden, values == box.values ? box.parsed : Self.parse(values))
  }

  private static func parse(_ values: [String: String]) -> Parsed {
    func value(_ name: String) -> String? { values[name] ?? SettingNames.defaults[name] }
    func isOn(_ name: String) -> Bool {
      ["on", "true", "yes", "1", "t", "y"].contains(value(name)?.lowercased() ?? "")
    }
    let level = value("default_transaction_isolation") ?? ""
    return Parsed(
      slowLimits: SlowLimits(value),
      timeoutMilliseconds: milliseconds(of: "statement_timeout", in: values),
      lockTimeoutMilliseconds: milliseconds(of: "lock_timeout", in: values),
      defaultModes: TransactionModes(
        isolation: IsolationLevel(rawValue: level.lowercased()) ?? .readCommitted,
        isReadOnly: isOn("default_transaction_read_only"),
        isDeferrable: isOn("default_transaction_deferrable")),
      durability: values["durability"].flatMap(Durability.init)
        ?? (values["synchronous_commit"] == "off" ? .group : .fsync),
      clientEncoding: values["client_encoding"].flatMap { try? ClientEncoding(named: $0) })
  }

  private static func milliseconds(of name: String, in values: [String: String]) -> Int64 {
    Int64(max(NumericSetting.value(of: name, values[name] ?? SettingNames.defaults[name]) ?? 0, 0))
  }
}

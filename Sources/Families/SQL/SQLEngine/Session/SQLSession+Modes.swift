import Core
import SQLSyntax

/// How a transaction runs, as the `default_transaction_…` settings have it.
struct TransactionModes {
  var isolation = IsolationLevel.readCommitted
  var isReadOnly = false
  var isDeferrable = false

  init() {}

  init(_ session: SQLSession) {
    let level = session.setting("default_transaction_isolation") ?? ""
    isolation = IsolationLevel(rawValue: level.lowercased()) ?? .readCommitted
    isReadOnly = session.isOn("default_transaction_read_only")
    isDeferrable = session.isOn("default_transaction_deferrable")
  }
}

/// Settings that say how transactions run.
extension SQLSession {
  func isOn(_ name: String) -> Bool {
    ["on", "true", "yes", "1", "t", "y"].contains(setting(name)?.lowercased() ?? "")
  }

  /// What SHOW answers for a mode of the running transaction; nil for any other setting.
  func transactionMode(named name: String) -> String? {
    guard let transaction else { return nil }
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
  func modeSet(by name: String, _ values: [String]) throws(EngineError) -> TransactionMode? {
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

  /// A setting that is a length of time; 0 if it is not one.
  func milliseconds(of name: String) -> Int64 {
    Int64(max(NumericSetting.value(of: name, setting(name)) ?? 0, 0))
  }
}

extension Statement {
  /// Whether the statement looks at data, so that a transaction's view of it has to begin.
  var looksAtData: Bool {
    switch self {
    case .transaction, .lock, .set, .show, .reset, .setConstraints, .discard, .deallocate, .fetch,
      .closeCursor, .checkpoint, .listen, .notify, .unlisten:
      false
    default: true
    }
  }

  /// Whether the statement may change the catalog.
  var mayDefine: Bool {
    switch self {
    case .query, .insert, .update, .delete, .merge, .execute, .explain, .prepare, .declareCursor:
      false
    default: looksAtData
    }
  }
}

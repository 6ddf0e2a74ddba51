import EngineAPI
import SQLSyntax

/// The storage parameters of `WITH (…)` and `SET (…)`, stored as `name=value`.
///
/// They are validated, stored and dumped. Those about pages and VACUUM act on ``HeapLayout``.
///
/// **Source:** PostgreSQL 15, manual, "CREATE TABLE", "Storage Parameters".
enum StorageOptions {
  /// The values that a parameter accepts.
  enum Value: Sendable {
    case boolean
    case integer(ClosedRange<Int>)
    case real(ClosedRange<Double>)
    case choice([String])
  }

  private static let largest = Int(Int32.max)

  private static let tables: [String: Value] = [
    "fillfactor": .integer(10...100), "parallel_workers": .integer(0...1024),
    "toast_tuple_target": .integer(128...8160), "vacuum_truncate": .boolean,
    "vacuum_index_cleanup": .choice(["auto", "on", "off", "true", "false", "yes", "no", "1", "0"]),
    "user_catalog_table": .boolean, "log_autovacuum_min_duration": .integer(-1...largest),
    "autovacuum_enabled": .boolean, "autovacuum_vacuum_threshold": .integer(0...largest),
    "autovacuum_vacuum_scale_factor": .real(0...100),
    "autovacuum_vacuum_insert_threshold": .integer(-1...largest),
    "autovacuum_vacuum_insert_scale_factor": .real(0...100),
    "autovacuum_analyze_threshold": .integer(0...largest),
    "autovacuum_analyze_scale_factor": .real(0...100),
    "autovacuum_vacuum_cost_delay": .real(0...100),
    "autovacuum_vacuum_cost_limit": .integer(1...10_000),
    "autovacuum_freeze_min_age": .integer(0...1_000_000_000),
    "autovacuum_freeze_max_age": .integer(100_000...2_000_000_000),
    "autovacuum_freeze_table_age": .integer(0...2_000_000_000),
    "autovacuum_multixact_freeze_min_age": .integer(0...1_000_000_000),
    "autovacuum_multixact_freeze_max_age": .integer(10_000...2_000_000_000),
    "autovacuum_multixact_freeze_table_age": .integer(0...2_000_000_000),
  ]

  private static let views: [String: Value] = [
    "check_option": .choice(["local", "cascaded"]), "security_barrier": .boolean,
    "security_invoker": .boolean,
  ]

  static let columns: [String: Value] = [
    "n_distinct": .real(-1...Double.greatestFiniteMagnitude),
    "n_distinct_inherited": .real(-1...Double.greatestFiniteMagnitude),
  ]

  static func reset(_ options: [OptionSetting], in stored: inout [String]) {
    let starts = options.map { ($0.namespace.map { $0.text + "." } ?? "") + $0.name.text + "=" }
    stored.removeAll { line in starts.contains(where: line.hasPrefix) }
  }

  /// Marks the parameters of a table's TOAST table, which are stored among the table's own.
  static let toastPrefix = "toast."

  static func isKnown(_ option: OptionSetting, of kind: Relation.Kind) -> Bool {
    option.namespace == nil && (kind == .view ? views : tables)[option.name.text] != nil
  }

  /// Sets the parameters of a table, view or materialized view.
  static func set(_ options: [OptionSetting], of relation: inout Relation) throws(EngineError) {
    var own: [OptionSetting] = []
    for var option in options {
      if option.namespace?.text == "toast", relation.kind != .view {
        reset([option], in: &relation.options)
        option.namespace = nil
        let checked = try setting([option], known: tables)
        if !relation.isPartitioned { relation.options += checked.map { toastPrefix + $0 } }
      } else if option.name.text != "oids" {
        own.append(option)
      } else if try option.flag() {
        throw .sql(.featureNotSupported, "tables declared WITH OIDS are not supported")
      }
    }
    let known = relation.kind == .view ? views : relation.isPartitioned ? [:] : tables
    relation.options = try setting(own, known: known, in: relation.options)
    if let index = relation.options.firstIndex(where: { $0.hasPrefix("check_option=") }) {
      let isLocal = relation.options.remove(at: index).lowercased().hasSuffix("local")
      relation.view?.checkOption = isLocal ? .local : .cascaded
    }
  }

  /// - Returns: `stored` with the given parameters added or replaced.
  static func setting(
    _ options: [OptionSetting], known: [String: Value], in stored: [String] = []
  ) throws(EngineError) -> [String] {
    var result = stored
    for (index, option) in options.enumerated() {
      let name = option.name.text
      if let space = option.namespace {
        throw .sql(
          .invalidParameterValue, "unrecognized parameter namespace \"\(space.text)\"",
          at: space.span)
      }
      guard let kind = known[name] else {
        throw .sql(
          .invalidParameterValue, "unrecognized parameter \"\(name)\"", at: option.name.span)
      }
      if options[..<index].contains(where: { $0.name.text == name }) {
        throw .sql(.invalidParameterValue, "parameter \"\(name)\" specified more than once")
      }
      let text = option.value?.text ?? "true"
      try check(text, of: name, kind)
      result.removeAll { $0.hasPrefix(name + "=") }
      result.append("\(name)=\(text)")
    }
    return result
  }

  private static func check(_ text: String, of name: String, _ kind: Value) throws(EngineError) {
    func invalid(_ type: String) -> EngineError {
      .sql(.invalidParameterValue, "invalid value for \(type) option \"\(name)\": \(text)")
    }
    func outOfBounds(_ low: some Any, _ high: some Any) -> EngineError {
      .sql(
        .invalidParameterValue, "value \(text) out of bounds for option \"\(name)\"",
        detail: "Valid values are between \"\(low)\" and \"\(high)\".")
    }
    let word = text.lowercased()
    switch kind {
    case .boolean:
      let isPrefix =
        !word.isEmpty && ["true", "false", "yes", "no"].contains { $0.hasPrefix(word) }
      guard isPrefix || ["on", "off", "of", "1", "0"].contains(word) else {
        throw invalid("boolean")
      }
    case .integer(let range):
      guard let number = Double(text).flatMap({ Int(exactly: $0.rounded()) }) else {
        throw invalid("integer")
      }
      guard range.contains(number) else { throw outOfBounds(range.lowerBound, range.upperBound) }
    case .real(let range):
      guard let number = Double(text) else { throw invalid("floating point") }
      guard range.contains(number) else { throw outOfBounds(range.lowerBound, range.upperBound) }
    case .choice(let words): guard words.contains(word) else { throw invalid("enum") }
    }
  }

  private static func value(_ name: String, in stored: [String]) -> Substring? {
    stored.first { $0.hasPrefix(name + "=") }?.dropFirst(name.count + 1)
  }

  /// The value of a numeric parameter; nil if it is not set.
  static func number(_ name: String, in stored: [String]) -> Double? {
    value(name, in: stored).flatMap { Double($0) }
  }

  /// Whether a Boolean parameter is set to false.
  static func isOff(_ name: String, in stored: [String]) -> Bool {
    guard let word = value(name, in: stored)?.lowercased() else { return false }
    return ["f", "n", "of", "0"].contains(where: word.hasPrefix)
  }

  /// Stored parameters as SQL: `fillfactor='70', fastupdate=off`.
  static func text(_ stored: [String]) -> String {
    stored.map { option in
      let name = option.prefix { $0 != "=" }
      let value = String(option.dropFirst(name.count + 1))
      return "\(name)=\(Deparser.quoted(value) == value ? value : Deparser.literal(value))"
    }.joined(separator: ", ")
  }
}

extension OptionValue {
  var text: String {
    switch self {
    case .word(let text), .string(let text), .number(let text): text
    case .star: "*"
    case .list(let values): values.map(\.text).joined(separator: ", ")
    case .type(let name): Deparser.text(name)
    case .operatorName(let name): name.symbol
    }
  }
}

extension OptionSetting {
  /// The option's Boolean value. An option without a value is true.
  /// - Throws: 42601 if the value is not a Boolean.
  func flag() throws(EngineError) -> Bool {
    switch word {
    case nil, "on", "true", "1": return true
    case "off", "false", "0": return false
    default: throw .syntax("\(name.text) requires a Boolean value", at: name.span)
    }
  }

  var word: String? {
    switch value {
    case .word(let text)?, .string(let text)?, .number(let text)?: text.lowercased()
    default: nil
    }
  }
}

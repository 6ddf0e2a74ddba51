import EngineAPI
import SQLSyntax

extension BuiltinTrigger {
  /// - Returns: the row to write; NULL to skip the write.
  func fire(_ call: TriggerCall, _ session: SQLSession) throws(EngineError) -> SQLValue {
    let variables = Dictionary(uniqueKeysWithValues: zip(TriggerCall.names, call.values))
    guard case .record(var new)? = variables["new"] else { return variables["old"] ?? .null }
    if self == .suppressRedundant {
      guard case .record(let old)? = variables["old"], ValueOrder.compareRecords(old, new) == 0
      else { return .record(new) }
      return .null
    }
    var arguments: [String] = []
    if case .array(let list)? = variables["tg_argv"] { arguments = list.elements.map(\.string) }
    guard arguments.count >= 3 else {
      throw .sql(
        .triggerProtocolViolated,
        "tsvector_update_trigger: arguments must be tsvector_field, ts_config, text_field1, ...)")
    }
    func fieldIndex(_ name: String) throws(EngineError) -> Int {
      guard let found = new.fields.firstIndex(where: { $0.name == name }) else {
        throw .undefinedColumn(name, at: .none)
      }
      return found
    }
    let target = try fieldIndex(arguments[0])
    guard new.fields[target].type.id == .tsvector else {
      throw .sql(.datatypeMismatch, "column \"\(arguments[0])\" is not of tsvector type")
    }
    var name = arguments[1]
    if self == .searchUpdateByColumn {
      let value = new.values[try fieldIndex(name)]
      guard case .text(let text) = value else {
        throw .sql(.nullValueNotAllowed, "configuration column \"\(name)\" must not be null")
      }
      name = String(decoding: text, as: UTF8.self)
    }
    var evaluation = session.evaluation
    let configuration = try TextSearchFunctions.configuration(.text(name), &evaluation)
    session.evaluation.searches = evaluation.searches
    var position = 0
    var lexemes: [SearchConfiguration.Lexeme] = []
    for column in arguments[2...] {
      guard case .text(let text) = new.values[try fieldIndex(column)] else { continue }
      lexemes += configuration.lexemes(in: text, after: &position)
    }
    new.values[target] = .text(TextVector(lexemes).text)
    return .record(new)
  }
}

import EngineAPI
import SQLSyntax

/// Encoding of triggers, which are stored with their table.
extension ObjectCodec {
  static func append(_ trigger: Trigger, to bytes: inout [UInt8]) {
    bytes.append(number: trigger.id)
    bytes.append(text: trigger.name)
    bytes.append(trigger.timing.rawValue)
    bytes.append(list: trigger.operations) { $0.append(text: $1.rawValue) }
    bytes.append(list: trigger.columns) { $0.append(count: $1) }
    bytes.append(flag: trigger.isForEachRow)
    bytes.append(optional: trigger.condition) { $0.append(text: Deparser.text($1)) }
    bytes.append(number: trigger.routine)
    bytes.append(list: trigger.arguments) { $0.append(text: $1) }
    bytes.append(trigger.state.rawValue | (trigger.rule == nil ? 0 : ruleFlag))
    let marks: UInt8 = (trigger.isConstraint ? 1 : 0) | (trigger.referencedTable == nil ? 0 : 2)
    bytes.append(marks | (trigger.dependencies.isEmpty ? 0 : 4))
    if let table = trigger.referencedTable { bytes.append(number: table) }
    if !trigger.dependencies.isEmpty { append(trigger.dependencies, to: &bytes) }
    bytes.append(flag: trigger.isDeferrable)
    bytes.append(flag: trigger.isInitiallyDeferred)
    bytes.append(optional: trigger.oldTable) { $0.append(text: $1) }
    bytes.append(optional: trigger.newTable) { $0.append(text: $1) }
    bytes.append(optional: trigger.parent) { $0.append(number: $1) }
    bytes.append(optional: trigger.comment) { $0.append(text: $1) }
    if let rule = trigger.rule { bytes.append(text: rule) }
  }

  static func append(_ needs: DefinitionDependencies, to bytes: inout [UInt8]) {
    bytes.append(list: needs.objects.sorted()) { $0.append(number: $1) }
    bytes.append(list: needs.sortedColumns) { bytes, column in
      bytes.append(number: column.relation)
      bytes.append(count: column.attribute)
    }
  }

  /// A flag bit in the trigger's state byte, set if the text of a rule follows at the end.
  static let ruleFlag: UInt8 = 0x80
}

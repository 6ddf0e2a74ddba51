import EngineAPI
import SQLSyntax

extension ObjectReader {
  mutating func needs() throws(RecordError) -> DefinitionDependencies {
    let objects = try bytes.list { (bytes) throws(RecordError) in try bytes.number(ObjectID.self) }
    let columns = try bytes.list { (bytes) throws(RecordError) in
      ColumnAddress(relation: try bytes.number(), attribute: Int(try bytes.number(UInt16.self)))
    }
    return DefinitionDependencies(objects: Set(objects), columns: Set(columns))
  }

  mutating func trigger() throws(RecordError) -> Trigger {
    let id: ObjectID = try bytes.number()
    let name = try bytes.text()
    let timing: Trigger.Timing = try choice([.before, .after, .insteadOf])
    var operations: [Trigger.Operation] = []
    for word in try texts() {
      guard let operation = Trigger.Operation(rawValue: word) else {
        throw bytes.makeError("unknown trigger event")
      }
      operations.append(operation)
    }
    let columns = try attributes()
    let isForEachRow = try bytes.flag()
    let condition = try optional { (reader) throws(RecordError) in try reader.syntax() }
    var trigger = Trigger(
      id: id, name: name, timing: timing, operations: operations, columns: columns,
      isForEachRow: isForEachRow, condition: condition, routine: try bytes.number())
    trigger.arguments = try texts()
    let state = try bytes.byte()
    guard let known = Trigger.State(rawValue: state & ~ObjectCodec.ruleFlag) else {
      throw bytes.makeError("unknown trigger state")
    }
    trigger.state = known
    let marks = try bytes.byte()
    trigger.isConstraint = marks & 1 != 0
    if marks & 2 != 0 { trigger.referencedTable = try bytes.number(ObjectID.self) }
    if marks & 4 != 0 { trigger.dependencies = try needs() }
    trigger.isDeferrable = try bytes.flag()
    trigger.isInitiallyDeferred = try bytes.flag()
    trigger.oldTable = try optionalText()
    trigger.newTable = try optionalText()
    trigger.parent = try bytes.optional { (bytes) throws(RecordError) in try bytes.number() }
    trigger.comment = try optionalText()
    if state & ObjectCodec.ruleFlag != 0 { trigger.rule = try bytes.text() }
    return trigger
  }
}

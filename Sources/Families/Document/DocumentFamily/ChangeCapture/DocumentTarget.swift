import ChangeCapture
import EngineAPI

/// Writes captured changes to a collection, as one document per row with the row's key as `_id`.
struct DocumentTarget: ChangeTarget {
  let family = "doc"

  private func collection(_ shape: FlowShape) -> String {
    "db.getCollection(\(JSON.string(shape.table).serialized()))"
  }

  private func id(_ change: Change) -> String {
    Self.script(change.key.count == 1 ? change.key[0].value : .object(change.key))
  }

  /// Formats JSON as JavaScript, wrapping numbers that are too long for a double.
  private static func script(_ value: JSON) -> String {
    switch value {
    case .number(let digits) where digits.utf8.count > 15:
      return Int64(digits) == nil ? "NumberDecimal(\"\(digits)\")" : "NumberLong(\"\(digits)\")"
    case .array(let elements): return "[" + elements.map(script).joined(separator: ", ") + "]"
    case .object(let members):
      let fields = members.map { "\(JSON.string($0.name).serialized()): \(script($0.value))" }
      return "{" + fields.joined(separator: ", ") + "}"
    default: return value.serialized()
    }
  }

  func statements(for change: Change, _ shape: FlowShape) -> [RawStatement] {
    guard let row = change.row else {
      return [.text("\(collection(shape)).deleteOne({_id: \(id(change))})")]
    }
    let fields = row.filter { $0.name != "_id" }
    return [Self.upsert(Self.script(.object(fields)), id: id(change), into: collection(shape))]
  }

  /// A router refuses an upsert by `_id` if the shard key is another field. The document may then
  /// belong on another shard, so it is deleted and inserted.
  private static func upsert(_ fields: String, id: String, into collection: String) -> RawStatement
  {
    .text(
      """
      ((target, _id, fields) => {
        try { target.replaceOne({_id}, fields, {upsert: true}); } catch (error) {
          if (error.codeName !== "ShardKeyNotFound") throw error;
          target.deleteMany({_id});
          target.insertOne({_id, ...fields});
        }
      })(\(collection), \(id), \(fields))
      """)
  }

  func destination(_ shape: FlowShape) -> String { "the collection \(shape.table)" }

  func isReserved(_ shape: FlowShape) -> Bool { shape.table == "flow_positions" }

  func hasData(_ shape: FlowShape, _ databases: any Databases) throws(EngineError) -> Bool {
    let result = try databases.run("String(\(collection(shape)).findOne() !== null)", in: family)
    if case .value(.text("true")) = result { return true }
    return false
  }

  func open(_ shape: FlowShape, _ databases: any Databases) throws(EngineError) {
    try expectNoOtherID(in: shape)
  }

  func storedOffset(_ shape: FlowShape, _ databases: any Databases) throws(EngineError) -> Int? {
    let name = JSON.string("to " + shape.table).serialized()
    let result = try databases.run(
      "String(db.flow_positions.findOne({_id: \(name)})?.place)", in: family)
    guard case .value(.text(let digits)) = result else { return nil }
    return Int(digits)
  }

  func saving(offset: Int, _ shape: FlowShape) -> RawStatement {
    let name = JSON.string("to " + shape.table).serialized()
    return .text(
      "db.flow_positions.updateOne({_id: \(name)}, {$set: {place: \(offset)}}).matchedCount"
        + " || db.flow_positions.insertOne({_id: \(name), place: \(offset)})")
  }
}

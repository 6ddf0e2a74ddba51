import EngineAPI

/// How a family applies changes, in its own language.
///
/// A target stores its offset in the topic together with its data, and writes it after the changes.
/// A crash can therefore repeat changes but not skip any, and applying a change is idempotent.
package protocol ChangeTarget: Sendable {
  var family: String { get }
  /// Where the rows go, for messages: `the index orders`.
  func destination(_ shape: FlowShape) -> String
  /// Whether the destination is where the target stores its offsets.
  func isReserved(_ shape: FlowShape) -> Bool
  /// Whether anything is stored at the destination.
  func hasData(_ shape: FlowShape, _ databases: any Databases) throws(EngineError) -> Bool
  /// Creates or extends the destination so that it can hold the rows. Idempotent.
  func open(_ shape: FlowShape, _ databases: any Databases) throws(EngineError)
  /// Runs a statement in the target's database.
  /// - Throws: if the statement failed.
  func run(_ statement: RawStatement, _ databases: any Databases) throws(EngineError)
  func statements(for change: Change, _ shape: FlowShape) -> [RawStatement]
  /// The offset of the next change in the topic; nil if no flow has written here.
  func storedOffset(_ shape: FlowShape, _ databases: any Databases) throws(EngineError) -> Int?
  func saving(offset: Int, _ shape: FlowShape) -> RawStatement
}

extension ChangeTarget {
  package func run(_ statement: RawStatement, _ databases: any Databases) throws(EngineError) {
    _ = try databases.run(statement, in: family)
  }

  /// - Throws: `conflict` if the flow could overwrite data that is not its own.
  func expectFree(_ shape: FlowShape, _ databases: any Databases) throws(EngineError) {
    if isReserved(shape) {
      throw EngineError(
        "flow", .conflict, "flows store their offsets in \(destination(shape)) of \(family)",
        hint: "Rename \(shape.table).")
    }
    guard try storedOffset(shape, databases) == nil, try hasData(shape, databases) else { return }
    throw EngineError(
      "flow", .conflict,
      "\(family) already has data in \(destination(shape)), which the flow could overwrite",
      hint: "Move or delete that data, or rename \(shape.table).")
  }

  /// Rejects a table with a conflicting `_id` column, for families in which `_id` is the key.
  package func expectNoOtherID(in shape: FlowShape) throws(EngineError) {
    guard shape.columns.contains(where: { $0.name == "_id" && !$0.isKey }) else { return }
    throw EngineError(
      "flow", .usage, "\(family) stores the key as _id, so the column _id would be lost",
      hint: "Rename the column.")
  }
}

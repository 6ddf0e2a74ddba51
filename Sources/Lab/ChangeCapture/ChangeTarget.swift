import Core

/// How a family applies changes, in its own language.
///
/// A target stores its offset in the topic together with its data, and writes it after the changes.
/// A crash can therefore repeat changes but not skip any, and applying a change is idempotent.
protocol ChangeTarget: Sendable {
  var family: String { get }
  /// Where the rows go, for messages: `the index orders`.
  func destination(_ shape: FlowShape) -> String
  /// Whether the destination is where the target stores its offsets.
  func isReserved(_ shape: FlowShape) -> Bool
  /// Whether anything is stored at the destination.
  func hasData(_ shape: FlowShape, _ databases: any Databases) throws(EngineError) -> Bool
  /// Creates or extends what the rows need. It is idempotent.
  func open(_ shape: FlowShape, _ databases: any Databases) throws(EngineError)
  func statements(for change: Change, _ shape: FlowShape) -> [IntakeStatement]
  /// The offset of the next change in the topic; nil if no flow has written here.
  func place(_ shape: FlowShape, _ databases: any Databases) throws(EngineError) -> Int?
  func saving(place: Int, _ shape: FlowShape) -> IntakeStatement
}

extension ChangeTarget {
  /// Runs a statement. Search reports a failure as a status, where the others throw.
  func run(_ statement: IntakeStatement, _ databases: any Databases) throws(EngineError) {
    guard case .response(let response) = try databases.run(statement, in: family),
      // 409: a newer version is stored. 404: there is nothing to delete.
      response.status >= 400, response.status != 409, response.status != 404
    else { return }
    let error = (try? JSON(parsing: response.body))?["error"]
    let type = error?["type"]?.stringValue ?? "\(response.status)"
    if type == "resource_already_exists_exception" { return }
    throw EngineError(type, .constraint, error?["reason"]?.stringValue ?? type)
  }

  /// - Throws: `conflict` if the flow could overwrite data that is not its own.
  func expectFree(_ shape: FlowShape, _ databases: any Databases) throws(EngineError) {
    if isReserved(shape) {
      throw EngineError(
        "flow", .conflict, "flows store their offsets in \(destination(shape)) of \(family)",
        hint: "Rename \(shape.table).")
    }
    guard try place(shape, databases) == nil, try hasData(shape, databases) else { return }
    throw EngineError(
      "flow", .conflict,
      "\(family) already has data in \(destination(shape)), which the flow could overwrite",
      hint: "Move or delete that data, or rename \(shape.table).")
  }

  /// For families in which `_id` is the key.
  func expectNoOtherID(in shape: FlowShape) throws(EngineError) {
    guard shape.columns.contains(where: { $0.name == "_id" && !$0.isKey }) else { return }
    throw EngineError(
      "flow", .usage, "\(family) stores the key as _id, so the column _id would be lost",
      hint: "Rename the column.")
  }
}

/// Every family that can follow changes.
let changeTargets: [any ChangeTarget] = [
  KeyValueTarget(), SearchTarget(), WideColumnTarget(), DocumentTarget(),
]

import EngineAPI

/// Captures the changes of one table. It stores its position in its own database, so a crash does
/// not lose it.
package protocol ChangeSource: Sendable {
  var family: String { get }
  /// The word after `by` that selects it; nil if the family has only one method.
  var method: ChangeFlow.Capture? { get }
  /// A description of the capture method for views, such as `its log`.
  var methodDescription: String { get }
  /// Whether capture is already active, possibly started by another process.
  func isCapturing(_ databases: any Databases) throws(EngineError) -> Bool
  /// The table's current schema.
  func shape(_ databases: any Databases) throws(EngineError) -> FlowShape
  /// Starts to capture changes, beginning with a snapshot of all rows. Does nothing if it has
  /// started already.
  /// - Parameter isResnapshot: the targets have an earlier snapshot, so a truncation is sent first.
  func begin(_ shape: FlowShape, isResnapshot: Bool, _ databases: any Databases) throws(EngineError)
  /// Up to `countMax` of the oldest unacknowledged changes.
  func pendingChanges(_ countMax: Int, _ databases: any Databases) throws(EngineError) -> [Change]
  /// Acknowledges changes that have reached the stream, so that the source can discard them.
  func acknowledge(_ changes: [Change], _ databases: any Databases) throws(EngineError)
  /// No acknowledged change has a higher number. Requires that capture be active.
  func acknowledgedNumber(_ databases: any Databases) throws(EngineError) -> Int
  /// The number of unacknowledged changes.
  func pendingCount(_ databases: any Databases) throws(EngineError) -> Int
  /// Stops capturing changes.
  func end(_ databases: any Databases) throws(EngineError)
}

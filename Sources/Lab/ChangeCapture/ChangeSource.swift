import EngineAPI

/// Captures the changes of one table. It stores its position in its own database, so a crash does
/// not lose it.
package protocol ChangeSource: Sendable {
  var family: String { get }
  /// The word after `by` that selects it; nil if the family has only one method.
  var method: ChangeFlow.Capture? { get }
  /// The method in words, for views: `its log`.
  var way: String { get }
  /// Whether it has begun, perhaps in another process.
  func isNoting(_ databases: any Databases) throws(EngineError) -> Bool
  /// The table as it is now.
  func shape(_ databases: any Databases) throws(EngineError) -> FlowShape
  /// Starts to capture changes, beginning with a snapshot of all rows. Does nothing if it has
  /// started already.
  /// - Parameter isAgain: targets have an earlier snapshot, so a truncation goes first.
  func begin(_ shape: FlowShape, isAgain: Bool, _ databases: any Databases) throws(EngineError)
  /// The oldest changes that have not been taken.
  func waiting(_ countMax: Int, _ databases: any Databases) throws(EngineError) -> [Change]
  /// They have arrived.
  func take(_ changes: [Change], _ databases: any Databases) throws(EngineError)
  /// How many changes wait.
  func waitingCount(_ databases: any Databases) throws(EngineError) -> Int
  /// Stops noting changes.
  func end(_ databases: any Databases) throws(EngineError)
}

/// Shows how long a statement has been running. Implemented by the terminal layer.
public protocol RunMeter: AnyObject {
  /// Marks the start of a statement. All earlier results have been written.
  func begin()
  /// Adds to the number of result rows that have been read.
  func add(rowCount: Int)
}

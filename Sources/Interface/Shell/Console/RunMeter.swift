/// Tells a person how long a statement has been running: the terminal's part.
public protocol RunMeter: AnyObject {
  /// A statement begins, and nothing that was answered before is still to be written.
  func begin()
  /// So many rows more of its answer have been read.
  func add(rowCount: Int)
}

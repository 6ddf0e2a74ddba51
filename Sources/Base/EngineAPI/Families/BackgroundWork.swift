/// Exchanges with real servers that must go on while the main thread is occupied: the clients
/// of a load, and the queries of panes. If they stopped, they would keep their locks.
///
/// They never touch a built-in engine, so any statement can give them a turn.
public protocol BackgroundWork: AnyObject {
  /// Gives them a turn, without waiting.
  /// - Returns: whether they need another one within about a millisecond.
  @discardableResult
  func step() -> Bool
}

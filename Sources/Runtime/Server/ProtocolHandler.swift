import EngineAPI
import Workbench

/// The server side of a wire protocol for one connection. It reads and writes bytes, not sockets.
///
/// A handler is given the same input again until it reports that it has consumed it. It is not
/// called while a statement of its client is waiting, unless it sets ``isConcurrent``. Its
/// ``Connection`` owns it and outlives it.
public protocol ProtocolHandler: AnyObject {
  /// Does the first message of what has come.
  /// - Returns: how many bytes that was; 0 if the message is not whole yet.
  func receive(_ input: Span<UInt8>) -> Int
  /// A session was sent something that it did not ask for.
  func take(_ push: Push, for session: ClientSession)
  /// Goes on with what a message has begun and not ended. It is asked before each message, and
  /// when a wait is over or the client has read what was sent.
  /// - Returns: false if it can't go on yet, so that no further message is to come.
  func resume() -> Bool
  /// Cancels the client's statement while it is waiting rather than running.
  func interrupt()
  /// Messages are taken while a statement waits.
  var isConcurrent: Bool { get }
  /// Rechecks a delayed response or a timed message (``Client/wakeMilliseconds``) after time has
  /// passed or another client has acted.
  func pollPending()
  /// The real system's rule for the current request. It may be read while a call is suspended.
  var disconnectRule: DisconnectRule { get }
}

/// What happens to a request that is in progress when its client disconnects.
public enum DisconnectRule {
  case cancel
  /// It is completed, unless it is blocked, as a `BLPOP` is.
  case finishUnlessBlocked
  case finish
}

extension ProtocolHandler {
  public func take(_ push: Push, for session: ClientSession) {}

  public func resume() -> Bool { true }

  public func interrupt() {}

  public var isConcurrent: Bool { false }

  public func pollPending() {}

  public var disconnectRule: DisconnectRule { .finishUnlessBlocked }
}

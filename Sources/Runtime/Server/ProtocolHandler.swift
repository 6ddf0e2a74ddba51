import EngineAPI
import Workbench

/// The server side of a wire protocol for one connection. It reads and writes bytes, not sockets.
///
/// A handler is given the same input again until it reports that it has consumed it. It is not
/// called while a statement of its client is waiting, unless it sets ``isConcurrent``. Its
/// ``Connection`` owns it and outlives it.
public protocol ProtocolHandler: AnyObject {
  /// Processes the first message in `input`, which is never empty.
  ///
  /// The connection calls this in a loop until the input is used up or the result is not
  /// `consumed`. After a framing error, a handler ends the connection and consumes everything.
  func receive(_ input: Span<UInt8>) -> ReceiveResult
  /// Delivers an unsolicited message for one of the client's sessions.
  func take(_ push: Push, for session: ClientSession)
  /// Resumes a partly processed message. Called before each message, when a wait ends, and when the
  /// client has read its pending output.
  /// - Returns: false if it is still blocked, in which case no further message is delivered.
  func resume() -> Bool
  /// Cancels the client's statement while it is waiting rather than running.
  func interrupt()
  /// Whether the handler accepts messages while a statement is blocked.
  var isConcurrent: Bool { get }
  /// Rechecks a delayed response or a timed message (``Client/wakeMilliseconds``) after time has
  /// passed or another client has acted.
  func pollPending()
  /// The real system's rule for the current request. It may be read while a call is suspended.
  var disconnectRule: DisconnectRule { get }
}

/// The result of offering input to a ``ProtocolHandler``.
public enum ReceiveResult {
  /// This many bytes were processed.
  case consumed(Int)
  /// The first message is incomplete. It is offered again when more bytes have arrived.
  case needsMoreData
  /// A delayed response must be sent first. The input is offered again after that.
  case busy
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

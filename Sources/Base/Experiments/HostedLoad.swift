import EngineAPI

/// Background clients of an engine. The journal stores their commands, and not their requests.
package protocol HostedLoad: AnyObject {
  /// The state that is stored with an image.
  var savedState: any SavedLoad { get }
  /// Whether a request or a transaction is open.
  var isBusy: Bool { get }
  var requestCount: Int { get }
  /// Runs a command, which may move the engine's clock.
  func perform(_ command: LoadCommand) throws(EngineError)
  /// Takes an event that belongs to none of the host's sessions.
  func receive(_ event: EngineEvent)
  /// Closes its sessions, which no image holds.
  func disconnect()
  /// The disk has lost its unsynced writes, and the engine has not been replaced yet.
  func didCrash()
  /// Recovery has discarded data that no log accounts for. See ``CrashSupport``.
  func didLoseUnloggedWrites()
  /// Lets go of the engine without notifying it.
  func detach()
  func resume(on engine: any Engine, after cause: String)
}

/// The state of a ``HostedLoad`` at an image of its engine.
package protocol SavedLoad: Sendable {
  var requestCount: Int { get }
  /// Continues the load on an engine that was opened from that image.
  func resumed(on engine: any Engine, clock: StatementClock, budget: StatementBudget)
    -> any HostedLoad
}

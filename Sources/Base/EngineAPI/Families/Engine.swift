/// One running database: the state that its sessions share. It is synchronous and has one owner.
public protocol Engine: AnyObject {
  /// Opens a session. Names must be unique among open sessions.
  /// - Throws: if the session limit is reached or the session is denied access.
  func openSession(named name: String) throws(EngineError) -> any Session
  /// Opens a session for a client. Only a cluster needs more than its name.
  func openSession(for client: ClientIdentity) throws(EngineError) -> any Session
  /// Runs time-driven work: wait timeouts, periodic syncs and expiry. Called before each statement,
  /// and when ``nextDeadlineMilliseconds`` is reached.
  func advance() throws(EngineError)
  /// The next time at which ``advance()`` has work, on the environment's clock; nil if none is
  /// scheduled.
  var nextDeadlineMilliseconds: Int64? { get }
  /// Writes buffered data to the disk without syncing it. Called when no statement is pending:
  /// before the shell waits for input, and before it takes a disk image.
  /// - Throws: if a change that a statement reported as successful could not be written. Results
  ///   that acknowledge such changes must not be sent to clients.
  func flushBuffers() throws(EngineError)
  /// Undelivered events. The engine appends to the queue, and its host drains it.
  var events: EventQueue { get set }
  /// The topics that `\view` can show.
  var topics: [Topic] { get }
  /// Returns a view of a topic's current state.
  /// - Throws: `reference` for a topic or an argument that does not exist.
  func viewModel(of topic: String, arguments: [String]) throws(EngineError) -> any ViewModel
  /// A bounded list of completions for a topic's next argument.
  /// - Parameter words: the arguments typed so far.
  func arguments(of topic: String, after words: [String]) -> [String]
  /// Runs a maintenance task on request: `\checkpoint`, `\flush` or `\compact`.
  func perform(_ task: MaintenanceTask) throws(EngineError) -> Outcome
  /// The writes that a power failure would lose right now.
  var unsyncedWrites: UnsyncedWrites { get }
  /// A bounded, per-record report of the recovery at startup, shown by `\crash`.
  var recovery: any ViewModel { get }
  /// Makes all data durable and releases the disk.
  func close() throws(EngineError)
  /// Resets the random number generators as if the engine had been opened with `seed`, and drops
  /// in-memory state that could affect later statements (plans, samples). Called after a disk image
  /// is taken, so that an engine opened from the image, with sessions restored from state saved
  /// before this call, behaves exactly like this one.
  func reseed(_ seed: UInt64)
  /// Statements that recreate this engine's non-persistent settings in a newly opened engine; nil
  /// while it has state that neither they nor the disk can restore.
  var restoreStatements: [String]? { get }
  /// The number of data changes so far; nil if the engine does not count them. `\undo` skips
  /// statements that changed nothing.
  var changeCount: Int? { get }
  /// How well a restart from the files stands in for an exact image. It matters only for an engine
  /// that never has ``restoreStatements``, such as a cluster.
  var restartFidelity: RestartFidelity { get }
}

extension Engine {
  public func openSession(for client: ClientIdentity) throws(EngineError) -> any Session {
    try openSession(named: client.name)
  }

  public func advance() throws(EngineError) {}

  public var nextDeadlineMilliseconds: Int64? { nil }

  public func flushBuffers() throws(EngineError) {}

  public var topics: [Topic] { [] }

  public func viewModel(of topic: String, arguments: [String]) throws(EngineError) -> any ViewModel
  {
    throw EngineError("reference", .reference, "there is no view '\(topic)'")
  }

  public func perform(_ task: MaintenanceTask) throws(EngineError) -> Outcome {
    throw EngineError(
      "unsupported", .unsupported, "this family does not support that maintenance operation")
  }

  public var unsyncedWrites: UnsyncedWrites { .none }

  public func close() throws(EngineError) {}

  public func reseed(_ seed: UInt64) {}

  public func arguments(of topic: String, after words: [String]) -> [String] { [] }

  public var restoreStatements: [String]? { [] }

  public var changeCount: Int? { nil }

  public var restartFidelity: RestartFidelity { .unneeded }
}

/// What an engine that restarts from another's files has in common with it.
public enum RestartFidelity: Sendable {
  /// The engine takes exact images instead.
  case unneeded
  /// Only its durable data.
  case data
  /// Everything that a new client can observe, apart from statistics.
  case complete
}

/// A maintenance task that an engine runs on request.
public enum MaintenanceTask: Equatable, Sendable {
  /// Writes a snapshot and truncates the log.
  case checkpoint
  /// Flushes in-memory buffers to their files on disk.
  case flush
  /// Merges files. If `oneStep` is true, does only one increment of the work.
  case compact(oneStep: Bool)
}

/// The amount of acknowledged data that is not yet on stable storage.
public struct UnsyncedWrites: Equatable, Sendable {
  public var recordCount: Int
  public var sizeBytes: Int

  public init(recordCount: Int = 0, sizeBytes: Int = 0) {
    self.recordCount = recordCount
    self.sizeBytes = sizeBytes
  }

  public static let none = UnsyncedWrites()
}

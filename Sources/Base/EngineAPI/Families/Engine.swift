/// One running database: the state that its sessions share. It is synchronous and has one owner.
public protocol Engine: AnyObject {
  /// Opens a conversation. A name is used by one open session at a time.
  /// - Throws: if there can be no more of them, or this one is not let in.
  func openSession(named name: String) throws(EngineError) -> any Session
  /// Lets time act: time-outs of waits, periodic syncs, expiry. Called before each statement, and
  /// when ``nextDeadlineMilliseconds`` has come.
  func advance() throws(EngineError)
  /// When ``advance()`` next has something to do, by the environment's clock; nil if never.
  var nextDeadlineMilliseconds: Int64? { get }
  /// Hands what is buffered to the disk, without making it durable. Called when no further
  /// statement is at hand: before the shell waits for input, and before it takes an image of the
  /// disk.
  /// - Throws: if a change that a statement has reported as done is not on the disk. Results that
  ///   report such changes must not leave the process.
  func settle() throws(EngineError)
  /// What happened and nobody has taken notice of yet. The engine adds to it, its host takes.
  var events: EventQueue { get set }
  /// What `\view` can show.
  var topics: [Topic] { get }
  /// The state of a topic now.
  /// - Throws: `reference` for a topic or an argument that does not exist.
  func snapshot(of topic: String, arguments: [String]) throws(EngineError) -> any Snapshot
  /// What may stand behind a topic's name, for completion; bounded.
  /// - Parameter words: arguments that are there already.
  func arguments(of topic: String, after words: [String]) -> [String]
  /// Does one piece of housekeeping when asked to: `\checkpoint`, `\flush`, `\compact`.
  func perform(_ task: MaintenanceTask) throws(EngineError) -> Outcome
  /// What a power cut at this instant would lose.
  var exposure: Exposure { get }
  /// What opening found on the disk, record by record (bounded): shown by `\crash`.
  var recovery: any Snapshot { get }
  /// Makes everything durable and lets go of the disk.
  func close() throws(EngineError)
  /// Starts generators anew, as opening with this seed would, and lets go of what only memory holds
  /// and later statements would notice (plans, samples). Called when an image of the disk has been
  /// taken, so that an engine opened over the image, whose sessions take up what was saved before
  /// the call, goes on exactly as this one does.
  func reseed(_ seed: UInt64)
  /// Statements that bring a freshly opened engine to this one's settings, as far as the disk does
  /// not hold them; nil while there is state that neither can bring back.
  var preamble: [String]? { get }
  /// Changes made to the data so far; nil if the engine does not count them. `\undo` steps over
  /// statements that changed nothing.
  var changeCount: Int? { get }
}

extension Engine {
  public func advance() throws(EngineError) {}

  public var nextDeadlineMilliseconds: Int64? { nil }

  public func settle() throws(EngineError) {}

  public var topics: [Topic] { [] }

  public func snapshot(of topic: String, arguments: [String]) throws(EngineError) -> any Snapshot {
    throw EngineError("reference", .reference, "there is no view '\(topic)'")
  }

  public func perform(_ task: MaintenanceTask) throws(EngineError) -> Outcome {
    throw EngineError(
      "unsupported", .unsupported, "this family does not support that maintenance operation")
  }

  public var exposure: Exposure { .none }

  public func close() throws(EngineError) {}

  public func reseed(_ seed: UInt64) {}

  public func arguments(of topic: String, after words: [String]) -> [String] { [] }

  public var preamble: [String]? { [] }

  public var changeCount: Int? { nil }
}

/// A piece of housekeeping that an engine does when asked to.
public enum MaintenanceTask: Equatable, Sendable {
  /// Write a snapshot and shorten the log.
  case checkpoint
  /// Write what is buffered in memory to where it belongs on disk.
  case flush
  /// Merge files; one slice of the work only, if asked for.
  case compact(oneStep: Bool)
}

/// How much acknowledged work is not on stable storage yet.
public struct Exposure: Equatable, Sendable {
  public var recordCount: Int
  public var sizeBytes: Int

  public init(recordCount: Int = 0, sizeBytes: Int = 0) {
    self.recordCount = recordCount
    self.sizeBytes = sizeBytes
  }

  public static let none = Exposure()
}

import ChangeCapture
import EngineAPI
import Simulation

/// In-memory databases that share one virtual clock, on which demos and `\decide` run.
///
/// All of them can be crashed together before any statement.
public final class MemoryDatabases: Databases {
  private struct Instance {
    var disk = MemoryDisk()
    var engine: (any Engine)?
    /// The engine's open sessions, by client name.
    var sessions: [String: any Session] = [:]
  }

  public let clock = VirtualClock()
  let families: [Family]
  private let seed: UInt64
  private let budget: StatementBudget
  private var instances: [Instance]
  /// The number of statements that still run before a simulated power failure; nil if none is
  /// scheduled.
  public var statementsUntilCrash: Int?

  static let powerFailure = EngineError("power", .device, "the power has failed")

  public init(families: [Family], seed: UInt64) {
    self.families = families
    self.seed = seed
    budget = StatementBudget(interrupt: SimulationControl.interrupt ?? InterruptFlag())
    instances = families.map { _ in Instance() }
  }

  public func run(_ statement: RawStatement, in family: String) throws(EngineError) -> Outcome {
    try run(statement, in: family, as: "pattern")
  }

  /// Runs a statement in the session of the named client.
  func run(_ statement: RawStatement, in family: String, as client: String) throws(EngineError)
    -> Outcome
  {
    try budget.checkLimits()
    if let left = statementsUntilCrash {
      guard left > 0 else { throw Self.powerFailure }
      statementsUntilCrash = left - 1
    }
    guard let index = families.firstIndex(where: { $0.name == family }) else {
      throw EngineError("reference", .reference, "there is no family '\(family)'")
    }
    let session = try session(index, client)
    try instances[index].engine?.advance()
    let outcome: Outcome
    switch statement {
    case .text(let text): outcome = try session.execute(text.span, parameters: .none)
    case .words(let words): outcome = try session.execute(words: words)
    }
    if case .blocked = outcome {
      session.cancelWait()
      throw EngineError("waits", .conflict, "\(family) would have to wait")
    }
    return outcome
  }

  private func session(_ index: Int, _ name: String) throws(EngineError) -> any Session {
    if let open = instances[index].sessions[name] { return open }
    let engine: any Engine
    if let open = instances[index].engine {
      engine = open
    } else {
      engine = try families[index].open(
        Environment(time: clock, disk: instances[index].disk, budget: budget, seed: seed))
      instances[index].engine = engine
    }
    let session = try engine.openSession(named: name)
    instances[index].sessions[name] = session
    return session
  }

  /// The total size of a family's files, after flushing its buffers.
  func sizeBytes(of family: String) throws(EngineError) -> Int {
    guard let index = families.firstIndex(where: { $0.name == family }) else { return 0 }
    try instances[index].engine?.flushBuffers()
    let disk = instances[index].disk
    var sizeBytes = 0
    do throws(DiskError) {
      for name in try disk.names() { sizeBytes += try disk.open(name, create: false).sizeBytes }
    } catch { throw .device(error) }
    return sizeBytes
  }

  /// Restarts after a power failure. Unsynced data is lost, and each engine reopens on first use.
  public func restart() throws(EngineError) {
    statementsUntilCrash = nil
    for index in instances.indices {
      (instances[index].engine, instances[index].sessions) = (nil, [:])
      do throws(DiskError) { try instances[index].disk.crash() } catch { throw .device(error) }
    }
  }
}

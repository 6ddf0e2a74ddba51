import EngineAPI
import EngineHost
import Rendering

/// The database on which a ``ModeCase`` runs.
public final class CaseRun {
  /// A mode may replace it with a copy.
  public var host: EngineHost { didSet { oldValue.dropSessions() } }
  public let configuration: EngineHost.Configuration
  /// How often the mode has had its effect, such as a restart or a wait.
  public var effectCount = 0
  /// Statements that undo what the mode has set up.
  public var cleanup: [String] = []
  private let clock: VirtualClock

  /// - Parameter variant: other than 0, gives another seed and start time.
  init(_ family: Family, forcing path: ForcedPath? = nil, variant: Int = 0) throws {
    let budget = StatementBudget(interrupt: InterruptFlag())
    budget.forcedPath = path
    clock = VirtualClock(
      startMilliseconds: VirtualClock.defaultStartMilliseconds + Int64(variant) * 1001)
    configuration = EngineHost.Configuration(
      family: family, clock: WorkbenchClock(virtual: clock), budget: budget,
      seed: UInt64(1 + variant))
    host = try EngineHost(configuration, disk: MemoryDisk())
  }

  /// A host and its sessions retain each other.
  deinit { host.dropSessions() }

  public func execute(_ statement: ModeCase.Statement) -> StepResult {
    perform(.statement(statement))
  }

  /// Runs a statement of the mode itself, in a session of its own.
  @discardableResult public func executeAside(_ text: String) -> StepResult {
    execute(ModeCase.Statement(text, in: "aside"))
  }

  public func closeAside() { host.existingSession(named: "aside").map(host.close) }

  func perform(_ step: ModeCase.Step) -> StepResult {
    var result = StepResult()
    let changeCount = host.engine.changeCount
    do throws(EngineError) {
      switch step {
      case .statement(let statement): try execute(statement, into: &result)
      case .advance(let milliseconds):
        clock.advance(byMilliseconds: milliseconds)
        try host.advance()
      case .maintenance(let task): _ = try host.perform(task)
      case .close(let name): host.existingSession(named: name).map(host.close)
      case .crash: try host.crash()
      case .restart: try host.restart()
      case .undo:
        if let position = host.journal.undoPosition(stepCount: 1, skipsIdle: true) {
          try host.rewind(to: position)
        }
      }
    } catch { result.error = error }
    result.values += host.takeEvents().map(Self.json)
    // A wait that ends within its own statement is no wait for the client.
    if case .statement(let statement) = step, result.values.first == "blocked",
      let own = result.values.firstIndex(where: { $0["session"] == .string(statement.session) }),
      let outcome = result.values[own]["finished"]
    {
      result.values.remove(at: own)
      result.values[0] = outcome
    }
    result.changesData = changeCount == nil || changeCount != host.engine.changeCount
    result.isSettled = host.unmovableSession == nil
    return result
  }

  private func execute(_ statement: ModeCase.Statement, into result: inout StepResult)
    throws(EngineError)
  {
    let hosted = try host.hostedSession(named: statement.session)
    func add(_ outcome: Outcome) throws(EngineError) {
      if case .blocked = outcome { result.isBlocked = true }
      result.values.append(try Self.json(outcome))
    }
    if let words = statement.words { return try add(host.execute(.words(words), in: hosted)) }
    let text = Array(statement.text.utf8)
    var start = 0
    while start < text.count {
      var end = text.count
      let rest = text.span.extracting(start..<end)
      switch statement.isScript ? hosted.session.extent(of: rest, isAtEnd: true) : .incomplete {
      case .statement(let count), .statementUnlessContinued(let count): end = start + count
      case .blank: return
      case .incomplete: break
      }
      try add(
        host.execute(
          text.span.extracting(start..<end), parameters: statement.parameters, in: hosted)
      )
      start = end
    }
  }

  /// Views and plans show how a database works inside, which a mode may change.
  private static func json(_ outcome: Outcome) throws(EngineError) -> JSON {
    switch outcome {
    case .view, .plan: "view"
    case .blocked: "blocked"
    default: try PipeResponse.json(of: outcome)
    }
  }

  private static func json(_ event: HostEvent) -> JSON {
    switch event {
    case .finished(let session, let result):
      do throws(EngineError) {
        return ["session": .string(session.name), "finished": try json(result.get())]
      } catch { return ["session": .string(session.name), "failed": .string(error.code)] }
    case .pushed(let session, let push):
      return ["session": .string(session.name), "push": PipeResponse.json(of: push)]
    }
  }
}

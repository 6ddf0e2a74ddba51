import EngineAPI
import EngineHost
import Rendering

/// Checks that replaying the same statements on the same disk image gives the same state. `\undo`,
/// `\rewind`, `\fork` and replicas depend on this.
///
///     host:   statements ─ image ─ statements ─ flush ─ image ─ statements ─► results
///     copy:                                             image ─ statements ─► the same results
public struct ReplayProperty {
  /// One action on a host.
  public enum Step: CustomStringConvertible, Sendable {
    case statement(session: String, String)
    case clock(milliseconds: Int64)
    case housekeeping(MaintenanceTask)
    case image, restart, crash

    public var description: String {
      switch self {
      case .statement(let session, let text): "\(session)> \(text)"
      case .clock(let duration): "\\clock +\(duration)ms"
      case .housekeeping(let task): "\(task)"
      case .image: "image"
      case .restart: "\\restart"
      case .crash: "\\crash"
      }
    }
  }

  private let family: Family
  private let workload: Workload
  private let renderer = Renderer(Presentation(format: .json))

  public init(_ family: Family, _ workload: Workload) {
    self.family = family
    self.workload = workload
  }

  /// Weights the main session to run as many statements as the others combined.
  private let sessions = [String](repeating: HostedSession.mainName, count: 3)

  /// Generates a random sequence of steps.
  public func steps(_ random: inout SeededRandom, countMax: Int) -> [Step] {
    (0..<1 + random.below(countMax)).map { _ in
      switch random.below(40) {
      case 0, 1, 2: .image
      case 3: .housekeeping(.checkpoint)
      case 4: .housekeeping(.flush)
      case 5: .housekeeping(.compact(oneStep: random.chance(1, in: 2)))
      case 6: .clock(milliseconds: Int64(random.below(5_000)))
      case 7: random.chance(1, in: 2) ? .restart : .crash
      default:
        .statement(
          session: Gen.oneOf(&random, ["B", "C", "D"] + sessions),
          random.chance(1, in: 3) ? workload.nondeterministic(&random) : workload.statement(&random)
        )
      }
    }
  }

  /// Returns a new host on which `steps` have been run.
  func host(after steps: [Step]) throws -> (
    host: EngineHost, configuration: EngineHost.Configuration
  ) {
    let clock = VirtualClock()
    let configuration = EngineHost.Configuration(
      family: family, clock: WorkbenchClock(virtual: clock),
      budget: StatementBudget(interrupt: InterruptFlag()), seed: 7)
    let host = try EngineHost(configuration, disk: MemoryDisk())
    for statement in workload.setup { _ = output(statement, host, HostedSession.mainName) }
    host.takeImage()
    for step in steps { try run(step, host, clock) }
    return (host, configuration)
  }

  /// Runs the steps, rebuilds the state from the journal, and compares the two.
  /// - Returns: the first difference, or nil if there is none.
  public func mismatch(after steps: [Step]) throws -> String? {
    let (host, configuration) = try host(after: steps)
    let copy = try host.copied(as: configuration)
    for session in host.hostedSessions.map(\.name) {
      for query in workload.sessionSetup + workload.queries {
        let (expected, got) = (output(query, host, session), output(query, copy, session))
        if expected != got {
          return "\(session)> \(query)\nthere was: \(expected)\nreplayed:  \(got)"
        }
      }
    }
    return nil
  }

  private func run(_ step: Step, _ host: EngineHost, _ clock: VirtualClock) throws {
    switch step {
    case .statement(let session, let text): _ = output(text, host, session)
    case .clock(let duration):
      clock.advance(byMilliseconds: duration)
      try host.advance()
    case .housekeeping(let task): _ = try? host.perform(task)
    case .image: host.takeImage()
    case .restart: try host.restart()
    case .crash: try host.crash()
    }
    _ = host.takeEvents()
  }

  /// Runs a statement and returns its output. A session's pending wait is canceled first.
  private func output(_ text: String, _ host: EngineHost, _ session: String) -> String {
    let output = TextBuffer()
    do throws(EngineError) {
      let hostedSession = try host.hostedSession(named: session)
      if hostedSession.isWaiting { host.cancelWait(of: hostedSession) }
      let bytes = Array(text.utf8)
      try renderer.render(try host.execute(bytes.span, in: hostedSession), to: output)
    } catch { output.write(error.description) }
    return output.text
  }
}

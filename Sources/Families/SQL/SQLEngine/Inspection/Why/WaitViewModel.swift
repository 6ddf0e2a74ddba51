import EngineAPI

/// `\why` for a blocked statement: the lock it waits for and the chain of blocking sessions.
struct WaitViewModel: ViewModel {
  struct Step: Equatable, Sendable {
    var session: String
    /// The requested lock, worded as in PostgreSQL's deadlock report: `ShareLock on transaction 7`.
    var wanted: String
    var blocker: String
  }

  static let stepsShownMax = 8

  var session: String
  var steps: [Step]
  var waitMilliseconds: Int64
  var waits: Waits

  init(_ waiter: SQLSession) {
    let engine = waiter.engine
    let graph = WaitGraph(engine: engine)
    session = waiter.name
    steps = []
    func name(_ number: Int) -> String {
      engine.holders.first { $0.number == number }?.name ?? "?"
    }
    var numbers = [waiter.number]
    var seen: Set<Int> = []
    while !numbers.isEmpty, steps.count < Self.stepsShownMax {
      let number = numbers.removeFirst()
      guard seen.insert(number).inserted else { continue }
      for edge in graph.edges(from: number) {
        steps.append(
          Step(
            session: name(number), wanted: engine.description(of: edge.wait),
            blocker: name(edge.blocker)))
        numbers.append(edge.blocker)
      }
    }
    let now = engine.environment.time.nowMilliseconds
    waitMilliseconds = now - (waiter.run?.waitStartMilliseconds ?? now)
    waits = Waits(engine)
  }

  func figure() -> Figure {
    let table = FigureTable(
      [.init("session"), .init("waits for"), .init("held by")],
      rows: steps.map { FigureTable.Row([$0.session, $0.wanted, $0.blocker]) })
    return .panel(
      Figure.Panel(
        title: "why", subject: "sql/\(session)",
        facts: ["waits \(LocksViewModel.time(waitMilliseconds))"], body: .table(table),
        claim: claim))
  }

  var claim: Claim? { waits.claim(of: session) }
}

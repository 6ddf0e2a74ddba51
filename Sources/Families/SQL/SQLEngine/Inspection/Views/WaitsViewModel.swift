import EngineAPI

/// `\view sql.waits`: the wait-for graph, and the cycle of the last deadlock.
struct WaitsViewModel: ViewModel {
  static let edgesShownMax = 24

  /// The edges, in the order in which the waits began.
  var edges: [WaitDescription]
  var omittedCount: Int
  var waits: Waits
  var lastDeadlock: Deadlock?
  var backends: [BackendSummary] = []

  init(_ engine: SQLEngine) {
    let graph = WaitGraph(engine: engine)
    // A session can hold a lock and be queued for it too. Its first edge is the hard one.
    let all = engine.waiting.flatMap { session in
      var blockers: Set<Int> = []
      return graph.edges(from: session.number).filter { blockers.insert($0.blocker).inserted }
    }
    edges = Self.describe(Array(all.prefix(Self.edgesShownMax)), engine)
    omittedCount = all.count - edges.count
    waits = Waits(engine)
    lastDeadlock = engine.lastDeadlock
  }

  fileprivate static func describe(_ edges: [WaitGraph.Edge], _ engine: SQLEngine)
    -> [WaitDescription]
  {
    let (reader, waits, holders) = (LockReader(engine), Waits(engine), engine.holders)
    return edges.compactMap { edge in
      guard let waiter = holders.first(where: { $0.number == edge.waiter }),
        let blocker = holders.first(where: { $0.number == edge.blocker }),
        let lock = reader.wait(of: waiter, waits)
      else { return nil }
      var target = lock.target
      if case .lock(.relation, _) = edge.wait { target += ", \(lock.mode)" }
      return WaitDescription(
        waiter: waiter.name, blocker: blocker.name, target: target, isQueued: edge.isSoft)
    }
  }

  func figure() -> Figure {
    var parts = trees.map(Figure.tree)
    if omittedCount > 0 { parts.append(.text("… \(counted(omittedCount, "more edge"))")) }
    if edges.isEmpty {
      let hint = " To see a wait, update a row after BEGIN, then update it in another session."
      parts.append(.text("No session is waiting for another." + (lastDeadlock == nil ? hint : "")))
    }
    parts += backends.figures
    if let lastDeadlock { parts += Self.figures(of: lastDeadlock) }
    return .panel(
      Figure.Panel(
        title: "waits", subject: "sql",
        facts: ["\(waits.all.count { !$0.blockers.isEmpty }) blocked"], body: .stack(parts),
        claim: claim, participants: waits.sessions))
  }

  /// A tree for each session that blocks others and does not wait itself. A session with several
  /// blockers appears under each, but its own waiters appear only once.
  private var trees: [FigureTree] {
    var expanded: Set<String> = []
    func waiters(for blocker: String) -> [FigureTree] {
      guard expanded.insert(blocker).inserted else { return [] }
      return edges.filter { $0.blocker == blocker }.map {
        FigureTree($0.text, role: .warning, children: waiters(for: $0.waiter))
      }
    }
    return edges.map(\.blocker).compactMap { blocker in
      guard !expanded.contains(blocker), !edges.contains(where: { $0.waiter == blocker })
      else { return nil }
      return FigureTree(blocker, children: waiters(for: blocker))
    }
  }

  private static func figures(of deadlock: Deadlock) -> [Figure] {
    let cycle = deadlock.cycle.enumerated().map { position, edge in
      let link = position == 0 ? "┌►" : position == deadlock.cycle.count - 1 ? "└─" : "│"
      return FigureNote(link, FigureText(edge.text, position == 0 ? .bad : .plain))
    }
    return [
      .text("The last deadlock:"), .notes(cycle),
      .text(
        "Loupe looks for a cycle as soon as a wait begins. PostgreSQL first waits for "
          + "deadlock_timeout."),
    ]
  }

  var claim: Claim? {
    if let claim = waits.claim() { return claim }
    guard let lastDeadlock else {
      return Claim(
        "a deadlock is a cycle in this graph, and is broken by aborting one statement",
        .rule(source: "PostgreSQL 15, 13.3.4 Deadlocks"))
    }
    return Claim(
      "the statement of \(lastDeadlock.victim) was aborted to break a cycle of "
        + counted(lastDeadlock.cycle.count, "session"), .observation)
  }
}

extension Deadlock {
  /// - Precondition: the sessions of the cycle are still waiting.
  init(_ edges: [WaitGraph.Edge], victim: SQLSession, _ engine: SQLEngine) {
    let start = edges.firstIndex { $0.waiter == victim.number } ?? 0
    cycle = WaitsViewModel.describe(Array(edges[start...] + edges[..<start]), engine)
    self.victim = victim.name
  }
}

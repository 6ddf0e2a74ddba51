import Experiments
import EngineAPI
import EngineHost
import Rendering
import Simulation
import Topologies
import Workbench

/// Tries the orders of a race under one setting, each on its own copy of the data.
///
///     RaceSearch ─ order ─► RacePlay ─ results ─► RaceCheck ─► tally and smallest witness
///
/// The first search switches between statements, and a second one also switches inside them. Many
/// orders give the same results, and each distinct set of results is checked only once.
struct RaceExploration {
  private typealias Statement = RaceScript.Statement

  /// A schedule's steps are whole statements, or the parts between their pauses.
  private typealias Order = (schedule: RaceSchedule, isStepwise: Bool)

  private struct SerialOrder {
    let order: Order
    let shape: [Int?]
    let pattern: RecordedValue
    let generated: GeneratedValues
  }

  static let orderCountMax = 1000
  /// The limits of the second search, whose orders have several times as many steps.
  private static let stepwiseLimits = (orderCount: 200, forcedSwitchCount: 2)

  private let script: RaceScript
  private let clients: [String]
  private let programs: [[Statement]]
  /// The state before the race.
  private let origin: Console
  /// Nil unless the orders run on a real server.
  private let server: RaceServer?
  private var result: RaceSide
  /// The queries that read the tables or keys that the statements name or change.
  private var finalReads: [Statement] = []
  /// The results of queries before the race.
  private var initialData: [Statement: RecordedValue] = [:]
  private var verdicts: [RecordedValue: RaceCheck.Verdict] = [:]
  private var serialResults: [SerialOrder] = []
  /// Whether even a serial order can go wrong, so that only the reference can judge.
  private var canDiverge = false

  init(_ typed: RaceScript, on side: ComparedSide, variables: Variables, server: RaceServer?)
    throws(EngineError)
  {
    let script = try typed.spreadOverLeaders(of: side.workbench)
    self.script = script
    clients = script.clients
    self.server = server
    guard clients.count > 1 else {
      let family = side.workbench.familyNames[side.family]
      throw .usage(
        "a race needs statements in at least two sessions",
        hint: "Begin each line with its session, such as \(family)/A or \(family)/B.")
    }
    programs = clients.map { client in script.racing.filter { $0.client == client } }
    origin = try side.console.copied(output: TextBuffer(), errors: TextBuffer())
    origin.script.variables = variables
    result = RaceSide(setting: side.setting, sessions: clients)
    let sessions = Set(script.racing.filter { $0.family == side.family }.map(\.session)).sorted()
    let settings = sessions.flatMap { session in
      side.sessionSetup.map { Statement(family: side.family, session: session, text: $0.text) }
    }
    let play = RacePlay(on: origin.workbench, of: origin)
    try play.play(script.setup + settings)
    if let failed = play.operations.first(where: {
      $0.completion?.wasThrown == true || $0.wasDisrupted
    }) {
      throw Self.error(in: failed)
    }
    origin.script.variables = play.variables
    for statement in script.racing + script.setup + script.checks {
      let host = try origin.workbench.engines.host(statement.family)
      // The main session reads the final data.
      for name in [statement.session, Workbench.mainSession] {
        if let open = host.existingSession(named: name), open.isInTransaction || open.isWaiting {
          throw .usage("end the transaction or the wait in \(open.label) before the race")
        }
      }
    }
    result.isOnCluster = script.racing.map(\.family).contains(
      where: origin.workbench.engines.isReplicated)
    // A timestamp from the race must differ from the setup's, because it may serve as a version.
    origin.workbench.clock.advance(byMilliseconds: 1)
    origin.workbench.prepareForCopies()
    result.server = server?.summary
    try server?.prepare(from: try origin.workbench.copied(), sessions: clients)
  }

  mutating func run() throws(EngineError) -> RaceSide {
    let overlap = try StatementOverlap(
      script.racing.map { ($0.family, $0.client, $0.text) }, on: origin.workbench)
    canDiverge = origin.workbench.engines.openHosts.contains {
      ($0.engine as? ClusterEngine)?.canDiverge == true
    }
    try runSerialOrders()
    var search = RaceSearch()
    while search.runCount < Self.orderCountMax, var run = search.nextRun() {
      let play =
        if let server {
          try server.run(from: origin.workbench) { (copy) throws(EngineError) in
            try self.play(&run, isStepwise: false, on: copy)
          }
        } else { try play(&run, isStepwise: false, on: origin.workbench.copied()) }
      search.finish(run)
      if run.forcedSwitchCount == 0, !play.operations.contains(where: \.overlapsOthers) {
        if server == nil {
          try addSerialOrder((run.schedule, false), play)
        } else {
          try addSerialOrder(run.schedule, expectingResultsOf: play)
        }
      } else {
        result.hasOverlap = true
      }
      try count(play, of: run, isStepwise: false)
    }
    result.isExhaustive = search.isExhaustive
    result.forcedSwitchBound = search.completedBound
    try switchInsideStatements(overlap)
    result.conclude(overlap)
    return result
  }

  private mutating func switchInsideStatements(_ overlap: StatementOverlap) throws(EngineError) {
    guard overlap.canStep, server == nil else { return }
    // Once the verdict is known, a shorter search looks for other kinds of anomaly.
    var search = RaceSearch(
      forcedSwitchCountMax: result.anomalies.isEmpty ? Self.stepwiseLimits.forcedSwitchCount : 1)
    var hasPaused = false
    while search.runCount < Self.stepwiseLimits.orderCount,
      hasPaused || search.completedBound == nil, var run = search.nextRun()
    {
      let play = try play(&run, isStepwise: true, on: origin.workbench.copied())
      search.finish(run)
      hasPaused = hasPaused || play.hasPaused
      // The first search has run the others.
      guard !play.interruptedTimes.isEmpty else { continue }
      if !overlap.dependsOnTiming { result.hasOverlap = true }
      try count(play, of: run, isStepwise: true)
    }
    if hasPaused, !search.isExhaustive {
      result.innerForcedSwitchBound = search.completedBound ?? 0
    }
  }

  private func play(_ run: inout RaceRun, isStepwise: Bool, on copy: Workbench) throws(EngineError)
    -> RacePlay
  {
    let play = RacePlay(on: copy, of: origin, isStepwise: isStepwise)
    try play.play(programs, &run)
    if !play.isStuck { try play.play(script.checks + finalReads) }
    return play
  }

  private mutating func addSerialOrder(_ order: Order, _ play: RacePlay) throws(EngineError) {
    let repeated = try resultsWithOtherIDs(order, like: play)
    if repeated != play.results { result.hasGeneratedValues = true }
    let other = repeated ?? play.results
    serialResults.append(
      SerialOrder(
        order: order, shape: play.shape, pattern: play.results.generalized(with: other),
        generated: try generatedValues(in: order, like: play, other: other)))
  }

  /// The built-in engine can judge a server's orders only if they agree without a race.
  private mutating func addSerialOrder(_ schedule: RaceSchedule, expectingResultsOf there: RacePlay)
    throws(EngineError)
  {
    var run = RaceRun(following: schedule)
    let here = try play(&run, isStepwise: false, on: origin.workbench.copied())
    try addSerialOrder((schedule, false), here)
    let (patterns, results) = (
      serialResults[serialResults.count - 1].pattern.rows, there.results.rows
    )
    let index = zip(patterns, results).prefix { $0.matches($1) }.count
    guard index < max(patterns.count, results.count) else { return }
    let sides = [here, there].map { $0.operationsBySession.dropFirst(index).first }
    throw .usage(
      "`\((sides[1] ?? sides[0])?.shownLine ?? "")` has another result on the server even without "
        + "a race: \(sides[1]?.completion?.failure?.message ?? sides[1]?.summary ?? "none")",
      hint: "The built-in engine judges the orders, and gives \(sides[0]?.summary ?? "none").")
  }

  private mutating func count(_ play: RacePlay, of run: RaceRun, isStepwise: Bool)
    throws(EngineError)
  {
    let verdict = try verdict(on: play, of: run, isStepwise: isStepwise)
    result.add(verdict, of: run, play, initialData: finalReads.map { initialData[$0] })
  }

  /// Repeats an order with other sequence values, random numbers and timestamps. A value that
  /// differs from the first run's is generated, and is left to ``GeneratedValues``.
  private func resultsWithOtherIDs(_ order: Order, like first: RacePlay)
    throws(EngineError) -> RecordedValue?
  {
    let copy = try reseededCopy(0)
    copy.clock.advance(byMilliseconds: 1)
    return try replay(order, on: copy, like: first.shape) { $0.statementsThatSkipIDs }
  }

  private func reseededCopy(_ number: Int) throws(EngineError) -> Workbench {
    let copy = try origin.workbench.copied()
    for family in Set(script.racing.map(\.family)).sorted() {
      try copy.engines.host(family).engine.reseed(StableHash.hash(UInt64(number << 8 + family)))
    }
    return copy
  }

  /// Whether one of the results is random in a serial order, and constant in this one. A short
  /// random number can repeat by chance, so that takes several seeds to establish.
  private func lacksRandomValue(
    at indexes: [Int], of serial: SerialOrder, in order: Order, like play: RacePlay
  ) throws(EngineError) -> Bool {
    let (seedCount, distinctCountMin, own) = (12, 4, play.results.rows)
    var (constant, drawn) = (indexes, [[RecordedValue]]())
    for number in 1...seedCount {
      guard !constant.isEmpty,
        let repeated = try replay(order, on: reseededCopy(number), like: play.shape),
        let other = try replay(serial.order, on: reseededCopy(number), like: serial.shape)
      else { return false }
      constant.removeAll { repeated.rows[$0] != own[$0] }
      drawn.append(other.rows)
    }
    return constant.contains { index in
      let others = drawn.map { $0[index] }.filter { $0 != own[index] }
      return Set(others).count >= distinctCountMin && others.count >= seedCount - 3
    }
  }

  /// - Parameter other: the order's ``resultsWithOtherIDs(_:like:)``.
  private func generatedValues(in order: Order, like play: RacePlay, other: RecordedValue)
    throws(EngineError) -> GeneratedValues
  {
    guard other != play.results else { return GeneratedValues() }
    let copy = try origin.workbench.copied()
    let marked = try replay(order, on: copy, like: play.shape) { $0.statementsThatMarkIDs }
    var found = GeneratedValues(
      in: play.results, other: other, marked: marked, stored: initialData.values.flatMap(\.scalars))
    if !result.isOnCluster,
      play.workbench.clock.nowMilliseconds == origin.workbench.clock.nowMilliseconds
    {
      found.noteTimes(in: play.results, other: other)
    }
    return found
  }

  /// - Returns: nil if the order takes another course after the setup than it did at first.
  private func replay(
    _ order: Order, on copy: Workbench, like shape: [Int?],
    setup: (RaceSupport) -> [String] = { _ in [] }
  ) throws(EngineError) -> RecordedValue? {
    for family in Set(script.racing.map(\.family)).sorted() {
      try RacePlay(on: copy, of: origin).play(
        setup(copy.families[family].raceSupport).map {
          Statement(family: family, session: Workbench.mainSession, text: $0)
        })
    }
    var run = RaceRun(following: order.schedule)
    let play = try play(&run, isStepwise: order.isStepwise, on: copy)
    // A script that depends on particular IDs takes another course, which must not match anything.
    return play.shape == shape ? play.results : nil
  }

  /// Finds the data that the race uses, and refuses a script that would test nothing.
  private mutating func runSerialOrders() throws(EngineError) {
    var search = RaceSearch(forcedSwitchCountMax: 0)
    var failing: [(operation: RecordedOperation, typed: String)]?
    let untouched = RacePlay(on: try origin.workbench.copied(), of: origin)
    while search.runCount < Self.orderCountMax, var run = search.nextRun() {
      let play = RacePlay(on: try origin.workbench.copied(), of: origin)
      // The copy may have replayed statements from before the race.
      _ = caveats(of: play.workbench)
      try play.play(programs, &run)
      search.finish(run)
      for caveat in caveats(of: play.workbench) where !result.caveats.contains(caveat) {
        result.caveats.append(caveat)
      }
      if let session = play.unfinished {
        throw .usage(
          "\(session.label) does not end its transaction", hint: "Commit or roll it back.")
      }
      if !play.isStuck { try play.play(script.checks) }
      let failed = play.operations.filter { operation in
        let isLast =
          play.operations.last { $0.session == operation.session }?.time == operation.time
        return operation.completion?.failure != nil
          || isLast && play.stopped.contains(operation.session)
      }.map { (operation: $0, typed: play.templates[$0.time] ?? $0.text) }
      failing = (failing ?? failed).filter { old in
        failed.contains { $0.operation.session == old.operation.session && $0.typed == old.typed }
      }
      if !play.isStuck { try findData(after: play, untouched: untouched) }
    }
    if let operation = failing?.first?.operation { throw Self.error(in: operation) }
  }

  private func caveats(of copy: Workbench) -> [String] {
    guard server == nil else { return [] }
    return copy.engines.openHosts.flatMap { $0.family.raceSupport.caveats(of: $0.engine) }
  }

  /// A statement can change data that it does not name, through a view, a routine or a trigger.
  private mutating func findData(after play: RacePlay, untouched: RacePlay) throws(EngineError) {
    func identifiers(_ text: String) -> [Substring] {
      text.lowercased().split { !$0.isLetter && !$0.isNumber && $0 != "_" }
    }
    for family in Set(script.racing.map(\.family)).sorted() {
      let texts = play.operations.filter { $0.family == family }.map(\.text)
      let named = Set(texts.flatMap(identifiers))
      var queries: [(name: String, text: String)] = []
      for workbench in [play.workbench, untouched.workbench] {
        let known = Set(queries.map(\.text))
        queries += try workbench.families[family].raceSupport.dataQueries(
          of: try workbench.engines.host(family).engine,
          named: texts.flatMap { CommandArguments.words(of: $0) }
        ).filter { !known.contains($0.text) }
      }
      for (name, text) in queries {
        let read = Statement(family: family, session: Workbench.mainSession, text: text)
        guard !finalReads.contains(read) else { continue }
        if initialData[read] == nil {
          try untouched.play([read])
          initialData[read] = untouched.operations.last?.completion?.value
        }
        // A query with a limit may return any part of a larger table.
        guard let initial = initialData[read], initial.rows.count < RaceSupport.rowCountMax else {
          continue
        }
        try play.play([read])
        guard let completion = play.operations.last?.completion, completion.failure == nil,
          completion.value.rows.count < RaceSupport.rowCountMax,
          named.contains(identifiers(name).last ?? "") || !initial.matches(completion.value)
        else { continue }
        finalReads.append(read)
        result.comparedData.append(name)
      }
    }
  }

  private mutating func verdict(on play: RacePlay, of run: RaceRun, isStepwise: Bool)
    throws(EngineError)
    -> RaceCheck.Verdict
  {
    let (key, order) = (play.results, (run.schedule, isStepwise))
    if let known = verdicts[key] { return known }
    let check = try RaceCheck(play, clients: clients, origin: origin)
    var verdict = try check.verdict(given: canDiverge ? [] : serialResults.map(\.pattern))
    let matching = serialResults.filter { $0.pattern.matches(key) }
    let expected = matching.map(\.generated)
    if server == nil, !play.isStuck, run.forcedSwitchCount > 0, !expected.isEmpty,
      !expected.contains(where: \.isEmpty),
      let other = try resultsWithOtherIDs(order, like: play)
    {
      let found = try generatedValues(in: order, like: play, other: other)
      var reasons = expected.compactMap(found.difference)
      for serial in matching where found.difference(from: serial.generated) == nil {
        let stale = found.staleResults(comparedTo: serial.generated)
        guard try lacksRandomValue(at: stale, of: serial, in: order, like: play) else {
          break
        }
        reasons.append("a result lacks a random value that a serial order gives it")
      }
      if reasons.count == expected.count {
        verdict =
          try check.refusal(withStaleResults: expected.map(found.staleResults))
          ?? .anomaly(name: "serialization anomaly", explanation: reasons[0])
      }
    }
    verdicts[key] = verdict
    return verdict
  }

  private static func error(in operation: RecordedOperation) -> EngineError {
    let failure = operation.completion?.failure.map {
      operation.hasPassword ? $0.hidingStatement : $0
    }
    let reason = operation.hasTimedOut ? "it blocks" : failure?.message ?? "it finds nothing"
    let hint =
      operation.hasTimedOut
      ? "A session outside the race may hold a lock. \\sessions lists them." : failure?.hint
    return .usage("`\(operation.shownLine)` fails even without a race: \(reason)", hint: hint)
  }
}

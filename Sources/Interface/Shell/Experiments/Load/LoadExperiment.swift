import EngineAPI
import EngineHost
import Experiments
import Simulation
import Topologies
import Workbench

/// Starts and stops the loads of the current family. Their state is a `LoadRunner` in the family's
/// host, so that `\undo` restores it with the data.
struct LoadExperiment {
  let workbench: Workbench

  init(_ workbench: Workbench) { self.workbench = workbench }

  /// Starts a load whose clients have the current session's settings and node.
  /// - Parameters:
  ///   - arguments: the text after `\load`.
  ///   - sample: the workload if that names none and has no statement; nil for the family's.
  ///   - console: needed for `\gset`.
  /// - Returns: a message for the user.
  func start(
    _ definition: LoadDefinition, typed arguments: String, sample: Workload? = nil,
    at console: Console? = nil
  )
    throws(EngineError) -> String
  {
    var definition = definition
    let (current, host) = (
      try workbench.currentSession(), try workbench.engines.host(workbench.current.familyIndex)
    )
    let support = host.family.support(LoadSupport.self)
    if !definition.statement.isEmpty {
      try addStatement(to: &definition, in: current, console)
      definition.untracked = support?.untracked
    } else if let sample, definition.name == nil {
      definition.workload = sample
    } else {
      definition.workload = try host.family.workload(named: definition.name)
    }
    try check(definition, on: host)
    guard let settings = current.session.restoreStatements else {
      throw .usage(
        "a load cannot copy the settings of a session that has an open transaction or cursor",
        hint: "Start the load first, or in another session.")
    }
    definition.node = current.client.node
    let cluster = host.engine as? ClusterEngine
    definition.connectionCountMax = min(
      definition.connectionCountMax,
      (cluster?.writableNodeCount ?? 1) * (support?.connectionCountMax ?? 100))
    if let count = definition.keyCount { definition.workload.keyCount = count }
    let workload = definition.workload
    definition.sessionSetup = settings + (support?.sessionSetup ?? []) + workload.sessionSetup
    let state = current.session.savedState
    definition.sessionState = support?.settings(state) ?? state
    if definition.total != nil { definition.initial = try initialTotal(of: definition) }
    workbench.steps.hold(as: "\\load \(arguments)")
    defer { workbench.steps.release() }
    let schema = workload.schemaStatements(replicaCount: cluster?.usualReplicationFactor ?? 1)
    if !schema.isEmpty { try prepare(host, with: settings + (support?.schemaSetup ?? []) + schema) }
    if definition.statement.isEmpty, workload.model != .registers {
      definition.initial = initialData(of: definition)
    }
    definition.step = workbench.steps.last
    definition.startMilliseconds = workbench.familyMilliseconds
    try host.perform(loadCommand: .start(definition))
    return "Sending \(counted(definition.rate, "request")) a second"
      + (definition.clientCount.map { " from " + counted($0, "client") } ?? "")
      + (definition.statement.isEmpty ? ": \(workload.title)." : ".")
      + (workload.note.map { "\n\($0)" } ?? "")
  }

  /// Refuses the options that do not suit the workload or the topology.
  private func check(_ definition: LoadDefinition, on host: EngineHost) throws(EngineError) {
    guard workbench.loads.runner?.sendingCount ?? 0 < LoadRunner.loadCountMax else {
      throw .usage("at most \(LoadRunner.loadCountMax) loads can run at once")
    }
    let workload = definition.workload
    if let count = definition.keyCount, let name = definition.name {
      guard workload.model != .bank || count == Workload.accounts.count else {
        throw .usage("the bank has \(Workload.accounts.count) accounts", hint: "Remove keys=.")
      }
      guard workload.model != .counters && workload.model != .sets || count <= 1000 else {
        throw .usage("the workload \(name.rawValue) takes at most 1000 keys")
      }
    }
    guard let route = definition.readRoute else { return }
    guard workload.read != nil, workload.model != .queue else {
      throw .usage(
        "reads= needs requests that only read, and this load has none that Loupe knows of",
        hint: "The workloads register, counter, bank and set have them.")
    }
    guard let cluster = host.engine as? ClusterEngine else {
      throw .usage("reads= needs replicas, and this is one node", hint: "See \\help topology.")
    }
    try cluster.requireRoute(route)
  }

  /// What earlier loads have left in a workload's data; nil if that is unknown.
  private func initialData(of definition: LoadDefinition) -> [Int: [Int]]? {
    guard let found = try? FinalRead(after: workbench, on: .copy).initialNumbers(for: definition)
    else { return nil }
    // An update of a row that the schema has failed to create succeeds, and looks lost.
    let workload = definition.workload
    let createsRows = workload.schema.contains { $0.contains(":key") }
    return createsRows && found.values.contains { $0.values.isEmpty }
      ? nil : found.mapValues(\.values)
  }

  private func initialTotal(of definition: LoadDefinition) throws(EngineError) -> [Int: [Int]]? {
    guard let read = try? FinalRead(after: workbench, on: .copy) else { return nil }
    guard let found = read.initialNumbers(for: definition)?[1] else {
      throw .usage(
        "the query of total= failed: \(read.failure?.message ?? "it is blocked")",
        hint: "Put it in quotes, as in total=\"SELECT v FROM c\".")
    }
    guard found.values.count == (found.isFound ? 1 : 0) else {
      throw .usage(
        "the query of total= must return one number, but it returned \(found.values.count)")
    }
    try requireStepOfOne(of: definition, from: found.values.first ?? 0, on: read)
    return [1: found.values]
  }

  /// Tries a few requests on a copy, two of them on one key. Any other step than one would hide a
  /// loss, or look like one.
  private func requireStepOfOne(of definition: LoadDefinition, from start: Int, on copy: FinalRead)
    throws(EngineError)
  {
    guard let client = copy.client(for: definition), let family = workbench.current.family else {
      return
    }
    var history = WorkloadHistory(definition.workload)
    for number in 1...3 {
      let key = number < 3 ? 1 : definition.workload.keyCount
      var request = history.begin(history.workload.operations[0], key: key, number: number, at: 0)
      while let text = request.nextStatement() {
        // A request that fails is not acknowledged, and need not count.
        guard let result = client.submit(text), result.failure == nil, !result.isBlocked,
          (try? definition.setVariables(of: &request, from: result, in: family)) != nil
        else { return }
      }
      guard client.client.operation.completion?.isInTransaction != true,
        let total = copy.initialNumbers(for: definition)?[1]
      else { return }
      let step = (total.values.first ?? 0) &- start &- (number - 1)
      guard step == 1 else {
        throw .usage(
          "each request must raise total= by 1, but on a copy, request \(number) changed it "
            + "by \(step)",
          hint: "Choose a query that counts the requests, or leave total= out.")
      }
    }
  }

  /// Makes the user's statement the workload.
  func addStatement(
    to definition: inout LoadDefinition, in current: HostedSession, _ console: Console?
  ) throws(EngineError) {
    let (all, prefixes) = try statements(in: definition.statement, of: current, console)
    definition.workload = Workload(nil, definition.statement, operations: [.other(all)])
    definition.variablePrefixes = prefixes
    let family = current.host.family
    if !prefixes.isEmpty {
      definition.variables = console?.script.variables.texts(in: family.name) ?? [:]
    }
    guard let total = definition.total else { return }
    let query = try statements(in: total, current.session)
    definition.workload.model = .counters
    definition.workload.operations = [.write(all)]
    definition.workload.finalRead = .read(query, at: query.count - 1..<query.count)
    definition.workload.format = .total(field: family.support(LoadSupport.self)?.countField)
  }

  /// Stops sending. Requests that have arrived still run as time passes.
  func stop() throws(EngineError) {
    if workbench.loads.runner?.sendingCount ?? 0 > 0 { try end(with: .stop) }
  }

  /// Drops the loads and their figures.
  /// - Returns: whether requests were waiting. Those that were sent can still take effect.
  func forget() throws(EngineError) -> Bool {
    guard let view = workbench.loads.viewModel() else { return false }
    try end(with: .forget)
    return view.waiting > 0
  }

  func end(with command: LoadCommand) throws(EngineError) {
    workbench.steps.hold(as: "\\load off")
    defer { workbench.steps.release() }
    try workbench.engines.host(workbench.current.familyIndex).perform(loadCommand: command)
  }

  /// The statements of a request, and by position the argument of each `\gset`.
  private func statements(in request: String, of session: HostedSession, _ console: Console?)
    throws(EngineError) -> ([String], [Int: String])
  {
    let support = session.host.family.shellSupport
    guard FailureMark(startOf: request.utf8) == nil || support.runsExpressions else {
      throw .usage(
        "`!` cannot mark the statement of a load",
        hint: "A load counts its errors. Remove the mark.")
    }
    var (start, all, prefixes) = (request.startIndex, [String](), [Int: String]())
    for match in request.matches(of: /(\s\\gset(?:\s+(\w+))?)\s*;/) {
      let text = Array(request[start..<match.1.endIndex].utf8)
      guard let console, TrailingCommand.start(in: text[...], of: session, console) != nil else {
        continue
      }
      all += try statements(in: String(request[start..<match.range.lowerBound]), session.session)
      prefixes[all.count - 1] = String(match.2 ?? "")
      start = request[match.range.upperBound...].firstIndex { !$0.isWhitespace } ?? request.endIndex
    }
    all += try statements(in: String(request[start...]), session.session)
    for text in all.dropFirst((prefixes.keys.min() ?? all.count) + 1).map({ Array($0.utf8) })
    where support.variableSites(text, session.session).contains(where: {
      text.dropFirst($0.offset + 1).first == UInt8(ascii: "'")
    }) {
      throw .usage(
        "after \\gset, a load cannot quote a variable", hint: "Write ':{name}' in place of :'name'."
      )
    }
    return (all, prefixes)
  }

  private func statements(in request: String, _ session: any Session) throws(EngineError)
    -> [String]
  {
    let text = Array(request.utf8)
    let statements = session.statementRanges(in: text.span).map {
      String(decoding: text[$0], as: UTF8.self)
    }
    guard !statements.isEmpty else { throw .usage("the load's statement is empty") }
    return statements
  }

  private func prepare(_ host: EngineHost, with statements: [String]) throws(EngineError) {
    let hosted = try host.hostedSession(named: "(setup)")
    defer { host.close(hosted) }
    var failure: String?
    for statement in statements where !hosted.isWaiting {
      let text = Array(statement.utf8)
      do throws(EngineError) { _ = try host.execute(text.span, in: hosted) } catch {
        if error.category == .interrupted { throw error }
        failure = failure ?? error.message
      }
    }
    if hosted.isWaiting { failure = failure ?? "it is blocked" }
    guard let failure else { return }
    workbench.notices.append(
      Notice(
        "the load's setup did not finish (\(failure)); "
          + "if requests keep failing, use \\load off and start it again"))
  }
}

extension Workbench {
  /// The current family's time, which in a cluster is that of its network.
  var familyMilliseconds: Int64 {
    (engines.currentEngine as? ClusterEngine).map { $0.cluster.network.microseconds / 1000 }
      ?? clock.nowMilliseconds
  }
}

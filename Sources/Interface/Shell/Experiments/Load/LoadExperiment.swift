import EngineAPI
import EngineHost
import Experiments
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
  ///   - mix: the requests if that has no statement; nil for the family's simple ones.
  ///   - console: needed for `\gset`.
  /// - Returns: a message for the user.
  func start(
    _ definition: LoadDefinition, typed arguments: String, mix: LoadMix? = nil,
    at console: Console? = nil
  )
    throws(EngineError) -> String
  {
    var definition = definition
    let (current, host) = (
      try workbench.currentSession(), try workbench.engines.host(workbench.current.familyIndex)
    )
    let support = host.family.support(LoadSupport.self)
    let typed = definition.title
    guard let mix = typed.isEmpty ? mix ?? support?.simple : LoadMix(typed, requests: [typed])
    else {
      throw .usage("\(host.family.name) has no default load, so give a statement")
    }
    guard workbench.loads.runner?.sendingCount ?? 0 < LoadRunner.loadCountMax else {
      throw .usage("at most \(LoadRunner.loadCountMax) loads can run at once")
    }
    guard let settings = current.session.restoreStatements else {
      throw .usage(
        "a load cannot copy the settings of a session that has an open transaction or cursor",
        hint: "Start the load first, or in another session.")
    }
    definition.title = mix.name
    definition.node = current.client.node
    definition.check = mix.check
    if mix.check == nil { definition.untracked = support?.untracked }
    let nodeCount = (host.engine as? ClusterEngine)?.writableNodeCount ?? 1
    definition.connectionCountMax = min(
      definition.connectionCountMax, nodeCount * (support?.connectionCountMax ?? 100))
    definition.keyCount = definition.keyCount ?? mix.keyCount
    definition.sessionSetup = settings + (support?.sessionSetup ?? []) + mix.sessionSetup
    let state = current.session.savedState
    definition.sessionState = support?.settings(state) ?? state
    try add(mix, to: &definition, in: current, console)
    workbench.steps.hold(as: "\\load \(arguments)")
    defer { workbench.steps.release() }
    if !mix.setup.isEmpty { try prepare(host, with: settings + mix.setup) }
    if let check = mix.check, let listing = check.listing {
      let hosted = try host.hostedSession(named: "(setup)")
      let own = HostedClient(hosted, on: workbench)
      definition.lastValue = own.submit(listing).flatMap { check.values(in: $0.value).max() } ?? 0
      own.client.close()
    }
    try host.perform(loadCommand: LoadCommand.start(definition))
    return "Sending \(counted(definition.rate, "request")) a second"
      + (definition.clientCount.map { " from " + counted($0, "client") } ?? "")
      + (typed.isEmpty ? ": \(mix.name)." : ".")
      + (mix.note.map { "\n\($0)" } ?? "")
  }

  func add(
    _ mix: LoadMix, to definition: inout LoadDefinition, in current: HostedSession,
    _ console: Console?
  ) throws(EngineError) {
    for request in mix.requests {
      let (all, prefixes) = try statements(in: request, of: current, console)
      definition.requests.append((nil, all))
      definition.variablePrefixes.merge(prefixes) { $1 }
    }
    if !definition.variablePrefixes.isEmpty {
      definition.variables = console?.script.variables.texts(in: current.host.family.name) ?? [:]
    }
    for (interval, request) in mix.periodic {
      definition.requests.append((interval, try statements(in: request, current.session)))
    }
  }

  /// Stops sending. Requests that have arrived still run as time passes.
  func stop() throws(EngineError) {
    guard workbench.loads.runner?.sendingCount ?? 0 > 0 else { return }
    workbench.steps.hold(as: "\\load off")
    defer { workbench.steps.release() }
    try workbench.engines.host(workbench.current.familyIndex).perform(loadCommand: LoadCommand.stop)
  }

  /// Drops the loads and their figures.
  /// - Returns: whether requests were waiting. Those that were sent can still take effect.
  func forget() throws(EngineError) -> Bool {
    guard let view = workbench.loads.viewModel() else { return false }
    workbench.steps.hold(as: "\\load off")
    defer { workbench.steps.release() }
    try workbench.engines.host(workbench.current.familyIndex).perform(
      loadCommand: LoadCommand.forget)
    return view.waiting > 0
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
    let replicas = (host.engine as? ClusterEngine)?.usualReplicationFactor ?? 1
    var failure: String?
    for statement in statements where !hosted.isWaiting {
      let text = LoadDefinition.filling(statement, with: [("replicas", replicas)])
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

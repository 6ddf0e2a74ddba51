import EngineAPI
import EngineHost
import Simulation
import Topologies

/// Injects the faults of `\fault` and `--shake` into a session's requests.
extension ClientSession {
  var isIntercepted: Bool {
    !hub.injection.faults.isEmpty || hub.injection.requestLog != nil
  }

  /// Like ``perform(_:fault:_:)``, with the fault that is due.
  func intercept(_ submission: Submission, _ take: @escaping (StatementResult) -> Void) {
    let kept = ClientStatement(submission)
    let log = hub.injection.requestLog
    if let log, log.programState != .running, !log.survivesCrash(client) { return freeze(take) }
    let entry = RequestLog.Entry(kept, of: client)
    var events = ClientFault.words(of: kept.text ?? client.lastStatement)
    operation = events.first { $0.first?.isNumber == false } ?? ClientFault.any
    entry.operation = operation
    log?.noteArrival(of: entry, from: client)
    if let log, log.isIgnored?(client, entry) == true {
      guard entry.isWatched else { return perform(submission, take) }
      return run(kept, as: entry, in: log, take)
    }
    if entry.isListed { events.append(ClientFault.anchor + operation) }
    let canWait = entry.shape.kind != .protocolStep
    entry.fault = client.takeFault(for: events, canWait: canWait)
    log?.number(entry, events: events)
    if let log, entry.isListed, !entry.isQueued, entry.event.number > 0 {
      entry.closings = log.idleConnections.newFaults(at: client)
    }
    let resume = { [self] in
      if let take = pendingCompletion.take() { run(kept, as: entry, in: log, take) }
      client.resume()
    }
    if case .hold(let milliseconds)? = entry.fault {
      pendingCompletion = take
      client.heldRequest = (client.nowMilliseconds + Int64(milliseconds), resume)
      return
    }
    if canWait, let gate = log?.gate {
      entry.isolation = host.family.support(FaultSupport.self)?.isolation?(session)
      let earlier = exchange(&pendingCompletion, with: take)
      if gate(client, entry, resume) { return }
      pendingCompletion = earlier
    }
    run(kept, as: entry, in: log, take)
  }

  private func run(
    _ statement: ClientStatement, as entry: RequestLog.Entry, in log: RequestLog?,
    _ take: @escaping (StatementResult) -> Void
  ) {
    let support = host.family.support(FaultSupport.self)
    if log != nil, entry.isListed { entry.isolation = support?.isolation?(session) }
    log?.noteStart(of: entry)
    if entry.fault == .crash {
      log?.programState = .frozen
      log?.crashedClient = client
      return freeze(take)
    }
    let changes = host.engine.changeCount
    let finish: (StatementResult) -> Void = { [unowned self] result in
      if let log {
        let hasChangedData = host.engine.changeCount != changes
        entry.finish(result, of: statement.request, hasChangedData: hasChangedData, support)
        log.noteEnd(of: entry)
        if case .success(.rows(let source)) = result { loggedRows = (source, entry) }
      }
      take(result)
    }
    guard case .error(let code, let message)? = entry.fault, let request = statement.request,
      let injection = support?.injection(EngineError(code, .conflict, message), request)
    else { return statement.withSubmission { perform($0, fault: entry.fault, finish) } }
    switch injection {
    case .run(let request, let replace): perform(.request(request)) { finish($0.flatMap(replace)) }
    case .respond(let result): deliver(result, to: finish)
    }
  }

  /// Leaves a request of a crashed program without a reply, so that the program cannot react.
  private func freeze(_ take: @escaping (StatementResult) -> Void) {
    guard hub.injection.requestLog?.programState == .frozen else {
      return client.disconnect()
    }
    pendingCompletion = take
    client.heldRequest = (client.nowMilliseconds + 3_600_000, {})
  }

  /// Logs a long poll that has received data.
  func logResult(of request: any Request, _ outcome: Outcome) {
    guard let log = hub.injection.requestLog else { return }
    let entry = RequestLog.Entry(ClientStatement(request: request), of: client)
    guard log.isIgnored?(client, entry) != true else { return }
    entry.finish(.success(outcome), of: request, hasChangedData: false, nil)
    log.noteEnd(of: entry)
  }

  func logging(_ batch: RowBatch?, of rows: any RowSource) -> RowBatch? {
    guard let (source, entry) = loggedRows, source === rows else { return batch }
    entry.note(
      batch, of: rows, hosted.isOpen && !host.isBusy ? hosted.session.statementPreparer : nil)
    if batch == nil { loggedRows = nil }
    return batch
  }

  /// - Returns: whether the request runs.
  func apply(_ fault: ClientFault.Action, in hosted: HostedSession) throws(EngineError) -> Bool {
    switch fault {
    case .drop, .outage, .crash:
      client.isLost = true
      return false
    case .dropAfter: client.losesResponse = true
    case .dropListeners, .dropIdle:
      hub.injection.requestLog?.idleConnections.apply(fault, at: client)
    case .delay(let milliseconds): client.delayMilliseconds = milliseconds
    case .error(let code, let message): try fail(hosted, code, message)
    case .hold: break
    case .lag(let node, let milliseconds):
      try hub.injection.beginLag(of: node, milliseconds: milliseconds, for: client)
    case .failover, .failoverAfter:
      guard let node = client.node else { break }
      hub.injection.failovers.append((client, fault == .failoverAfter))
      if fault == .failoverAfter {
        client.losesResponse = true
      } else {
        _ = try host.runClusterCommand(.unplug(Fault.name(of: node)), continuesStep: false)
      }
    }
    return true
  }

  /// Throws the injected error, and aborts an open transaction as a real error would.
  private func fail(_ hosted: HostedSession, _ code: String, _ message: String)
    throws(EngineError)
  {
    if host.isBusy { waitUntilFree() }
    var injected = EngineError(code, .conflict, message)
    let support = host.family.support(FaultSupport.self)
    if support?.fatalCodes.contains(code) == true {
      injected.scope = .connection
    } else if let statement = support?.abort(operation) {
      _ = try? host.execute(Array(statement.utf8).span, in: hosted)
    }
    throw injected
  }
}

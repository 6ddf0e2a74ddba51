import EngineAPI
import EngineHost
import Topologies

/// Injects the faults of `\fault` and `--shake` into a session's requests.
extension ClientSession {
  var isIntercepted: Bool {
    !client.workbench.clientFaults.isEmpty || client.workbench.requestLog != nil
  }

  /// Like ``perform(_:fault:_:)``, with the fault that is due.
  func intercept(_ submission: Submission, _ take: @escaping (StatementResult) -> Void) {
    let kept = ClientStatement(submission)
    let request = kept.request
    let statement: [UInt8] = kept.text ?? (request == nil ? client.lastStatement : [])
    let entry = RequestLog.Entry(statement, request, of: client)
    let words = ClientFault.words(of: request == nil ? statement : client.lastStatement)
    let fault = client.takeFault(for: words, canWait: entry.shape.kind != .protocolStep)
    (entry.fault, operation) = (
      fault, words.first { $0.first?.isNumber == false } ?? ClientFault.any
    )
    client.workbench.requestLog?.add(entry, operation: operation, words: words)
    let changes = host.engine.changeCount
    let finish: (StatementResult) -> Void = { [host] result in
      entry.finish(result, of: request, hasChangedData: host.engine.changeCount != changes)
      take(result)
    }
    guard case .hold(let milliseconds)? = fault else {
      return perform(submission, fault: fault, finish)
    }
    pendingCompletion = finish
    let run = { [self] in
      if let finish = pendingCompletion.take() { kept.withSubmission { perform($0, finish) } }
      client.resume()
    }
    client.heldRequest = (client.nowMilliseconds + Int64(milliseconds), run)
  }

  /// - Returns: whether the request runs.
  func apply(_ fault: ClientFault.Action, in hosted: HostedSession) throws(EngineError) -> Bool {
    switch fault {
    case .drop: client.isLost = true
    case .dropAfter: client.losesResponse = true
    case .delay(let milliseconds): client.delayMilliseconds = milliseconds
    case .error(let code, let message): try fail(hosted, code, message)
    case .hold: break
    case .failover, .failoverAfter:
      guard let node = client.node else { break }
      client.workbench.failovers.append((client, fault == .failoverAfter))
      if fault == .failoverAfter {
        client.losesResponse = true
      } else {
        _ = try host.runClusterCommand("unplug n\(node + 1)", continuesStep: false)
      }
    }
    return fault != .drop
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

extension Workbench {
  /// Crashes the nodes that `\fault … failover` has chosen. Call it once responses have been taken.
  /// - Returns: whether a cluster has changed.
  package func runDueFailovers() throws(EngineError) -> Bool {
    guard let index = failovers.firstIndex(where: { !$0.waitsForResult || !$0.client.isWaiting })
    else { return false }
    let client = failovers.remove(at: index).client
    guard let node = client.node, isReplicated(client.familyIndex) else { return true }
    _ = try runClusterCommand("failover n\(node + 1)", in: try localHost(client.familyIndex))
    return true
  }
}

import ChangeCapture
import EngineAPI
import EngineHost

/// Gives a flow access to the data that it belongs to, through dedicated sessions.
final class HostedDatabases: ShardedDatabases {
  private let engines: Engines
  private let live: LiveFlow
  private let onlyHost: EngineHost?

  /// - Parameter host: receives all statements, even if it is not the current fork.
  init(_ engines: Engines, _ live: LiveFlow, only host: EngineHost? = nil) {
    self.engines = engines
    self.live = live
    onlyHost = host
  }

  /// Why the flow cannot use a family's current data; nil if it can.
  func obstacle(in family: String) -> String? {
    if let reason = live.stopReason { return "the flow has stopped, because \(reason)" }
    guard let index = engines.families.firstIndex(where: { $0.name == family }),
      let lineage = live.flow.families.firstIndex(of: family).map({ live.lineages[$0] }),
      engines[index].current?.lineage != lineage
    else { return nil }
    return engines[index].layout.name(of: lineage).map {
      "the flow waits until \(family) returns to the fork \($0)"
    } ?? "the flow has stopped, because its fork of \(family) is gone"
  }

  func run(_ statement: RawStatement, in family: String) throws(EngineError) -> Outcome {
    if onlyHost == nil, let obstacle = obstacle(in: family) {
      throw EngineError("flow", .conflict, obstacle)
    }
    let host = if let onlyHost { onlyHost } else { try engines.localHost(named: family) }
    let hosted = try host.hostedSession(named: Flows.sessionName)
    hosted.isBackground = true
    let outcome: Outcome
    switch statement {
    case .text(let text): outcome = try host.execute(text.span, in: hosted)
    case .words(let words): outcome = try host.execute(.words(words), in: hosted)
    }
    guard case .blocked(let holder) = outcome else { return outcome }
    host.cancelWait(of: hosted)
    throw EngineError(
      "waits", .conflict,
      "\(family) would have to wait" + (holder.map { " for session \($0)" } ?? ""))
  }

  func shards(of family: String) -> (any Shards)? {
    guard let index = engines.families.index(named: family),
      let cluster = (onlyHost ?? engines[index].current)?.shardedCluster,
      onlyHost != nil || obstacle(in: family) == nil
    else { return nil }
    return HostedShards(cluster: cluster, family: family, databases: self)
  }

  func version(of family: String) -> DatabaseVersion? {
    // A family with forks may be a cluster, whose failover changes data without a statement.
    guard let index = engines.families.index(named: family),
      engines[index].layout.forks.count == 1, let host = engines[index].current,
      !host.isBusy, let changeCount = host.engine.changeCount,
      host.existingSession(named: Flows.sessionName) != nil
    else { return nil }
    return DatabaseVersion(
      engine: host.engineNumber, data: changeCount, definitions: host.catalogVersion ?? changeCount)
  }
}

extension EngineHost {
  private static let catalogVersionQuery = ["catalog", "version"].map { Array($0.utf8) }

  func hasFlowWrite(from step: UInt64) -> Bool {
    journal.hasWrite(by: Flows.sessionName, from: step)
  }

  /// The version of the definitions that flows see; nil if the engine does not report one.
  var catalogVersion: Int? {
    guard !isBusy, let session = existingSession(named: Flows.sessionName)?.session,
      case .value(.int64(let version))? = try? session.peek(words: Self.catalogVersionQuery)
    else { return nil }
    return Int(version)
  }
}

import EngineAPI
import EngineHost
import Experiments
import Simulation
import Topologies
import Workbench

/// Reads what is left of the current family's data once all faults have ended. It leaves the
/// experiment undisturbed, unless that has ended. A load's open requests are abandoned, so their
/// outcome is unknown.
final class FinalRead {
  /// Where it ends the faults.
  enum Target { case copy, original }

  /// The copy replays the load's requests, which must not hold up a view of a long, running load.
  private static let runningRequestCountMax = 20_000
  private static let session = "(final read)"
  static let unsettledReason = "the cluster did not settle after healing"

  let healed: Workbench
  private let family: Int
  private var sessionCount = 0
  /// A cluster that is still catching up can prove that a write is there, but not that it is lost.
  private(set) var isSettled = true

  init(after workbench: Workbench, on target: Target) throws(EngineError) {
    healed = target == .copy ? try workbench.copied() : workbench
    family = workbench.current.familyIndex
    if healed.loads.isRunning { try LoadExperiment(healed).end(with: .abandon) }
    let nodes = healed.engines.nodeNames(of: family)
    let starts = nodes.compactMap { try? Fault.start(Fault.node($0, nodeCount: .max)) }
    for fault in nodes.isEmpty ? [] : [Fault.heal] + starts {
      _ = try? healed.clusters.run(.fault(fault), in: try healed.engines.host(family))
    }
    settle()
    if !isSettled { wait(milliseconds: 60_000) }
    (healed.engines.currentEngine as? ClusterEngine)?.repairReplicas()
  }

  private func settle() {
    guard healed.engines.isReplicated(family) else { return }
    isSettled =
      (try? healed.clusters.run(.settle(limit: nil), in: try healed.engines.host(family))) != nil
  }

  /// A view of the current family's loads with the result of a final read, if one is possible.
  static func completing(_ view: LoadViewModel, of workbench: Workbench, on target: Target)
    -> LoadViewModel
  {
    guard view.server == nil, var checks = workbench.loads.runner?.checks, checks.needsFinalRead
    else { return view }
    var (view, lostCount) = (view, view.lost)
    if target == .copy, view.sent > runningRequestCountMax, workbench.loads.isRunning {
      checks.unreadReason = "a long load needs \\load off first"
    } else if let custom = checks.custom, checks.entries.count == 1 {
      checks.unreadReason = CustomRequests.reason
      // Two replays would hold up every view of a running load, whereas messages need only one.
      let isDue =
        target == .original || view.sendsMessages || workbench.loads.runner?.sendingCount == 0
      if isDue, let replay = SerialReplay(custom, in: workbench),
        let read = try? FinalRead(after: workbench, on: target)
      {
        checks.replayed = replay.count(in: read)
        if !read.isSettled, checks.replayed?.missingCount ?? 0 > 0 {
          (checks.replayed, checks.unreadReason) = (nil, unsettledReason)
        }
        lostCount = read.healed.loads.viewModel()?.lost ?? 0
      }
    } else if checks.entries.contains(where: { mayHaveForeignTotal($0.definition, in: workbench) })
    {
      checks.unreadReason = "another statement may have changed the total"
    } else {
      checks.unreadReason = "the final read failed"
      do {
        let read = try FinalRead(after: workbench, on: target)
        var entries = checks.entries
        for index in entries.indices { read.complete(&entries[index]) }
        if read.isSettled || entries.allSatisfy({ $0.history.findings.missingWrites ?? 0 == 0 }) {
          checks.entries = entries
        } else {
          checks.unreadReason = unsettledReason
        }
        lostCount = read.healed.loads.viewModel()?.lost ?? 0
      } catch { checks.unreadReason = error.message }
    }
    view.complete(with: checks, lostAfterHealing: lostCount)
    return view
  }

  private static func mayHaveForeignTotal(_ load: LoadDefinition, in workbench: Workbench) -> Bool {
    let host = try? workbench.engines.host(workbench.current.familyIndex)
    return load.total != nil && host?.hasStatementWrites(after: load.step) == true
  }

  private func complete(_ entry: inout LoadChecks.Entry) {
    let definition = entry.definition
    _ = retrying { entry.history.readFinal(by: readers(for: definition)) ? true : nil }
  }

  /// The data of a load that is about to start, in the form of `LoadDefinition.initial`.
  /// - Returns: nil if it cannot be read.
  func initialNumbers(for definition: LoadDefinition) -> [Int: ReadNumbers]? {
    let workload = definition.workload
    let hasKeys = workload.model == .sets || workload.model == .counters && definition.total == nil
    return retrying {
      let readers = readers(for: definition)
      var found: [Int: ReadNumbers] = [:]
      for key in 1...(hasKeys ? workload.keyCount : 1) {
        let all = readers.compactMap { workload.numbers(of: key, readBy: $0) }
        guard all.count == readers.count else { return nil }
        found[key] = all.max { $0.values.max() ?? .min < $1.values.max() ?? .min }
      }
      return found
    }
  }

  /// Repeats a read that fails, because a healed cluster may still be recovering.
  func retrying<Value>(_ read: () -> Value?) -> Value? {
    for seconds: Int64 in healed.engines.isReplicated(family) ? [5, 40] : [] {
      if let value = read() { return value }
      wait(milliseconds: seconds * 1000)
    }
    return read()
  }

  func wait(milliseconds: Int64) {
    _ = try? healed.timekeeper.advance(
      by: Int(milliseconds) * Ticks.millisecond, stopsAtEvent: false)
    settle()
  }

  /// The error of the last statement that has failed.
  private(set) var failure: EngineError?

  /// Where replicas can differ for good, a reader is needed for each node.
  private var nodeSuffixes: [String] {
    let hasPeers = (healed.engines.currentEngine as? ClusterEngine)?.resolvesConflicts == true
    return hasPeers ? healed.engines.nodeNames(of: family).map { "@" + $0 } : [""]
  }

  /// Each runs a statement, and returns nil if it fails.
  var readers: [(String) -> RecordedValue?] {
    nodeSuffixes.map { suffix in
      { [healed, family] text in
        guard
          let session = try? healed.hostedSession(family: family, session: Self.session + suffix),
          !session.isWaiting, let result = HostedClient(session, on: healed).submit(text),
          result.failure == nil, !result.isBlocked
        else { return nil }
        return result.value
      }
    }
  }

  /// Readers in new sessions that have a load's settings, and the strongest level for reads.
  func readers(for definition: LoadDefinition) -> [WorkloadReader] {
    nodeSuffixes.map { suffix in
      var own: HostedClient?
      return { [self] statements in
        own = own ?? client(for: definition, suffix: suffix)
        var values: [RecordedValue] = []
        for text in statements {
          guard own?.client.isWaiting == false, let result = own?.submit(text) else { return nil }
          failure = result.failure ?? failure
          guard result.failure == nil, !result.isBlocked else { return nil }
          values.append(result.value)
        }
        return values
      }
    }
  }

  func client(for definition: LoadDefinition, suffix: String = "") -> HostedClient? {
    sessionCount += 1
    let name = "(final read \(sessionCount))" + suffix
    guard let hosted = try? healed.hostedSession(family: family, session: name) else { return nil }
    if !definition.sessionState.isEmpty { try? hosted.session.restore(definition.sessionState) }
    let own = HostedClient(hosted, on: healed)
    let strongest = hosted.host.family.support(LoadSupport.self)?.finalReadSetup ?? []
    for text in definition.sessionSetup + strongest where !own.client.isWaiting { own.submit(text) }
    return own.client.isWaiting ? nil : own
  }
}

import EngineAPI
import Experiments
import Simulation

/// A model in which several nodes accept writes to one key, and keep the concurrent versions.
package protocol MultiLeader: AnyObject {
  /// Called just before a node runs a client's command.
  var willRun: ((ClientStatement, _ node: Int) -> Void)? { get set }
  /// The values that a node keeps for a key of the ``VersionWorkload``, starting with the winner.
  func versions(of key: Int, on node: Int) -> [Int]
}

/// The statements with which `\shake` tests a ``MultiLeader``: clients overwrite a few keys with
/// unique numbers, and delete them.
package struct VersionWorkload: Sendable {
  /// A nil value deletes the key.
  let write: @Sendable (_ key: Int, _ value: Int?) -> String
  let read: @Sendable (_ key: Int) -> String
  let format: NumberFormat

  package init(
    write: @escaping @Sendable (Int, Int?) -> String, read: @escaping @Sendable (Int) -> String,
    format: NumberFormat
  ) { (self.write, self.read, self.format) = (write, read, format) }
}

/// The writes of a ``VersionWorkload``, and the checkers for them. A version counts as overwritten
/// if a node held it when that node ran a write to its key. The model's own ancestry is not used.
struct VersionHistory {
  /// By value.
  var keys: [Int: Int] = [:]
  var acknowledged: Set<Int> = []
  var overwritten: Set<Int> = []

  /// - Parameter versions: the final versions of a key on each node.
  func violations(of key: Int, in versions: [(node: String, values: [Int])]) -> [Guarantee: Witness]
  {
    var found: [Guarantee: Witness] = [:]
    let expected = acknowledged.subtracting(overwritten).filter { keys[$0] == key }
    for (node, values) in versions.reversed() {
      if let lost = expected.subtracting(values).min() {
        found[.retention] = "\(node) lacks value \(lost) of key \(key), which no write overwrote"
      }
      if let old = values.first(where: overwritten.contains) {
        found[.resolution] = "\(node) still has value \(old) of key \(key), which was overwritten"
      }
      if Set(values).count < values.count || values.contains(where: { keys[$0] != key }) {
        found[.uniqueness] = "\(node) has the values \(values) for key \(key)"
      }
      if values != versions[0].values {
        found[.agreement] = "\(versions[0].node) and \(node) have different versions of key \(key)"
      }
      if values.count > 1 {
        found[.conflictFreedom] = "key \(key) ended with the concurrent values \(values)"
      }
    }
    return found
  }
}

/// Runs a ``VersionWorkload`` in a ``Trial``. After healing, clients read every key on every node.
final class VersionTrial: TrialWorkload {
  /// How long replication needs to resume. Faults can last several times as long.
  static let recoveryTime = 2 * Ticks.second
  private static let keyCount = 10

  private unowned let trial: Trial
  private let model: any MultiLeader
  private let workload: VersionWorkload
  private var history = VersionHistory()
  private var keysOfWrites: [[UInt8]: Int] = [:]

  init(_ trial: Trial, _ workload: VersionWorkload) throws(EngineError) {
    guard let model = trial.engine.model as? any MultiLeader else {
      throw .cluster("this topology keeps no concurrent versions")
    }
    (self.trial, self.model, self.workload) = (trial, model, workload)
    model.willRun = { [weak self] statement, node in
      guard let self, let key = keysOfWrites[statement.text ?? []] else { return }
      history.overwritten.formUnion(self.model.versions(of: key, on: node))
    }
  }

  func guarantees(under schedule: ClusterSchedule) -> ShakeGuarantees {
    let kept: [Guarantee] = [.retention, .resolution, .uniqueness, .agreement, .recovery]
    return (
      "\(counted(schedule.nodeCount, "leader")), writes and deletes on \(Self.keyCount) keys",
      kept.map { ShakeCheck($0) } + [
        ShakeCheck(.conflictFreedom, unless: "a leader does not wait for the others")
      ]
    )
  }

  func requests(of schedule: ClusterSchedule) -> [(time: Tick, send: () -> Void)] {
    var random = schedule.random(stream: 200)
    let slots = schedule.writesAndReads(isRouted: false).sorted { $0.time < $1.time }
    return slots.enumerated().map { index, request in
      // Key 0 is always in use. The others take turns, so that later writes do not hide a loss.
      let key = random.chance(1, in: 4) ? 0 : 1 + index * (Self.keyCount - 1) / slots.count
      let value = random.chance(1, in: 6) ? nil : index + 1
      return (request.time, { self.write(key, value, at: request.node) })
    }
  }

  private func write(_ key: Int, _ value: Int?, at node: Int?) {
    let text = workload.write(key, value)
    keysOfWrites[Array(text.utf8)] = key
    if let value { history.keys[value] = key }
    var request = TrialClients.Request(
      value.map { "set \(key) to \($0)" } ?? "delete \(key)", [text], isWrite: true, to: node,
      setup: [])
    request.take = { [self] _, _ in if let value { history.acknowledged.insert(value) } }
    trial.clients.send(request)
  }

  func awaitRecovery() { trial.run(for: 2 * Self.recoveryTime + 2 * trial.cluster.regionAllowance) }

  func check(_ result: inout TrialResult) {
    var found: [Guarantee: Witness] = [:]
    if !trial.clients.succeeds({ write(Self.keyCount, 0, at: nil) }) {
      found[.recovery] = "the last write failed"
    }
    awaitRecovery()
    let nodes = trial.cluster.present
    var readCount = 0
    for key in 0...Self.keyCount {
      let versions = nodes.map { (node: $0.name, values: model.versions(of: key, on: $0.id)) }
      found.merge(history.violations(of: key, in: versions)) { first, _ in first }
      for (node, own) in zip(nodes, versions) {
        var request = TrialClients.Request(
          "read \(key)", [workload.read(key)], isWrite: false, to: node.id, setup: [])
        request.take = { [workload] response, _ in
          var numbers = ReadNumbers()
          numbers.add(response.value, in: workload.format)
          readCount += 1
          guard numbers.values != Array(own.values.prefix(1)) else { return }
          found[.agreement] = "a read of key \(key) on \(node.name) missed the winner"
        }
        request.fail = { error, _ in
          found[.recovery] = "a read on \(node.name) failed: \(error.message)"
        }
        trial.clients.send(request)
      }
      trial.run(for: Ticks.millisecond)
    }
    if let waiting = trial.clients.awaitResponses() { found[.recovery] = waiting }
    let keptCount = history.acknowledged.subtracting(history.overwritten).count
    result.judge(.retention, examined: keptCount, found[.retention])
    result.judge(.resolution, examined: history.overwritten.count, found[.resolution])
    result.judge(.recovery, examined: 1 + readCount, found[.recovery])
    for guarantee in [Guarantee.uniqueness, .agreement, .conflictFreedom] {
      result.judge(guarantee, examined: readCount, found[guarantee])
    }
  }
}

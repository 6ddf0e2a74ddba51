import EngineAPI
import Simulation

/// Follows the writes of one request after it has ended.
package final class WriteReceipt {
  /// The ``LoadStatistics`` interval in which a load's request was acknowledged.
  var interval: Int?
  fileprivate var lostPartCount = 0
  fileprivate var isAcknowledged = false
  /// Whether the request changed data.
  package fileprivate(set) var hasWrites = false

  /// Whether a crash or a failover has destroyed any of the writes.
  package var isLost: Bool { lostPartCount > 0 }

  package init() {}
}

/// Finds lost writes without reading them back, so that it works for any statement.
///
///     log "WAL 0"   ─ 96 ─ 160 ─ 224 ─┬─ 288 ─ 352      the positions of the requests' writes
///     the new leader has these ───────┘  lost
///
/// Invariants:
/// 1. A log has one writer, such as a leader in one term, so it can lose only a suffix. An audit
///    therefore costs one lookup per log, and one per lost write.
/// 2. An audit changes nothing in the cluster.
/// 3. Memory is bounded. If a loss reaches writes that were dropped, ``isExact`` becomes false.
package final class WriteLedger {
  /// The state against which logs are checked.
  package final class Audit {
    package let model: any ClusterModel

    /// By ``LogTail/id``: the leader with the newest term, among the nodes that are not stopped.
    package private(set) lazy var leaders: [String: (node: Int, tail: LogTail)] = {
      var leaders: [String: (node: Int, tail: LogTail)] = [:]
      for (node, tail) in model.cluster.capabilities.replication?.logs ?? [] where tail.isLeader {
        if tail.term > leaders[tail.id]?.tail.term ?? -1 { leaders[tail.id] = (node, tail) }
      }
      return leaders
    }()

    init(_ model: any ClusterModel) { self.model = model }
  }

  /// The writes of one writer. Its closures must not retain the cluster.
  package final class Log {
    fileprivate let contains: (Audit, Int) -> Bool?
    fileprivate let syncedEnd: () -> Int?
    fileprivate var kept: [Entry] = []
    /// They return if their writer is elected again before it has discarded them.
    fileprivate var lost: [Entry] = []
    fileprivate var lastDropped: Int?

    /// - Parameters:
    ///   - contains: whether the current leader has a position; nil while that is undecided.
    ///   - syncedEnd: the last position that survives a power failure, if `contains` will not know.
    package init(
      contains: @escaping (Audit, Int) -> Bool?, syncedEnd: @escaping () -> Int? = { nil }
    ) { (self.contains, self.syncedEnd) = (contains, syncedEnd) }

    /// One of the ``LogReplicating/logs``.
    package convenience init(id: String, leaderTerm: Int, entryTerm: Int) {
      self.init(contains: { audit, position in
        guard let tail = audit.leaders[id]?.tail, tail.term >= leaderTerm else { return nil }
        return tail.contains(LogTail.Entry(at: position, term: entryTerm))
      })
    }
  }

  /// Numbers the WAL records of an engine without replicas.
  private final class WALPosition {
    weak var engine: (any Engine)?
    var (synced, end) = (0, 0)

    func update() {
      guard let count = engine?.unsyncedWrites.recordCount else { return }
      if count < end - synced { synced = end }
      end = synced + count
    }
  }

  fileprivate typealias Entry = (position: Int, receipt: WriteReceipt)
  private typealias Unordered = (receipt: WriteReceipt, isLost: Bool, isKept: (Audit) -> Bool?)

  private static let entryCountMax = 1 << 17

  /// The receipt for the next statement that a client submits.
  package var nextReceipt: WriteReceipt?
  /// The receipt of the statement that a router is running.
  var routedReceipt: WriteReceipt?
  var didChange: ((WriteReceipt) -> Void)?
  var didSkip: ((_ writes: String) -> Void)?
  private(set) var isExact = true
  package private(set) var hasUntrackedWrites = false
  /// The lost requests whose clients got a success.
  private(set) var lostCount = 0
  /// Whether that count can miss writes, because ``forget()`` has dropped them.
  private(set) var hasForgotten = false
  private var logs: [String: Log] = [:]
  private var positions: [Int: WALPosition] = [:]
  private var unordered: [Unordered] = []
  private var hasDroppedUnordered = false
  /// The lives of the running nodes at the last audit of ``unordered``.
  private var auditedLives: [Int] = []

  var isInUse: Bool { routedReceipt != nil || !logs.isEmpty }

  // MARK: - Recording

  /// Records the position of a write.
  /// - Parameter makeLog: runs for the first write under this name.
  package func add(_ receipt: WriteReceipt, at position: Int, in name: String, makeLog: () -> Log) {
    receipt.hasWrites = true
    let log = logs[name] ?? makeLog()
    if log.kept.isEmpty { logs[name] = log }
    if log.kept.count >= Self.entryCountMax {
      log.lastDropped = log.kept[Self.entryCountMax / 2 - 1].position
      log.kept.removeFirst(Self.entryCountMax / 2)
    }
    let index = log.kept.lastIndex { $0.position <= position }.map { $0 + 1 } ?? 0
    log.kept.insert((position, receipt), at: index)
  }

  /// Records a write that is in no log. It is checked whenever a node has stopped or started.
  func add(_ receipt: WriteReceipt, isKept: @escaping (Audit) -> Bool?) {
    receipt.hasWrites = true
    if unordered.count >= Self.entryCountMax / 2 {
      unordered.removeFirst(Self.entryCountMax / 4)
      hasDroppedUnordered = true
    }
    unordered.append((receipt, false, isKept))
  }

  func acknowledge(_ receipt: WriteReceipt) {
    if !exchange(&receipt.isAcknowledged, with: true), receipt.isLost { lostCount += 1 }
  }

  /// Reports a kind of write that a fault can destroy without a trace in any log.
  /// - Parameter writes: a noun phrase for the view.
  package func noteUntracked(_ writes: String) {
    hasUntrackedWrites = true
    didSkip?(writes)
  }

  /// Stops following the writes so far.
  func forget() {
    (logs, unordered, hasDroppedUnordered, hasForgotten) = ([:], [], false, true)
    (isExact, hasUntrackedWrites) = (true, false)
  }

  /// Attributes the unsynced records that an engine has added since the last call.
  func observe(_ engine: any Engine, on node: Int = 0, writtenFor receipt: WriteReceipt? = nil) {
    if positions[node]?.engine !== engine {
      (positions[node], logs["n\(node)"]) = (WALPosition(), nil)
      positions[node]?.engine = engine
    }
    guard let position = positions[node] else { return }
    let before = position.end
    position.update()
    guard let receipt, position.end > before else { return }
    add(receipt, at: position.end, in: "n\(node)") {
      Log(
        contains: { _, _ in nil },
        syncedEnd: {
          position.update()
          return position.synced
        })
    }
  }

  // MARK: - Finding losses

  /// Loses the writes after a position for good, because the writer will use the positions again.
  package func truncate(_ name: String, after end: Int) {
    guard let log = logs[name] else { return }
    loseSuffix(of: log) { $0 > end }
    log.lost = []
  }

  /// Loses a write that was only in memory, for good.
  package func lose(_ receipt: WriteReceipt) {
    receipt.hasWrites = true
    change(receipt, by: 1)
  }

  /// Loses the unsynced writes of all logs.
  func crash() {
    for (name, log) in logs { if let end = log.syncedEnd() { truncate(name, after: end) } }
  }

  /// Ends the log of an observed engine.
  func stop(_ node: Int, keepsPageCache: Bool) {
    let name = "n\(node)"
    if !keepsPageCache, let end = logs[name]?.syncedEnd() { truncate(name, after: end) }
    logs[name] = nil
  }

  /// Audits a cluster that has been reopened, whose logs can reuse names and positions.
  func restart(in model: (any ClusterModel)?) {
    auditedLives = []
    if let model { audit(model) }
    logs = [:]
  }

  /// Brings the receipts up to date.
  @discardableResult
  package func audit(_ model: any ClusterModel) -> Audit {
    let audit = Audit(model)
    for log in logs.values {
      if let first = log.lost.first, log.contains(audit, first.position) == true {
        for entry in log.lost { change(entry.receipt, by: -1) }
        (log.kept, log.lost) = ((log.kept + log.lost).sorted { $0.position < $1.position }, [])
      }
      loseSuffix(of: log) { log.contains(audit, $0) == false }
    }
    let cluster = model.cluster
    let lives = cluster.present.map {
      cluster.isRunning($0.id) ? cluster.network.life(of: $0.id) : 0
    }
    guard lives != auditedLives else { return audit }
    auditedLives = lives
    for index in unordered.indices {
      let write = unordered[index]
      guard let isKept = write.isKept(audit), isKept == write.isLost else { continue }
      unordered[index].isLost = !isKept
      change(write.receipt, by: isKept ? -1 : 1)
      if hasDroppedUnordered, index < Self.entryCountMax / 64 { isExact = false }
    }
    return audit
  }

  private func loseSuffix(of log: Log, where isLost: (Int) -> Bool) {
    let start = log.kept.lastIndex { !isLost($0.position) }.map { $0 + 1 } ?? 0
    guard start < log.kept.count else { return }
    if start == 0, log.lastDropped.map(isLost) == true { isExact = false }
    let suffix = Array(log.kept[start...])
    log.kept.removeSubrange(start...)
    for entry in suffix { change(entry.receipt, by: 1) }
    guard log.lost.count < Self.entryCountMax else { return }
    let isEarlier = suffix[0].position < log.lost.first?.position ?? 0
    log.lost.insert(contentsOf: suffix, at: isEarlier ? 0 : log.lost.count)
  }

  private func change(_ receipt: WriteReceipt, by count: Int) {
    let wasLost = receipt.isLost
    receipt.lostPartCount += count
    guard receipt.isLost != wasLost else { return }
    if receipt.isAcknowledged { lostCount += wasLost ? -1 : 1 }
    didChange?(receipt)
  }
}

extension Cluster {
  /// The receipt of a statement that no experiment follows. With it, the picture can tell whether
  /// the writes that a new leader lacks had been acknowledged.
  func makeReceipt() -> WriteReceipt? {
    faultMemory.isEnabled && capabilities.replication?.hasLeader == true ? WriteReceipt() : nil
  }
}

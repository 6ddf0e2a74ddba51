import DocumentEngine
import EngineAPI
import Topologies

/// One node's revision trees, and the log that makes them durable.
///
///     1-a4 ─┬─ 2-f0 ── 3-1c     the winner, which queries return
///           └─ 2-9b             a conflict, which is kept until a write overwrites it
///
/// Invariants:
/// 1. The store has a prefix of each writer's revisions, so a ``Checkpoint`` describes it exactly.
/// 2. A revision comes after its parents.
/// 3. The leaves are the revisions that are no revision's parent. Stores with equal checkpoints
///    therefore have the same leaves and winners, in whatever order the revisions arrived.
///
/// **Source:** CouchDB's manual, "Replication and conflict model". **Differs:** MongoDB's commands
/// name no revision, so a write overwrites all leaves on its node. Equal edits on two nodes are two
/// revisions, and histories are never pruned.
final class RevisionStore {
  /// The number of revisions of each writer.
  typealias Checkpoint = [Int: Int]

  private static let logName = "revisions"
  private static let garbageSizeBytesMin = 1 << 20

  /// In the order of their arrival.
  private(set) var revisions: [Revision] = []
  /// The items whose leaves conflict.
  private(set) var conflicts: Set<CollectionItem> = []
  /// By writer: indexes of ``revisions``.
  private var offsets: [Int: [Int]] = [:]
  /// Indexes of ``revisions``, starting with the winner.
  private var leafOffsets: [CollectionItem: [Int]] = [:]
  private(set) var definitionItems: [Namespace: [CollectionItem]] = [:]
  private(set) var documentItems: [Namespace: [CollectionItem]] = [:]
  private let log: NodeLog
  /// The size of the log, and of the overwritten bodies in it.
  private var sizeBytes = (total: 0, garbage: 0)

  init(on node: NodeMachine) throws(EngineError) {
    log = try NodeLog(Self.logName, on: node.disk)
    for record in log.takeRecords() {
      sizeBytes.total += record.count
      var remainder = record[...]
      while !remainder.isEmpty {
        guard let revision = Revision(decoding: &remainder), canAdd(revision) else {
          throw EngineError("corruption", .corruption, "the revisions of \(node.name) are damaged")
        }
        add(revision)
      }
    }
  }

  static func erase(on node: NodeMachine) throws(EngineError) {
    let files = FolderDisk("\(logName)-", of: node.disk)
    do throws(DiskError) { try files.restore(DiskImage()) } catch { throw .device(error) }
  }

  var checkpoint: Checkpoint { offsets.mapValues(\.count) }

  func count(by writer: Int) -> Int { offsets[writer]?.count ?? 0 }

  func contains(_ id: Revision.ID) -> Bool { id.number < count(by: id.writer) }

  /// How many revisions of a checkpoint this store lacks.
  func missingCount(of checkpoint: Checkpoint) -> Int {
    checkpoint.reduce(0) { $0 + max(0, $1.value - count(by: $1.key)) }
  }

  subscript(id: Revision.ID) -> Revision? { offsets[id.writer].map { revisions[$0[id.number]] } }

  /// An item's current revisions, starting with the winner.
  func leaves(of item: CollectionItem) -> [Revision] {
    (leafOffsets[item] ?? []).map { revisions[$0] }
  }

  func winningBody(of item: CollectionItem) -> BSONDocument? {
    leafOffsets[item].flatMap { revisions[$0[0]].body }
  }

  /// The revisions that a checkpoint lacks. They must be stored together, because the overwritten
  /// ones have no body.
  func revisions(after checkpoint: Checkpoint) -> [Revision] {
    offsets.flatMap { $1.dropFirst(checkpoint[$0] ?? 0) }.sorted().map { revisions[$0] }
  }

  /// Adds revisions atomically and durably.
  func append(_ batch: [Revision]) throws(EngineError) {
    guard !batch.isEmpty else { return }
    var record: [UInt8] = []
    for revision in batch { revision.encode(to: &record) }
    try log.append(record)
    sizeBytes.total += record.count
    for revision in batch { add(revision) }
    if sizeBytes.garbage > max(Self.garbageSizeBytesMin, sizeBytes.total / 2) { try compact() }
  }

  /// Removes the bodies of overwritten revisions from the log.
  private func compact() throws(EngineError) {
    let records = revisions.map { revision in
      var record: [UInt8] = []
      revision.encode(to: &record)
      return record
    }
    try log.replace(with: records)
    sizeBytes = (sizeBytes.total - sizeBytes.garbage, 0)
  }

  private func canAdd(_ revision: Revision) -> Bool {
    revision.id.number == count(by: revision.id.writer) && revision.parents.allSatisfy(contains)
  }

  private func add(_ revision: Revision) {
    assert(canAdd(revision), "a revision follows its parents and its writer's earlier ones")
    let (item, old) = (revision.item, leafOffsets[revision.item] ?? [])
    if old.isEmpty, item.kind == .document {
      documentItems[item.namespace, default: []].append(item)
    } else if old.isEmpty {
      definitionItems[item.namespace, default: []].append(item)
    }
    var leaves = [revisions.count]
    offsets[revision.id.writer, default: []].append(revisions.count)
    revisions.append(revision)
    for offset in old {
      if revision.parents.contains(revisions[offset].id) {
        sizeBytes.garbage += revisions[offset].body.take()?.sizeBytes ?? 0
      } else {
        leaves.append(offset)
      }
    }
    leaves.sort { revisions[$0].beats(revisions[$1]) }
    leafOffsets[item] = leaves
    // Equal definitions and two deletions agree. Equal documents can be two increments.
    let winner = revisions[leaves[0]].body
    let isConflict = leaves.dropFirst().contains {
      revisions[$0].body != winner || item.kind == .document && winner != nil
    }
    if isConflict { conflicts.insert(item) } else { conflicts.remove(item) }
  }
}

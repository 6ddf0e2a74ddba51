import EngineAPI
import Simulation

/// The part of the log that is on the environment's disk.
///
///     committed ──────────┤ acknowledged to clients, but only on some nodes
///                  index ─┘ the terms of these entries: `tail`
struct KeptLog: Equatable, Sendable {
  var index = 0
  var tail: [Int] = []
  /// The error of a failed disk write. Nothing more is appended until a full copy has succeeded.
  var failure: DiskError?
}

/// Persists the cluster's data on the environment's disk, from which every node starts on open.
///
///     members   the numbers of the nodes, from 1: `[1,3,4]`; missing until one joins or leaves
///     …         the engine's files, with all committed and all acknowledged writes
extension ReplicatedEngine {
  static let membersName = "members"

  /// - Returns: the engine's files, and the nodes unless they are those of the topology.
  static func stored(on disk: any Disk) throws(EngineError) -> (DiskImage, NodeSet?) {
    var image: DiskImage
    do throws(DiskError) { image = try disk.contents() } catch { throw .device(error) }
    image.files[membersName + ".new"] = nil
    guard let file = image.files.removeValue(forKey: membersName) else { return (image, nil) }
    guard case .array(let elements)? = try? JSON(parsing: file.read(at: 0, count: file.count)),
      case let numbers = elements.map({ $0.intValue ?? 0 }), !numbers.isEmpty,
      numbers.allSatisfy((1...placeCount).contains)
    else { throw EngineError("corruption", .corruption, "the file '\(membersName)' is damaged") }
    return (image, NodeSet(numbers.map { $0 - 1 }))
  }

  private var membersFile: [UInt8] {
    Array(JSON.array(present.nodes.map { .int($0 + 1) }).serialized().utf8)
  }

  func keepMembers() throws(EngineError) {
    keep { (disk) throws(DiskError) in try disk.replace(Self.membersName, with: membersFile) }
    try expectKept()
  }

  /// Applies newly committed entries to the environment's disk.
  func keepCommitted() {
    while kept.failure == nil, kept.index < committed.lastIndex {
      let index = kept.index + 1
      guard let entry = committed[index] else { return copyKept() }
      if kept.tail.isEmpty {
        if let number = entry.step {
          guard let step = steps[number] else { return copyKept() }
          keep(step.applyDurably)
        }
      } else if kept.tail.removeFirst() != entry.term {
        // A later leader has replaced entries that were only on some nodes.
        return copyKept()
      }
      kept.index = index
    }
  }

  /// Stores the entries that are about to be acknowledged although no majority has them yet.
  func keepAcknowledged(at leader: Int, upTo index: Int) {
    let log = world.members[leader].node.log
    // Raft's log matching property: logs that agree on an entry agree on all earlier entries.
    if let last = kept.tail.last, log.term(at: kept.index + kept.tail.count) != last { copyKept() }
    while kept.failure == nil, kept.index + kept.tail.count < index {
      let next = kept.index + kept.tail.count + 1
      guard let term = committed[next]?.term ?? log.term(at: next) else { return }
      if let step = step(at: next, in: log).flatMap({ steps[$0] }) { keep(step.applyDurably) }
      kept.tail.append(term)
    }
  }

  /// Retries persisting after a disk error.
  /// - Throws: `device` if the disk still lacks writes. They must not be acknowledged.
  func expectKept() throws(EngineError) {
    guard kept.failure != nil else { return }
    let acknowledged = kept.index + kept.tail.count
    if let leader = world.leader {
      copyKept(withLogOf: leader, upTo: acknowledged)
    } else if kept.tail.isEmpty {
      copyKept()
    }
    guard let failure = kept.failure else { return }
    var error = EngineError.device(failure)
    error.hint = "The running nodes have the change, but it is not saved."
    throw error
  }

  /// Atomically replaces the environment's disk with a copy of the newest node's.
  /// - Parameter leader: its uncommitted entries up to `index` are included.
  private func copyKept(withLogOf leader: Int? = nil, upTo index: Int = 0) {
    guard let newest = newestMachine else { return }
    var copied = KeptLog(index: newest.appliedIndex)
    keep { (disk) throws(DiskError) in
      let copy = MemoryDisk(try newest.disk.image())
      if let log = leader.map({ world.members[$0].node.log }) {
        for next in stride(from: copied.index + 1, through: index, by: 1) {
          guard let term = log.term(at: next) else { break }
          try step(at: next, in: log).flatMap { steps[$0] }?.apply(to: copy)
          copied.tail.append(term)
        }
      }
      try copy.replace(Self.membersName, with: membersFile)
      try disk.restore(try copy.image())
      kept = copied
    }
  }

  private func keep(_ write: (any Disk) throws(DiskError) -> Void) {
    do throws(DiskError) { try write(environment.disk) } catch { kept.failure = error }
  }
}

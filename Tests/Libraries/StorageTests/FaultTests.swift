import EngineAPI
import Storage
import TestKit
import Testing

/// A short mixed workload whose disk operations are numbered for fault injection.
struct MixedWorkload {
  enum Step {
    case put(Int)
    case delete(Int)
    case deleteRange(Int, Int)
    case flush, compact, step, sync, reopen
  }

  var options: LSMTreeOptions
  var steps: [Step]

  init(seed: UInt64) {
    var random = SeededRandom(seed: seed)
    options = TreeConfiguration(seed: seed).options
    options.mergeRule = .newest
    options.memtableSizeBytesMax = 600
    steps = (0..<60).map { _ in
      switch random.below(20) {
      case 0..<11: .put(random.below(30))
      case 11, 12: .delete(random.below(30))
      case 13: .deleteRange(random.below(30), random.below(30))
      case 14: .flush
      case 15: .compact
      case 16, 17: .step
      case 18: .sync
      default: .reopen
      }
    }
  }

  static func key(_ number: Int) -> [UInt8] { [UInt8(number), 7] }
}

/// Runs a workload on a faulty disk, tracking acknowledged writes and writes that may also have
/// survived.
final class FaultyRun {
  let memory = MemoryDisk()
  let disk: FaultyDisk
  let workload: MixedWorkload
  private var model = TreeModel(rule: .newest)
  /// The states that are valid after a crash, by sequence number. The oldest is the last durable
  /// one.
  private var history: [(sequence: UInt64, model: TreeModel)] = []
  private(set) var errorCount = 0

  init(_ workload: MixedWorkload, fault: FaultyDisk.Fault?) {
    self.workload = workload
    disk = FaultyDisk(memory, fault: fault)
    history = [(0, model)]
  }

  /// Runs the workload to the end, or until the tree can no longer be opened.
  /// - Returns: a failure message, or nil on success.
  func run() -> String? {
    var tree = open()
    for (index, step) in workload.steps.enumerated() {
      guard let current = tree else { return nil }
      if case .reopen = step {
        tree = open()
      } else if let violation = run(step, number: index, on: current) {
        return "step \(index): \(violation)"
      }
      if let tree, let violation = check(tree) {
        return "after step \(index), \(step): \(violation)"
      }
    }
    return nil
  }

  /// Simulates a power failure, clears the disk fault, and compares the recovered tree with the
  /// valid states.
  func crash(tearing random: inout SeededRandom) -> String? {
    memory.crash(tearing: &random)
    disk.fault = nil
    do throws(StorageError) {
      let tree = try LSMTree.open(on: memory, options: workload.options)
      if let violation = try tree.checkTables() { return violation }
      guard history.contains(where: { $0.model.all(at: 0) == pairs(tree) }) else {
        return "after a crash the tree is at \(tree.lastSequence) with \(pairs(tree).count) keys; "
          + "there may be \(history.map { "\($0.sequence): \($0.model.all(at: 0).count)" })"
      }
      return nil
    } catch {
      return "after a crash: \(error)"
    }
  }

  private func open() -> LSMTree? {
    do throws(StorageError) {
      let tree = try LSMTree.open(on: disk, options: workload.options)
      // Two failed writes may share a sequence number, so use the contents to identify which one
      // was recovered.
      let found = pairs(tree)
      history = history.filter { $0.sequence == tree.lastSequence }
      model = (history.first { $0.model.all(at: 0) == found } ?? history.last)?.model ?? model
      history = [(tree.lastSequence, model)]
      return tree
    } catch {
      errorCount += 1
      return nil
    }
  }

  private func run(_ step: MixedWorkload.Step, number: Int, on tree: LSMTree) -> String? {
    var next = model
    do throws(StorageError) {
      switch step {
      case .put(let key):
        let value = [UInt8](repeating: UInt8(number), count: 30)
        next.put(MixedWorkload.key(key), value)
        try acknowledge(tree.put(MixedWorkload.key(key), value), next)
      case .delete(let key):
        next.delete(MixedWorkload.key(key))
        try acknowledge(tree.delete(MixedWorkload.key(key)), next)
      case .deleteRange(let from, let to):
        guard from < to else { return nil }
        let (start, end) = (MixedWorkload.key(from), MixedWorkload.key(to))
        next.deleteRange(from: start, to: end, timestamp: 0)
        try acknowledge(tree.deleteRange(from: start, to: end), next)
      case .flush: try tree.flush()
      case .compact: try tree.compact()
      case .step: try tree.step(maxEntries: 9)
      case .sync:
        try tree.sync()
        history = [(tree.lastSequence, model)]
      case .reopen: break
      }
    } catch {
      errorCount += 1
      if next != model {
        // A failed write may still reappear after a crash, until the next write succeeds.
        history.append((tree.lastSequence + 1, next))
      }
    }
    return nil
  }

  private func acknowledge(_ receipt: WriteReceipt, _ next: TreeModel) {
    history.removeAll { $0.sequence >= receipt.sequence }
    model = next
    history.append((receipt.sequence, next))
    if receipt.isDurable { history = [(receipt.sequence, next)] }
  }

  private func check(_ tree: LSMTree) -> String? {
    if let violation = tree.checkInvariants() { return violation }
    // Reads also go through the faulty disk. They may fail, but must not return a wrong value.
    do throws(StorageError) {
      for key in stride(from: 0, to: 30, by: 7) {
        let found = try tree.get(MixedWorkload.key(key))
        if found != model.get(MixedWorkload.key(key), at: 0) { return "key \(key) is wrong" }
      }
    } catch { errorCount += 1 }
    return nil
  }

  private func pairs(_ tree: LSMTree) -> [Pair] { (try? allPairs(of: tree)) ?? [] }
}

/// Returns all key-value pairs of a tree from a forward scan.
func allPairs(of tree: LSMTree) throws(StorageError) -> [Pair] {
  let iterator = try tree.iterator()
  var pairs: [Pair] = []
  try iterator.seekToFirst()
  while iterator.isValid {
    pairs.append(Pair(key: iterator.key, value: iterator.value))
    try iterator.next()
  }
  return pairs
}

@Suite struct FaultTests {
  @Test(arguments: ["failing", "failing from", "tearing"])
  func `no failed disk operation loses an acknowledged write or corrupts data`(
    kind: String
  ) {
    forAll(seeds: 1) { random in
      let workload = MixedWorkload(seed: random.next())
      let clean = FaultyRun(workload, fault: nil)
      if let fault = clean.run() { return fault }
      for operation in Effort.sample(0..<clean.disk.operationCount, oneIn: 6) {
        let fault: FaultyDisk.Fault =
          kind == "failing"
          ? .failing(at: operation)
          : kind == "tearing" ? .tearing(at: operation) : .failingFrom(operation)
        let faultyRun = FaultyRun(workload, fault: fault)
        let failure = faultyRun.run() ?? faultyRun.crash(tearing: &random)
        if let failure {
          return "\(fault), \(clean.disk.operations[operation]): \(failure)\n\(workload.options)"
        }
      }
      return nil
    }
  }
}

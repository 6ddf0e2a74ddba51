/// Checks causal convergence: every client sees causes before their effects, and all clients agree
/// on the order of concurrent writes.
///
/// Causal order is the transitive closure of session order and reads-from. The bad patterns are: a
/// causal cycle; a read of a value that was never written; a read that returns a value overwritten
/// in its causal past; and conflicting orders of writes.
///
/// **Source:** A. Bouajjani, C. Enea, R. Guerraoui, J. Hamza, "On Verifying Causal Consistency":
/// the bad patterns of causal convergence.
enum CausalOrder {
  static func holds(in versions: RegisterVersions) -> Bool {
    guard !versions.hasThinAirRead, let past = CausalPast(versions) else { return false }
    let writes = LatestOperations(versions) { if case .write = $0.action { true } else { false } }
    var later: [[Int]] = past.successors
    for read in versions.reads {
      let key = versions.operations[read.operation].key
      for client in versions.clients.indices {
        let end = past.count(of: client, before: read.operation)
        guard let write = writes.latest(of: client, on: key, before: end), write != read.write
        else { continue }
        // The read must not return a value that precedes this write in causal order.
        guard let seen = read.write, !past.contains(seen, before: write) else { return false }
        later[write].append(seen)
      }
    }
    let count = versions.operations.count
    return !Components(of: 0..<count, nodeCount: count) { later[$0] }.hasCycle
  }
}

/// The causal past of each operation, as a vector clock with one count per client.
struct CausalPast {
  /// The direct causal successors of each operation.
  private(set) var successors: [[Int]]
  private let versions: RegisterVersions
  /// The vector clocks, indexed by operation and then by client.
  private var counts: [[Int32]]

  /// - Returns: nil if the causal order has a cycle.
  init?(_ versions: RegisterVersions) {
    self.versions = versions
    let count = versions.operations.count
    successors = Array(repeating: [], count: count)
    counts = Array(repeating: Array(repeating: 0, count: versions.clients.count), count: count)
    var missing = [Int](repeating: 0, count: count)
    func link(_ first: Int, _ second: Int) {
      successors[first].append(second)
      missing[second] += 1
    }
    for numbers in versions.clients {
      for (first, second) in zip(numbers, numbers.dropFirst()) { link(first, second) }
    }
    for read in versions.reads { if let write = read.write { link(write, read.operation) } }
    var ready = missing.indices.filter { missing[$0] == 0 }
    var doneCount = 0
    while let number = ready.popLast() {
      doneCount += 1
      var after = counts[number]
      after[versions.operations[number].client] = Int32(versions.positions[number] + 1)
      for next in successors[number] {
        for client in after.indices {
          counts[next][client] = max(counts[next][client], after[client])
        }
        missing[next] -= 1
        if missing[next] == 0 { ready.append(next) }
      }
    }
    guard doneCount == count else { return nil }
  }

  /// The number of `client`'s operations that causally precede `operation`.
  func count(of client: Int, before operation: Int) -> Int { Int(counts[operation][client]) }

  func contains(_ earlier: Int, before operation: Int) -> Bool {
    versions.positions[earlier] < count(of: versions.operations[earlier].client, before: operation)
  }
}

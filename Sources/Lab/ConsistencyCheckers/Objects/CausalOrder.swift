/// Whether everybody saw causes before their effects, and all agree on the order of the rest.
///
/// What a client did before, and the write whose value it read, come before what it does next. None
/// of these may be there: a circle; a read of what nobody wrote; a read that goes behind a write
/// which comes before it; two orders of writes.
///
/// **Source:** A. Bouajjani, C. Enea, R. Guerraoui, J. Hamza, "On Verifying Causal Consistency":
/// the bad patterns of causal convergence.
enum CausalOrder {
  static func isKept(in versions: RegisterVersions) -> Bool {
    guard !versions.hasReadFromNowhere, let past = CausalPast(versions) else { return false }
    let writes = LatestOperations(versions) { if case .write = $0.action { true } else { false } }
    var later: [[Int]] = past.successors
    for read in versions.reads {
      let key = versions.operations[read.operation].key
      for client in versions.clients.indices {
        let end = past.count(of: client, before: read.operation)
        guard let write = writes.latest(of: client, on: key, before: end), write != read.write
        else { continue }
        // The read went behind this one.
        guard let seen = read.write, !past.contains(seen, before: write) else { return false }
        later[write].append(seen)
      }
    }
    let count = versions.operations.count
    return !Components(of: 0..<count, nodeCount: count) { later[$0] }.hasCycle
  }
}

/// What comes before each operation: of each client, so many of its first operations.
struct CausalPast {
  /// What directly follows an operation.
  private(set) var successors: [[Int]]
  private let versions: RegisterVersions
  /// By operation and client.
  private var counts: [[Int32]]

  /// - Returns: nil if something comes before itself.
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
      after[versions.operations[number].client] = Int32(versions.places[number] + 1)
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

  /// How many operations of a client come before one.
  func count(of client: Int, before operation: Int) -> Int { Int(counts[operation][client]) }

  func contains(_ earlier: Int, before operation: Int) -> Bool {
    versions.places[earlier] < count(of: versions.operations[earlier].client, before: operation)
  }
}

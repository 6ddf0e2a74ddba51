import Core

/// Maps each register read to the write that it observed (reads-from). Requires a history of only
/// reads and writes, in which each value is written once.
struct RegisterVersions {
  /// A read and the write that it observed; `write` is nil for the initial value.
  struct Read {
    var operation: Int
    var write: Int?
  }

  let operations: [Operation]
  private(set) var reads: [Read] = []
  /// Whether a read returned a value that was never written.
  private(set) var hasThinAirRead = false
  /// The operations of each client, in session order.
  private(set) var clients: [[Int]]
  /// The position of each operation within its client's session.
  private(set) var positions: [Int]

  private struct Version: Hashable {
    var key: Int
    var value: HistoryValue
  }

  /// - Returns: nil if the values read do not identify their writes.
  init?(_ history: ObjectHistory) {
    operations = history.operations
    clients = Array(repeating: [], count: (operations.map(\.client).max() ?? -1) + 1)
    positions = []
    var writes: [Version: Int] = [:]
    for (number, operation) in operations.enumerated() {
      positions.append(clients[operation.client].count)
      clients[operation.client].append(number)
      switch operation.action {
      case .read: continue
      case .write(let value):
        let version = Version(key: operation.key, value: value)
        guard value != history.model.initial, writes[version] == nil else { return nil }
        writes[version] = number
      default: return nil
      }
    }
    for (number, operation) in operations.enumerated() {
      guard case .read = operation.action, let value = operation.result else { continue }
      let write = writes[Version(key: operation.key, value: value)]
      if write == nil, value != history.model.initial { hasThinAirRead = true }
      reads.append(Read(operation: number, write: write))
    }
  }
}

/// An index for finding a client's latest operation on a register before a given session position.
struct LatestOperations {
  private struct Register: Hashable {
    var client: Int
    var key: Int
  }

  private let positions: [Int]
  private var numbers: [Register: [Int]] = [:]

  /// - Parameter included: selects the operations to index.
  init(_ versions: RegisterVersions, where included: (Operation) -> Bool) {
    positions = versions.positions
    for (number, operation) in versions.operations.enumerated() where included(operation) {
      numbers[Register(client: operation.client, key: operation.key), default: []].append(number)
    }
  }

  /// - Parameter end: the exclusive upper bound on the session position.
  func latest(of client: Int, on key: Int, before end: Int) -> Int? {
    guard let numbers = numbers[Register(client: client, key: key)] else { return nil }
    let low = numbers.partitionPoint { positions[$0] < end }
    return low > 0 ? numbers[low - 1] : nil
  }
}

import Core

/// Whose value each read of registers has seen, where that can be told: every value is written
/// once, and nothing but reads and writes happens.
struct RegisterVersions {
  /// A read, and the write whose value it saw; nil for what was there at first.
  struct Read {
    var operation: Int
    var write: Int?
  }

  let operations: [Operation]
  private(set) var reads: [Read] = []
  /// Somebody read what nobody has written.
  private(set) var hasReadFromNowhere = false
  /// The operations of each client, in its order.
  private(set) var clients: [[Int]]
  /// Where an operation stands among those of its client.
  private(set) var places: [Int]

  private struct Version: Hashable {
    var key: Int
    var value: HistoryValue
  }

  /// - Returns: nil where values don't tell who wrote them.
  init?(_ history: ObjectHistory) {
    operations = history.operations
    clients = Array(repeating: [], count: (operations.map(\.client).max() ?? -1) + 1)
    places = []
    var writes: [Version: Int] = [:]
    for (number, operation) in operations.enumerated() {
      places.append(clients[operation.client].count)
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
      guard case .read = operation.action, let value = operation.answer else { continue }
      let write = writes[Version(key: operation.key, value: value)]
      if write == nil, value != history.model.initial { hasReadFromNowhere = true }
      reads.append(Read(operation: number, write: write))
    }
  }
}

/// The newest operation of each client on each register, up to a place among those of that client.
struct LatestOperations {
  private struct Register: Hashable {
    var client: Int
    var key: Int
  }

  private let places: [Int]
  private var numbers: [Register: [Int]] = [:]

  /// - Parameter included: which operations count.
  init(_ versions: RegisterVersions, where included: (Operation) -> Bool) {
    places = versions.places
    for (number, operation) in versions.operations.enumerated() where included(operation) {
      numbers[Register(client: operation.client, key: operation.key), default: []].append(number)
    }
  }

  /// - Parameter end: the place behind the last one that counts.
  func latest(of client: Int, on key: Int, before end: Int) -> Int? {
    guard let numbers = numbers[Register(client: client, key: key)] else { return nil }
    let low = numbers.partitionPoint { places[$0] < end }
    return low > 0 ? numbers[low - 1] : nil
  }
}

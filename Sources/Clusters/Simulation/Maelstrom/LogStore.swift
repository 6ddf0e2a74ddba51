import EngineAPI

/// The replicated state machine behind Maelstrom's key-value, transaction and log workloads. Every
/// node applies the same Raft entries in the same order.
struct LogStore {
  /// The maximum number of messages per log in one `poll` response.
  private static let messageCountMax = 100

  let workload: MaelstromWorkload
  private(set) var appliedIndex = 0
  /// The stored values, indexed by the JSON text of their keys.
  private var values: [String: JSON] = [:]
  private var logs: [String: [JSON]] = [:]
  private var commits: [String: Int] = [:]

  init(_ workload: MaelstromWorkload) { self.workload = workload }

  /// Whether the workload supports a request type.
  func supports(_ type: String) -> Bool {
    switch workload {
    case .linearizableStore: ["read", "write", "cas"].contains(type)
    case .listTransactions, .registerTransactions: type == "txn"
    case .log:
      ["send", "poll", "commit_offsets", "list_committed_offsets"].contains(type)
    default: false
    }
  }

  /// Applies the next log entry.
  /// - Returns: the entry's request number and its response; nil for an internal Raft entry.
  mutating func apply(_ command: Command) -> (request: Int, response: JSON)? {
    appliedIndex += 1
    guard case .statement(let text) = command, let statement = try? JSON(parsing: text),
      case .array(let parts) = statement, parts.count == 2, let request = parts[0].intValue
    else { return nil }
    let body = parts[1]
    let response =
      switch body["type"]?.stringValue ?? "" {
      case "read": read(body)
      case "write": write(body)
      case "cas": compareAndSet(body)
      case "txn": run(body)
      case "send": append(body)
      case "poll": poll(body)
      case "commit_offsets": commit(body)
      default: committed(body)
      }
    return (request, response)
  }

  // Key-value requests.

  private func read(_ body: JSON) -> JSON {
    let key = body["key"] ?? .null
    guard let value = values[key.serialized()] else {
      return MaelstromError.noSuchKey(key).body
    }
    return ["type": "read_ok", "value": value]
  }

  private mutating func write(_ body: JSON) -> JSON {
    values[(body["key"] ?? .null).serialized()] = body["value"] ?? .null
    return ["type": "write_ok"]
  }

  private mutating func compareAndSet(_ body: JSON) -> JSON {
    let key = body["key"] ?? .null
    let known = values[key.serialized()]
    guard known != nil || body["create_if_not_exists"] == true else {
      return MaelstromError.noSuchKey(key).body
    }
    if let known, known != body["from"] { return MaelstromError.preconditionFailed(known).body }
    values[key.serialized()] = body["to"] ?? .null
    return ["type": "cas_ok"]
  }

  // Transactions.

  private mutating func run(_ body: JSON) -> JSON {
    guard case .array(let steps)? = body["txn"] else {
      return MaelstromError.malformed("txn must be a list of steps").body
    }
    // Work on a copy, so that the transaction is atomic.
    var values = values
    var done: [JSON] = []
    for step in steps {
      guard case .array(let parts) = step, parts.count == 3, let name = parts[0].stringValue else {
        return MaelstromError.malformed("a step must be [name, key, value]").body
      }
      let key = parts[1].serialized()
      switch (name, workload) {
      case ("r", _): done.append([parts[0], parts[1], values[key] ?? .null])
      case ("w", .registerTransactions):
        values[key] = parts[2]
        done.append(step)
      case ("append", .listTransactions):
        let list: [JSON] = if case .array(let known)? = values[key] { known } else { [] }
        values[key] = .array(list + [parts[2]])
        done.append(step)
      default: return MaelstromError.unknownType(name).body
      }
    }
    self.values = values
    return ["type": "txn_ok", "txn": .array(done)]
  }

  // Log requests.

  private mutating func append(_ body: JSON) -> JSON {
    let key = body["key"]?.stringValue ?? ""
    logs[key, default: []].append(body["msg"] ?? .null)
    return ["type": "send_ok", "offset": .int((logs[key]?.count ?? 1) - 1)]
  }

  private func poll(_ body: JSON) -> JSON {
    let found = Self.offsets(body).map { key, offset in
      let log = logs[key] ?? []
      let start = min(max(0, offset), log.count)
      let messages = log[start...].prefix(Self.messageCountMax)
      return JSON.Member(
        key, .array(zip(messages.indices, messages).map { [.int($0), $1] }))
    }
    return ["type": "poll_ok", "msgs": .object(found)]
  }

  private mutating func commit(_ body: JSON) -> JSON {
    for (key, offset) in Self.offsets(body) { commits[key] = max(commits[key] ?? 0, offset) }
    return ["type": "commit_offsets_ok"]
  }

  private func committed(_ body: JSON) -> JSON {
    guard case .array(let keys)? = body["keys"] else {
      return MaelstromError.malformed("keys must be a list").body
    }
    let found = keys.compactMap(\.stringValue).compactMap { key in
      commits[key].map { JSON.Member(key, .int($0)) }
    }
    return ["type": "list_committed_offsets_ok", "offsets": .object(found)]
  }

  private static func offsets(_ body: JSON) -> [(key: String, offset: Int)] {
    guard case .object(let members)? = body["offsets"] else { return [] }
    return members.compactMap { member in member.value.intValue.map { (member.name, $0) } }
  }
}

extension JSON {
  /// The value as an integer; nil if it is not one.
  package var intValue: Int? { if case .number(let digits) = self { Int(digits) } else { nil } }

  /// The value as an array of integers; nil if it is not one.
  var intValues: [Int]? {
    guard case .array(let elements) = self else { return nil }
    let numbers = elements.compactMap(\.intValue)
    return numbers.count == elements.count ? numbers : nil
  }
}

import EngineAPI
import Simulation

// The stored form of log entries and snapshots. An entry starts with its kind. Numbers are varints,
// and lists and byte strings start with their length. `RangeDirectory` stores the format's version.

extension [UInt8] {
  mutating func append(optionalArray value: [UInt8]?) {
    append(optional: value) { $0.append(sized: $1) }
  }

  mutating func append(optionalNumber value: Int?) {
    append(optional: value) { $0.append(number: $1) }
  }

  mutating func append(numbers: [Int]) { append(list: numbers) { $0.append(number: $1) } }

  mutating func append(keySpan span: KeySpan) {
    append(sized: span.start)
    append(optionalArray: span.end)
  }

  fileprivate mutating func append(mutation: RangeMutation) {
    append(list: mutation.writes) { bytes, write in
      bytes.append(sized: write.key)
      bytes.append(optionalArray: write.value)
    }
    append(optionalNumber: mutation.schemaVersion)
    append(flag: mutation.dropsRange)
  }

  fileprivate mutating func append(prepare record: PrepareRecord) {
    for value in [record.transaction, record.coordinator, record.timestamp] {
      append(number: value)
    }
    for set in [record.shared, record.exclusive] {
      append(list: set.spans) { $0.append(keySpan: $1) }
    }
    append(mutation: record.mutation)
  }
}

extension RecordReader {
  mutating func optionalArray() throws(RecordError) -> [UInt8]? { try flag() ? try array() : nil }

  mutating func optionalNumber() throws(RecordError) -> Int? {
    try flag() ? try number(Int.self) : nil
  }

  mutating func numbers() throws(RecordError) -> [Int] {
    try list { (reader) throws(RecordError) in try reader.number() }
  }

  mutating func nodeSet() throws(RecordError) -> NodeSet {
    let nodes = try numbers()
    guard nodes.allSatisfy((0..<Cluster.nodeCountMax).contains) else {
      throw makeError("a node number is out of range")
    }
    return NodeSet(nodes)
  }

  mutating func keySpan() throws(RecordError) -> KeySpan {
    KeySpan(start: try array(), end: try optionalArray())
  }

  private mutating func keySpans() throws(RecordError) -> KeySpanSet {
    KeySpanSet(try list { (reader) throws(RecordError) in try reader.keySpan() })
  }

  fileprivate mutating func mutation() throws(RecordError) -> RangeMutation {
    let writes = try list { (reader) throws(RecordError) -> KeyChange in
      (try reader.array(), try reader.optionalArray())
    }
    return RangeMutation(
      writes: writes, schemaVersion: try optionalNumber(), dropsRange: try flag())
  }

  fileprivate mutating func prepareRecord() throws(RecordError) -> PrepareRecord {
    PrepareRecord(
      transaction: try number(), coordinator: try number(), timestamp: try number(),
      shared: try keySpans(), exclusive: try keySpans(), mutation: try mutation())
  }

  /// - Parameter subject: names the data in the error.
  static func decode<Value>(
    _ bytes: [UInt8], of subject: @autoclosure () -> String,
    _ decode: (inout RecordReader) throws(RecordError) -> Value
  ) throws(EngineError) -> Value {
    do throws(RecordError) { return try read(bytes, decode) } catch {
      throw EngineError("corruption", .corruption, "\(subject()) is damaged: \(error.reason)")
    }
  }
}

extension RangeCommand {
  var encoded: [UInt8] {
    var bytes: [UInt8] = []
    switch self {
    case .prepare(let record):
      bytes.append(0)
      bytes.append(prepare: record)
    case .decide(let id, let timestamp, let mutation, let participants, let finished):
      bytes.append(1)
      bytes.append(number: id)
      bytes.append(optionalNumber: timestamp)
      bytes.append(mutation: mutation)
      bytes.append(numbers: participants)
      bytes.append(numbers: finished)
    case .resolve(let id, let timestamp):
      bytes.append(2)
      bytes.append(number: id)
      bytes.append(optionalNumber: timestamp)
    case .split(let key, let child, let voters, let bound):
      bytes.append(3)
      bytes.append(sized: key)
      bytes.append(number: child)
      bytes.append(numbers: voters.nodes)
      bytes.append(number: bound)
    }
    return bytes
  }

  static func read(_ reader: inout RecordReader) throws(RecordError) -> RangeCommand {
    switch try reader.byte() {
    case 0: .prepare(try reader.prepareRecord())
    case 1:
      .decide(
        try reader.number(), timestamp: try reader.optionalNumber(), try reader.mutation(),
        participants: try reader.numbers(), finished: try reader.numbers())
    case 2: .resolve(try reader.number(), timestamp: try reader.optionalNumber())
    case 3:
      .split(
        key: try reader.array(), child: try reader.number(), voters: try reader.nodeSet(),
        bound: try reader.number())
    default: throw reader.makeError("an entry has an unknown kind")
    }
  }
}

extension RangeState {
  var encoded: [UInt8] {
    var bytes: [UInt8] = []
    bytes.append(keySpan: span)
    rows.write(to: &bytes)
    bytes.append(list: prepared.sorted { $0.key < $1.key }) { $0.append(prepare: $1.value) }
    bytes.append(list: decisions.sorted { $0.key < $1.key }) { bytes, decision in
      bytes.append(number: decision.key)
      bytes.append(optionalNumber: decision.value.timestamp)
      bytes.append(numbers: decision.value.participants)
    }
    bytes.append(list: schemas) { bytes, schema in
      bytes.append(number: schema.timestamp)
      bytes.append(number: schema.version)
    }
    bytes.append(flag: isDropped)
    for value in [bound, lastCommit, horizon, lastTransaction] { bytes.append(number: value) }
    return bytes
  }

  static func read(_ reader: inout RecordReader) throws(RecordError) -> RangeState {
    var state = RangeState(span: try reader.keySpan(), rows: try VersionStore(from: &reader))
    for _ in 0..<(try reader.count()) {
      let record = try reader.prepareRecord()
      state.prepared[record.transaction] = record
    }
    for _ in 0..<(try reader.count()) {
      let id: Int = try reader.number()
      state.decisions[id] = Decision(
        timestamp: try reader.optionalNumber(), participants: try reader.numbers())
    }
    for _ in 0..<(try reader.count()) {
      state.schemas.append((try reader.number(), try reader.number()))
    }
    state.isDropped = try reader.flag()
    (state.bound, state.lastCommit) = (try reader.number(), try reader.number())
    (state.horizon, state.lastTransaction) = (try reader.number(), try reader.number())
    return state
  }
}

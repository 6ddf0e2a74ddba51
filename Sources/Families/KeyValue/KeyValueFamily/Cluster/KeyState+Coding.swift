import EngineAPI
import KeyValueEngine
import Simulation
import Topologies

/// The stored form. Equal states have equal bytes, so replicas can compare digests.
extension KeyState {
  var encoded: [UInt8] {
    var bytes: [UInt8] = []
    clock.append(to: &bytes)
    bytes.append(list: versions) { bytes, version in
      version.content.append(to: &bytes)
      bytes.append(number: version.timestamp)
      bytes.append(number: UInt32(version.dot.node))
      bytes.append(number: version.dot.counter)
      version.history.append(to: &bytes)
    }
    increments.append(to: &bytes)
    canceledIncrements.append(to: &bytes)
    return bytes
  }

  /// - Parameter cells: the one cell of a partition, or none for a key that was never written.
  init(_ cells: [ReplicaCell]) throws(EngineError) {
    self.init()
    guard let cell = cells.first else { return }
    do throws(RecordError) { self = try RecordReader.read(cell.value, Self.read) } catch {
      throw EngineError("corruption", .corruption, "a key's versions are damaged: \(error.reason)")
    }
  }

  private static func read(_ reader: inout RecordReader) throws(RecordError) -> KeyState {
    KeyState(
      clock: try .read(&reader),
      versions: try reader.list { (reader) throws(RecordError) in
        Version(
          content: try .read(&reader), timestamp: try reader.number(),
          dot: Dot(node: Int(try reader.number(UInt32.self)), counter: try reader.number()),
          history: try .read(&reader))
      }, increments: try .read(&reader), canceledIncrements: try .read(&reader))
  }
}

extension KeyState.Content {
  fileprivate func append(to bytes: inout [UInt8]) {
    switch self {
    case .value(let value):
      bytes.append(0)
      bytes.append(sized: value.bytes)
      bytes.append(optional: value.expiry) { $0.append(number: $1) }
    case .tombstone: bytes.append(1)
    case .member(let member):
      bytes.append(2)
      bytes.append(sized: member)
    case .field(let name, let value):
      bytes.append(3)
      bytes.append(sized: name)
      bytes.append(sized: value)
    case .counter: bytes.append(4)
    case .expiry(let time):
      bytes.append(5)
      bytes.append(optional: time) { $0.append(number: $1) }
    }
  }

  fileprivate static func read(_ reader: inout RecordReader) throws(RecordError) -> Self {
    func time(_ reader: inout RecordReader) throws(RecordError) -> Int64 { try reader.number() }
    switch try reader.byte() {
    case 0: return .value(EncodedValue(try reader.array(), expiry: try reader.optional(time)))
    case 1: return .tombstone
    case 2: return .member(try reader.array())
    case 3: return .field(try reader.array(), value: try reader.array())
    case 4: return .counter
    case 5: return .expiry(try reader.optional(time))
    default: throw reader.makeError("unknown kind of version")
    }
  }
}

extension VersionVector {
  fileprivate func append(to bytes: inout [UInt8]) {
    bytes.append(list: counters) { $0.append(number: $1) }
  }

  fileprivate static func read(_ reader: inout RecordReader) throws(RecordError) -> Self {
    let counters = try reader.list { (reader) throws(RecordError) in try reader.number(Int.self) }
    var vector = Self()
    for (node, counter) in counters.enumerated() {
      vector.insert(Dot(node: node, counter: counter))
    }
    return vector
  }
}

extension PNCounter {
  fileprivate func append(to bytes: inout [UInt8]) {
    bytes.append(list: slots) { bytes, slot in
      bytes.append(number: slot.updateCount)
      bytes.append(number: slot.added)
      bytes.append(number: slot.subtracted)
    }
  }

  fileprivate static func read(_ reader: inout RecordReader) throws(RecordError) -> Self {
    Self(
      slots: try reader.list { (reader) throws(RecordError) in
        Slot(
          updateCount: try reader.number(), added: try reader.number(),
          subtracted: try reader.number())
      })
  }
}

/// A key is a partition with one cell. The partition's key is the database number and the key, and
/// the cell's key is the token, so that the boundary of a page is a token.
extension KeyAddress {
  static let table: UInt32 = 0

  init(_ partition: PartitionData) {
    self.init(Array(partition.key.dropFirst()), in: Int(partition.key.first ?? 0))
  }

  var token: Int64 { Int64(bitPattern: StableHash.hash(key)) }

  var partition: PartitionData {
    PartitionData(table: Self.table, token: token, key: [UInt8(database)] + key)
  }

  func partition(_ state: KeyState) -> PartitionData {
    var partition = partition
    partition.cells = [ReplicaCell(key: partition.token.orderedBytes, value: state.encoded)]
    return partition
  }
}

extension Int64 {
  /// The token's distance from the lowest token, also used as the SCAN cursor.
  var ringOffset: UInt64 { UInt64(bitPattern: self ^ .min) }

  init(ringOffset: UInt64) { self = Int64(bitPattern: ringOffset) ^ .min }

  /// An order-preserving 8-byte encoding.
  var orderedBytes: [UInt8] { Swift.withUnsafeBytes(of: ringOffset.bigEndian) { Array($0) } }

  init(orderedBytes: some Sequence<UInt8>) {
    self.init(ringOffset: orderedBytes.prefix(8).reduce(0) { $0 << 8 | UInt64($1) })
  }
}

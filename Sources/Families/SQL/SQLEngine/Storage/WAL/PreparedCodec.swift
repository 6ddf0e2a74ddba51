import EngineAPI

/// The encoding of a prepared transaction in the WAL and in checkpoints.
///
/// | field | content |
/// | --- | --- |
/// | name | the client's global transaction identifier |
/// | owner, database | object IDs |
/// | serializable | a flag |
/// | locks | a list: target kind (0 relation, 1 advisory, 2 two-key advisory), target IDs, mode |
/// | row locks | a list: heap, version, strength |
extension PreparedState {
  func append(to bytes: inout [UInt8]) {
    bytes.append(text: name)
    bytes.append(number: owner)
    bytes.append(number: database)
    bytes.append(flag: isSerializable)
    bytes.append(list: locks) { bytes, lock in
      switch lock.target {
      case .relation(let id):
        bytes.append(0)
        bytes.append(number: id)
      case .advisory(let key, _):
        bytes.append(1)
        bytes.append(number: key)
      case .advisoryPair(let high, let low, _):
        bytes.append(2)
        bytes.append(number: Int64(high))
        bytes.append(number: Int64(low))
      }
      bytes.append(count: lock.mode.rawValue)
    }
    bytes.append(list: rowLocks) { bytes, lock in
      bytes.append(number: lock.row.heap)
      bytes.append(count: lock.row.version)
      bytes.append(count: lock.strength.rawValue)
    }
  }

  init(_ reader: inout RecordReader) throws(RecordError) {
    name = try reader.text()
    owner = try reader.number()
    database = try reader.number()
    isSerializable = try reader.flag()
    locks = try reader.list { [database] (reader) throws(RecordError) in
      let target = try Self.target(&reader, in: database)
      guard let mode = LockMode(rawValue: try reader.index()) else {
        throw reader.makeError("unknown lock mode")
      }
      return PreparedState.Lock(target: target, mode: mode)
    }
    rowLocks = try reader.list { (reader) throws(RecordError) in
      let row = RowLocks.Row(heap: try reader.number(), version: try reader.index())
      guard let strength = RowLockStrength(rawValue: try reader.index()) else {
        throw reader.makeError("unknown lock strength")
      }
      return PreparedState.RowLock(row: row, strength: strength)
    }
  }

  private static func target(_ reader: inout RecordReader, in database: ObjectID)
    throws(RecordError) -> LockTarget
  {
    switch try reader.byte() {
    case 0: return .relation(try reader.number())
    case 1: return .advisory(try reader.signed(), database: database)
    case 2:
      return .advisoryPair(
        Int32(truncatingIfNeeded: try reader.signed()),
        Int32(truncatingIfNeeded: try reader.signed()), database: database)
    default: throw reader.makeError("unknown kind of lock")
    }
  }
}

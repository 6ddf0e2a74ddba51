import EngineAPI

/// Hashes rows for `StatementBudget.writeDigest`, with which a replay checks its writes.
///
/// The digest of some rows is the sum of the hashes of their values, each with its column's
/// position. Unlike the bytes of WAL records, it does not depend on the order of the rows, on batch
/// boundaries or on packing. NULL counts as 0, because a stored row may omit trailing NULLs.
enum RowDigest {
  static func of(_ row: [SQLValue]) -> UInt64 {
    var sum: UInt64 = 0
    for position in row.indices { sum &+= mix(bits(of: row[position]), position) }
    return sum
  }

  static func of(_ columns: [ColumnVector], rows: Range<Int>) -> UInt64 {
    var sum: UInt64 = 0
    for (position, column) in columns.enumerated() {
      let nulls = column.nulls
      @inline(__always)
      func add(_ bits: (Int) -> UInt64) {
        for row in rows where nulls.isEmpty || !nulls[row] { sum &+= mix(bits(row), position) }
      }
      switch column.storage {
      case .ints(let values): add { bits(ofInteger: values[$0]) }
      case .decimals(let values, _): add { bits(ofInteger: values[$0]) }
      case .texts(let arena):
        arena.bytes.withUnsafeBytes { bytes in
          add { StableHash.hash(UnsafeRawBufferPointer(rebasing: bytes[arena.range(at: $0)])) }
        }
      case .bools, .doubles, .values: add { bits(of: column[$0]) }
      }
    }
    return sum
  }

  /// A folded multiplication, which maps 0 to 0.
  @inline(__always)
  private static func mix(_ bits: UInt64, _ position: Int) -> UInt64 {
    let factor = UInt64(truncatingIfNeeded: 2 &* position &+ 1) &* 0x9E37_79B9_7F4A_7C15
    let product = bits.multipliedFullWidth(by: factor)
    return product.high ^ product.low
  }

  @inline(__always)
  private static func bits(ofInteger value: Int64) -> UInt64 {
    (UInt64(bitPattern: value) ^ 0xA076_1D64_78BD_642F) &* 0xE703_7ED1_A0B4_28DB
  }

  private static func bits(of value: SQLValue) -> UInt64 {
    switch value {
    case .null: return 0
    case .bool(let flag): return flag ? 2 : 1
    case .int(let number), .numeric(.small(let number, _)): return bits(ofInteger: number)
    case .double(let number): return number.isNaN ? 1 : ~number.bitPattern
    case .text(let bytes): return StableHash.hash(bytes)
    case .uuid(let uuid): return uuid.high ^ uuid.low
    case .jsonb(let node): return bits(of: node)
    // Recovery resolves the types inside these values again, so only the contents count.
    case .array(let array): return ~of(array.elements)
    case .record(let record): return ~of(record.values)
    default:
      var bytes: [UInt8] = []
      ValueCodec.append(value, to: &bytes)
      return StableHash.hash(bytes)
    }
  }

  private static func bits(of node: JSONNode) -> UInt64 {
    var sum: UInt64 = 3
    switch node {
    case .null: break
    case .bool(let flag): return flag ? 2 : 1
    case .number(let number): return bits(of: .numeric(number))
    case .string(let bytes): return StableHash.hash(bytes)
    case .array(let nodes):
      for position in nodes.indices { sum &+= mix(bits(of: nodes[position]), position) }
    case .object(let members):
      for member in members { sum &+= StableHash.hash(member.key, seed: bits(of: member.value)) }
    }
    return sum
  }
}

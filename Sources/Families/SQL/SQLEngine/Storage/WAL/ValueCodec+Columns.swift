import EngineAPI

extension ValueCodec {
  /// Encodes columnar rows, producing the same bytes as encoding them value by value.
  ///
  /// Each row has its own writer, so each column is visited once and no `SQLValue` is created.
  static func append(rows: Range<Int>, of columns: [ColumnVector], to bytes: inout [UInt8]) {
    var sizes = [Int](repeating: columns.count * numberSizeMax, count: rows.count)
    let cells = columns.map { Cells($0.slice(rows)) }
    for column in cells { column.addSizes(to: &sizes) }
    let room = UnsafeMutableRawBufferPointer.allocate(byteCount: sizes.reduce(0, +), alignment: 1)
    defer { room.deallocate() }
    var start = 0
    var writers = sizes.map { size in
      defer { start += size }
      return ByteWriter(UnsafeMutableRawBufferPointer(rebasing: room[start..<(start + size)]))
    }
    writers.withUnsafeMutableBufferPointer { writers in
      for column in cells { column.put(into: writers) }
    }
    for writer in writers { bytes.append(contentsOf: writer.written) }
  }

  /// A column prepared for row-wise encoding.
  private enum Cells {
    case integers([Int64])
    case decimals([Int64], scale: Int16)
    case texts(ColumnVector.TextArena)
    /// Any other column, or one with NULLs, pre-encoded: the bytes and each value's end offset.
    case encoded([UInt8], ends: [Int])

    init(_ column: ColumnVector) {
      switch column.storage {
      case .ints(let values) where !column.hasNulls: self = .integers(values)
      case .decimals(let values, let scale) where !column.hasNulls:
        self = .decimals(values, scale: scale)
      case .texts(let arena) where !column.hasNulls: self = .texts(arena)
      default:
        var bytes: [UInt8] = []
        let ends = (0..<column.count).map { row in
          ValueCodec.append(column[row], to: &bytes)
          return bytes.count
        }
        self = .encoded(bytes, ends: ends)
      }
    }

    /// Adds to each row's size the bytes that its cell may need beyond `numberSizeMax`.
    func addSizes(to sizes: inout [Int]) {
      switch self {
      case .integers, .decimals: break
      case .texts(let arena): for row in sizes.indices { sizes[row] += arena.range(at: row).count }
      case .encoded(_, let ends):
        for row in sizes.indices { sizes[row] += ends[row] - (row == 0 ? 0 : ends[row - 1]) }
      }
    }

    func put(into rows: UnsafeMutableBufferPointer<ByteWriter>) {
      switch self {
      case .integers(let values): for row in rows.indices { rows[row].put(integer: values[row]) }
      case .decimals(let values, let scale):
        for row in rows.indices { rows[row].put(coefficient: values[row], scale: scale) }
      case .texts(let arena):
        arena.bytes.withUnsafeBytes { bytes in
          for row in rows.indices {
            rows[row].put(10)
            rows[row].put(sized: UnsafeRawBufferPointer(rebasing: bytes[arena.range(at: row)]))
          }
        }
      case .encoded(let bytes, let ends):
        bytes.withUnsafeBytes { bytes in
          for row in rows.indices {
            let start = row == 0 ? 0 : ends[row - 1]
            rows[row].put(UnsafeRawBufferPointer(rebasing: bytes[start..<ends[row]]))
          }
        }
      }
    }
  }
}

/// Writes numbers in the format of ``ValueCodec``.
extension ByteWriter {
  @inline(__always)
  mutating func put(integer: Int64) {
    put(3)
    put(signed: integer)
  }

  @inline(__always)
  mutating func put(coefficient: Int64, scale: Int16) {
    put(5)
    put(signed: coefficient)
    put(signed: Int64(scale))
  }
}

import EngineAPI

extension ValueCodec {
  /// Rows that lie in columns, as if they came cell by cell.
  ///
  /// Each row has a writer of its own. So a column is looked at once, and no value is made of it.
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

  /// A column on its way into rows.
  private enum Cells {
    case integers([Int64])
    case decimals([Int64], scale: Int16)
    case texts(ColumnVector.TextArena)
    /// All else, NULL too, is encoded value by value: the bytes, and where each value ends.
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

    /// Adds what each cell may take beyond a number's room.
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

/// Numbers as ``ValueCodec`` has them.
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

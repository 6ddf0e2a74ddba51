import EngineAPI

/// One column of a batch: up to about 1,024 values of one type, in type-specific storage.
///
/// Invariants:
/// 1. The storage has exactly `count` elements, including arbitrary placeholders for NULLs.
/// 2. `nulls` is empty if no value is NULL; otherwise it has `count` elements.
struct ColumnVector: Sendable {
  /// The maximum number of rows in a batch.
  static let batchRowCountMax = 1024

  enum Storage: Sendable {
    case bools([Bool])
    /// Values of any type represented by ``SQLValue/int(_:)``.
    case ints([Int64])
    case doubles([Double])
    /// Numerics that share one scale. Each value is `coefficient / 10^scale`.
    case decimals([Int64], scale: Int16)
    /// Values of text and similar types, stored in one arena.
    case texts(TextArena)
    /// Values of any other type, or of mixed representations.
    case values([SQLValue])
  }

  /// Byte strings back to back: value `i` is `bytes[ends[i - 1] ..< ends[i]]`.
  struct TextArena: Sendable {
    var bytes: [UInt8] = []
    var ends: [Int32] = []

    var count: Int { ends.count }

    func range(at index: Int) -> Range<Int> {
      (index == 0 ? 0 : Int(ends[index - 1]))..<Int(ends[index])
    }

    mutating func append(_ value: some Collection<UInt8>) {
      bytes.append(contentsOf: value)
      ends.append(Int32(bytes.count))
    }

    /// Appends an integer as decimal text.
    mutating func append(decimal value: Int64) {
      bytes.append(atMost: 20) { $0.put(decimal: value) }
      ends.append(Int32(bytes.count))
    }
  }

  var storage: Storage
  /// A flag for each value that is true for NULL; empty if there are no NULLs.
  var nulls: [Bool]

  init(_ storage: Storage, nulls: [Bool] = []) {
    self.storage = storage
    self.nulls = nulls
  }

  var count: Int {
    switch storage {
    case .bools(let values): values.count
    case .ints(let values): values.count
    case .doubles(let values): values.count
    case .decimals(let values, _): values.count
    case .texts(let arena): arena.count
    case .values(let values): values.count
    }
  }

  var hasNulls: Bool { !nulls.isEmpty }

  func isNull(at index: Int) -> Bool {
    if !nulls.isEmpty { return nulls[index] }
    if case .values(let values) = storage { return values[index].isNull }
    return false
  }

  /// Materializes one value. This is the slow path for code that is not specialized by type.
  subscript(index: Int) -> SQLValue {
    if !nulls.isEmpty, nulls[index] { return .null }
    switch storage {
    case .bools(let values): return .bool(values[index])
    case .ints(let values): return .int(values[index])
    case .doubles(let values): return .double(values[index])
    case .decimals(let values, let scale): return .numeric(.small(values[index], scale: scale))
    case .texts(let arena):
      let range = arena.range(at: index)
      precondition(range.upperBound <= arena.bytes.count)
      return .text(
        arena.bytes.withUnsafeBufferPointer { Array(UnsafeBufferPointer(rebasing: $0[range])) })
    case .values(let values): return values[index]
    }
  }
}

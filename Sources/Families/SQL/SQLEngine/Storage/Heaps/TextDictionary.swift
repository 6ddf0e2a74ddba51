import EngineAPI

/// The distinct texts of a ``PackedColumn``, in the order of their first occurrence.
struct TextDictionary: Sendable {
  static let countMax = 256

  /// Decoding copies a short text as one block of this size, whatever its length.
  private typealias Block = SIMD4<UInt64>
  private static let blockSizeBytes = 32

  /// The texts back to back, and one block of padding.
  private let bytes: [UInt8]
  /// Where each text starts, and where the last one ends.
  private let starts: [Int32]
  private let lengthMax: Int
  /// Whether all texts have one length, as those of a `char(n)` column usually do.
  private let isFixedLength: Bool

  init(_ texts: ColumnVector.TextArena) {
    var bytes: [UInt8] = []
    bytes.reserveCapacity(texts.bytes.count + Self.blockSizeBytes)
    bytes += texts.bytes
    bytes += repeatElement(0, count: Self.blockSizeBytes)
    self.bytes = bytes
    starts = [0] + texts.ends
    lengthMax = (0..<texts.count).reduce(0) { max($0, texts.range(at: $1).count) }
    isFixedLength = texts.bytes.count == lengthMax * texts.count
  }

  var count: Int { starts.count - 1 }

  subscript(code: Int) -> [UInt8] { Array(bytes[Int(starts[code])..<Int(starts[code + 1])]) }

  /// The dictionary as a vector with one row for each code.
  var column: ColumnVector {
    let texts = Array(bytes.dropLast(Self.blockSizeBytes))
    return ColumnVector(.texts(ColumnVector.TextArena(bytes: texts, ends: Array(starts[1...]))))
  }

  /// - Returns: nil if there are too many distinct texts.
  static func encode(_ arena: ColumnVector.TextArena) -> (TextDictionary, codes: [UInt8])? {
    let limit = min(countMax, arena.count / 2)
    var texts = ColumnVector.TextArena()
    // A hash table with linear probing. A slot holds the first row with a text, or -1.
    var slots = [Int32](repeating: -1, count: 4 * countMax)
    var codes = [UInt8](repeating: 0, count: arena.count)
    let fits = arena.bytes.withUnsafeBufferPointer { bytes in
      for row in 0..<arena.count {
        let text = UnsafeBufferPointer(rebasing: bytes[arena.range(at: row)])
        var slot = Int(StableHash.hash(UnsafeRawBufferPointer(text)) % UInt64(4 * countMax))
        while slots[slot] >= 0,
          !TextBytes.areEqual(bytes, arena.range(at: Int(slots[slot])), text)
        {
          slot = (slot + 1) % (4 * countMax)
        }
        if slots[slot] >= 0 {
          codes[row] = codes[Int(slots[slot])]
          continue
        }
        guard texts.count < limit else { return false }
        (slots[slot], codes[row]) = (Int32(row), UInt8(texts.count))
        texts.append(text)
      }
      return true
    }
    return fits && !codes.isEmpty ? (TextDictionary(texts), codes) : nil
  }

  /// The texts of some codes. If they exceed an arena, they are returned as values.
  /// - Precondition: every code is below ``count``.
  func decode(_ codes: [UInt8]) -> ColumnVector.Storage {
    let (ends, total) = ends(of: codes)
    guard total < Int(Int32.max) else { return .values(codes.map { .text(self[Int($0)]) }) }
    let texts = [UInt8](uninitializedCapacity: total + Self.blockSizeBytes) { buffer, count in
      guard let target = UnsafeMutableRawPointer(buffer.baseAddress) else { return }
      if lengthMax <= 8 {
        copy(codes, to: target) { from, to, _ in
          to.storeBytes(of: from.loadUnaligned(as: UInt64.self), as: UInt64.self)
        }
      } else if lengthMax <= Self.blockSizeBytes {
        copy(codes, to: target) { from, to, _ in
          to.storeBytes(of: from.loadUnaligned(as: Block.self), as: Block.self)
        }
      } else {
        copy(codes, to: target) { from, to, length in to.copyMemory(from: from, byteCount: length) }
      }
      count = total
    }
    return .texts(ColumnVector.TextArena(bytes: texts, ends: ends))
  }

  private func ends(of codes: [UInt8]) -> (ends: [Int32], total: Int) {
    var total = 0
    let ends = [Int32](uninitializedCapacity: codes.count) { buffer, count in
      let (target, length) = (buffer, Int32(lengthMax))
      count = codes.count
      if isFixedLength {
        for row in 0..<codes.count { target[row] = Int32(truncatingIfNeeded: row &+ 1) &* length }
        total = codes.count * lengthMax
        return
      }
      total = starts.withUnsafeBufferPointer { starts in
        var size = 0
        for (row, code) in codes.enumerated() {
          size &+= Int(starts[Int(code) &+ 1] &- starts[Int(code)])
          target[row] = Int32(truncatingIfNeeded: size)
        }
        return size
      }
    }
    return (ends, total)
  }

  @inline(__always)
  private func copy(
    _ codes: [UInt8], to target: UnsafeMutableRawPointer,
    _ copyText: (UnsafeRawPointer, UnsafeMutableRawPointer, _ length: Int) -> Void
  ) {
    bytes.withUnsafeBytes { bytes in
      starts.withUnsafeBufferPointer { starts in
        guard let source = bytes.baseAddress else { return }
        var target = target
        if isFixedLength {
          let length = lengthMax
          for code in codes {
            copyText(source + Int(code) &* length, target, length)
            target += length
          }
          return
        }
        for code in codes {
          let start = Int(starts[Int(code)])
          let length = Int(starts[Int(code) &+ 1]) &- start
          copyText(source + start, target, length)
          target += length
        }
      }
    }
  }
}

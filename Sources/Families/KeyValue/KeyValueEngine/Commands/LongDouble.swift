import CLongDouble
import EngineAPI

/// A number for INCRBYFLOAT and HINCRBYFLOAT. Redis computes them as C `long double` and prints 17
/// decimals. As in Redis, the last digits can differ between processor architectures.
struct LongDouble {
  /// Redis's limit, which is enough for the digits of the largest number.
  private static let textSizeMax = 5120

  private var value = long_double()

  /// Creates the value zero.
  init() {}

  /// - Throws: `ERR value is not a valid float`.
  init(_ word: Word) throws(EngineError) { try self.init(word.copied) }

  init(_ bytes: [UInt8]) throws(EngineError) {
    guard let first = bytes.first, first > 0x20, bytes.count < Self.textSizeMax, !bytes.contains(0),
      long_double_parse(String(decoding: bytes, as: UTF8.self), &value)
    else { throw .notFloat }
  }

  /// - Throws: `ERR increment would produce NaN or Infinity`.
  func adding(_ other: LongDouble) throws(EngineError) -> LongDouble {
    var sum = LongDouble()
    guard long_double_add(value, other.value, &sum.value) else { throw .notFinite }
    return sum
  }

  /// The number with up to 17 decimals and no trailing zeros.
  var text: String {
    var letters = [CChar](repeating: 0, count: Self.textSizeMax)
    let count = Int(long_double_print(value, &letters, Self.textSizeMax))
    var digits = letters[..<count].map { UInt8(truncatingIfNeeded: $0) }
    while digits.last == UInt8(ascii: "0") { digits.removeLast() }
    if digits.last == UInt8(ascii: ".") { digits.removeLast() }
    let text = String(decoding: digits, as: UTF8.self)
    return text == "-0" ? "0" : text
  }
}

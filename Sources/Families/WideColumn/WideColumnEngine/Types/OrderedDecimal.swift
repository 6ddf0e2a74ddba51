import EngineAPI

/// An order-preserving encoding of decimals. Equal values have the same encoding regardless of
/// scale.
///
///     80                                  zero
///     81  exponent (8, sign flipped)  digits + 1 …  00     positive: 0.d₁d₂… · 10^exponent
///     7F  the complement of the same                       negative
enum OrderedDecimal {
  private static let zero: UInt8 = 0x80
  private static let positive: UInt8 = 0x81
  private static let negative: UInt8 = 0x7F

  static func bytes(_ value: BigDecimal) -> [UInt8] {
    if value.isZero { return [zero] }
    let digits = value.significantDecimals
    var bytes: [UInt8] = [positive]
    bytes.reserveCapacity(digits.count + 10)
    bytes.append(bigEndian: Int64(value.leadingDecimalPosition) ^ .min)
    for digit in digits { bytes.append(digit - 0x30 + 1) }
    bytes.append(0)
    guard value.isNegative else { return bytes }
    bytes[0] = ~negative
    return bytes.map(~)
  }

  /// Decodes a value without trailing zeros, and advances `offset` past it.
  /// - Parameter mask: the XOR mask that was applied to the bytes.
  static func read(_ bytes: ArraySlice<UInt8>, mask: UInt8, at offset: inout Int) -> BigDecimal? {
    guard offset < bytes.endIndex else { return nil }
    let sign = bytes[offset] ^ mask
    offset += 1
    if sign == zero { return .zero }
    guard sign == positive || sign == negative, bytes.endIndex - offset > 8 else { return nil }
    let mask = sign == negative ? ~mask : mask
    let high = bytes[offset..<offset + 8].reduce(UInt64(0)) { $0 << 8 | UInt64($1 ^ mask) }
    offset += 8
    var digits: [UInt8] = []
    while offset < bytes.endIndex, bytes[offset] ^ mask != 0 {
      digits.append((bytes[offset] ^ mask) &- 1)
      offset += 1
    }
    offset += 1
    let exponent = Int64(bitPattern: high) ^ .min
    let (scale, isTooLarge) = Int64(digits.count).subtractingReportingOverflow(exponent)
    guard !isTooLarge, offset <= bytes.endIndex, !digits.isEmpty, digits.allSatisfy({ $0 < 10 }),
      let exact = Int32(exactly: scale)
    else { return nil }
    return BigDecimal(isNegative: sign == negative, decimals: digits, scale: Int(exact))
  }
}

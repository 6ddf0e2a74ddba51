/// Unpacks one 64-bit word of MongoDB's Simple-8b variant.
///
/// | low 4 bits | the other bits |
/// | --- | --- |
/// | 1 to 14 | Slots of equal width; see ``widths`` |
/// | 7, 8 | Four bits of extension, then slots that may end with a count of trailing zeros |
/// | 15 | A count: the last value repeats 120 × (count + 1) times |
///
/// A slot of all ones is a missing value.
///
/// **Source:** Anh and Moffat, *Index compression using 64-bit words*, 2010, with the extensions
/// that MongoDB 7.0 writes.
enum Simple8b {
  private static let widths = [0, 1, 2, 3, 4, 5, 6, 7, 8, 10, 12, 15, 20, 30, 60]
  /// The slot widths of the extensions, including the bits that count zeros.
  private static let extendedWidths7 = [7, 6, 7, 8, 9, 11, 14, 18, 28, 56]
  private static let extendedWidths8 = [8, 8, 9, 11, 14, 18, 28, 56, 9, 11, 14, 18, 28, 56]

  /// - Returns: nil if the word is invalid.
  static func values(in word: UInt64, after last: UInt128?) -> [UInt128?]? {
    let (selector, variant) = (Int(word & 15), Int(word >> 4 & 15))
    if selector == 15 { return Array(repeating: last, count: 120 * (variant + 1)) }
    guard selector > 0 else { return nil }
    var (width, start, zeroBits, zeroUnit) = (widths[selector], 4, 0, 1)
    if selector == 7 || selector == 8 {
      let table = selector == 7 ? extendedWidths7 : extendedWidths8
      guard variant < table.count else { return nil }
      (width, start) = (table[variant], 8)
      if variant > 0 { (zeroBits, zeroUnit) = selector == 7 ? (4, 1) : (variant < 8 ? 4 : 5, 4) }
    }
    let mask: UInt64 = 1 << width - 1
    return stride(from: start, through: 64 - width, by: width).map { offset in
      let slot = word >> offset & mask
      let zeros = Int(slot & (1 << zeroBits - 1)) * zeroUnit
      return slot == mask ? nil : UInt128(slot >> zeroBits) << zeros
    }
  }
}

/// Checks whether storing a number or a time in a narrower type would change its digits.
public enum DecimalDigits {
  /// The digits of a number's mantissa, without leading and trailing zeros.
  public static func significant(in number: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
    let mantissa = number.prefix { $0 | 0x20 != UInt8(ascii: "e") }
    var digits = mantissa.filter { $0 &- 48 < 10 }.drop { $0 == 48 }
    while digits.last == 48 { digits.removeLast() }
    return digits
  }

  /// Whether the nearest double prints with the same digits as a number. True for NaN and Infinity.
  public static func fitsDouble(_ number: ArraySlice<UInt8>) -> Bool {
    if number.count <= 15, !number.contains(where: { $0 | 0x20 == UInt8(ascii: "e") }) {
      return true
    }
    guard let value = Double(String(decoding: number, as: UTF8.self)) else { return false }
    return significant(in: number) == significant(in: ArraySlice(value.description.utf8))
  }

  /// The number of fractional digits in the seconds of a time, without trailing zeros.
  public static func fractionCount(ofTime time: ArraySlice<UInt8>) -> Int {
    guard let colon = time.firstIndex(of: UInt8(ascii: ":")),
      let mark = time[colon...].firstIndex(where: { ".,".utf8.contains($0) })
    else { return 0 }
    var digits = time[(mark + 1)...].prefix { $0 &- 48 < 10 }
    while digits.last == 48 { digits.removeLast() }
    return digits.count
  }
}

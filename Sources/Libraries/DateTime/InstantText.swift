import Core

/// Formats timestamps in UTC.
public enum InstantText {
  /// Formats a timestamp like `2024-01-15T10:30:00.000Z`.
  /// - Parameters:
  ///   - milliseconds: the time since 1970-01-01T00:00:00Z.
  ///   - separator: the character between the date and the time.
  ///   - extendsYear: years outside 0 to 9999 have six digits and a sign, as in ECMAScript.
  public static func text(
    ofMilliseconds milliseconds: Int64, separator: Unicode.Scalar = "T", extendsYear: Bool = false
  ) -> String {
    let (days, rest) = Calendar.floorDivide(milliseconds, Calendar.millisecondsPerDay)
    var bytes: [UInt8] = []
    bytes.reserveCapacity(32)
    CivilDate(daysSince1970: Int(days)).append(to: &bytes, extendsYear: extendsYear)
    bytes.append(UInt8(ascii: separator))
    let seconds = Int(rest / 1000)
    for (part, sign) in [(seconds / 3600, ":"), (seconds / 60 % 60, ":"), (seconds % 60, ".")]
      as [(Int, Unicode.Scalar)]
    {
      ASCII.append(part, digits: 2, to: &bytes)
      bytes.append(UInt8(ascii: sign))
    }
    ASCII.append(Int(rest % 1000), digits: 3, to: &bytes)
    bytes.append(UInt8(ascii: "Z"))
    return String(decoding: bytes, as: UTF8.self)
  }
}

import EngineAPI

/// A character encoding that imported files can use.
public enum TextEncoding: String, CaseIterable, Sendable {
  case utf8 = "utf-8"
  case utf16LittleEndian = "utf-16le"
  case utf16BigEndian = "utf-16be"
  /// Latin-1 with additional characters in place of its C1 control codes.
  case windows1252 = "windows-1252"

  /// Looks up an encoding by a common name, such as `latin1`, `ISO-8859-1` or `UTF8`.
  /// - Throws: `usage` for an unknown name.
  public static func named(_ name: String) throws(EngineError) -> TextEncoding {
    switch name.lowercased().filter({ $0.isLetter || $0.isNumber }) {
    case "utf8": return .utf8
    case "utf16", "utf16le", "unicode": return .utf16LittleEndian
    case "utf16be": return .utf16BigEndian
    case "windows1252", "cp1252", "latin1", "iso88591", "iso885915", "ansi": return .windows1252
    default:
      let known = allCases.map(\.rawValue).joined(separator: ", ")
      throw .option("there is no encoding '\(name)'", hint: "Available: \(known)")
    }
  }

  /// Detects the encoding from a byte order mark, or from the alternating zero bytes of mostly
  /// ASCII text in UTF-16.
  /// - Returns: nil if the bytes are inconclusive, as for UTF-8 without a mark.
  static func detected(from head: ArraySlice<UInt8>) -> TextEncoding? {
    if head.starts(with: [0xEF, 0xBB, 0xBF]) { return .utf8 }
    if head.starts(with: [0xFF, 0xFE]) { return .utf16LittleEndian }
    if head.starts(with: [0xFE, 0xFF]) { return .utf16BigEndian }
    var zeroCounts = [0, 0]
    for (offset, byte) in head.enumerated() where byte == 0 { zeroCounts[offset & 1] += 1 }
    let half = head.count / 2
    if zeroCounts[1] * 2 > half, zeroCounts[0] * 10 < half { return .utf16LittleEndian }
    if zeroCounts[0] * 2 > half, zeroCounts[1] * 10 < half { return .utf16BigEndian }
    return nil
  }

  /// The code points of the windows-1252 bytes 0x80 to 0x9F. The five unassigned bytes keep their
  /// Latin-1 values.
  ///
  /// **Source:** WHATWG, Encoding Standard, index windows-1252.
  private static let windowsScalars: [UInt32] = [
    0x20AC, 0x81, 0x201A, 0x0192, 0x201E, 0x2026, 0x2020, 0x2021, 0x02C6, 0x2030, 0x0160, 0x2039,
    0x0152, 0x8D, 0x017D, 0x8F, 0x90, 0x2018, 0x2019, 0x201C, 0x201D, 0x2022, 0x2013, 0x2014,
    0x02DC, 0x2122, 0x0161, 0x203A, 0x0153, 0x9D, 0x017E, 0x0178,
  ]

  /// Appends a windows-1252 byte as UTF-8.
  static func append(windows byte: UInt8, to text: inout [UInt8]) {
    guard byte >= 0x80 else { return text.append(byte) }
    let value = byte < 0xA0 ? windowsScalars[Int(byte) - 0x80] : UInt32(byte)
    if value >= 0x800 { text.append(0xE0 | UInt8(value >> 12)) }
    text.append(value >= 0x800 ? 0x80 | UInt8(value >> 6 & 0x3F) : 0xC0 | UInt8(value >> 6))
    text.append(0x80 | UInt8(value & 0x3F))
  }
}

import Core

/// Converts an IP address between its 4 or 16 bytes and its text.
///
/// **Source:** RFC 4291, section 2.2, for parsing; RFC 5952 for formatting.
public enum IPAddressText {
  /// How an IPv6 address is written.
  public enum Style: Sendable {
    /// All eight groups, as Java's `getHostAddress` writes them: `0:0:0:0:0:ffff:a00:1`.
    case full
    /// With `::` for the longest run of zero groups: `::ffff:a00:1`.
    case compressed
    /// Compressed, with an embedded IPv4 address in dotted form: `::ffff:10.0.0.1`.
    case mixed
  }

  private static let colon = UInt8(ascii: ":")
  private static let dot = UInt8(ascii: ".")

  /// The 4 or 16 bytes of an address; nil for any other text.
  public static func bytes(of text: String) -> [UInt8]? {
    let text = ArraySlice(text.utf8)
    guard text.contains(colon) else { return version4(text) }
    let gap = text.indices.dropLast().first { text[$0] == colon && text[$0 + 1] == colon }
    guard let gap else { return groups(text).flatMap { $0.count == 16 ? $0 : nil } }
    guard !text[..<gap].contains(dot), let head = groups(text[..<gap]),
      let tail = groups(text[(gap + 2)...]), head.count + tail.count <= 14
    else { return nil }
    return head + [UInt8](repeating: 0, count: 16 - head.count - tail.count) + tail
  }

  /// The one to four numbers of an IPv4 address or of its beginning, such as `10.1`.
  public static func octets(of text: ArraySlice<UInt8>) -> [UInt8]? {
    let parts = text.split(separator: dot, omittingEmptySubsequences: false)
    let octets = parts.compactMap {
      $0.allSatisfy(ASCII.isDigit) ? UInt8(String(decoding: $0, as: UTF8.self)) : nil
    }
    return parts.count <= 4 && octets.count == parts.count ? octets : nil
  }

  private static func version4(_ text: ArraySlice<UInt8>) -> [UInt8]? {
    octets(of: text).flatMap { $0.count == 4 ? $0 : nil }
  }

  /// Parses hexadecimal groups, the last of which may be an IPv4 address.
  private static func groups(_ text: ArraySlice<UInt8>) -> [UInt8]? {
    if text.isEmpty { return [] }
    var bytes: [UInt8] = []
    for part in text.split(separator: colon, omittingEmptySubsequences: false) {
      if part.endIndex == text.endIndex, let address = version4(part) { return bytes + address }
      guard (1...4).contains(part.count), part.allSatisfy(Hexadecimal.isDigit),
        let group = UInt16(String(decoding: part, as: UTF8.self), radix: 16)
      else { return nil }
      bytes.append(bigEndian: group)
    }
    return bytes
  }

  /// The text of an address of 4 or 16 bytes.
  public static func text(_ bytes: [UInt8], style: Style) -> String {
    guard bytes.count == 16 else { return bytes.map { String($0) }.joined(separator: ".") }
    let values = (0..<8).map { UInt16(bytes[2 * $0]) << 8 | UInt16(bytes[2 * $0 + 1]) }
    var groups = values.map { String($0, radix: 16) }
    var (zeros, start) = (0..<0, 0)
    for index in 0...8 where index == 8 || values[index] != 0 {
      if index - start > max(1, zeros.count) { zeros = start..<index }
      start = index + 1
    }
    if style == .full || zeros.isEmpty { return groups.joined(separator: ":") }
    if style == .mixed, zeros == 0..<6 || zeros == 0..<5 && values[5] == 0xFFFF {
      groups[6...] = [text(Array(bytes[12...]), style: style)]
    }
    return groups[..<zeros.lowerBound].joined(separator: ":") + "::"
      + groups[zeros.upperBound...].joined(separator: ":")
  }
}

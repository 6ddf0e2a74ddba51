/// URL percent-encoding, such as `%20`.
///
/// **Source:** RFC 3986, section 2.1. A `%` that is not followed by two hex digits is kept
/// literally.
public enum PercentEncoding {
  /// Decodes the percent escapes in `text`.
  /// - Parameter isForm: whether to decode `+` as a space, as in a query string.
  public static func decoded(_ text: ArraySlice<UInt8>, isForm: Bool = false) -> [UInt8] {
    var (bytes, rest) = ([UInt8](), text)
    bytes.reserveCapacity(text.count)
    while let byte = rest.popFirst() {
      if byte == UInt8(ascii: "%"), rest.count >= 2,
        let high = Hexadecimal.value(of: rest[rest.startIndex]),
        let low = Hexadecimal.value(of: rest[rest.startIndex + 1])
      {
        bytes.append(high << 4 | low)
        rest = rest.dropFirst(2)
      } else {
        bytes.append(isForm && byte == UInt8(ascii: "+") ? UInt8(ascii: " ") : byte)
      }
    }
    return bytes
  }

  /// The decoded bytes as text. Invalid UTF-8 becomes U+FFFD.
  public static func text(of bytes: ArraySlice<UInt8>, isForm: Bool = false) -> String {
    String(decoding: decoded(bytes, isForm: isForm), as: UTF8.self)
  }
}

import DataFormats

/// The values of `ip` fields, which have 16 bytes. An IPv4 address is mapped to `::ffff:a.b.c.d`.
enum IPAddress {
  private static let mappedPrefix: [UInt8] = [0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0xFF, 0xFF]

  static func bytes(of text: String) -> [UInt8]? {
    IPAddressText.bytes(of: text).map { $0.count == 4 ? mappedPrefix + $0 : $0 }
  }

  static func text(of bytes: [UInt8]) -> String {
    guard bytes.count == 16 else { return "" }
    let address = bytes.starts(with: mappedPrefix) ? Array(bytes[12...]) : bytes
    return IPAddressText.text(address, style: .compressed)
  }

  /// The first and last address of a CIDR block such as `10.0.0.0/8`.
  static func range(of text: String) -> (first: [UInt8], last: [UInt8])? {
    let parts = text.split(separator: "/")
    guard let address = parts.first.flatMap({ bytes(of: String($0)) }) else { return nil }
    guard parts.count == 2 else { return parts.count == 1 ? (address, address) : nil }
    guard let length = Int(parts[1]) else { return nil }
    let bits = text.contains(":") ? length : length + 96
    guard 0...128 ~= bits else { return nil }
    var (first, last) = (address, address)
    for bit in bits..<128 {
      first[bit / 8] &= ~(0x80 >> UInt8(bit % 8))
      last[bit / 8] |= 0x80 >> UInt8(bit % 8)
    }
    return (first, last)
  }
}

extension String {
  /// Splits the string at a separator. An empty separator leaves it whole.
  func components(separatedBy mark: String) -> [String] {
    let (text, mark) = (Array(utf8), Array(mark.utf8))
    guard let first = mark.first else { return [self] }
    if mark.count > 64 { return Self.components(of: text, separatedByLong: mark) }
    var parts: [String] = []
    var (start, position) = (0, 0)
    while position + mark.count <= text.count {
      if text[position] == first, text[position..<position + mark.count].elementsEqual(mark) {
        parts.append(String(decoding: text[start..<position], as: UTF8.self))
        position += mark.count
        start = position
      } else {
        position += 1
      }
    }
    return parts + [String(decoding: text[start...], as: UTF8.self)]
  }

  /// Splits at a long separator in linear time, however often the separator partially matches.
  ///
  /// **Source:** Knuth, Morris, Pratt, "Fast Pattern Matching in Strings", 1977.
  private static func components(of text: [UInt8], separatedByLong mark: [UInt8]) -> [String] {
    var borders = [0]
    func extended(_ length: Int, by byte: UInt8) -> Int {
      var length = length
      while length > 0, mark[length] != byte { length = borders[length - 1] }
      return mark[length] == byte ? length + 1 : 0
    }
    for byte in mark.dropFirst() {
      let border = extended(borders[borders.count - 1], by: byte)
      borders.append(border)
    }
    var parts: [String] = []
    var (start, length) = (0, 0)
    for (index, byte) in text.enumerated() {
      length = extended(length, by: byte)
      guard length == mark.count else { continue }
      parts.append(String(decoding: text[start..<index + 1 - length], as: UTF8.self))
      (start, length) = (index + 1, 0)
    }
    return parts + [String(decoding: text[start...], as: UTF8.self)]
  }
}

extension IPAddress {
  /// The next or the previous address; nil at the end of the address space.
  static func neighbor(of address: [UInt8], isNext: Bool) -> [UInt8]? {
    guard let last = address.lastIndex(where: { $0 != (isNext ? 0xFF : 0) }) else { return nil }
    var bytes = address
    for index in last..<bytes.count { bytes[index] &+= isNext ? 1 : 0xFF }
    return bytes
  }
}

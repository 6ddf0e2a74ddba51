import Core

/// Addresses of 16 bytes; those of IPv4 stand behind `::ffff:`.
enum IPAddress {
  static func bytes(of text: String) -> [UInt8]? {
    if !text.contains(":") {
      return four(text).map { [UInt8](repeating: 0, count: 10) + [0xFF, 0xFF] + $0 }
    }
    let halves = text.components(separatedBy: "::")
    guard halves.count <= 2, let head = words(halves[0]),
      let tail = halves.count == 2 ? words(halves[1]) : []
    else { return nil }
    let missing = 16 - head.count - tail.count
    guard halves.count == 2 ? missing >= 2 : missing == 0 else { return nil }
    return head + [UInt8](repeating: 0, count: missing) + tail
  }

  private static func four(_ text: some StringProtocol) -> [UInt8]? {
    let parts = text.split(separator: ".", omittingEmptySubsequences: false)
    let bytes = parts.compactMap { $0.allSatisfy(\.isNumber) ? UInt8($0) : nil }
    return parts.count == 4 && bytes.count == 4 ? bytes : nil
  }

  private static func words(_ text: String) -> [UInt8]? {
    if text.isEmpty { return [] }
    var bytes: [UInt8] = []
    let parts = text.split(separator: ":", omittingEmptySubsequences: false)
    for (index, part) in parts.enumerated() {
      if index == parts.count - 1, part.contains(".") {
        guard let four = four(part) else { return nil }
        bytes += four
      } else {
        guard 1...4 ~= part.count, let word = UInt16(part, radix: 16) else { return nil }
        bytes += [UInt8(word >> 8), UInt8(word & 0xFF)]
      }
    }
    return bytes
  }

  static func text(of bytes: [UInt8]) -> String {
    guard bytes.count == 16 else { return "" }
    if bytes[..<10].allSatisfy({ $0 == 0 }), bytes[10] == 0xFF, bytes[11] == 0xFF {
      return bytes[12...].map { "\($0)" }.joined(separator: ".")
    }
    let words = stride(from: 0, to: 16, by: 2).map {
      UInt16(bytes[$0]) << 8 | UInt16(bytes[$0 + 1])
    }
    // The longest run of zeros, of two words at least, is left out.
    var best = 0..<0
    var start = 0
    for place in 0...8 where place == 8 || words[place] != 0 {
      if place - start > max(1, best.count) { best = start..<place }
      start = place + 1
    }
    func hexadecimal(_ words: ArraySlice<UInt16>) -> String {
      words.map { String($0, radix: 16) }.joined(separator: ":")
    }
    if best.isEmpty { return hexadecimal(words[...]) }
    return hexadecimal(words[..<best.lowerBound]) + "::" + hexadecimal(words[best.upperBound...])
  }

  /// The first and the last address of `10.0.0.0/8`.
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
  /// The parts between marks. An empty mark parts nothing.
  func components(separatedBy mark: String) -> [String] {
    let (text, mark) = (Array(utf8), Array(mark.utf8))
    guard let first = mark.first else { return [self] }
    if mark.count > 64 { return Self.components(of: text, separatedByLong: mark) }
    var parts: [String] = []
    var (start, place) = (0, 0)
    while place + mark.count <= text.count {
      if text[place] == first, text[place..<place + mark.count].elementsEqual(mark) {
        parts.append(String(decoding: text[start..<place], as: UTF8.self))
        place += mark.count
        start = place
      } else {
        place += 1
      }
    }
    return parts + [String(decoding: text[start...], as: UTF8.self)]
  }

  /// The same in linear time, however often the mark nearly matches.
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

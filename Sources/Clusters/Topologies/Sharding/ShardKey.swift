/// The value of a row's shard key, in its database's text format.
package struct ShardKey: Hashable, Sendable {
  /// The key's text; nil for NULL.
  package var text: String?
  /// The bytes of a key that is not valid UTF-8, and so differs from its text.
  private var binary: [UInt8]?

  package init(_ text: String?) { self.text = text }

  package init(bytes: [UInt8]) {
    let text = String(decoding: bytes, as: UTF8.self)
    self.text = text
    if !text.utf8.elementsEqual(bytes) { binary = bytes }
  }

  /// The key's position in range order. Numbers compare numerically and sort before strings.
  package var point: ShardPoint {
    guard let text else { return .least }
    if let number = Double(text), number.isFinite { return .number(number) }
    return .text(text)
  }

  /// The key's hash slot. Keys with the same hash tag share a slot: `{ann}:cart` and
  /// `{ann}:orders`.
  ///
  /// **Source:** Redis Cluster's specification: CRC16 (XMODEM) modulo 16384.
  package var slot: Int {
    let all = binary ?? Array((text ?? "").utf8)
    var hashed = all[...]
    if let open = all.firstIndex(of: UInt8(ascii: "{")),
      let close = all[open...].firstIndex(of: UInt8(ascii: "}")), close > open + 1
    {
      hashed = all[open + 1..<close]
    }
    var remainder: UInt16 = 0
    for byte in hashed {
      remainder ^= UInt16(byte) << 8
      for _ in 0..<8 {
        remainder = remainder & 0x8000 == 0 ? remainder << 1 : remainder << 1 ^ 0x1021
      }
    }
    return Int(remainder) % ShardMap.slotCount
  }

  /// The key for display.
  package var displayText: String { text ?? "NULL" }
}

/// A position in the key space that is partitioned among the shards.
package enum ShardPoint: Comparable, Hashable, Sendable {
  /// The start of the key space, where NULL sorts.
  case least
  case slot(Int)
  case number(Double)
  case text(String)

  package var displayText: String {
    switch self {
    case .least: "the minimum"
    case .slot(let slot): "slot \(slot)"
    case .number(let number):
      number == number.rounded() && abs(number) < 1e15 ? "\(Int64(number))" : "\(number)"
    case .text(let text): text
    }
  }
}

import DataFormats
import EngineAPI
import SQLSyntax

/// An `inet` or `cidr` value: an IP address and its prefix length.
///
/// | bytes | contents |
/// | --- | --- |
/// | 1 | the IP version, 4 or 6 |
/// | 4 or 16 | the network: the address with its host bits cleared |
/// | 1 | the prefix length |
/// | 4 or 16 | the address |
///
/// With this layout, values compare bytewise in PostgreSQL's order.
///
/// **Source:** PostgreSQL 15, network.c, inet_net_pton.c.
struct NetworkAddress {
  var address: [UInt8]
  var bitCount: Int

  var isVersion6: Bool { address.count == 16 }

  init(address: [UInt8], bitCount: Int) {
    self.address = address
    self.bitCount = bitCount
  }

  /// Decodes a stored value.
  init(stored bytes: [UInt8]) {
    let length = bytes.first == 6 ? 16 : 4
    address = Array(bytes.suffix(length))
    bitCount = bytes.count > length + 1 ? Int(bytes[length + 1]) : length * 8
  }

  var stored: [UInt8] {
    [isVersion6 ? 6 : 4] + network + [UInt8(truncatingIfNeeded: bitCount)] + address
  }

  /// The address with its host bits cleared.
  var network: [UInt8] { masked(hostBits: 0) }

  func masked(hostBits: UInt8) -> [UInt8] {
    address.enumerated().map { index, byte in
      let kept = min(max(bitCount - index * 8, 0), 8)
      let mask = UInt8(truncatingIfNeeded: 0xFF00 >> kept)
      return byte & mask | hostBits & ~mask
    }
  }

  // MARK: - Text form

  /// - Throws: 22P02.
  init(parsing text: [UInt8], isNetwork: Bool) throws(EngineError) {
    let word = String(decoding: Blanks.trimmed(text), as: UTF8.self)
    let parts = word.split(separator: "/", omittingEmptySubsequences: false).map(String.init)
    let name = isNetwork ? "cidr" : "inet"
    func invalid() -> EngineError { .invalidText(text, for: name) }
    guard (1...2).contains(parts.count), let first = parts.first else { throw invalid() }
    let bits = parts.count == 2 ? Int(parts[1]) : nil
    if parts.count == 2, bits == nil || !parts[1].utf8.allSatisfy(ASCII.isDigit) { throw invalid() }
    if first.contains(":") {
      guard let address = IPAddressText.bytes(of: first) else { throw invalid() }
      self.init(address: address, bitCount: bits ?? 128)
    } else {
      guard var address = Self.octets(of: first, isNetwork: isNetwork) else { throw invalid() }
      let given = address.count
      // A host address may leave out only bytes that are not part of its network.
      guard isNetwork || (bits ?? 32) / 8 <= given else { throw invalid() }
      address += [UInt8](repeating: 0, count: 4 - given)
      self.init(
        address: address,
        bitCount: bits ?? (given == 4 ? 32 : Self.classBits(address, givenBytes: given)))
    }
    guard (0...address.count * 8).contains(bitCount) else { throw invalid() }
    if isNetwork, network != address {
      throw .sql(
        .invalidTextRepresentation, "invalid cidr value: \"\(word)\"",
        detail: "Value has bits set to right of mask.")
    }
  }

  /// A network may also be written in hexadecimal, as in `0x0a01`.
  private static func octets(of text: String, isNetwork: Bool) -> [UInt8]? {
    guard isNetwork, text.lowercased().hasPrefix("0x") else {
      return IPAddressText.octets(of: ArraySlice(text.utf8))
    }
    let digits = Array(text.utf8.dropFirst(2))
    guard (1...8).contains(digits.count) else { return nil }
    return Hexadecimal.bytes(of: digits.count % 2 == 0 ? digits : digits + [48])
  }

  /// The classful prefix length for a network that is abbreviated to its first octets.
  private static func classBits(_ address: [UInt8], givenBytes: Int) -> Int {
    if address[0] == 224, givenBytes == 1 { return 4 }
    let bits =
      switch address[0] {
      case 240...: 32
      case 192..<224: 24
      case 128..<192: 16
      default: 8
      }
    return max(bits, givenBytes * 8)
  }

  /// The address as text, without the prefix length.
  var host: String { IPAddressText.text(address, style: .mixed) }

  func text(isNetwork: Bool) -> String {
    isNetwork || bitCount < address.count * 8 ? "\(host)/\(bitCount)" : host
  }

  /// Whether this network contains or equals the other.
  func contains(_ other: NetworkAddress) -> Bool {
    guard isVersion6 == other.isVersion6, bitCount <= other.bitCount else { return false }
    var narrowed = other
    narrowed.bitCount = bitCount
    return narrowed.network == network
  }
}

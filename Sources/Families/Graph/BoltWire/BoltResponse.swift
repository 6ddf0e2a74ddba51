import EngineAPI

/// The tags of a Bolt server's messages.
enum BoltResponse: UInt8 {
  case success = 0x70
  case record = 0x71
  case ignored = 0x7E
  case failure = 0x7F
}

extension [UInt8] {
  /// Appends a Bolt message: a PackStream structure in chunks, followed by an empty chunk.
  /// - Parameter fields: each already encoded.
  mutating func append(boltMessage tag: UInt8, _ fields: [ArraySlice<UInt8>]) {
    var message = [0xB0 | UInt8(fields.count), tag]
    for field in fields { message += field }
    for start in stride(from: 0, to: message.count, by: Int(UInt16.max)) {
      let chunk = message[start...].prefix(Int(UInt16.max))
      append(bigEndian: UInt16(chunk.count))
      append(contentsOf: chunk)
    }
    append(bigEndian: UInt16(0))
  }
}

import Core

/// What the dialogue itself has to know of the options behind a statement; the engine reads them
/// whole.
struct CQLOptions {
  private enum Flags {
    static let values: UInt32 = 0x01
    static let pageSize: UInt32 = 0x04
    static let pagingState: UInt32 = 0x08
    static let serialConsistency: UInt32 = 0x10
    static let timestamp: UInt32 = 0x20
    static let names: UInt32 = 0x40
    static let keyspace: UInt32 = 0x80
  }

  private(set) var consistency: UInt16
  private(set) var hasValues = false
  /// The one that is named in the place of the connection's; nil for none.
  private(set) var keyspace: String?

  /// - Parameter isBatch: its values stand elsewhere, and it has no pages.
  init(_ bytes: [UInt8], _ version: UInt8, isBatch: Bool = false) throws(RecordFault) {
    self = try RecordReader.read(bytes) { (reader) throws(RecordFault) in
      try CQLOptions(&reader, version, isBatch)
    }
  }

  private init(_ reader: inout RecordReader, _ version: UInt8, _ isBatch: Bool)
    throws(RecordFault)
  {
    consistency = try reader.bigEndian()
    // Before version 5 there is no keyspace.
    guard version >= 5 else {
      let flags = try reader.byte()
      hasValues = !isBatch && flags & 1 != 0
      return
    }
    let flags = try reader.bigEndian(UInt32.self)
    func has(_ flag: UInt32) -> Bool { flags & flag != 0 }
    hasValues = !isBatch && has(Flags.values)
    guard has(Flags.keyspace) else { return }
    if hasValues {
      for _ in 0..<(try reader.bigEndian(UInt16.self)) {
        if has(Flags.names) { _ = try reader.sized(by: UInt16.self) }
        try reader.skipValue()
      }
    }
    if !isBatch {
      if has(Flags.pageSize) { _ = try reader.take(4) }
      if has(Flags.pagingState) { try reader.skipValue() }
    }
    if has(Flags.serialConsistency) { _ = try reader.take(2) }
    if has(Flags.timestamp) { _ = try reader.take(8) }
    keyspace = try reader.text(sizedBy: UInt16.self)
  }
}

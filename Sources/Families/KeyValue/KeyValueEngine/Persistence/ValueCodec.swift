import EngineAPI

/// Serializes values for snapshots and DUMP replies.
///
/// A value is one kind byte (``Entry/Kind``'s raw value) followed by:
///
/// | kind | bytes |
/// | --- | --- |
/// | integer string | signed varint |
/// | string | size as varint, bytes |
/// | collections | see each type's codec |
///
/// For table-encoded sets and hashes, the kind byte has its high bit set and is followed by the
/// table's seed (8 bytes, little-endian), because random selection depends on the seed. Values
/// written without a seed derive one from their first element.
struct ValueCodec {
  static let seededFlag: UInt8 = 0x80
  /// In the kind byte: a table that Redis would store as a listpack, or a stream that is followed
  /// by the active time of each consumer.
  static let variantFlag: UInt8 = 0x40
  private static let tableKinds: [Entry.Kind] = [.tableSet, .tableHash, .expiringHash]

  let heap: Heap
  /// Seeds the tables of decoded sets, hashes and sorted sets.
  let hashSeed: UInt64

  func encode(_ entry: Entry, into output: inout [UInt8]) {
    let isTable = Self.tableKinds.contains(entry.kind)
    let isVariant =
      isTable ? TableValue(payload: entry.payload).isListpackInRedis : entry.kind == .stream
    let flags: UInt8 = (isTable ? Self.seededFlag : 0) | (isVariant ? Self.variantFlag : 0)
    output.append(entry.kind.rawValue | flags)
    if isTable {
      let seed = TableValue(payload: entry.payload).table.pointee.seed
      withUnsafeBytes(of: seed.littleEndian) { output.append(contentsOf: $0) }
    }
    switch entry.kind {
    case .integerString: Varint.append(signed: Int64(bitPattern: entry.payload), to: &output)
    case .inlineString, .blobString: entry.withString { Self.append($0, to: &output) }
    default: encodeCollection(entry, into: &output)
    }
  }

  /// A decoded value, ready to store in an entry. `inlineValue` is set only for the inline kind.
  struct Decoded {
    var kind: Entry.Kind
    var payload: UInt64
    var inlineValue: [UInt8] = []
  }

  /// - Returns: nil, with nothing left allocated, if the bytes are not a valid value.
  func decode(_ bytes: Word, at offset: inout Int) -> Decoded? {
    guard offset < bytes.count,
      let kind = Entry.Kind(rawValue: bytes[offset] & ~(Self.seededFlag | Self.variantFlag))
    else { return nil }
    let isVariant = bytes[offset] & Self.variantFlag != 0
    var seed: UInt64?
    if bytes[offset] & Self.seededFlag != 0 {
      guard Self.tableKinds.contains(kind), bytes.count - offset > 8 else { return nil }
      seed = UInt64(
        littleEndian: bytes.loadUnaligned(fromByteOffset: offset + 1, as: UInt64.self))
      offset += 8
    }
    offset += 1
    switch kind {
    case .none, .score: return nil
    case .integerString:
      guard let value = Varint.readSigned(bytes, at: &offset) else { return nil }
      return Decoded(kind: kind, payload: UInt64(bitPattern: value))
    case .inlineString:
      guard let word = Self.word(bytes, at: &offset), word.count <= Entry.inlineValueSizeMax else {
        return nil
      }
      return Decoded(kind: kind, payload: UInt64(word.count), inlineValue: word.copied)
    case .blobString:
      guard let word = Self.word(bytes, at: &offset) else { return nil }
      return Decoded(kind: kind, payload: Blob(word, heap: heap).payload)
    case .stream: return decodeStream(bytes, at: &offset, hasActiveTimes: isVariant)
    default:
      let value = decodeCollection(kind, bytes, at: &offset, tableSeed: seed)
      if let value, isVariant, Self.tableKinds.contains(value.kind) {
        TableValue(payload: value.payload).isListpackInRedis = true
      }
      return value
    }
  }

  static func append(_ word: Word, to output: inout [UInt8]) {
    Varint.append(UInt64(word.count), to: &output)
    output.append(contentsOf: word)
  }

  /// Reads a length-prefixed byte string. The result points into `bytes`.
  static func word(_ bytes: Word, at offset: inout Int) -> Word? {
    guard let size = Varint.read(bytes, at: &offset), size <= UInt64(bytes.count - offset) else {
      return nil
    }
    defer { offset += Int(size) }
    return Word(rebasing: bytes[offset..<offset + Int(size)])
  }
}

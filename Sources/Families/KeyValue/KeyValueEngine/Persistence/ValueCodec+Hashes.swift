import EngineAPI

/// Hash encoding: the field count as a varint, then each field's name and value (size, bytes). In
/// an ``ExpiringHash``, each value is followed by its expiration time as a varint, or 0.
extension ValueCodec {
  func encodePackedHash(_ entry: Entry, into output: inout [UInt8]) {
    let pack = Listpack(payload: entry.payload)
    Varint.append(UInt64(pack.count / 2), to: &output)
    var offset = 0
    while offset < pack.endOffset {
      Self.append(pack.element(at: offset), to: &output)
      offset = pack.next(offset)
    }
  }

  func encodeTableHash(_ entry: Entry, into output: inout [UInt8]) {
    let table = TableValue(payload: entry.payload).table
    Varint.append(UInt64(table.pointee.count), to: &output)
    for field in table.pointee.entries {
      Self.append(field.key, to: &output)
      Self.append(HashValue.value(field), to: &output)
      if entry.kind == .expiringHash { Varint.append(signed: field.expiry ?? 0, to: &output) }
    }
  }

  func decodePackedHash(_ bytes: Word, at offset: inout Int) -> Decoded? {
    guard let count = Self.count(bytes, at: &offset) else { return nil }
    var pack = Listpack(heap: heap)
    for _ in 0..<count * 2 {
      guard let word = Self.word(bytes, at: &offset) else {
        pack.free(heap)
        return nil
      }
      pack.append(word, heap: heap)
    }
    return Decoded(kind: .packedHash, payload: pack.payload)
  }

  func decodeTableHash(_ kind: Entry.Kind, _ bytes: Word, at offset: inout Int, seed: UInt64?)
    -> Decoded?
  {
    guard let count = Self.count(bytes, at: &offset) else { return nil }
    let value = TableValue(heap: heap, seed: seed ?? tableSeed(bytes, offset), capacity: count)
    var hasExpiries = false
    for _ in 0..<count {
      guard let name = Self.word(bytes, at: &offset), let text = Self.word(bytes, at: &offset),
        let expiry = kind == .expiringHash ? Varint.readSigned(bytes, at: &offset) : 0,
        (0...FieldExpiry.millisecondsMax).contains(expiry), value.table.pointee.find(name) == nil
      else {
        value.free(heap)
        return nil
      }
      let field = HashValue.makeField(name, text, expiry: expiry == 0 ? nil : expiry, heap: heap)
      value.table.pointee.insert(field, hash: value.table.pointee.hash(name))
      if field.hasExpiry { hasExpiries = true }
    }
    guard hasExpiries else { return Decoded(kind: .tableHash, payload: value.payload) }
    return Decoded(kind: kind, payload: ExpiringHash(scheduling: value, heap: heap).fields.payload)
  }
}

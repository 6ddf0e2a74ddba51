/// The fields of an encoded document, read where they lie and without trusting them.
///
/// The dialogue looks at a few fields of a command before the engine checks it whole. Bytes that
/// make no sense end the document.
struct BSONFields {
  private let bytes: ArraySlice<UInt8>

  /// A value, and its type as BSON counts them.
  struct Field {
    var type: UInt8
    var value: ArraySlice<UInt8>
  }

  init(_ bytes: ArraySlice<UInt8>) { self.bytes = bytes }

  init(_ bytes: [UInt8]) { self.bytes = bytes[...] }

  /// The first field: a command's name, and what it is about.
  var first: (name: String, field: Field)? {
    var place = bytes.startIndex + 4
    return next(at: &place).map { (String(decoding: $0.name, as: UTF8.self), $0.field) }
  }

  /// The first field of a name.
  subscript(name: String) -> Field? {
    var place = bytes.startIndex + 4
    while let (found, field) = next(at: &place) {
      if found.elementsEqual(name.utf8) { return field }
    }
    return nil
  }

  private func next(at place: inout Int) -> (name: ArraySlice<UInt8>, field: Field)? {
    guard place < bytes.endIndex, bytes[place] != 0,
      let nameEnd = bytes[(place + 1)...].firstIndex(of: 0)
    else { return nil }
    let (type, name, start) = (bytes[place], bytes[(place + 1)..<nameEnd], nameEnd + 1)
    guard let size = sizeBytes(of: type, at: start), size >= 0, size <= bytes.endIndex - start
    else { return nil }
    place = start + size
    return (name, Field(type: type, value: bytes[start..<place]))
  }

  /// - Returns: nil if there is no such type, or its size is cut off.
  private func sizeBytes(of type: UInt8, at start: Int) -> Int? {
    switch type {
    case 0x01, 0x09, 0x11, 0x12: 8
    case 0x02, 0x0D, 0x0E: Self.int32(bytes, at: start).map { 4 + $0 }
    case 0x03, 0x04, 0x0F: Self.int32(bytes, at: start)
    case 0x05: Self.int32(bytes, at: start).map { 5 + $0 }
    case 0x06, 0x0A, 0x7F, 0xFF: 0
    case 0x07: 12
    case 0x08: 1
    case 0x0B:
      bytes[start...].firstIndex(of: 0).flatMap { pattern in
        bytes[(pattern + 1)...].firstIndex(of: 0).map { $0 + 1 - start }
      }
    case 0x0C: Self.int32(bytes, at: start).map { 16 + $0 }
    case 0x10: 4
    case 0x13: 16
    default: nil
    }
  }

  static func int32(_ bytes: ArraySlice<UInt8>, at start: Int) -> Int? {
    guard start >= bytes.startIndex, start + 4 <= bytes.endIndex else { return nil }
    return Int(Int32(truncatingIfNeeded: word(bytes[start..<start + 4])))
  }

  fileprivate static func word(_ bytes: ArraySlice<UInt8>) -> UInt64 {
    bytes.reversed().reduce(0) { $0 << 8 | UInt64($1) }
  }
}

extension BSONFields.Field {
  var text: String? {
    guard type == 0x02, value.count > 4 else { return nil }
    return String(decoding: value.dropFirst(4).dropLast(), as: UTF8.self)
  }

  /// A number of any type that is whole.
  var integer: Int64? {
    switch type {
    case 0x10: Int64(Int32(truncatingIfNeeded: BSONFields.word(value)))
    case 0x12: Int64(bitPattern: BSONFields.word(value))
    case 0x01: Int64(exactly: Double(bitPattern: BSONFields.word(value)))
    default: nil
    }
  }

  /// `true`, or a number that is not 0.
  var isTrue: Bool { type == 0x08 ? value.first == 1 : integer.map { $0 != 0 } ?? false }

  /// The bytes of a binary value.
  var content: [UInt8]? { type == 0x05 && value.count >= 5 ? Array(value.dropFirst(5)) : nil }

  var fields: BSONFields? { type == 0x03 || type == 0x04 ? BSONFields(value) : nil }
}

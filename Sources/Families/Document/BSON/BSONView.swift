/// A pointer to an encoded value. It must not outlive the buffer that contains the value.
///
/// Scans use views, because a view needs no copy and no reference counting until ``value`` is read.
/// The bytes must already be validated (``BSONChecker``).
package struct BSONView {
  package let type: BSONType
  /// The first byte of the value, after the field name.
  package let start: UnsafeRawPointer

  @inline(__always)
  package init(_ type: BSONType, _ start: UnsafeRawPointer) {
    self.type = type
    self.start = start
  }

  @inline(__always)
  private func number<Number: FixedWidthInteger>(_ type: Number.Type, at offset: Int = 0)
    -> Number
  {
    Number(littleEndian: start.loadUnaligned(fromByteOffset: offset, as: Number.self))
  }

  // These accessors do not check the type. Each is valid only when `type` matches.

  @inline(__always) package var int32: Int32 { number(Int32.self) }
  @inline(__always) package var int64: Int64 { number(Int64.self) }
  @inline(__always) package var double: Double { Double(bitPattern: number(UInt64.self)) }
  package var timestamp: BSONTimestamp { BSONTimestamp(number(UInt64.self)) }
  package var decimal128: Decimal128 {
    Decimal128(high: number(UInt64.self, at: 8), low: number(UInt64.self))
  }
  package var bool: Bool { start.load(as: UInt8.self) != 0 }
  package var objectID: ObjectID { ObjectID(at: start) }

  /// The bytes of a string value, without the terminating NUL.
  @inline(__always)
  package var utf8: UnsafeRawBufferPointer {
    UnsafeRawBufferPointer(start: start + 4, count: Int(int32) - 1)
  }

  package var string: String { String(decoding: utf8, as: UTF8.self) }

  /// The encoded size of the value.
  @inline(__always)
  package var sizeBytes: Int {
    switch type {
    case .int32: 4
    case .double, .int64, .date, .timestamp: 8
    case .string, .javascript, .symbol: 4 + Int(int32)
    case .document, .array, .javascriptWithScope: Int(int32)
    case .objectID: 12
    case .bool: 1
    case .null, .undefined, .minKey, .maxKey: 0
    default: rareSizeBytes
    }
  }

  private var rareSizeBytes: Int {
    switch type {
    case .binary: return 5 + Int(int32)
    case .decimal128: return 16
    case .dbPointer: return 4 + Int(int32) + ObjectID.sizeBytes
    case .regex:
      let pattern = Self.nameCount(at: start) + 1
      return pattern + Self.nameCount(at: start + pattern) + 1
    default: return 0
    }
  }

  /// Returns the length of the NUL-terminated name at `start`.
  @inline(__always)
  package static func nameCount(at start: UnsafeRawPointer) -> Int {
    var count = 0
    while start.load(fromByteOffset: count, as: UInt8.self) != 0 { count &+= 1 }
    return count
  }

  /// The encoded bytes of the value.
  package var bytes: UnsafeRawBufferPointer {
    UnsafeRawBufferPointer(start: start, count: sizeBytes)
  }

  /// The elements of a document or an array.
  package var elements: BSONElements { BSONElements(start) }

  package var elementCount: Int {
    var elements = elements
    var count = 0
    while elements.next() != nil { count += 1 }
    return count
  }

  /// Returns the first field named `name` in this document, or nil if there is none.
  package func field(_ name: String) -> BSONView? {
    var name = name
    return name.withUTF8 { name in
      name.baseAddress.flatMap { FieldName.find($0, name.count, in: start) }
    }
  }

  /// A decoded copy of the value that does not depend on the underlying buffer.
  package var value: BSONValue {
    switch type {
    case .int32: return .int32(int32)
    case .double: return .double(double)
    case .string: return .string(string)
    case .int64: return .int64(int64)
    case .document: return .document(BSONDocument(copying: start))
    case .array:
      var elements = elements
      var values: [BSONValue] = []
      while let element = elements.next() { values.append(element.view.value) }
      return .array(values)
    case .objectID: return .objectID(objectID)
    case .bool: return .bool(bool)
    case .date: return .date(int64)
    case .null: return .null
    default: return rareValue
    }
  }

  private var rareValue: BSONValue {
    switch type {
    case .binary:
      let bytes = UnsafeRawBufferPointer(start: start + 5, count: Int(int32))
      return .binary(Array(bytes), subtype: start.load(fromByteOffset: 4, as: UInt8.self))
    case .timestamp: return .timestamp(timestamp)
    case .decimal128: return .decimal128(decimal128)
    case .regex:
      let pattern = UnsafeRawBufferPointer(start: start, count: Self.nameCount(at: start))
      let next = start + pattern.count + 1
      let options = UnsafeRawBufferPointer(start: next, count: Self.nameCount(at: next))
      return .regex(
        pattern: String(decoding: pattern, as: UTF8.self),
        options: String(decoding: options, as: UTF8.self))
    case .dbPointer:
      return .dbPointer(collection: string, ObjectID(at: start + 4 + Int(int32)))
    case .javascript: return .javascript(string)
    case .symbol: return .symbol(string)
    case .javascriptWithScope:
      let code = BSONView(.string, start + 4)
      return .javascriptWithScope(
        code.string, scope: BSONDocument(copying: code.start + code.sizeBytes))
    case .undefined: return .undefined
    case .minKey: return .minKey
    default: return .maxKey
    }
  }
}

/// A view of a field: its name and its value.
package struct BSONElement {
  package let nameStart: UnsafeRawPointer
  package let nameCount: Int
  package let view: BSONView

  package var nameBytes: UnsafeRawBufferPointer {
    UnsafeRawBufferPointer(start: nameStart, count: nameCount)
  }

  package var name: String { String(decoding: nameBytes, as: UTF8.self) }

  /// Whether this is the `_id` field.
  @inline(__always)
  package var isID: Bool {
    nameCount == 3 && nameStart.load(as: UInt8.self) == UInt8(ascii: "_")
      && nameStart.load(fromByteOffset: 1, as: UInt8.self) == UInt8(ascii: "i")
      && nameStart.load(fromByteOffset: 2, as: UInt8.self) == UInt8(ascii: "d")
  }

  /// The whole encoded element: type byte, name and value.
  package var bytes: UnsafeRawBufferPointer {
    UnsafeRawBufferPointer(start: nameStart - 1, count: 1 + nameCount + 1 + view.sizeBytes)
  }
}

/// Iterates over the elements of an encoded document or array.
package struct BSONElements {
  private var position: UnsafeRawPointer

  /// - Parameter document: a pointer to the first byte of an encoded document or array.
  @inline(__always)
  package init(_ document: UnsafeRawPointer) { position = document + 4 }

  /// - Parameter position: a pointer to the start of an element, or to the document's terminator.
  @inline(__always)
  package init(at position: UnsafeRawPointer) { self.position = position }

  @inline(__always)
  package mutating func next() -> BSONElement? {
    let type = position.load(as: UInt8.self)
    guard type != 0 else { return nil }
    let name = position + 1
    let count = BSONView.nameCount(at: name)
    let view = BSONView(BSONType(type), name + count + 1)
    position = view.start + view.sizeBytes
    return BSONElement(nameStart: name, nameCount: count, view: view)
  }
}

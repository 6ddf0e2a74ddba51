/// A field name, prepared for lookups in many documents.
package final class FieldName {
  package let text: String
  package let count: Int
  /// The UTF-8 bytes of the name, which contain no NUL.
  private let start: UnsafeMutablePointer<UInt8>

  package init(_ text: String) {
    self.text = text
    let bytes = Array(text.utf8)
    count = bytes.count
    start = .allocate(capacity: max(1, bytes.count))
    start.initialize(from: bytes, count: bytes.count)
  }

  deinit { start.deallocate() }

  package var bytes: UnsafeBufferPointer<UInt8> { UnsafeBufferPointer(start: start, count: count) }

  /// Returns the first field with this name in an encoded document, or nil if there is none.
  @inline(__always)
  package func find(in document: UnsafeRawPointer) -> BSONView? {
    Self.find(start, count, in: document)
  }

  /// Finds a field by name without creating a `FieldName`, for a one-time lookup.
  @inline(__always)
  package static func find(
    _ name: UnsafePointer<UInt8>, _ count: Int, in document: UnsafeRawPointer
  )
    -> BSONView?
  {
    var position = document + 4
    while true {
      let type = position.load(as: UInt8.self)
      if type == 0 { return nil }
      position += 1
      var index = 0
      while index < count, position.load(fromByteOffset: index, as: UInt8.self) == name[index] {
        index &+= 1
      }
      var byte = position.load(fromByteOffset: index, as: UInt8.self)
      if index == count, byte == 0 { return BSONView(BSONType(type), position + index + 1) }
      // Check two bytes per iteration. The compiler would turn a plain loop into a `strlen` call,
      // which is slower for short names.
      while byte != 0 {
        index &+= 1
        if position.load(fromByteOffset: index, as: UInt8.self) == 0 { break }
        index &+= 1
        byte = position.load(fromByteOffset: index, as: UInt8.self)
      }
      let view = BSONView(BSONType(type), position + index + 1)
      position = view.start + view.sizeBytes
    }
  }

  /// Whether an element has this name.
  @inline(__always)
  package func matches(_ element: BSONElement) -> Bool {
    guard element.nameCount == count else { return false }
    for index in 0..<count
    where element.nameStart.load(fromByteOffset: index, as: UInt8.self) != start[index] {
      return false
    }
    return true
  }
}

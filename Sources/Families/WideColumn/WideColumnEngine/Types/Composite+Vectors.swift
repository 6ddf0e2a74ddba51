import EngineAPI

/// Serializes and deserializes vectors.
///
/// **Source:** Cassandra 5.0, `VectorType`.
extension Composite {
  /// Returns nil if the bytes are not a sequence of such elements.
  static func elements(ofVector bytes: [UInt8], _ element: CQLType) -> [[UInt8]]? {
    let fixedSize = element.sizeBytesInVector
    var (elements, offset) = ([[UInt8]](), 0)
    while offset < bytes.count {
      guard let size = fixedSize ?? VarInt.read(bytes, at: &offset).flatMap({ Int(exactly: $0) }),
        size <= bytes.count - offset
      else { return nil }
      elements.append(Array(bytes[offset..<offset + size]))
      offset += size
    }
    return elements
  }

  static func value(ofVector elements: [[UInt8]], _ element: CQLType) -> [UInt8] {
    guard element.sizeBytesInVector == nil else { return Array(elements.joined()) }
    return elements.flatMap { VarInt.bytes(UInt64($0.count)) + $0 }
  }

  /// The elements of a `vector<float, n>`.
  static func floats(ofVector bytes: [UInt8]) -> [Float] {
    bytes.withUnsafeBytes { raw in
      (0..<raw.count / 4).map {
        Float(bitPattern: raw.loadUnaligned(fromByteOffset: 4 * $0, as: UInt32.self).bigEndian)
      }
    }
  }
}

extension CQLType {
  var isVector: Bool { if case .vector = self { true } else { false } }

  /// The element size in a vector; nil if each element has a length prefix. Cassandra uses a prefix
  /// even for some fixed-size types, such as `smallint` and `date`.
  fileprivate var sizeBytesInVector: Int? {
    switch self {
    case .boolean, .int, .bigint, .float, .double, .timestamp, .uuid, .timeuuid: fixedSizeBytes
    case .vector(let element, let dimension):
      element.sizeBytesInVector.map { min($0 * dimension, Int(Int32.max)) }
    default: nil
    }
  }

  /// Builds a vector of this element type.
  /// - Throws: `InvalidRequestException` if an element is null, or empty where a size is fixed.
  func vector(of elements: [[UInt8]?]) throws(EngineError) -> [UInt8] {
    let size = sizeBytesInVector
    var values: [[UInt8]] = []
    for (index, element) in elements.enumerated() {
      guard let element, size ?? element.count == element.count else {
        throw .invalidRequest("Element at index \(index) is null (expected type \(name))")
      }
      values.append(element)
    }
    return Composite.value(ofVector: values, self)
  }
}

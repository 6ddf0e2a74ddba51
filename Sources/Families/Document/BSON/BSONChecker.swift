import EngineAPI

/// Validates untrusted bytes before they are read as a document.
package struct BSONChecker {
  /// The maximum nesting depth of a document, which keeps recursive traversals from overflowing the
  /// stack.
  package static let depthMax = 200

  private let bytes: UnsafeRawBufferPointer

  /// The reason that bytes are not valid BSON, and the offset of the problem.
  package struct MalformedBSONError: Error, Equatable {
    package var reason: String
    package var offset: Int
  }

  /// - Throws: unless `bytes` is exactly one well-formed document.
  package static func check(_ bytes: UnsafeRawBufferPointer) throws(MalformedBSONError) {
    let end = try BSONChecker(bytes: bytes).document(at: 0, limit: bytes.count, depth: 1)
    guard end == bytes.count else {
      throw MalformedBSONError(reason: "unexpected bytes after the document", offset: end)
    }
  }

  /// - Parameter head: the number of header bytes at `offset` that the length prefix does not
  ///   include.
  private func size(at offset: Int, limit: Int, min: Int, head: Int = 0) throws(MalformedBSONError)
    -> Int
  {
    guard offset + 4 <= limit else {
      throw MalformedBSONError(reason: "a length prefix is truncated", offset: offset)
    }
    let size = Int(
      Int32(littleEndian: bytes.loadUnaligned(fromByteOffset: offset, as: Int32.self)))
    guard size >= min, offset + head + size <= limit else {
      throw MalformedBSONError(reason: "invalid length \(size)", offset: offset)
    }
    return size
  }

  private func terminatorOffset(from offset: Int, limit: Int) throws(MalformedBSONError) -> Int {
    var index = offset
    while index < limit, bytes[index] != 0 { index += 1 }
    guard index < limit else {
      throw MalformedBSONError(reason: "unterminated name", offset: offset)
    }
    return index
  }

  private func text(at offset: Int, limit: Int) throws(MalformedBSONError) -> Int {
    let size = try size(at: offset, limit: limit, min: 1, head: 4)
    let end = offset + 4 + size
    guard bytes[end - 1] == 0 else {
      throw MalformedBSONError(reason: "unterminated string", offset: offset)
    }
    return end
  }

  /// Validates the document at `start` and returns its end offset.
  private func document(at start: Int, limit: Int, depth: Int) throws(MalformedBSONError) -> Int {
    guard depth <= Self.depthMax else {
      throw MalformedBSONError(reason: "nested deeper than \(Self.depthMax)", offset: start)
    }
    let end = start + (try size(at: start, limit: limit, min: 5))
    var offset = start + 4
    while offset < end, bytes[offset] != 0 {
      let type = BSONType(bytes[offset])
      let value = try terminatorOffset(from: offset + 1, limit: end) + 1
      offset = try self.end(of: type, at: value, limit: end - 1, depth: depth)
    }
    guard offset == end - 1 else {
      throw MalformedBSONError(reason: "unterminated document", offset: offset)
    }
    return end
  }

  /// Validates the value at `start` and returns its end offset.
  private func end(of type: BSONType, at start: Int, limit: Int, depth: Int)
    throws(MalformedBSONError) -> Int
  {
    let end: Int
    switch type {
    case .double, .int64, .date, .timestamp: end = start + 8
    case .int32: end = start + 4
    case .objectID: end = start + ObjectID.sizeBytes
    case .decimal128: end = start + 16
    case .bool: end = start + 1
    case .null, .undefined, .minKey, .maxKey: end = start
    case .string, .javascript, .symbol: end = try text(at: start, limit: limit)
    case .document, .array: end = try document(at: start, limit: limit, depth: depth + 1)
    case .binary: end = start + 5 + (try size(at: start, limit: limit, min: 0, head: 5))
    case .regex:
      end =
        try terminatorOffset(
          from: try terminatorOffset(from: start, limit: limit) + 1, limit: limit) + 1
    case .dbPointer: end = try text(at: start, limit: limit) + ObjectID.sizeBytes
    case .javascriptWithScope:
      let whole = start + (try size(at: start, limit: limit, min: 14))
      let scope = try text(at: start + 4, limit: whole)
      end = try document(at: scope, limit: whole, depth: depth + 1)
      guard end == whole else {
        throw MalformedBSONError(reason: "a scope is truncated", offset: scope)
      }
    default: throw MalformedBSONError(reason: "unknown type \(type.rawValue)", offset: start)
    }
    guard end <= limit else {
      throw MalformedBSONError(reason: "a value is truncated", offset: start)
    }
    return end
  }
}

extension BSONDocument {
  /// Creates a document from untrusted bytes, validating them first.
  /// - Throws: `InvalidBSON`.
  package init(checking bytes: [UInt8]) throws(EngineError) {
    let problem = bytes.withUnsafeBytes { bytes -> BSONChecker.MalformedBSONError? in
      do throws(BSONChecker.MalformedBSONError) { try BSONChecker.check(bytes) } catch {
        return error
      }
      return nil
    }
    if let problem {
      throw EngineError(
        "InvalidBSON", .usage, "not a BSON document: \(problem.reason), at byte \(problem.offset)")
    }
    self.init(trusting: bytes)
  }
}

import EngineAPI

/// Validates untrusted bytes before they are read as a document.
package struct BSONChecker {
  /// The maximum nesting depth of a document, which keeps recursive traversals from overflowing the
  /// stack.
  package static let depthMax = 200

  private let bytes: UnsafeRawBufferPointer

  /// The reason that bytes are not valid BSON, and the offset of the problem.
  package struct Fault: Error, Equatable {
    package var reason: String
    package var offset: Int
  }

  /// - Throws: unless `bytes` is exactly one well-formed document.
  package static func check(_ bytes: UnsafeRawBufferPointer) throws(Fault) {
    let end = try BSONChecker(bytes: bytes).document(at: 0, limit: bytes.count, depth: 1)
    guard end == bytes.count else {
      throw Fault(reason: "unexpected bytes after the document", offset: end)
    }
  }

  /// - Parameter head: the number of header bytes at `offset` that the length prefix does not
  ///   include.
  private func size(at offset: Int, limit: Int, min: Int, head: Int = 0) throws(Fault) -> Int {
    guard offset + 4 <= limit else {
      throw Fault(reason: "a length prefix is truncated", offset: offset)
    }
    let size = Int(
      Int32(littleEndian: bytes.loadUnaligned(fromByteOffset: offset, as: Int32.self)))
    guard size >= min, offset + head + size <= limit else {
      throw Fault(reason: "invalid length \(size)", offset: offset)
    }
    return size
  }

  private func zero(from offset: Int, limit: Int) throws(Fault) -> Int {
    var place = offset
    while place < limit, bytes[place] != 0 { place += 1 }
    guard place < limit else { throw Fault(reason: "unterminated name", offset: offset) }
    return place
  }

  private func text(at offset: Int, limit: Int) throws(Fault) -> Int {
    let size = try size(at: offset, limit: limit, min: 1, head: 4)
    let end = offset + 4 + size
    guard bytes[end - 1] == 0 else { throw Fault(reason: "unterminated string", offset: offset) }
    return end
  }

  /// Validates the document at `start` and returns its end offset.
  private func document(at start: Int, limit: Int, depth: Int) throws(Fault) -> Int {
    guard depth <= Self.depthMax else {
      throw Fault(reason: "nested deeper than \(Self.depthMax)", offset: start)
    }
    let end = start + (try size(at: start, limit: limit, min: 5))
    var place = start + 4
    while place < end, bytes[place] != 0 {
      let type = BSONType(bytes[place])
      let value = try zero(from: place + 1, limit: end) + 1
      place = try self.end(of: type, at: value, limit: end - 1, depth: depth)
    }
    guard place == end - 1 else { throw Fault(reason: "unterminated document", offset: place) }
    return end
  }

  /// Validates the value at `start` and returns its end offset.
  private func end(of type: BSONType, at start: Int, limit: Int, depth: Int) throws(Fault) -> Int {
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
      end = try zero(from: try zero(from: start, limit: limit) + 1, limit: limit) + 1
    case .dbPointer: end = try text(at: start, limit: limit) + ObjectID.sizeBytes
    case .javascriptWithScope:
      let whole = start + (try size(at: start, limit: limit, min: 14))
      let scope = try text(at: start + 4, limit: whole)
      end = try document(at: scope, limit: whole, depth: depth + 1)
      guard end == whole else { throw Fault(reason: "a scope is truncated", offset: scope) }
    default: throw Fault(reason: "unknown type \(type.rawValue)", offset: start)
    }
    guard end <= limit else { throw Fault(reason: "a value is truncated", offset: start) }
    return end
  }
}

extension BSONDocument {
  /// Creates a document from untrusted bytes, validating them first.
  /// - Throws: `InvalidBSON`.
  package init(checking bytes: [UInt8]) throws(EngineError) {
    let fault = bytes.withUnsafeBytes { bytes -> BSONChecker.Fault? in
      do throws(BSONChecker.Fault) { try BSONChecker.check(bytes) } catch { return error }
      return nil
    }
    if let fault {
      throw EngineError(
        "InvalidBSON", .usage, "not a BSON document: \(fault.reason), at byte \(fault.offset)")
    }
    self.init(trusting: bytes)
  }
}

import DocumentEngine
import EngineAPI

/// A driver's message: its header and the request that it carries.
///
///     OP_MSG     head │ flags │ 0: {insert: "users", $db: "a"} │ 1: documents {…} {…} │ checksum
///                                          └──────── joined: {insert: "users", …, documents: […]}
///     OP_QUERY   head │ flags │ admin.$cmd │ skip, count │ {isMaster: 1}
///
/// | head | size |
/// | --- | --- |
/// | `messageLength`, `requestID`, `responseTo`, `opCode` | 4 each, little-endian |
///
/// **Source:** MongoDB manual, "MongoDB Wire Protocol"; specifications/source/message/OP_MSG.md.
struct ClientMessage {
  /// MongoDB's `maxMessageSizeBytes`.
  static let sizeBytesMax = 48_000_000
  static let headSizeBytes = 16
  private static let emptyRequest = DocumentRequest([:])

  /// A malformed message, which closes the connection.
  struct FramingError: Error {
    /// The `requestID` of the message, used as `responseTo` in the error reply.
    var id: Int32 = 0
    var reason: String
  }

  /// The message's opcode, which determines the format of the reply.
  enum OpCode: Int32 {
    case query = 2004
    case message = 2013
  }

  private enum Flag {
    static let hasChecksum: UInt32 = 1
    static let moreToCome: UInt32 = 2
    /// The required flag bits: a server must reject a message that sets one it does not recognize.
    static let required: UInt32 = 0xFFFF
  }

  var id: Int32
  var opCode: OpCode
  /// Invalid BSON fails the request, but does not end the connection.
  var request: Result<DocumentRequest, EngineError> = .success(Self.emptyRequest)
  var expectsReply = true

  /// Parses the first message in `input`.
  /// - Returns: nil if the message is incomplete.
  static func read(_ input: Span<UInt8>) throws(FramingError) -> (
    message: ClientMessage, sizeBytes: Int
  )? {
    guard input.count >= headSizeBytes else { return nil }
    let (size, id, operation) = input.withUnsafeBufferPointer { buffer in
      let head = UnsafeRawBufferPointer(buffer)
      return (Int(head.int32(at: 0)), head.int32(at: 4), head.int32(at: 12))
    }
    guard size >= headSizeBytes, size <= sizeBytesMax else {
      throw FramingError(
        id: id,
        reason: "message length \(size) is not between \(headSizeBytes) and \(sizeBytesMax) bytes"
      )
    }
    guard let form = OpCode(rawValue: operation) else {
      throw FramingError(
        id: id, reason: "operation \(operation) is not supported: use OP_MSG")
    }
    guard input.count >= size else { return nil }
    let bytes = input.extracting(0..<size).withUnsafeBufferPointer { Array($0) }
    var message = ClientMessage(id: id, opCode: form)
    do throws(FramingError) {
      switch form {
      case .message: try message.readMessage(bytes)
      case .query: try message.readQuery(bytes[headSizeBytes...])
      }
    } catch { throw FramingError(id: id, reason: error.reason) }
    return (message, size)
  }

  private mutating func readMessage(_ message: [UInt8]) throws(FramingError) {
    let start = Self.headSizeBytes + 4
    guard let word = message[...].int32(at: Self.headSizeBytes) else {
      throw FramingError(reason: "a message without flags")
    }
    let flags = UInt32(truncatingIfNeeded: word)
    guard flags & Flag.required & ~(Flag.hasChecksum | Flag.moreToCome) == 0 else {
      throw FramingError(reason: "a message has unknown flags: \(flags & Flag.required)")
    }
    expectsReply = flags & Flag.moreToCome == 0
    var sections = message[start...]
    if flags & Flag.hasChecksum != 0 {
      let sum = message[...].int32(at: max(start, message.count - 4))
      sections = sections.dropLast(4)
      guard sum == Int(Int32(bitPattern: CRC32C.checksum(Array(message.dropLast(4))))) else {
        throw FramingError(reason: "message checksum mismatch")
      }
    }
    try readSections(sections)
  }

  private mutating func readSections(_ bytes: ArraySlice<UInt8>) throws(FramingError) {
    var offset = bytes.startIndex
    var body: ArraySlice<UInt8>?
    var sequences: [DocumentRequest.DocumentSequence] = []
    while offset < bytes.endIndex {
      let kind = bytes[offset]
      guard kind < 2, let size = bytes.int32(at: offset + 1), size >= 5,
        size <= bytes.endIndex - offset - 1
      else { throw FramingError(reason: "a message has an invalid section") }
      let section = bytes[(offset + 1)..<(offset + 1 + size)]
      offset = section.endIndex
      if kind == 0 {
        guard body == nil else { throw FramingError(reason: "a message has two commands") }
        body = section
      } else {
        guard let end = section.dropFirst(4).firstIndex(of: 0) else {
          throw FramingError(reason: "a list of documents has no name")
        }
        let documents = try Self.split(section[(end + 1)...])
        sequences.append(.init(name: section[(section.startIndex + 4)..<end], documents: documents))
      }
    }
    guard let body else { throw FramingError(reason: "a message has no command") }
    decode(body, sequences)
  }

  /// Splits a document sequence at its length prefixes.
  private static func split(_ bytes: ArraySlice<UInt8>) throws(FramingError) -> [ArraySlice<UInt8>]
  {
    var (documents, start) = ([ArraySlice<UInt8>](), bytes.startIndex)
    while start < bytes.endIndex {
      guard let size = bytes.int32(at: start), size >= 5, size <= bytes.endIndex - start else {
        throw FramingError(reason: "a document in the message is truncated")
      }
      documents.append(bytes[start..<start + size])
      start += size
    }
    return documents
  }

  private mutating func decode(
    _ body: ArraySlice<UInt8>, _ sequences: [DocumentRequest.DocumentSequence] = []
  ) {
    request = Result { () throws(EngineError) in
      try DocumentRequest(body: body, sequences: sequences)
    }
  }

  /// Parses `OP_QUERY`, which legacy drivers use, and current drivers use for the initial
  /// handshake.
  private mutating func readQuery(_ content: ArraySlice<UInt8>) throws(FramingError) {
    guard let nameEnd = content.dropFirst(4).firstIndex(of: 0),
      content.endIndex - nameEnd > 9 + 4,
      let size = content.int32(at: nameEnd + 9), size >= 5,
      size <= content.endIndex - nameEnd - 9
    else { throw FramingError(reason: "the query is truncated") }
    guard content[(content.startIndex + 4)..<nameEnd].reversed().starts(with: "dmc$.".utf8) else {
      throw FramingError(reason: "queries by OP_QUERY are not supported: use OP_MSG")
    }
    decode(content[(nameEnd + 9)..<(nameEnd + 9 + size)])
  }
}

extension ArraySlice<UInt8> {
  /// The little-endian 32-bit integer at an index; nil if it is out of bounds.
  func int32(at start: Int) -> Int? {
    guard start >= startIndex, start + 4 <= endIndex else { return nil }
    return withUnsafeBytes { Int($0.int32(at: start - startIndex)) }
  }
}

extension UnsafeRawBufferPointer {
  fileprivate func int32(at offset: Int) -> Int32 {
    Int32(littleEndian: loadUnaligned(fromByteOffset: offset, as: Int32.self))
  }
}

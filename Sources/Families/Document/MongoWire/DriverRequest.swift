import Core

/// A command as it came from a driver, taken out of its message.
///
///     OP_MSG     head │ flags │ 0: {insert: "users", $db: "a"} │ 1: documents {…} {…} │ checksum
///                                          └──────── joined: {insert: "users", …, documents: […]}
///     OP_QUERY   head │ flags │ admin.$cmd │ skip, count │ {isMaster: 1}
///
/// | head | size |
/// | --- | --- |
/// | size, the message's number, the one that it answers, what it is | 4 each, little-endian |
///
/// **Source:** MongoDB manual, "MongoDB Wire Protocol"; specifications/source/message/OP_MSG.md.
struct DriverRequest {
  /// As in MongoDB.
  static let sizeBytesMax = 48_000_000
  static let headSizeBytes = 16

  /// What is wrong with a message; the connection ends with it.
  struct Fault: Error {
    /// What the answer is an answer to.
    var id: Int32 = 0
    var reason: String
  }

  /// Which form the answer has.
  enum Form: Int32 {
    case query = 2004
    case message = 2013
  }

  private enum Flag {
    static let hasChecksum: UInt32 = 1
    static let needsNoAnswer: UInt32 = 2
    /// Bits that a server must know, or refuse.
    static let required: UInt32 = 0xFFFF
  }

  var id: Int32
  var form: Form
  /// Encoded, and not checked yet.
  var command: [UInt8] = []
  var wantsAnswer = true

  /// Takes the first message.
  /// - Returns: nil if it is not whole yet.
  static func read(_ input: Span<UInt8>) throws(Fault) -> (request: DriverRequest, sizeBytes: Int)?
  {
    guard input.count >= headSizeBytes else { return nil }
    let head = (0..<headSizeBytes).map { input[$0] }[...]
    let numbers = (0..<4).map { Int32(BSONFields.int32(head, at: 4 * $0) ?? 0) }
    let (size, id) = (Int(numbers[0]), numbers[1])
    guard size >= headSizeBytes, size <= sizeBytesMax else {
      throw Fault(
        id: id,
        reason: "a message has \(headSizeBytes) to \(sizeBytesMax) bytes, and this one says \(size)"
      )
    }
    guard let form = Form(rawValue: numbers[3]) else {
      throw Fault(
        id: id, reason: "operation \(numbers[3]) is not supported: MongoDB 7 speaks OP_MSG")
    }
    guard input.count >= size else { return nil }
    let message = input.extracting(0..<size).withUnsafeBufferPointer { Array($0) }
    var request = DriverRequest(id: id, form: form)
    do throws(Fault) {
      switch form {
      case .message: try request.readMessage(message)
      case .query: try request.readQuery(message[headSizeBytes...])
      }
    } catch { throw Fault(id: id, reason: error.reason) }
    return (request, size)
  }

  private mutating func readMessage(_ message: [UInt8]) throws(Fault) {
    let start = Self.headSizeBytes + 4
    guard let word = BSONFields.int32(message[...], at: Self.headSizeBytes) else {
      throw Fault(reason: "a message without flags")
    }
    let flags = UInt32(truncatingIfNeeded: word)
    guard flags & Flag.required & ~(Flag.hasChecksum | Flag.needsNoAnswer) == 0 else {
      throw Fault(reason: "a message has flags that are not known: \(flags & Flag.required)")
    }
    wantsAnswer = flags & Flag.needsNoAnswer == 0
    var sections = message[start...]
    if flags & Flag.hasChecksum != 0 {
      let sum = BSONFields.int32(message[...], at: max(start, message.count - 4))
      sections = sections.dropLast(4)
      guard sum == Int(Int32(bitPattern: CRC32C.checksum(Array(message.dropLast(4))))) else {
        throw Fault(reason: "a message does not have the checksum that it names")
      }
    }
    try readSections(sections)
  }

  /// Joins the command with the lists of documents that came beside it.
  private mutating func readSections(_ bytes: ArraySlice<UInt8>) throws(Fault) {
    var place = bytes.startIndex
    var lists: [(name: ArraySlice<UInt8>, documents: ArraySlice<UInt8>)] = []
    while place < bytes.endIndex {
      let kind = bytes[place]
      guard kind < 2, let size = BSONFields.int32(bytes, at: place + 1), size >= 5,
        size <= bytes.endIndex - place - 1
      else { throw Fault(reason: "a message has a section that can't be") }
      let section = bytes[(place + 1)..<(place + 1 + size)]
      place = section.endIndex
      if kind == 0 {
        guard command.isEmpty else { throw Fault(reason: "a message has two commands") }
        command = Array(section)
      } else {
        guard let end = section.dropFirst(4).firstIndex(of: 0) else {
          throw Fault(reason: "a list of documents has no name")
        }
        lists.append((section[(section.startIndex + 4)..<end], section[(end + 1)...]))
      }
    }
    guard !command.isEmpty else { throw Fault(reason: "a message has no command") }
    if lists.isEmpty { return }
    command.removeLast()
    for (name, documents) in lists {
      command.append(0x04)
      command.append(contentsOf: name)
      command.append(0)
      try append(documents)
    }
    close(from: 0)
  }

  /// Adds documents as an array.
  private mutating func append(_ documents: ArraySlice<UInt8>) throws(Fault) {
    let start = command.count
    command.reserveCapacity(start + documents.count + documents.count / 4 + 5)
    command.append(littleEndian: Int32(0))
    var (place, index) = (documents.startIndex, 0)
    while place < documents.endIndex {
      guard let size = BSONFields.int32(documents, at: place), size >= 5,
        size <= documents.endIndex - place
      else { throw Fault(reason: "a document of a message is cut off") }
      command.append(0x03)
      command.append(contentsOf: String(index).utf8)
      command.append(0)
      command.append(contentsOf: documents[place..<place + size])
      place += size
      index += 1
    }
    close(from: start)
  }

  private mutating func close(from start: Int) {
    command.append(0)
    let size = UInt32(truncatingIfNeeded: command.count - start)
    for index in 0..<4 { command[start + index] = UInt8(truncatingIfNeeded: size >> (8 * index)) }
  }

  /// What old drivers greet with, and new ones that do not know whom they talk to.
  private mutating func readQuery(_ content: ArraySlice<UInt8>) throws(Fault) {
    guard let nameEnd = content.dropFirst(4).firstIndex(of: 0),
      content.endIndex - nameEnd > 9 + 4,
      let size = BSONFields.int32(content, at: nameEnd + 9), size >= 5,
      size <= content.endIndex - nameEnd - 9
    else { throw Fault(reason: "a query is cut off") }
    guard content[(content.startIndex + 4)..<nameEnd].reversed().starts(with: "dmc$.".utf8) else {
      throw Fault(reason: "queries by OP_QUERY are not supported: MongoDB 7 speaks OP_MSG")
    }
    command = Array(content[(nameEnd + 9)..<(nameEnd + 9 + size)])
  }
}

import EngineAPI

@testable import CQLWire
@testable import Server

/// Formats CQL protocol responses as text: `ready`, `rows a=1 b=x`, `error 2200 …`.
enum CQLResponses {
  /// - Parameter isFramed: whether responses are wrapped in frames, as in version 5 after READY.
  static func texts(in output: [UInt8], isFramed: Bool = false) throws -> [String] {
    var rest = output
    if isFramed {
      var messages: [UInt8] = []
      while let (payload, size) = try CQLFrame.read(rest.span) {
        messages += payload
        rest.removeFirst(size)
      }
      rest = messages
    }
    var texts: [String] = []
    while rest.count >= CQLEnvelope.headerSizeBytes {
      // Clear the version's direction bit, so that the response can be parsed as a request.
      rest[0] &= 0x7F
      guard let (envelope, size) = try CQLEnvelope.read(rest.span) else { break }
      texts.append(try text(of: envelope))
      rest.removeFirst(size)
    }
    return texts
  }

  private static func text(of envelope: CQLEnvelope) throws -> String {
    let opcode = CQLEnvelope.Opcode(rawValue: envelope.opcode)
    let name = opcode.map { "\($0)" } ?? "?"
    return try RecordReader.read(envelope.body) { (reader) throws(RecordError) in
      var marks = ""
      if envelope.flags & CQLEnvelope.Flags.traced != 0 {
        _ = try reader.take(16)
        marks += "traced "
      }
      if envelope.flags & CQLEnvelope.Flags.warned != 0 {
        for _ in 0..<(try reader.bigEndian(UInt16.self)) {
          marks += "'\(try reader.text(sizedBy: UInt16.self))' "
        }
      }
      switch opcode {
      case .error:
        let code = String(try reader.bigEndian(UInt32.self), radix: 16)
        return "error \(code) \(try reader.text(sizedBy: UInt16.self))"
      case .result: return marks + (try result(&reader, envelope.version))
      case .event: return "event" + (try words(&reader))
      default: return name
      }
    }
  }

  private static func words(_ reader: inout RecordReader) throws(RecordError) -> String {
    var words = ""
    while !reader.isAtEnd { words += " " + (try reader.text(sizedBy: UInt16.self)) }
    return words
  }

  private static func result(_ reader: inout RecordReader, _ version: UInt8) throws(RecordError)
    -> String
  {
    switch try reader.bigEndian(UInt32.self) {
    case 1: return "done"
    case 2: return try rows(&reader)
    case 3: return "use" + (try words(&reader))
    case 4: return "prepared"
    case 5: return "change" + (try words(&reader))
    default: return "?"
    }
  }

  private static func rows(_ reader: inout RecordReader) throws(RecordError) -> String {
    let flags = try reader.bigEndian(UInt32.self)
    let count = Int(try reader.bigEndian(UInt32.self))
    if flags & 2 != 0 { _ = try reader.sized(by: Int32.self) }
    var columns = [(name: String, type: UInt16)](repeating: ("", 0), count: count)
    if flags & 4 == 0 {
      if flags & 8 != 0 { _ = try reader.sized(by: UInt16.self) }
      _ = try reader.text(sizedBy: UInt16.self)
      _ = try reader.text(sizedBy: UInt16.self)
      for column in 0..<count {
        // These tests select native types only.
        columns[column] = (
          try reader.text(sizedBy: UInt16.self) + "=", try reader.bigEndian(UInt16.self)
        )
      }
    }
    var text = flags & 2 != 0 ? "more rows" : "rows"
    for _ in 0..<(try reader.bigEndian(UInt32.self)) {
      text += " |"
      for column in columns { text += " \(column.name)\(try cell(&reader, column.type))" }
    }
    return text
  }

  /// - Parameter type: the protocol's type ID, where 9 is `int`.
  private static func cell(_ reader: inout RecordReader, _ type: UInt16) throws(RecordError)
    -> String
  {
    let size = try reader.bigEndian(Int32.self)
    guard size >= 0 else { return "null" }
    let bytes = Array(try reader.take(Int(size)))
    return type == 9
      ? BigEndian.integer(bytes, as: Int32.self).map { "\($0)" } ?? "?"
      : String(decoding: bytes, as: UTF8.self)
  }
}

import EngineAPI
import QueueEngine

/// A request as the payload of a method frame, for the server and for the client.
extension QueueRequest {
  private static let methods = Dictionary(
    uniqueKeysWithValues: AMQPMethod.allCases.map {
      ($0.layout.classID << 16 | $0.layout.methodID, $0)
    })

  /// Decodes the fields that follow a method's class ID and method ID.
  /// - Returns: nil for an unknown method.
  init?(_ classID: Int, _ methodID: Int, _ reader: inout AMQPReader) throws(AMQPReader.FrameError) {
    let isRecoverAsync = (classID, methodID) == (60, 100)
    guard let method = isRecoverAsync ? .recover : Self.methods[classID << 16 | methodID] else {
      return nil
    }
    self.init(method, flags: isRecoverAsync ? [.noWait] : [])
    for field in method.layout.fields {
      switch field {
      case .reserved: _ = try reader.number(2)
      case .name(let name):
        let text = try reader.shortText()
        // RabbitMQ skips this check for methods that carry a message.
        guard
          method == .publish
            || String(validating: ShortString.bytes(of: text), as: UTF8.self) != nil
        else {
          throw AMQPReader.FrameError(code: 501, text: "FRAME_ERROR - Malformed UTF-8 in shortstr")
        }
        self[name] = text
      case .flags(let all):
        let bits = try reader.bits()
        for (index, flag) in all.enumerated() where bits >> index & 1 == 1 { flags.append(flag) }
      case .prefetch: prefetch = (try reader.number(4), try reader.number(2))
      case .deliveryTag: deliveryTag = UInt64(truncatingIfNeeded: try reader.number(8))
      case .arguments: arguments = try reader.table()
      }
    }
  }

  func encoded() throws(EngineError) -> AMQPWriter {
    let layout = method.layout
    var writer = AMQPWriter(layout.classID, layout.methodID)
    for field in layout.fields {
      switch field {
      case .reserved: writer.number(0, 2)
      case .name(let name):
        guard ShortString.bytes(of: self[name]).count < 256 else {
          throw EngineError("usage", .usage, "\(name.rawValue) has more than 255 bytes")
        }
        writer.short(self[name])
      case .flags(let all):
        writer.number(all.reversed().reduce(0) { $0 << 1 | (has($1) ? 1 : 0) }, 1)
      case .prefetch:
        writer.number(prefetch.sizeBytes, 4)
        writer.number(prefetch.count, 2)
      case .deliveryTag: writer.number(Int(truncatingIfNeeded: deliveryTag ?? 0), 8)
      case .arguments: writer.table(arguments)
      }
    }
    return writer
  }
}

/// The property list of a content header. Its flags show which properties follow.
extension MessageProperties {
  init(_ reader: inout AMQPReader) throws(AMQPReader.FrameError) {
    self.init()
    let flags = try reader.number(2)
    guard flags != 0 else { return }
    for (index, property) in Self.kinds.enumerated() where flags >> (15 - index) & 1 == 1 {
      let value: FieldValue
      switch property.kind {
      case .text: value = .longString(Array(try reader.take(try reader.number(1))))
      case .octet: value = .number(Int64(try reader.number(1)))
      case .timestamp:
        let seconds = Int64(try reader.number(8))
        value = seconds < 0 ? .timestamp(UInt64(bitPattern: seconds)) : .number(seconds)
      case .table: value = .table(try reader.table())
      }
      fields.append(TableField(property.name, value))
    }
  }

  func encode(to writer: inout AMQPWriter) {
    let start = writer.bytes.count
    writer.number(0, 2)
    guard !fields.isEmpty else { return }
    var flags = 0
    for (index, property) in Self.kinds.enumerated() {
      switch fields[field: property.name] {
      case .longString(let bytes)?: writer.short(bytes)
      case .integer(let number, _)?: writer.number(Int(number), property.kind == .octet ? 1 : 8)
      case .timestamp(let seconds)?: writer.number(Int(truncatingIfNeeded: seconds), 8)
      case .table(let table)?: writer.table(table)
      default: continue
      }
      flags |= 1 << (15 - index)
    }
    writer.replace(at: start, with: flags, 2)
  }
}

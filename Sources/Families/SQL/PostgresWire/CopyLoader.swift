import EngineAPI
import SQLSyntax

/// Buffers the data of a COPY FROM STDIN until the client sends CopyDone.
final class CopyLoader {
  static let signature: [UInt8] = Array("PGCOPY\n".utf8) + [0xFF, 0x0D, 0x0A, 0x00]

  private let transfer: DataTransfer
  private var bytes: [UInt8] = []
  /// Nil until the COPY ends. Fails with 57014 on CopyFail, or 08P01 on an unexpected message.
  private(set) var result: Result<[UInt8], EngineError>?

  init(_ transfer: DataTransfer) { self.transfer = transfer }

  func receive(_ kind: MessageKind, _ body: [UInt8]) {
    switch kind {
    case .copyData: bytes += body
    case .copyDone: result = .success(bytes)
    case .copyFail:
      let reason = String(decoding: body.prefix { $0 != 0 }, as: UTF8.self)
      result = .failure(
        EngineError(.queryCanceled, .interrupted, "COPY from stdin failed: \(reason)"))
    // Ignored, because clients may send these before they learn that the statement is a COPY.
    case .flush, .sync: break
    default:
      let letter = Hexadecimal.text(of: kind.rawValue).uppercased()
      result = .failure(
        EngineError(
          .protocolViolation, .usage, "unexpected message type 0x\(letter) during COPY from stdin"))
    }
  }

  /// The COPY statement followed by its data lines.
  func statement(_ data: [UInt8], _ session: (any StatementPreparer)?) throws(EngineError)
    -> [UInt8]
  {
    let lines = transfer.isBinary ? try lines(ofBinary: data, session) : data
    return transfer.statement + Array("\n;\n".utf8) + lines
  }

  /// Converts rows in binary COPY format to lines in text format.
  private func lines(ofBinary data: [UInt8], _ session: (any StatementPreparer)?)
    throws(EngineError)
    -> [UInt8]
  {
    var reader = MessageReader(data)
    guard data.starts(with: Self.signature) else {
      throw EngineError(.badCopyFileFormat, .usage, "COPY file signature not recognized")
    }
    _ = try reader.take(Self.signature.count + 4)
    _ = try reader.take(Int(try reader.integer(Int32.self)))
    var lines: [UInt8] = []
    while !reader.isAtEnd {
      let count = Int(try reader.integer(Int16.self))
      if count == -1 { break }
      guard count == transfer.types.count else {
        throw EngineError(
          .badCopyFileFormat, .usage,
          "row field count is \(count), expected \(transfer.types.count)")
      }
      for (index, type) in transfer.types.enumerated() {
        if index > 0 { lines.append(0x09) }
        let size = Int(try reader.integer(Int32.self))
        if size == -1 {
          lines += Array("\\N".utf8)
        } else {
          let value = Array(try reader.take(size))
          Self.append(
            try session?.text(of: value.span, type: type, isBinary: true) ?? "", to: &lines)
        }
      }
      lines.append(0x0A)
    }
    return lines
  }

  private static func append(_ text: String, to line: inout [UInt8]) {
    for byte in text.utf8 {
      switch byte {
      case 0x09: line += Array("\\t".utf8)
      case 0x0A: line += Array("\\n".utf8)
      case 0x0D: line += Array("\\r".utf8)
      case 0x5C: line += Array("\\\\".utf8)
      default: line.append(byte)
      }
    }
  }
}

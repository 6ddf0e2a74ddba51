import EngineAPI
import SQLEngine
import Server
import Workbench

/// Reads and writes statements, names and messages in the client's encoding.
extension PostgreSQLHandler {
  /// The client encoding; nil for UTF-8.
  var encoding: ClientEncoding? {
    preparer?.setting("client_encoding").flatMap { try? ClientEncoding.named($0) }
  }

  /// Reads a string and converts it to UTF-8.
  func text(_ reader: inout MessageReader) throws(EngineError) -> [UInt8] {
    let bytes = try reader.bytesOfText()
    // All client encodings agree with ASCII.
    guard bytes.contains(where: { $0 >= 0x80 }), let encoding else { return bytes }
    return try encoding.decoded(bytes.span)
  }

  func name(_ reader: inout MessageReader) throws(EngineError) -> String {
    String(decoding: try text(&reader), as: UTF8.self)
  }

  func write(_ columns: [Column], _ formats: ResultFormats) {
    let isASCII = columns.allSatisfy { $0.name.utf8.allSatisfy { $0 < 0x80 } }
    MessageWriter.write(
      columns, formats, encoding: isASCII ? nil : encoding, to: &connection.output)
  }

  /// - Parameter text: the statement text, used to compute the error position.
  func write(_ error: EngineError, in text: [UInt8] = []) {
    // A session that has terminated itself reports that once, as FATAL.
    if Termination.allCases.contains(where: { $0.error.code == error.code }) {
      session?.takePushes()
    }
    guard !connection.isClosing else { return }
    write(notices: error.notices)
    guard error.scope != .connection else {
      MessageWriter.write(error, severity: "FATAL", to: &connection.output)
      return connection.end()
    }
    MessageWriter.write(error, in: text, encoding: encoding, to: &connection.output)
  }

  func write(notices: [Notice]) {
    // RAISE has applied the `client_min_messages` that its function ran with.
    for notice in notices where notice.fields[.context] != nil || isWanted(notice) {
      MessageWriter.write(notice, encoding: encoding, to: &connection.output)
    }
  }

  /// Applies `client_min_messages`.
  private func isWanted(_ notice: Notice) -> Bool {
    let threshold = preparer?.setting("client_min_messages")?.lowercased()
    return switch notice.severity {
    case .notice: threshold != "warning" && threshold != "error"
    case .warning: threshold != "error"
    default: true
    }
  }
}

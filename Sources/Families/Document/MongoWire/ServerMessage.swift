import DocumentEngine
import EngineAPI

/// Frames the server's replies, and builds the errors that do not come from the engine.
enum ServerMessage {
  private enum Operation {
    static let reply: Int32 = 1
    static let message: Int32 = 2013
  }

  /// Appends a reply document, framed as `OP_MSG` or `OP_REPLY` to match the request.
  static func write(
    _ document: [UInt8], to id: Int32, _ form: ClientMessage.OpCode, number: Int32,
    output: inout [UInt8]
  ) {
    let isMessage = form == .message
    let headSize = ClientMessage.headSizeBytes + (isMessage ? 5 : 20)
    output.append(littleEndian: Int32(headSize + document.count))
    output.append(littleEndian: number)
    output.append(littleEndian: id)
    output.append(littleEndian: isMessage ? Operation.message : Operation.reply)
    if isMessage {
      // No flags, followed by one body section (kind 0).
      output.append(littleEndian: Int32(0))
      output.append(0)
    } else {
      // The `AwaitCapable` flag, cursor ID 0, `startingFrom` 0, and one document.
      output.append(littleEndian: Int32(8))
      output.append(littleEndian: Int64(0))
      output.append(littleEndian: Int32(0))
      output.append(littleEndian: Int32(1))
    }
    output.append(contentsOf: document)
  }

  /// MongoDB's codes for errors that interrupt a command, by the engine's error name.
  private static let codes: [String: Int32] = ["Interrupted": 11601, "MaxTimeMSExpired": 50]

  /// The `{ok: 0, …}` reply for an error that the engine did not turn into a reply itself.
  static func errorReply(_ error: EngineError) -> BSONDocument {
    let name = error.code == EngineError.interrupted().code ? "Interrupted" : error.code
    let code = codes[name]
    return errorReply(error.message, code: code ?? 1, name: code == nil ? "InternalError" : name)
  }

  static func errorReply(_ message: String, code: Int32, name: String) -> BSONDocument {
    [
      "ok": 0.0, "errmsg": .string(message), "code": .int32(code), "codeName": .string(name),
    ]
  }

  /// The HTTP response for a browser that connects to this port.
  static let httpResponse = Array(
    ("HTTP/1.0 200 OK\r\nConnection: close\r\nContent-Type: text/plain\r\n\r\n"
      + "It looks like you are trying to access MongoDB over HTTP on the native driver port.\r\n")
      .utf8)
}

import DocumentEngine
import EngineAPI

/// Frames the server's replies, and builds the errors that do not come from the engine.
enum ServerMessage {
  private enum Operation {
    static let reply: Int32 = 1
    static let message: Int32 = 2013
  }

  /// Appends a document in the form that its request came in.
  static func write(
    _ document: [UInt8], to id: Int32, _ form: ClientMessage.Form, number: Int32,
    output: inout [UInt8]
  ) {
    let isMessage = form == .message
    let headSize = ClientMessage.headSizeBytes + (isMessage ? 5 : 20)
    output.append(littleEndian: Int32(headSize + document.count))
    output.append(littleEndian: number)
    output.append(littleEndian: id)
    output.append(littleEndian: isMessage ? Operation.message : Operation.reply)
    if isMessage {
      // No flags, and a section that is a document.
      output.append(littleEndian: Int32(0))
      output.append(0)
    } else {
      // The server knows how to wait; there is no cursor; from 0 on comes one document.
      output.append(littleEndian: Int32(8))
      output.append(littleEndian: Int64(0))
      output.append(littleEndian: Int32(0))
      output.append(littleEndian: Int32(1))
    }
    output.append(contentsOf: document)
  }

  /// Errors that end a command from outside, by the names that the engine has for them.
  private static let codes: [String: Int32] = ["Interrupted": 11601, "MaxTimeMSExpired": 50]

  /// `{ok: 0, …}` for what is no answer of the engine.
  static func refusal(_ error: EngineError) -> BSONDocument {
    let name = error.code == EngineError.interrupted().code ? "Interrupted" : error.code
    let code = codes[name]
    return refusal(error.message, code: code ?? 1, name: code == nil ? "InternalError" : name)
  }

  static func refusal(_ message: String, code: Int32, name: String) -> BSONDocument {
    [
      "ok": 0.0, "errmsg": .string(message), "code": .int32(code), "codeName": .string(name),
    ]
  }

  /// What browsers get that are sent here.
  static let page = Array(
    ("HTTP/1.0 200 OK\r\nConnection: close\r\nContent-Type: text/plain\r\n\r\n"
      + "It looks like you are trying to access MongoDB over HTTP on the native driver port.\r\n")
      .utf8)
}

import EngineAPI
import WideColumnEngine

/// Encodes and decodes ERROR responses: the error code, the message and the fields specific to each
/// code.
///
/// **Source:** Cassandra's `native_protocol_v5.spec`, section 8.
package enum CQLFailure {
  private enum Code: UInt32 {
    case server = 0x0000
    case `protocol` = 0x000A
    case authentication = 0x0100
    case unavailable = 0x1000
    case overloaded = 0x1001
    case isBootstrapping = 0x1002
    case truncation = 0x1003
    case writeTimeout = 0x1100
    case readTimeout = 0x1200
    case readFailure = 0x1300
    case function = 0x1400
    case writeFailure = 0x1500
    case syntax = 0x2000
    case unauthorized = 0x2100
    case invalid = 0x2200
    case configuration = 0x2300
    case alreadyExists = 0x2400
    case unprepared = 0x2500
  }

  /// Error codes by Cassandra exception name, without the `Exception` suffix.
  private static let codes: [String: Code] = [
    "Protocol": .protocol, "Authentication": .authentication, "Unavailable": .unavailable,
    "Overloaded": .overloaded, "IsBootstrapping": .isBootstrapping, "Truncate": .truncation,
    "WriteTimeout": .writeTimeout, "ReadTimeout": .readTimeout, "ReadFailure": .readFailure,
    "FunctionExecution": .function, "OperationExecution": .function, "WriteFailure": .writeFailure,
    "Syntax": .syntax, "Unauthorized": .unauthorized, "InvalidRequest": .invalid,
    "Configuration": .configuration, "AlreadyExists": .alreadyExists,
  ]

  package static func isName(_ name: String) -> Bool {
    name.hasPrefix("Server") || code(of: EngineError(name, .usage, "")) != .server
  }

  private static func code(of error: EngineError) -> Code {
    var name = error.code[...]
    for ending in ["Exception", "Error"] where name.hasSuffix(ending) {
      name.removeLast(ending.count)
    }
    if let code = codes[String(name)] { return code }
    // An unreachable node is reported like one that is known to be down.
    return error.code == "unreachable" ? .unavailable : .server
  }

  /// Converts the code and message of a server's ERROR response to an `EngineError`.
  static func error(_ number: UInt32, _ message: String) -> EngineError {
    let name = codes.filter { $0.value.rawValue == number }.keys.min()
    return EngineError(name.map { $0 + "Exception" } ?? "ServerError", .usage, message)
  }

  /// The body of an ERROR.
  /// - Parameter request: nil if the message could not be decoded.
  static func body(_ error: EngineError, of request: CQLRequest?) -> [UInt8] {
    let request = request ?? CQLRequest(.statement, version: 4)
    let code = code(of: error)
    var body: [UInt8] = []
    body.append(bigEndian: code.rawValue)
    let message = error.message + (error.hint.map { "\n\($0)" } ?? "")
    body.append(message.utf8.prefix(Int(UInt16.max)), sizedBy: UInt16.self)
    let responses = error.responses ?? .init(received: 0, required: 1)
    func appendResponseCounts() {
      body.append(bigEndian: request.consistency.code)
      body.append(bigEndian: UInt32(responses.received))
      body.append(bigEndian: UInt32(responses.required))
    }
    switch code {
    case .unavailable:
      body.append(bigEndian: request.consistency.code)
      // A ring's hint begins with `2 of 3 required replicas`.
      let counts = (error.hint ?? "").split(separator: " ").prefix(3).compactMap { UInt32($0) }
      for count in counts.count == 2 ? counts.reversed() : [1, 0] { body.append(bigEndian: count) }
    case .writeTimeout:
      appendResponseCounts()
      body.append(request.writeType.utf8, sizedBy: UInt16.self)
      if request.writeType == "CAS", request.version >= 5 { body.append(bigEndian: UInt16(0)) }
    case .readTimeout:
      appendResponseCounts()
      body.append(responses.received > 0 ? 1 : 0)
    case .readFailure, .writeFailure:
      appendResponseCounts()
      // The failure count, or from version 5 on the reason map. Neither is tracked, so it is empty.
      body.append(bigEndian: UInt32(0))
      if code == .readFailure {
        body.append(0)
      } else {
        body.append(request.writeType.utf8, sizedBy: UInt16.self)
      }
    case .function:
      let function = Function(in: error.message)
      for name in ["system", function.name] { body.append(name.utf8, sizedBy: UInt16.self) }
      body.append(texts: function.argumentTypes)
    case .alreadyExists:
      // The message ends in `table "users" to keyspace "shop"` or `keyspace "shop"`.
      let names = error.message.split(separator: "\"").enumerated()
        .filter { $0.offset % 2 == 1 }.map(\.element)
      for name in [names.last ?? "", names.count > 1 ? names[0] : ""] {
        body.append(name.utf8, sizedBy: UInt16.self)
      }
    default: break
    }
    return body
  }

  /// The function named in an error message such as `execution of 'system.fromjson[text]' failed`.
  private struct Function {
    var name = ""
    var argumentTypes: [String] = []

    init(in message: String) {
      let quoted = message.split(separator: "'", omittingEmptySubsequences: false).dropFirst().first
      guard let quoted, quoted.hasPrefix("system."), quoted.hasSuffix("]"),
        let bracket = quoted.firstIndex(of: "[")
      else { return }
      name = String(quoted[..<bracket].dropFirst("system.".count))
      argumentTypes = quoted[quoted.index(after: bracket)...].dropLast().split(separator: ",")
        .map { String($0.drop { $0 == " " }) }
    }
  }

  /// The body of an UNPREPARED error, which makes the driver prepare the statement again.
  static func unprepared(_ id: [UInt8]) -> [UInt8] {
    var body: [UInt8] = []
    body.append(bigEndian: Code.unprepared.rawValue)
    let message =
      "Prepared query with ID \(Hexadecimal.text(of: id)) not found (either the query was not"
      + " prepared on this host (maybe the host has been restarted?) or you have prepared too many"
      + " queries and it has been evicted from the internal cache)"
    body.append(message.utf8, sizedBy: UInt16.self)
    body.append(id, sizedBy: UInt16.self)
    return body
  }
}

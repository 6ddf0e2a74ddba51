import EngineAPI
import RemoteClient

/// `\dump` for a real Redis server: a RESTORE for each key of every database or node. It is not a
/// consistent snapshot, because keys can change during the scan.
extension RESPClient {
  func dump() throws(EngineError) -> RowBatch? {
    guard !isInTransaction, !isListening else {
      throw EngineError("ERR", .usage, "ERR \\dump cannot run inside MULTI or while subscribed")
    }
    var lines = RowBatch(columnCount: 1)
    // Use separate connections, to leave the session's connection state unchanged.
    let client = try RESPClient(dialer, at: wire.endpoint)
    try client.appendFunctions(to: &lines)
    let info = try client.wire.run(["INFO", "cluster"]).bytes.text
    guard info.split(whereSeparator: \.isNewline).contains("cluster_enabled:1") else {
      let keyspace = try client.wire.run(["INFO", "keyspace"]).bytes.text
      for line in keyspace.split(whereSeparator: \.isNewline) where line.hasPrefix("db") {
        let number = String(line.dropFirst(2).prefix { $0 != ":" })
        _ = try client.wire.run(["SELECT", number])
        lines.append("SELECT \(number)")
        try client.appendKeys(to: &lines)
      }
      lines.append("SELECT 0")
      return lines
    }
    for endpoint in try client.masters() {
      try client.switchConnection(to: endpoint)
      try client.appendKeys(to: &lines)
    }
    return lines
  }

  private func appendFunctions(to lines: inout RowBatch) throws(EngineError) {
    let libraries: [Reply]
    do throws(EngineError) {
      libraries = try wire.run(["FUNCTION", "LIST", "WITHCODE"]).elements
    } catch {
      guard !error.endsConnection else { throw error }
      // Functions were added in Redis 7.
      guard error.message.hasPrefix("ERR unknown command") else {
        throw EngineError(
          error.code, error.category, "the dump needs the function libraries: \(error.message)",
          hint: "Connect as a user who may run FUNCTION LIST.")
      }
      return
    }
    for library in libraries {
      let fields = library.elements.map(\.bytes).drop { $0.text != "library_code" }
      guard let code = fields.dropFirst().first else {
        throw .malformedResponse("a function library has no code")
      }
      lines.append("FUNCTION LOAD REPLACE \(QuotedBytes.text(of: code))")
    }
  }

  private func appendKeys(to lines: inout RowBatch) throws(EngineError) {
    var cursor = "0"
    repeat {
      let page = try wire.run(["SCAN", cursor, "COUNT", "500"]).elements
      cursor = page.first?.bytes.text ?? "0"
      let keys = page.last?.elements.map(\.bytes) ?? []
      for key in keys {
        for command in ["PTTL", "DUMP"] { try wire.send(command: [Array(command.utf8), key]) }
      }
      for key in keys {
        let (time, value) = (try wire.reply(), try wire.reply())
        for case .error(let text) in [time, value] { throw EngineError("ERR", .usage, text) }
        // Skip a key that was deleted during the scan.
        guard case .integer(let milliseconds) = time, milliseconds != -2,
          case .bulk(let payload) = value
        else {
          continue
        }
        // A TTL of 0 means no expiry.
        let left = milliseconds < 0 ? 0 : max(1, milliseconds)
        lines.append(
          "RESTORE \(QuotedBytes.text(of: key)) \(left) \(QuotedBytes.text(of: payload)) REPLACE")
      }
    } while cursor != "0"
  }
}

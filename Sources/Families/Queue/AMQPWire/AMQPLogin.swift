import QueueEngine

/// The credentials and capabilities that a client sends in `connection.start-ok`.
struct AMQPLogin {
  static let mechanisms = ["PLAIN", "AMQPLAIN"]

  let program: String
  let mechanism: String
  /// The user and password, or nil for an unknown mechanism or a malformed response.
  var credentials: (user: String, password: String)?
  private var capabilities: FieldTable = []

  init(_ reader: inout AMQPReader) throws(AMQPReader.FrameError) {
    let properties = try reader.table()
    program = properties[field: "product"]?.string ?? ""
    if case .table(let table)? = properties[field: "capabilities"] { capabilities = table }
    mechanism = try reader.shortText()
    let response = try reader.longBytes()
    if mechanism == "AMQPLAIN" {
      // The response is a table without its size.
      var sized = AMQPWriter()
      sized.long(response)
      var fields = AMQPReader(sized.bytes)
      guard let table = try? fields.table(), let user = table[field: "LOGIN"]?.string,
        let password = table[field: "PASSWORD"]?.string
      else { return }
      credentials = (user, password)
    } else if mechanism == "PLAIN" {
      let parts = response.split(separator: 0, omittingEmptySubsequences: false)
        .map { String(decoding: $0, as: UTF8.self) }
      if parts.count == 3 { credentials = (parts[1], parts[2]) }
    }
  }

  /// Whether the client has declared that it understands one of RabbitMQ's extensions.
  func supports(_ capability: String) -> Bool { capabilities[field: capability] == .boolean(true) }
}

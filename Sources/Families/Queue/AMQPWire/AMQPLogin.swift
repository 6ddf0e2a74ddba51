import QueueEngine

/// Who a client says it is.
struct AMQPLogin {
  private(set) var user = ""
  private(set) var password = ""

  init(_ mechanism: String, _ response: [UInt8]) {
    if mechanism == "AMQPLAIN" {
      // A table without its size.
      var sized = AMQPWriter()
      sized.long(response)
      var reader = AMQPReader(sized.bytes)
      let table = try? reader.table()
      user = table?[field: "LOGIN"]?.string ?? ""
      password = table?[field: "PASSWORD"]?.string ?? ""
    } else {
      let parts = response.split(separator: 0, omittingEmptySubsequences: false)
      guard parts.count == 3 else { return }
      user = String(decoding: parts[1], as: UTF8.self)
      password = String(decoding: parts[2], as: UTF8.self)
    }
  }
}

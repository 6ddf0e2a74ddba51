import Core

/// Who a client says it is.
struct AMQPLogin {
  private var user = ""
  private var password = ""

  init(_ mechanism: String, _ response: [UInt8]) {
    if mechanism == "AMQPLAIN" {
      // A table without its size.
      var sized = AMQPWriter()
      sized.long(response)
      var reader = AMQPReader(sized.bytes)
      let table = try? reader.table()
      user = table?["LOGIN"]?.stringValue ?? ""
      password = table?["PASSWORD"]?.stringValue ?? ""
    } else {
      let parts = response.split(separator: 0, omittingEmptySubsequences: false)
      guard parts.count == 3 else { return }
      user = String(decoding: parts[1], as: UTF8.self)
      password = String(decoding: parts[2], as: UTF8.self)
    }
  }

  var options: [String] { ["user=\(user)", "password=\(password)"] }
}

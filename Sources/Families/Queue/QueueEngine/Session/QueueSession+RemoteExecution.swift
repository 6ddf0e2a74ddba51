import EngineAPI

/// The client of a real RabbitMQ receives the ``QueueRequest/storedWords`` of a request.
/// `queue.exists NAME` and `exchange.exists NAME` look up a name without closing the channel.
extension QueueSession: RemoteExecution {
  func relay(_ statement: Span<UInt8>, parameters: Parameters, to server: any RemoteServer)
    throws(EngineError) -> Outcome
  {
    try relay(words: try Self.split(statement).0, to: server)
  }

  func relay(words: [[UInt8]], to server: any RemoteServer) throws(EngineError) -> Outcome {
    guard let first = words.first else { return .tag("", notices: []) }
    guard let call = try Call(words), case .method(let method) = call.command.action else {
      throw .builtInOnly(
        "'\(String(decoding: first.prefix(60), as: UTF8.self))'",
        hint: "A real broker accepts only AMQP methods, which `\\help` lists.")
    }
    let request: QueueRequest
    do throws(EngineError) {
      request = try call.request(method) { (kind, name) throws(EngineError) in
        let question = [Array("\(kind.rawValue).exists".utf8), ShortString.bytes(of: name)]
        guard !name.isEmpty, case .value(true) = try server.sendRequest(question) else {
          return false
        }
        return true
      }
    } catch {
      var error = error
      // A missing destination has not closed the channel.
      if error.category == .reference { error.scope = nil }
      throw error
    }
    if let count = try call.number("prefetch", max: 65_535) {
      var qos = QueueRequest(.qos)
      qos.prefetch.count = count
      _ = try server.sendRequest(qos.storedWords)
    }
    let outcome = try server.sendRequest(request.storedWords)
    guard case .records(let records) = outcome, let record = records.first else { return outcome }
    if call.command.name == "consume" { briefConsumers.insert(record.text("consumer_tag")) }
    return call.command.name == "get"
      ? .records([Record(DeliveryRecord.brief(record.fields))]) : outcome
  }

  func formatPush(_ push: Push) -> Push {
    guard case .record(let record) = push, briefConsumers.contains(record.text("deliver")) else {
      return push
    }
    return .record(Record(DeliveryRecord.brief(record.fields)))
  }
}

import EngineAPI

/// A Kafka request while it runs in a session.
struct DriverCall {
  let session: StreamSession
  let sent: KafkaRequest
  /// False while the request is only peeked at, when it must not change anything.
  let isStatement: Bool

  var request: MessageFields { sent.fields }
  var form: WireForm { sent.form }
  var clientID: String { sent.clientID }
  var clientHost: String { sent.clientHost }
  var engine: StreamEngine { session.engine }
  var broker: Broker { session.engine.broker }
  var now: Int64 { session.engine.now }

  /// Where the client has found the server.
  var server: (host: String, port: Int) {
    let address = sent.serverAddress
    guard let colon = address.lastIndex(of: ":"), let port = Int(address[colon...].dropFirst())
    else { return ("localhost", 9092) }
    return (address[..<colon].filter { $0 != "[" && $0 != "]" }, port)
  }

  /// Answers for each partition that a list of topics names. An error is that partition's alone.
  func forEachPartition(
    _ answer: (TopicPartition, MessageFields) throws(EngineError) -> Value
  ) -> Value {
    .array(
      request.list("topics").map { topic in
        let name = topic.text("name")
        let partitions = topic.list("partitions").map { fields -> Value in
          let partition = TopicPartition(name, fields.partition)
          var values: [Value.Field] = [.init("partition", .number(partition.partition))]
          do throws(EngineError) {
            if case .document(let more) = try answer(partition, fields) { values += more }
          } catch { values += DriverError.fields(of: error) }
          return .document(values)
        }
        return ["name": .text(name), "partitions": .array(partitions)]
      })
  }

  /// Answers for each element of a list. An error is that element's alone.
  func forEach(
    _ list: String, _ answer: (MessageFields) throws(EngineError) -> Value
  ) -> Value {
    .array(
      request.list(list).map { element in
        var values: [Value.Field] = []
        do throws(EngineError) {
          if case .document(let more) = try answer(element) { values = more }
        } catch { values = DriverError.fields(of: error) }
        // What it was about stands in the answer, too.
        if case .document(let fields) = element.value { values += fields }
        if case .text = element.value {
          values += [.init("name", element.value), .init("group", element.value)]
        }
        return .document(values)
      })
  }
}

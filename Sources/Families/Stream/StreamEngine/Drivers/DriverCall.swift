import EngineAPI

/// A Kafka request while it runs in a session.
struct DriverCall {
  let session: StreamSession
  let sent: KafkaRequest
  /// False while the request is only peeked at, when it must not change anything.
  let isStatement: Bool
  /// The request's fields, or those of one element of a batched request.
  private(set) var request: MessageFields

  init(session: StreamSession, sent: KafkaRequest, isStatement: Bool) {
    (self.session, self.sent, self.isStatement) = (session, sent, isStatement)
    request = sent.fields
  }

  /// The call for one element of a request that batches several groups or transactions.
  func part(_ fields: MessageFields) -> DriverCall {
    var part = self
    part.request = fields
    return part
  }

  var form: WireForm { sent.form }
  var clientID: String { sent.clientID }
  var clientHost: String { sent.clientHost }
  var engine: StreamEngine { session.engine }
  var broker: Broker { session.engine.broker }
  var now: Int64 { session.engine.now }

  /// The address at which the client reached the server.
  var server: (host: String, port: Int) {
    let address = sent.serverAddress
    guard let colon = address.lastIndex(of: ":"), let port = Int(address[colon...].dropFirst())
    else { return ("localhost", 9092) }
    return (address[..<colon].filter { $0 != "[" && $0 != "]" }, port)
  }

  /// An `AuthorizedOperations` field: without an authorizer, all operations are allowed.
  /// - Parameter flag: the request field that enables it.
  func authorizedOperations(_ operations: AuthorizedOperations, if flag: String) -> Value {
    request.flag(flag) ? .number(operations.rawValue) : .null
  }

  /// Builds a response entry for each partition in the request's topic list. An error affects only
  /// its own partition.
  func forEachPartition(
    _ respond: (TopicPartition, MessageFields) throws(EngineError) -> Value
  ) -> Value {
    .array(
      request.list("topics").map { topic in
        let id = topic.topicID
        let name = id.map { broker.topicsByID[$0]?.name } ?? topic.name
        let partitions = topic.list("partitions").map { fields -> Value in
          let partition = TopicPartition(name ?? "", fields.partition)
          var values: [Value.Field] = [.init("partition", .number(partition.partition))]
          do throws(EngineError) {
            if let id, name == nil { throw .unknownTopicID(id.description) }
            if case .document(let more) = try respond(partition, fields) { values += more }
          } catch { values += DriverError.fields(of: error) }
          return .document(values)
        }
        return [
          "name": .text(name ?? ""), "id": id?.value ?? .null, "partitions": .array(partitions),
        ]
      })
  }

  /// Builds a response entry for each element of a request list. An error affects only its own
  /// element.
  func forEach(
    _ list: String, _ respond: (MessageFields) throws(EngineError) -> Value
  ) -> Value {
    .array(
      request.list(list).map { element in
        var values: [Value.Field] = []
        do throws(EngineError) {
          if case .document(let more) = try respond(element) { values = more }
        } catch { values = DriverError.fields(of: error) }
        // Echo the request element's fields in the response.
        if case .document(let fields) = element.value { values += fields }
        if case .text = element.value {
          values += [.init("name", element.value), .init("group", element.value)]
        }
        return .document(values)
      })
  }
}

/// The operations on each type of resource, as bits numbered by Kafka's `AclOperation`.
enum AuthorizedOperations: Int {
  case topic = 0b1101_1111_1000
  case group = 0b1_0100_1000
  case cluster = 0b1_1111_1010_0000
}

import Core

/// A message on its way, as words:
///
///     Fetch/11 │ the message behind its head │ client's id ∅ its host ∅ server's address │ error
///
/// With an error the message is refused, whatever it wants.
struct DriverCall {
  let session: StreamSession
  let message: DriverMessage
  let form: WireForm
  let request: MessageFields
  let clientID: String
  let clientHost: String
  /// Where the client has found the server.
  let server: (host: String, port: Int)
  /// Nothing else is to come of it than this error, which has come from outside.
  let refusal: EngineError?
  /// It is a statement, and not a question.
  var isStatement = false

  var engine: StreamEngine { session.engine }
  var broker: Broker { session.engine.broker }
  var now: Int64 { session.engine.now }

  /// - Returns: nil for words that are no message.
  /// - Throws: `InvalidRequestException` for a message that can't be read, or a version that is not
  ///   known.
  init?(_ words: [[UInt8]], in session: StreamSession) throws(EngineError) {
    guard let (message, version) = Self.title(of: words) else { return nil }
    (self.session, self.message) = (session, message)
    let isKnown = message.versions.contains(version)
    // A client that is too new for the first message asks once more, as old as the answer is.
    guard isKnown || message.number == ClusterMessages.apiVersionsNumber else {
      throw .kafka(
        "UnsupportedVersionException", .unsupported,
        "\(message.name) has no version \(version) here, only \(message.versions)")
    }
    form = isKnown ? message.form(version) : WireForm(version: 0)
    do throws(MessageReader.Fault) {
      var reader = MessageReader(words[1][...], form)
      if form.isFlexible { try reader.skipTags() }
      request = isKnown ? try reader.message(message.request) : MessageFields(.null)
    } catch {
      throw .kafka("InvalidRequestException", .syntax, "\(message.name) can't be read")
    }
    let context = words[2].split(separator: 0, omittingEmptySubsequences: false)
      .map { String(decoding: $0, as: UTF8.self) }
    clientID = context.first ?? ""
    clientHost = context.count > 1 ? context[1] : ""
    server = Self.place(context.count > 2 ? context[2] : "")
    let code = words.count > 3 ? String(decoding: words[3], as: UTF8.self) : nil
    refusal =
      isKnown
      ? code.map { .kafka($0, .conflict, "") }
      : .kafka("UnsupportedVersionException", .unsupported, "")
  }

  /// The message and its version; nil if the words are none.
  static func title(of words: [[UInt8]]) -> (DriverMessage, Int)? {
    guard words.count >= 3, let slash = words[0].lastIndex(of: UInt8(ascii: "/")),
      let message = DriverMessages.find(String(decoding: words[0][..<slash], as: UTF8.self)),
      let version = Int(String(decoding: words[0][(slash + 1)...], as: UTF8.self))
    else { return nil }
    return (message, version)
  }

  private static func place(_ address: String) -> (host: String, port: Int) {
    guard let colon = address.lastIndex(of: ":"), let port = Int(address[colon...].dropFirst())
    else { return ("localhost", 9092) }
    return (address[..<colon].filter { $0 != "[" && $0 != "]" }, port)
  }

  /// The answer as bytes, from behind the number that joins it with the question.
  func encoded(_ answer: Value, error: EngineError? = nil) -> [UInt8] {
    var writer = MessageWriter(form, errorCode: error.map(DriverError.code) ?? 0)
    // The first answer of all has an old head, as the client does not know yet whom it talks to.
    if form.isFlexible, message.number != ClusterMessages.apiVersionsNumber {
      writer.writeNoTags()
    }
    writer.write(answer, message.response)
    return writer.bytes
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

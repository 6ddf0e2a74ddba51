import Core

/// A real RabbitMQ gets the name of a method of AMQP, its fields as JSON, and a message's body.
/// `queue.exists` and `exchange.exists` are no methods: they ask without closing the channel.
extension QueueSession: RemoteExecution {
  /// What people type, and the method that it stands for.
  private static let shortNames = [
    "publish": "basic.publish", "get": "basic.get", "consume": "basic.consume",
    "cancel": "basic.cancel", "ack": "basic.ack", "nack": "basic.nack", "reject": "basic.reject",
    "purge": "queue.purge",
  ]

  func relay(_ statement: Span<UInt8>, parameters: Parameters, to server: any RemoteServer)
    throws(EngineError) -> Outcome
  {
    try relay(words: try Self.split(statement).0, to: server)
  }

  func relay(words: [[UInt8]], to server: any RemoteServer) throws(EngineError) -> Outcome {
    guard let first = words.first else { return .tag("", notices: []) }
    guard let (command, count) = CommandTable.find(words) else {
      throw .onlyHere(
        "'\(String(decoding: first.prefix(60), as: UTF8.self))'",
        hint: "A real broker takes the methods of AMQP, which `\\help` lists.")
    }
    let call = try Call(command, words.dropFirst(count), engine, self)
    var fields = try Self.fields(of: call, command)
    let method = Self.shortNames[command.name] ?? command.name
    var body: [UInt8] = []
    if method == "basic.publish" {
      body = call.bytes(call.wordCount - 1)
      fields.set("properties", .document(try call.properties().fields))
      if command.name == "publish" { try address(&fields, by: call, server) }
    }
    if let count = try call.number("prefetch", max: 65_535) {
      _ = try server.ask("basic.qos", [.init("prefetch_count", .int64(Int64(count)))])
    }
    let outcome = try server.ask(method, fields, body)
    guard case .records(let records) = outcome, let record = records.first else { return outcome }
    if command.name == "consume", let tag = record.fields[field: "consumer_tag"]?.string {
      briefConsumers.insert(tag)
    }
    return command.name == "get" ? .records([Record(Broker.brief(record.fields))]) : outcome
  }

  func shown(_ push: Push) -> Push {
    guard case .record(let record) = push, let tag = record.fields[field: "deliver"]?.string,
      briefConsumers.contains(tag)
    else { return push }
    return .record(Record(Broker.brief(record.fields)))
  }

  /// Words and options by their names.
  private static func fields(of call: Call, _ command: Command) throws(EngineError) -> FieldTable {
    var fields: FieldTable = []
    for (index, word) in command.words.prefix(call.wordCount).enumerated() where word != .body {
      fields.set(word.rawValue, .text(call.word(index)))
    }
    for option in command.options where option.name != "nowait" {
      let value: Value? =
        switch option.kind {
        case .flag: try call.flag(option.name).map(Value.boolean)
        case .number: try call.number(option.name, max: 65_535).map { .int64(Int64($0)) }
        case .text, .queue, .exchange: call.text(option.name).map(Value.text)
        case .table: nil
        }
      if let value { fields.set(option.name, value) }
    }
    if command.takesArguments { fields.set("arguments", .document(try call.arguments())) }
    return fields
  }

  /// `publish` names a queue, or an exchange with a routing key behind a slash.
  private func address(_ fields: inout FieldTable, by call: Call, _ server: any RemoteServer)
    throws(EngineError)
  {
    func exists(_ kind: String, _ name: String) throws(EngineError) -> Bool {
      let answer = try server.ask("\(kind).exists", [.init(kind, .text(name))])
      if case .value(.boolean(true)) = answer { return true }
      return false
    }
    guard call.wordCount > 1 else {
      guard call.text("exchange") == nil, call.text("routing_key") == nil else { return }
      throw .usage("publish needs a queue and a body", hint: "publish tasks \"resize 1.png\"")
    }
    let name = call.word(0)
    var (exchange, key) = ("", name)
    if try !exists("queue", name) {
      exchange = String(name.prefix { $0 != "/" })
      key = String(name.dropFirst(exchange.count + 1))
      guard !exchange.isEmpty, try exists("exchange", exchange) else {
        throw EngineError("404", .reference, "NOT_FOUND - no queue and no exchange '\(name)'")
      }
    }
    fields.set("exchange", .text(exchange))
    fields.set("routing_key", .text(call.text("routing_key") ?? key))
  }
}

extension RemoteServer {
  fileprivate func ask(_ method: String, _ fields: FieldTable, _ body: [UInt8] = [])
    throws(EngineError) -> Outcome
  {
    try ask([Array(method.utf8), Array(Value.document(fields).json.serialized().utf8), body])
  }
}

import EngineAPI

/// An AMQP method with its fields. The prompt's parser (``Call``) or the wire protocol creates it,
/// and ``Broker/execute(_:on:isBrief:)`` runs it.
///
/// Only the fields in the method's ``AMQPMethod/layout`` are used.
package struct QueueRequest: Request {
  package let method: AMQPMethod
  private var names: [(name: AMQPMethod.Name, value: String)]
  /// The flags that are set.
  package var flags: [AMQPMethod.Flag]
  package var arguments: FieldTable = []
  /// Nil for the channel's oldest unacknowledged delivery, which only the prompt can ask for.
  package var deliveryTag: UInt64?
  package var prefetch = (sizeBytes: 0, count: 0)
  package var properties = MessageProperties()
  package var body: [UInt8] = []

  package init(
    _ method: AMQPMethod, _ names: KeyValuePairs<AMQPMethod.Name, String> = [:],
    flags: [AMQPMethod.Flag] = []
  ) {
    (self.method, self.names, self.flags) = (method, names.map { ($0.key, $0.value) }, flags)
  }

  /// Parses ``storedWords``.
  package init(words: [[UInt8]]) throws(EngineError) {
    guard let call = try Call(words), case .method(let method) = call.command.action else {
      throw .usage("this request is not an AMQP method")
    }
    self = try call.request(method)
  }

  /// A short string; empty if it was not set.
  package subscript(name: AMQPMethod.Name) -> String {
    get { names.last { $0.name == name }?.value ?? "" }
    set { names.append((name, newValue)) }
  }

  package func has(_ flag: AMQPMethod.Flag) -> Bool { flags.contains(flag) }

  package var summary: RequestSummary {
    let targets: [AMQPMethod.Name] = [
      .queue, .destination, .exchange, .source, .routingKey, .vhost, .user,
    ]
    return RequestSummary(
      operation: method.rawValue, targets: targets.map { self[$0] }.filter { !$0.isEmpty })
  }

  /// The prompt command for this request. Its positional words come first, where ``Call`` never
  /// takes them for options.
  package var storedWords: [[UInt8]] {
    let positional = CommandTable.command(method.rawValue)?.words ?? []
    var words = [Array(method.rawValue.utf8)]
    func add(_ name: String, _ value: String) {
      words.append(Array(name.utf8) + [UInt8(ascii: "=")] + ShortString.bytes(of: value))
    }
    func add(_ name: String, _ table: FieldTable) {
      guard !table.isEmpty else { return }
      let option =
        table.isJSON ? "\(name)=\(table.json.serialized())" : "\(name).typed=\(table.typedText)"
      words.append(Array(option.utf8))
    }
    if method == .publish { words.append(body) }
    for field in method.layout.fields {
      switch field {
      case .reserved: break
      case .name(.queue) where method == .queueDeclare: words += Call.words(naming: self[.queue])
      case .name(let name) where positional.contains { $0.rawValue == name.rawValue }:
        words.append(ShortString.bytes(of: self[name]))
      case .name(let name): add(name.rawValue, self[name])
      case .flags(let all):
        for flag in all where flag == .requeue || has(flag) && flag != .noWait {
          add(flag.rawValue, "\(has(flag))")
        }
      case .prefetch:
        add("prefetch_size", "\(prefetch.sizeBytes)")
        add("prefetch_count", "\(prefetch.count)")
      case .deliveryTag:
        // Only the short forms, such as `ack`, may omit the tag.
        if deliveryTag == nil { words[0].removeFirst("basic.".count) }
        if let deliveryTag { words.append(Array("\(deliveryTag)".utf8)) }
      case .arguments: add("arguments", arguments)
      }
    }
    add("properties", properties.fields)
    return words
  }

  /// The line that runs this request in a script.
  package var line: String { storedWords.map(QuotedWord.text).joined(separator: " ") }
}

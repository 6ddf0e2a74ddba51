import EngineAPI

/// An AMQP method with its fields. The prompt's parser (``Call``) or the wire protocol creates it,
/// and ``RequestHandler/execute(_:isBrief:)`` runs it.
///
/// Only the fields in the method's ``AMQPMethod/layout`` may be set or read.
package struct QueueRequest: Request {
  package let method: AMQPMethod
  /// A method has at most three short strings, so names that never occur together share a slot.
  private var names = (first: "", second: "", third: "")
  /// The flags that are set.
  package var flags: [AMQPMethod.Flag]
  package var arguments: FieldTable = []
  /// The delivery tag, or nil for the channel's oldest unacknowledged delivery, which only the
  /// prompt can request.
  package var deliveryTag: UInt64?
  package var prefetch = (sizeBytes: 0, count: 0)
  package var properties = MessageProperties()
  package var body: [UInt8] = []

  package init(
    _ method: AMQPMethod, _ names: KeyValuePairs<AMQPMethod.Name, String> = [:],
    flags: [AMQPMethod.Flag] = []
  ) {
    (self.method, self.flags) = (method, flags)
    for (name, value) in names { self[name] = value }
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
    get {
      switch name {
      case .queue, .destination, .vhost: names.first
      case .exchange, .source, .user: names.second
      case .routingKey, .type, .consumerTag, .password: names.third
      }
    }
    set {
      switch name {
      case .queue, .destination, .vhost: names.first = newValue
      case .exchange, .source, .user: names.second = newValue
      case .routingKey, .type, .consumerTag, .password: names.third = newValue
      }
    }
  }

  package func has(_ flag: AMQPMethod.Flag) -> Bool { flags.contains(flag) }

  package var summary: RequestSummary {
    var targets: [String] = []
    if !names.first.isEmpty { targets.append(names.first) }
    if !names.second.isEmpty { targets.append(names.second) }
    switch method {
    case .publish, .queueBind, .queueUnbind, .exchangeBind, .exchangeUnbind:
      if !self[.routingKey].isEmpty { targets.append(self[.routingKey]) }
    default: break
    }
    return RequestSummary(operation: method.rawValue, targets: targets)
  }

  /// For each method, the name of its prompt command and the fields that are positional there.
  private static let commands = AMQPMethod.allCases.map { method in
    let words = CommandTable.command(method.rawValue)?.words ?? []
    return (
      name: Array(method.rawValue.utf8),
      positional: words.compactMap { AMQPMethod.Name(rawValue: $0.rawValue) }
    )
  }

  private static func option(_ name: String, _ value: String) -> [UInt8] {
    var word: [UInt8] = []
    word.reserveCapacity(name.utf8.count + 1 + value.utf8.count)
    ShortString.append(name, to: &word)
    word.append(UInt8(ascii: "="))
    ShortString.append(value, to: &word)
    return word
  }

  /// The prompt command for this request. Its positional words come first, so ``Call`` never parses
  /// them as options.
  package var storedWords: [[UInt8]] {
    let (command, positional) = Self.commands[method.index]
    var words: [[UInt8]] = []
    words.reserveCapacity(6)
    words.append(command)
    func add(_ name: String, _ value: String) { words.append(Self.option(name, value)) }
    func add(_ name: String, _ table: FieldTable) {
      guard !table.isEmpty else { return }
      guard table.isJSON else { return add(name + ".typed", table.typedText) }
      var word = Self.option(name, "")
      table.json.write(to: &word, spaced: false)
      words.append(word)
    }
    if method == .publish { words.append(body) }
    for field in method.layout.fields {
      switch field {
      case .reserved: break
      case .name(.queue) where method == .queueDeclare: words += Call.words(naming: self[.queue])
      case .name(let name) where positional.contains(name):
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
        if let deliveryTag { words.append(Array(String(deliveryTag).utf8)) }
      case .arguments: add("arguments", arguments)
      }
    }
    add("properties", properties.fields)
    return words
  }

  /// The line that runs this request in a script.
  package var line: String { storedWords.map(QuotedWord.text).joined(separator: " ") }
}

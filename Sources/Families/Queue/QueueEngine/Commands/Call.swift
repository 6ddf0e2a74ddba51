import EngineAPI

/// A parsed prompt command: its positional words and its options.
struct Call {
  let command: Command
  private var words: [[UInt8]] = []
  private var values: [(name: String, value: [UInt8]?)] = []

  /// Parses a command line into positional words and options.
  ///
  /// An option is a flag, or `name=value` with a name that the command accepts. A token needed as a
  /// positional word is treated as one even if it looks like an option, since a body can contain
  /// anything.
  /// - Returns: nil if the line does not start with the name of a command.
  init?(_ line: [[UInt8]]) throws(EngineError) {
    guard let (command, count) = CommandTable.find(line) else { return nil }
    self.command = command
    var parts = line.dropFirst(count)
    if case .method(.queueDeclare) = command.action, parts.first == [],
      let named = parts.dropFirst().first, named.starts(with: Self.namePrefix.utf8)
    {
      words = [Array(named.dropFirst(Self.namePrefix.count))]
      parts = parts.dropFirst(2)
    }
    if line.count > 3, line[2].isEmpty, line[3].starts(with: Self.bodyPrefix.utf8),
      line[0].elementsEqual("publish".utf8)
    {
      words = [line[1], Array(line[3].dropFirst(Self.bodyPrefix.count))]
      parts = line.dropFirst(4)
    }
    // Programs put the positional words first, in which case there is no ambiguity.
    let needed = command.words.count - command.optionalCount
    let options = parts.map { Self.option($0, of: command) }
    var missing = max(0, needed - words.count - options.count { $0 == nil })
    var isLeading = true
    for (part, option) in zip(parts, options) {
      if let option, !(isLeading && missing > 0) {
        values.append(option)
      } else {
        if option != nil { missing -= 1 }
        guard words.count < command.words.count else { throw Self.unexpected(part, command) }
        words.append(part)
      }
      isLeading = isLeading && words.count < needed
    }
    guard words.count >= needed else {
      throw .usage(
        "\(command.name) needs \(command.words[words.count].rawValue.uppercased())",
        hint: command.name + " " + QueueManual.syntax(of: command))
    }
  }

  private static let namePrefix = "name="
  private static let bodyPrefix = "body="

  /// The words of a line whose third word was quoted. The body of `publish` is optional, so one
  /// that looks like an option is written as `"" body=persistent`.
  static func protectingBody(in line: [[UInt8]]) -> [[UInt8]] {
    guard line[0].elementsEqual("publish".utf8), let (command, _) = CommandTable.find(line),
      option(line[2], of: command) != nil, option(line[1], of: command) == nil,
      line.dropFirst(3).allSatisfy({ option($0, of: command) != nil })
    else { return line }
    return [line[0], line[1], [], Array(bodyPrefix.utf8) + line[2]] + line.dropFirst(3)
  }

  /// The words that name the queue in `queue.declare`. The name is optional there, so one that
  /// looks like an option is written as `"" name=durable`.
  static func words(naming queue: String) -> [[UInt8]] {
    let name = ShortString.bytes(of: queue)
    let isOption = CommandTable.command("queue.declare").flatMap { option(name, of: $0) } != nil
    return isOption ? [[], Array(namePrefix.utf8) + name] : [name]
  }

  /// The longest option name: `header.` plus a 255-byte short string.
  private static let optionNameLengthMax = 262

  /// Parses a token as an option. Returns nil if the command has no such option.
  private static func option(_ part: [UInt8], of command: Command) -> (String, [UInt8]?)? {
    // Limit the search for `=` to the maximum name length, since a body can be very long.
    let equals = part.withUnsafeBytes { part in
      let start = UnsafeRawBufferPointer(rebasing: part.prefix(optionNameLengthMax + 1))
      return ByteSearch.firstIndex(of: UInt8(ascii: "="), in: start)
    }
    guard let equals else { return command.flag(spelled: part).map { ($0, nil) } }
    let (name, value) = part.withUnsafeBufferPointer { part in
      (
        String(decoding: UnsafeBufferPointer(rebasing: part[..<equals]), as: UTF8.self),
        Array(UnsafeBufferPointer(rebasing: part[(equals + 1)...]))
      )
    }
    if command.hasOption(name) { return (name, value) }
    if command.takesArguments, isArgument(name) || name == "arguments.typed" {
      return (name, value)
    }
    let isProperty =
      MessageProperties.kind(of: name) != nil || name.hasPrefix("header.")
      || name == "properties.typed"
    return command.takesProperties && isProperty ? (name, value) : nil
  }

  private static func isArgument(_ name: String) -> Bool {
    name.hasPrefix("x-") || name == "alternate-exchange"
  }

  private static func unexpected(_ part: [UInt8], _ command: Command) -> EngineError {
    let text = String(decoding: part.prefix(80), as: UTF8.self)
    let name = String(text.prefix { $0 != "=" })
    return .usage(
      "\(command.name) does not take the argument '\(text)'",
      hint: NearestName.hint(name, among: command.options.map(\.name))
        ?? command.name + " " + QueueManual.syntax(of: command))
  }

  var wordCount: Int { words.count }

  private func bytes(_ index: Int) -> [UInt8] { index < words.count ? words[index] : [] }

  func word(_ index: Int) -> String { ShortString.text(of: bytes(index)) }

  private func text(_ name: String) -> String? {
    for (option, value) in values where option == name {
      return value.map(ShortString.text)
    }
    return nil
  }

  /// - Throws: `usage` if the value is not a Boolean.
  private func flag(_ name: String) throws(EngineError) -> Bool? {
    guard let found = values.last(where: { $0.name == name }) else { return nil }
    guard let value = found.value else { return true }
    switch String(decoding: value, as: UTF8.self).lowercased() {
    case "true", "yes", "1": return true
    case "false", "no", "0": return false
    default:
      throw .usage("\(name) must be true or false, not '\(String(decoding: value, as: UTF8.self))'")
    }
  }

  func number(_ name: String, max: Int) throws(EngineError) -> Int? {
    guard let text = text(name) else { return nil }
    guard let number = Int(text), number >= 0, number <= max else {
      throw .usage("\(name) must be a number from 0 to \(max), not '\(text)'")
    }
    return number
  }

  /// The argument table, from `arguments={…}` and any `x-…=` options.
  private func arguments() throws(EngineError) -> FieldTable {
    var table: FieldTable = []
    for (name, value) in values {
      guard let value else { continue }
      if name == "arguments" {
        for field in try Self.table(value, name) { table.set(field.name, field.value) }
      } else if name == "arguments.typed" {
        table += try Self.table(value, name)
      } else if Self.isArgument(name) {
        table.set(name, Self.value(value))
      }
    }
    return table
  }

  /// The message properties, from `properties={…}` and individually named options.
  private func properties() throws(EngineError) -> MessageProperties {
    var properties = MessageProperties()
    for (name, bytes) in values {
      if name == "persistent" {
        if try flag(name) == true { try properties.set("delivery_mode", .number(2)) }
        continue
      }
      guard let bytes else { continue }
      if name == "properties" || name == "properties.typed" {
        for field in try Self.table(bytes, name) { try properties.set(field.name, field.value) }
      } else if name.hasPrefix("header.") {
        properties.headers.set(String(name.dropFirst("header.".count)), Self.value(bytes))
      } else if let kind = MessageProperties.kind(of: name) {
        try properties.set(
          name, kind == .text ? .longString(bytes) : Self.value(bytes))
      }
    }
    return properties
  }

  /// Parses a typed value as JSON, or else treats it as a string.
  private static func value(_ bytes: [UInt8]) -> FieldValue {
    if let json = try? JSON(parsing: bytes), let value = FieldValue(json) { return value }
    return .longString(bytes)
  }

  private static func table(_ bytes: [UInt8], _ name: String) throws(EngineError) -> FieldTable {
    if name.hasSuffix(".typed") { return try FieldTable(typedText: ShortString.text(of: bytes)) }
    let json: JSON
    do throws(JSON.SyntaxError) { json = try JSON(parsing: bytes) } catch {
      throw .usage("\(name) is no JSON: \(error.message)", hint: "\(name)={\"a\": 1}")
    }
    guard let fields = FieldValue(json)?.table else {
      throw .usage("\(name) is a JSON object", hint: "\(name)={\"a\": 1}")
    }
    return fields
  }
}

extension Call {
  /// The AMQP request that this command represents.
  /// - Parameter exists: looks up the queue or exchange in `publish DESTINATION BODY`.
  func request(
    _ method: AMQPMethod,
    exists: (AMQPMethod.Name, String) throws(EngineError) -> Bool = { _, _ in true }
  ) throws(EngineError) -> QueueRequest {
    var request = QueueRequest(method)
    for field in method.layout.fields {
      switch field {
      case .reserved: break
      case .name(let name): request[name] = value(of: name)
      case .flags(let all):
        for one in all where try flag(one.rawValue) ?? (one == .requeue) && one != .noWait {
          request.flags.append(one)
        }
      case .prefetch:
        request.prefetch = (
          try number("prefetch_size", max: Int(UInt32.max)) ?? 0,
          try number("prefetch_count", max: 65_535) ?? 0
        )
      case .deliveryTag:
        request.deliveryTag = UInt64(word(0))
        guard request.deliveryTag != nil || words.isEmpty else {
          throw .usage("a delivery tag must be a number, not '\(word(0))'")
        }
      case .arguments: request.arguments = try arguments()
      }
    }
    guard method == .publish else { return request }
    if words.count == 2 {
      let (exchange, key) = try Self.destination(word(0), exists)
      (request[.exchange], request[.routingKey]) = (exchange, text("routing_key") ?? key)
    } else if command.words.count == 2, text("exchange") ?? text("routing_key") == nil {
      throw .usage("publish needs a queue and a body", hint: "publish tasks \"resize 1.png\"")
    }
    (request.properties, request.body) = (try properties(), words.last ?? [])
    return request
  }

  private func value(of name: AMQPMethod.Name) -> String {
    if let index = command.words.firstIndex(where: { $0.rawValue == name.rawValue }) {
      return word(index)
    }
    if let text = text(name.rawValue) { return text }
    return switch name {
    case .type: "direct"
    case .vhost: VirtualHost.defaultName
    case .user, .password: text("user") ?? User.guestName
    default: ""
    }
  }

  /// Resolves a queue's name, or an exchange's with an optional routing key: `logs/error.db`.
  private static func destination(
    _ name: String, _ exists: (AMQPMethod.Name, String) throws(EngineError) -> Bool
  ) throws(EngineError) -> (exchange: String, key: String) {
    if try exists(.queue, name) { return ("", name) }
    if let slash = name.firstIndex(of: "/"), try exists(.exchange, String(name[..<slash])) {
      return (String(name[..<slash]), String(name[name.index(after: slash)...]))
    }
    if !name.isEmpty, try exists(.exchange, name) { return (name, "") }
    throw .amqp(.notFound, "no queue or exchange '\(name)'")
  }
}

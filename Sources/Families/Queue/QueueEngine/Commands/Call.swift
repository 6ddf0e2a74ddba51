import Core

/// A command with what was typed behind its name.
struct Call {
  let engine: QueueEngine
  let session: QueueSession
  let channel: Channel
  private let command: Command
  private var words: [[UInt8]] = []
  private var values: [(name: String, value: [UInt8]?)] = []

  var broker: Broker { engine.broker }
  var connection: Connection { channel.connection }
  var host: VirtualHost { channel.connection.host }

  /// Tells words from options.
  ///
  /// An option is `name=value` with a name that the command knows, or a flag alone. Whatever is
  /// needed as a word is one, even if it looks like an option: a body may say anything.
  init(
    _ command: Command, _ parts: ArraySlice<[UInt8]>, _ engine: QueueEngine, _ session: QueueSession
  )
    throws(EngineError)
  {
    self.engine = engine
    self.session = session
    self.command = command
    channel = try engine.broker.channel(
      of: session.name, isLoggingIn: command.name == "connection.open")
    // Programs put the words first, and then nothing has to be told apart.
    let needed = command.words.count - command.optionalCount
    let options = parts.map { Self.option($0, of: command) }
    var missing = max(0, needed - options.count { $0 == nil })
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

  /// `header.` and a short string.
  private static let optionNameLengthMax = 262

  /// The option that a word is; nil if it is none of the command's.
  private static func option(_ part: [UInt8], of command: Command) -> (String, [UInt8]?)? {
    // No name is as long as a body may be.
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
    if command.takesArguments, name.hasPrefix("x-") || name == "alternate-exchange" {
      return (name, value)
    }
    let isProperty = MessageProperties.kind(of: name) != nil || name.hasPrefix("header.")
    return command.takesProperties && isProperty ? (name, value) : nil
  }

  private static func unexpected(_ part: [UInt8], _ command: Command) -> EngineError {
    let text = String(decoding: part.prefix(80), as: UTF8.self)
    let name = String(text.prefix { $0 != "=" })
    return .usage(
      "\(command.name) has no place for '\(text)'",
      hint: NearestName.hint(name, among: command.options.map(\.name))
        ?? command.name + " " + QueueManual.syntax(of: command))
  }

  var wordCount: Int { words.count }

  func bytes(_ index: Int) -> [UInt8] { index < words.count ? words[index] : [] }

  func word(_ index: Int) -> String { String(decoding: bytes(index), as: UTF8.self) }

  func text(_ name: String) -> String? {
    for (option, value) in values where option == name {
      return value.map { String(decoding: $0, as: UTF8.self) }
    }
    return nil
  }

  /// - Throws: `usage` for what is neither yes nor no.
  func flag(_ name: String) throws(EngineError) -> Bool? {
    guard let found = values.last(where: { $0.name == name }) else { return nil }
    guard let value = found.value else { return true }
    switch String(decoding: value, as: UTF8.self).lowercased() {
    case "true", "yes", "1": return true
    case "false", "no", "0": return false
    default:
      throw .usage("\(name) is true or false, not '\(String(decoding: value, as: UTF8.self))'")
    }
  }

  func number(_ name: String, max: Int) throws(EngineError) -> Int? {
    guard let text = text(name) else { return nil }
    guard let number = Int(text), number >= 0, number <= max else {
      throw .usage("\(name) is a number from 0 to \(max), not '\(text)'")
    }
    return number
  }

  /// `arguments={…}`, and each `x-…=` besides.
  func arguments() throws(EngineError) -> FieldTable {
    var table: FieldTable = []
    for (name, value) in values {
      guard let value else { continue }
      if name == "arguments" {
        for field in try Self.table(value, name) { table.set(field.name, field.value) }
      } else if name.hasPrefix("x-") || name == "alternate-exchange" {
        table.set(name, Self.value(value))
      }
    }
    return table
  }

  /// `properties={…}`, and each property by its name.
  func properties() throws(EngineError) -> MessageProperties {
    var properties = MessageProperties()
    for (name, bytes) in values {
      if name == "persistent" {
        if try flag(name) == true { try properties.set("delivery_mode", .int32(2)) }
        continue
      }
      guard let bytes else { continue }
      if name == "properties" {
        for field in try Self.table(bytes, name) { try properties.set(field.name, field.value) }
      } else if name.hasPrefix("header.") {
        properties.headers.set(String(name.dropFirst("header.".count)), Self.value(bytes))
      } else if let kind = MessageProperties.kind(of: name) {
        try properties.set(
          name, kind == .text ? .text(String(decoding: bytes, as: UTF8.self)) : Self.value(bytes))
      }
    }
    return properties
  }

  /// A value that was typed: JSON where it is some, else a text.
  private static func value(_ bytes: [UInt8]) -> Value {
    if let json = try? JSON(parsing: bytes), let value = Value(json) { return value }
    return .text(String(decoding: bytes, as: UTF8.self))
  }

  private static func table(_ bytes: [UInt8], _ name: String) throws(EngineError) -> FieldTable {
    let json: JSON
    do throws(JSON.SyntaxError) { json = try JSON(parsing: bytes) } catch {
      throw .usage("\(name) is no JSON: \(error.message)", hint: "\(name)={\"a\": 1}")
    }
    guard case .document(let fields)? = Value(json) else {
      throw .usage("\(name) is a JSON object", hint: "\(name)={\"a\": 1}")
    }
    return fields
  }
}

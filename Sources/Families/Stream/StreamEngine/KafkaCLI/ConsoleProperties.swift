import EngineAPI

/// The `--property` values of a console tool. A property that would not be honored is an error.
struct ConsoleProperties {
  private let values: [String: String]

  init(_ values: [String: String], flags: [String], texts: [String]) throws(EngineError) {
    for (name, value) in values.sorted(by: { $0.key < $1.key }) {
      if flags.contains(name) {
        guard ["true", "false"].contains(value.lowercased()) else {
          throw .usage("Property \(name) must be true or false, not '\(value)'")
        }
      } else if !texts.contains(name), !Self.leavesBytesUnchanged(name, value) {
        throw KafkaCLI.unsupported(
          "Property \(name) is not supported", hint: NearestName.hint(name, among: flags + texts))
      }
    }
    self.values = values
  }

  /// Whether a setting selects a serializer or deserializer for plain text or bytes.
  static func leavesBytesUnchanged(_ name: String, _ value: String) -> Bool {
    let type = value.split(separator: ".").last ?? ""
    return name.hasSuffix("serializer")
      && ["String", "ByteArray"].contains {
        type == $0 + "Serializer" || type == $0 + "Deserializer"
      }
  }

  func flag(_ name: String) -> Bool? { values[name].map { $0.lowercased() == "true" } }

  func bytes(_ name: String) -> [UInt8]? { values[name].map { Array($0.utf8) } }
}

/// Parses a line into a record, as `kafka-console-producer` does.
///
/// **Source:** Kafka 3.7, `ConsoleProducer.LineMessageReader`.
struct ConsoleReader {
  private let properties: ConsoleProperties

  init(_ values: [String: String]) throws(EngineError) {
    properties = try ConsoleProperties(
      values, flags: ["parse.key", "parse.headers", "ignore.error"],
      texts: [
        "key.separator", "headers.delimiter", "headers.separator", "headers.key.separator",
        "null.marker",
      ])
  }

  func message(_ line: [UInt8], at timestamp: Int64) throws(EngineError) -> Message {
    var rest = line
    var message = Message(timestamp: timestamp, value: nil)
    if properties.flag("parse.headers") == true,
      var text = nullable(try take("headers", before: "headers.delimiter", "\t", from: &rest))
    {
      let separator = properties.bytes("headers.separator") ?? Array(",".utf8)
      while !text.isEmpty {
        let (first, others) = Self.split(text, at: separator) ?? (text, [])
        var value = first
        let name = try take("header key", before: "headers.key.separator", ":", from: &value)
        message.headers.append(
          Message.Header(
            name: String(decoding: name ?? first, as: UTF8.self),
            value: name == nil ? nil : nullable(value)))
        text = others
      }
    }
    if properties.flag("parse.key") == true {
      message.key = nullable(try take("key", before: "key.separator", "\t", from: &rest))
    }
    message.value = nullable(rest)
    return message
  }

  private func nullable(_ bytes: [UInt8]?) -> [UInt8]? {
    bytes == properties.bytes("null.marker") ? nil : bytes
  }

  /// Removes and returns the part before a separator; nil if the separator is missing and
  /// `ignore.error` is set.
  private func take(
    _ what: String, before property: String, _ usual: String, from line: inout [UInt8]
  )
    throws(EngineError) -> [UInt8]?
  {
    guard let (part, rest) = Self.split(line, at: properties.bytes(property) ?? Array(usual.utf8))
    else {
      if properties.flag("ignore.error") == true { return nil }
      throw Self.noSeparator(what, in: line)
    }
    line = rest
    return part
  }

  static func split(_ line: [UInt8], at separator: [UInt8]) -> ([UInt8], [UInt8])? {
    guard !separator.isEmpty,
      let index = line.indices.first(where: { line[$0...].starts(with: separator) })
    else { return nil }
    return (Array(line[..<index]), Array(line[(index + separator.count)...]))
  }

  static func noSeparator(_ what: String, in line: [UInt8]) -> EngineError {
    .kafka(
      "KafkaException", .usage,
      "No \(what) separator found on line: '\(String(decoding: line, as: UTF8.self))'")
  }
}

/// Formats a record as `kafka-console-consumer` prints it.
///
/// **Source:** Kafka 3.7, `DefaultMessageFormatter`.
struct ConsoleFormat {
  private let properties: ConsoleProperties
  /// The deserializers of numbers, for `key` and `value`.
  private let numbers: [String: KafkaNumber]

  init(_ values: [String: String]) throws(EngineError) {
    var (values, numbers) = (values, [String: KafkaNumber]())
    for part in ["key", "value"] {
      let name = "\(part).deserializer"
      numbers[part] = values[name].flatMap { KafkaNumber(deserializer: $0) }
      if numbers[part] != nil { values[name] = nil }
    }
    self.numbers = numbers
    properties = try ConsoleProperties(
      values,
      flags: ["timestamp", "partition", "offset", "headers", "key", "value"].map { "print.\($0)" },
      texts: ["key.separator", "headers.separator", "null.literal"])
  }

  private func shows(_ what: String) -> Bool {
    properties.flag("print.\(what)") ?? (what == "value")
  }

  private func deserialized(_ bytes: [UInt8]?, _ part: String) throws(EngineError) -> [UInt8]? {
    guard let bytes, let number = numbers[part] else { return bytes }
    guard let text = number.value(of: bytes)?.plainText else {
      throw .kafka(
        "SerializationException", .usage,
        "Size of data received by \(number.rawValue)Deserializer is not \(number.sizeBytes)")
    }
    return Array(text.utf8)
  }

  func line(_ polled: StreamEngine.PolledRecord) throws(EngineError) -> [UInt8] {
    let message = polled.message
    let null = properties.bytes("null.literal") ?? Array("null".utf8)
    var parts: [[UInt8]] = []
    if shows("timestamp") { parts.append(Array("CreateTime:\(message.timestamp)".utf8)) }
    if shows("partition") { parts.append(Array("Partition:\(polled.partition.partition)".utf8)) }
    if shows("offset") { parts.append(Array("Offset:\(message.offset)".utf8)) }
    if shows("headers") {
      let headers = message.headers.map { Array("\($0.name):".utf8) + ($0.value ?? null) }
      let separator = properties.bytes("headers.separator") ?? Array(",".utf8)
      parts.append(
        headers.isEmpty ? Array("NO_HEADERS".utf8) : Array(headers.joined(separator: separator)))
    }
    if shows("key") { parts.append(try deserialized(message.key, "key") ?? null) }
    if shows("value") { parts.append(try deserialized(message.value, "value") ?? null) }
    return Array(parts.joined(separator: properties.bytes("key.separator") ?? [0x09]))
  }
}

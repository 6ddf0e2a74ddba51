import EngineAPI

/// Runs a kcat (formerly kafkacat) command line in `-C`, `-P`, `-L` or `-Q` mode.
///
/// **Source:** kcat's manual page, version 1.7.
struct KcatLine {
  let shell: KafkaCLI

  private var session: StreamSession { shell.session }
  private var options: KafkaCLIOptions { shell.options }

  private func value(_ letter: Character) -> String? { options["-\(letter)"] }
  private func has(_ letter: Character) -> Bool { value(letter) != nil }

  /// The settings of `-X`, under the names that Kafka's own clients use.
  private func settings(among keys: [ConfigurationKey]) throws(EngineError) -> [String: String] {
    let names = [
      "request.required.acks": "acks", "compression.codec": "compression.type",
      "queue.buffering.max.ms": "linger.ms",
    ]
    var settings: [String: String] = [:]
    for (name, value) in try options.pairs("-X").sorted(by: { $0.key < $1.key }) {
      let plain = name.replacingPrefix("topic.", with: "")
      settings[names[plain] ?? plain] = value
    }
    if let codec = value("z") { settings["compression.type"] = codec }
    return try KafkaCLI.honored(settings, among: keys)
  }

  /// The partition of `-p`; nil for any.
  private func partition() throws(EngineError) -> Int? {
    try options.number("-p", atLeast: -1).flatMap { $0 < 0 ? nil : $0 }
  }

  private func countMax() throws(EngineError) -> Int { try options.number("-c") ?? Int.max }

  private func topicName() throws(EngineError) -> String {
    if let name = value("t"), !name.isEmpty { return name }
    throw .usage("-t <topic> missing")
  }

  func run() throws(EngineError) -> Outcome {
    if ["-L", "-Q"].contains(options.action) { _ = try settings(among: []) }
    switch options.action {
    case "-L": return try list()
    case "-Q": return try query()
    case "-P": return try produce()
    case "-G": return try consume(as: try options.required("-G"))
    default: return try consume()
    }
  }

  // MARK: - Producing

  private func produce() throws(EngineError) -> Outcome {
    if value("l") != nil {
      throw KafkaCLI.unsupported(
        "kcat cannot read files at this prompt", hint: #"\import FILE into TOPIC"#)
    }
    let headers = options.all("-H").map { text in
      let sides = text.split(separator: "=", maxSplits: 1)
      return Message.Header(
        name: String(sides.first ?? ""), value: sides.count > 1 ? Array(sides[1].utf8) : nil)
    }
    let messages = try shell.input.prefix(try countMax()).map { (line) throws(EngineError) in
      var message = Message(
        timestamp: session.engine.now, key: value("k").map { Array($0.utf8) }, value: line,
        headers: headers)
      if let separator = value("K") {
        guard let (key, value) = ConsoleReader.split(line, at: Array(separator.utf8)) else {
          throw ConsoleReader.noSeparator("key", in: line)
        }
        message.key = key
        message.value = value
      }
      if has("Z"), message.value?.isEmpty == true { message.value = nil }
      if has("Z"), message.key?.isEmpty == true { message.key = nil }
      return message
    }
    try session.send(
      messages, to: try topicName(), try settings(among: ProduceCommands.settings),
      partition: try partition())
    return .tag("", notices: [])
  }

  // MARK: - Consuming

  private func consume() throws(EngineError) -> Outcome {
    let broker = session.engine.broker
    let topic = try broker.topic(try topicName())
    var logs = topic.partitions
    if let number = try partition() {
      logs = [try broker.partition(TopicPartition(topic.name, number))]
    }
    let from = value("o") ?? "beginning"
    let level = try settings(among: [ClientKeys.isolation])[ClientKeys.isolation.name]
    let isCommittedOnly = level == "read_committed"
    var starts: [Int64] = []
    for log in logs {
      let last = try log.readableEnd()
      let start: Int64
      if from.hasPrefix("-"), let count = Int64(from) {
        start = max(log.startOffset, last + max(count, -last))
      } else if from.hasPrefix("s@"), let time = Int64(from.dropFirst(2)) {
        start = try log.find(timestamp: time)?.offset ?? last
      } else if let choice = OffsetChoice(from, now: session.engine.now) {
        start = max(log.startOffset, try choice.offset(in: log))
      } else {
        throw .usage("-o takes beginning, end, an offset, -N or s@MS, not '\(from)'")
      }
      starts.append(start)
    }
    let feed = try shell.feed(
      of: logs, from: starts, isCommittedOnly: isCommittedOnly, countMax: try countMax())
    return .rows(LineRows(feed, line))
  }

  private func consume(as group: String) throws(EngineError) -> Outcome {
    guard !options.words.isEmpty else { throw .usage("-G <group> needs a topic") }
    guard value("o") ?? "stored" == "stored" else {
      throw KafkaCLI.unsupported(
        "Option -o is not supported with -G", hint: "`group reset-offsets` moves a group.")
    }
    var settings = try settings(among: ClientKeys.consumer)
    settings["auto.offset.reset"] = settings["auto.offset.reset"] ?? "earliest"
    let feed = try shell.poll(options.words, as: group, try countMax(), settings)
    return .rows(LineRows(feed, line))
  }

  /// The text printed for a null key or value.
  private var null: [UInt8] { has("Z") ? Array("NULL".utf8) : [] }

  private func line(_ polled: StreamEngine.PolledRecord) -> [UInt8] {
    let message = polled.message
    if has("J") {
      func text(_ bytes: [UInt8]?) -> JSON {
        bytes.map { .string(String(decoding: $0, as: UTF8.self)) } ?? .null
      }
      let json: JSON = [
        "topic": .string(polled.partition.topic), "partition": .int(polled.partition.partition),
        "offset": .int(message.offset), "tstype": "create", "ts": .int(message.timestamp),
        "key": text(message.key), "payload": text(message.value),
      ]
      return Array(json.serialized().utf8)
    }
    guard let format = value("f") else {
      guard let separator = value("K") else { return message.value ?? null }
      return (message.key ?? null) + Array(separator.utf8) + (message.value ?? null)
    }
    return formatted(format, polled)
  }

  /// Applies a format such as `%t [%p] at offset %o: key %k: %s\n`, without duplicating the final
  /// newline.
  private func formatted(_ format: String, _ polled: StreamEngine.PolledRecord) -> [UInt8] {
    let message = polled.message
    var output: [UInt8] = []
    var letters = Array(format.utf8)[...]
    while let letter = letters.popFirst() {
      guard letter == UInt8(ascii: "%") || letter == UInt8(ascii: "\\"),
        let next = letters.popFirst()
      else {
        output.append(letter)
        continue
      }
      if letter == UInt8(ascii: "\\") {
        output.append(next == UInt8(ascii: "n") ? 0x0A : next == UInt8(ascii: "t") ? 0x09 : next)
        continue
      }
      switch next {
      case UInt8(ascii: "s"): output += message.value ?? null
      case UInt8(ascii: "S"): output += "\(message.value?.count ?? -1)".utf8
      case UInt8(ascii: "k"): output += message.key ?? null
      case UInt8(ascii: "K"): output += "\(message.key?.count ?? -1)".utf8
      case UInt8(ascii: "T"): output += "\(message.timestamp)".utf8
      case UInt8(ascii: "o"): output += "\(message.offset)".utf8
      case UInt8(ascii: "p"): output += "\(polled.partition.partition)".utf8
      case UInt8(ascii: "t"): output += polled.partition.topic.utf8
      case UInt8(ascii: "h"): output += (LogRows.text(message.headers) ?? "").utf8
      default: output += [letter, next]
      }
    }
    if output.last == 0x0A { output.removeLast() }
    return output
  }

  // MARK: - Metadata and offset queries

  private func list() throws(EngineError) -> Outcome {
    let broker = session.describedBroker
    let topics =
      try value("t").map { (name) throws(EngineError) in [try broker.topic(name)] }
      ?? broker.sortedTopics
    return shell.lines(shell.listing(of: topics))
  }

  /// Runs `-Q -t topic:partition:time`, which looks up an offset by timestamp.
  private func query() throws(EngineError) -> Outcome {
    let parts = try topicName().split(separator: ":").map(String.init)
    guard parts.count == 3, let partition = Int(parts[1]), let time = Int64(parts[2]) else {
      throw .usage("-Q takes -t TOPIC:PARTITION:TIMESTAMP")
    }
    let log = try session.engine.broker.partition(TopicPartition(parts[0], partition))
    let offset = try log.offset(at: time)?.offset ?? -1
    return shell.lines(["\(parts[0]) [\(partition)] offset \(offset)"])
  }
}

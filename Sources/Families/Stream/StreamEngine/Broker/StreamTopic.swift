import EngineAPI

/// A topic: a name, settings, and a log for each partition.
final class StreamTopic {
  static let nameSizeBytesMax = 249
  /// Kafka's recommended maximum number of partitions per broker.
  static let partitionCountMax = 4_000

  /// The topic's internal number, which is never reused.
  let number: Int
  let name: String
  let id: TopicID
  let createdMilliseconds: Int64
  private(set) var settings: TopicSettings
  private(set) var partitions: [PartitionLog] = []
  private let disk: any Disk

  init(
    number: Int, name: String, partitionCount: Int, settings: TopicSettings,
    createdMilliseconds: Int64, disk: any Disk
  ) {
    self.number = number
    self.name = name
    self.createdMilliseconds = createdMilliseconds
    id = TopicID(number: number, name: name, createdMilliseconds: createdMilliseconds)
    self.disk = disk
    self.settings = settings
    grow(to: partitionCount)
  }

  /// Whether this is an internal topic such as `__consumer_offsets`, which clients can read but not
  /// write.
  var isInternal: Bool { name.hasPrefix("__") && number < Self.firstNumber }

  /// The number of the first user topic.
  static let firstNumber = 2

  func grow(to count: Int) {
    while partitions.count < count {
      partitions.append(
        PartitionLog(
          PartitionID(topicNumber: number, partition: partitions.count), topic: name,
          settings: settings, disk: disk))
    }
  }

  func configure(_ changes: [ConfigurationChange], defaults: Configuration) {
    settings = TopicSettings(settings.configuration.applying(changes), defaults: defaults)
    // A linked log gets its settings from its own broker.
    for log in partitions where log.disk === disk { log.settings = settings }
  }

  /// Makes a gateway's topic use another log for a partition.
  func link(_ log: PartitionLog, at index: Int) { partitions[index] = log }

  /// - Throws: `InvalidPartitionsException` unless `count` exceeds the current partition count and
  ///   is within the limit.
  func checkGrowth(to count: Int) throws(EngineError) {
    if count > partitions.count, count <= Self.partitionCountMax { return }
    throw .kafka(
      "InvalidPartitionsException", .constraint,
      count > Self.partitionCountMax
        ? "Loupe allows at most \(Self.partitionCountMax) partitions per topic"
        : "The topic \(name) currently has \(partitions.count) partition(s); \(count) would not be "
          + "an increase.")
  }

  /// Kafka's metric names replace `.` with `_`, so topic names that differ only in these collide.
  static func metricName(of name: String) -> String {
    let (period, underscore) = (UInt8(ascii: "."), UInt8(ascii: "_"))
    return String(decoding: name.utf8.map { $0 == period ? underscore : $0 }, as: UTF8.self)
  }

  static func isName(_ name: String) -> Bool {
    do throws(EngineError) { try checkName(name) } catch { return false }
    return true
  }

  static func isNameLetter(_ letter: Character) -> Bool {
    letter.utf8.count == 1
      && letter.utf8.allSatisfy { ASCII.isWord($0) || $0 == 0x2E || $0 == 0x2D }
  }

  /// - Throws: `InvalidTopicException`, with Kafka's message.
  static func checkName(_ name: String) throws(EngineError) {
    let reason: String? =
      if name.isEmpty {
        "the empty string is not allowed"
      } else if name == "." || name == ".." {
        "'.' or '..' is not allowed"
      } else if name.utf8.count > nameSizeBytesMax {
        "the length of '\(name.prefix(40))…' is longer than the max allowed length "
          + "\(nameSizeBytesMax)"
      } else if !name.allSatisfy(isNameLetter) {
        "'\(name)' contains one or more characters other than ASCII alphanumerics, '.', '_' and '-'"
      } else {
        nil
      }
    guard let reason else { return }
    throw .kafka("InvalidTopicException", .constraint, "Topic name is invalid: \(reason)")
  }
}

/// A setting and its new value; nil restores the default.
struct ConfigurationChange: Equatable, Sendable {
  var name: String
  var value: String?
}

import EngineAPI

/// The encodings of Kafka's `IntegerSerializer`, `LongSerializer` and `DoubleSerializer`: four or
/// eight bytes, big-endian.
enum KafkaNumber: String {
  case integer = "Integer"
  case long = "Long"
  case double = "Double"

  /// - Returns: nil for a type that is not a number.
  init?(_ type: QueryType) {
    switch type {
    case .integer: self = .integer
    case .bigint, .timestamp: self = .long
    case .double: self = .double
    default: return nil
    }
  }

  /// - Parameter name: a class, such as `org.apache.kafka.common.serialization.LongDeserializer`.
  init?(deserializer name: String) {
    guard let type = name.split(separator: ".").last, type.hasSuffix("Deserializer") else {
      return nil
    }
    self.init(rawValue: String(type.dropLast("Deserializer".count)))
  }

  var sizeBytes: Int { self == .integer ? 4 : 8 }

  /// - Returns: nil if the size is wrong.
  func value(of bytes: [UInt8]) -> QueryValue? {
    guard bytes.count == sizeBytes else { return nil }
    let bits = bytes.reduce(UInt64(0)) { $0 << 8 | UInt64($1) }
    switch self {
    case .integer: return .integer(Int64(Int32(truncatingIfNeeded: bits)))
    case .long: return .integer(Int64(bitPattern: bits))
    case .double: return .double(Double(bitPattern: bits))
    }
  }

  /// - Returns: nil for null, and for a value that the encoding cannot hold.
  func bytes(of value: QueryValue) -> [UInt8]? {
    var bytes: [UInt8] = []
    let type: QueryType = self == .integer ? .integer : self == .long ? .bigint : .double
    switch type.convert(value) {
    case .integer(let number): bytes.append(bigEndian: number)
    case .double(let number): bytes.append(bigEndian: number.bitPattern)
    default: return nil
    }
    return bytes.suffix(sizeBytes)
  }
}

import EngineAPI
import Geo

/// Type conversion functions. A value that cannot be converted yields null.
extension ESQLFunction {
  /// Builds a conversion function that also converts each element of a list.
  private static func conversion(
    _ type: ESQLType, _ convert: @escaping @Sendable (ESQLValue) -> ESQLValue?
  ) -> ESQLFunction {
    ESQLFunction(1, 1, type) { arguments, _ in .multivalue(arguments[0].values.compactMap(convert))
    }
  }

  static let conversions: [String: ESQLFunction] = [
    "to_string": conversion(.keyword) { .text($0.text) },
    "to_version": conversion(.keyword) { .text($0.text) },
    "to_integer": conversion(.integer) { value in
      integer(value).flatMap { Int32(exactly: $0) }.map { .int(Int64($0)) }
    },
    "to_long": conversion(.long) { value in integer(value).map { .int($0) } },
    "to_double": conversion(.double) { value in
      if case .bool(let flag) = value { return .double(flag ? 1 : 0) }
      let number = value.number ?? Double(value.text)
      return number.flatMap { $0.isFinite ? .double($0) : nil }
    },
    "to_boolean": conversion(.boolean) { value in
      if case .bool = value { return value }
      return .bool(value.number.map { $0 != 0 } ?? (value.text.lowercased() == "true"))
    },
    "to_datetime": conversion(.date) { value in
      if case .int(let count) = value {
        return Instant(milliseconds: count).isValid ? .date(count) : nil
      }
      return toInstant(value).map { .date($0.milliseconds) }
    },
    "to_ip": conversion(.ip) { value in
      IPAddress.bytes(of: value.text).map { .ip($0) }
    },
    "to_geopoint": conversion(.geoPoint) { value in
      GeoPoint(.string(value.text)).map { .text("POINT (\($0.longitude) \($0.latitude))") }
    },
  ]

  /// Converts to an integer without going through a double where possible, to avoid losing digits.
  private static func integer(_ value: ESQLValue) -> Int64? {
    switch value {
    case .int(let number), .date(let number): return number
    case .bool(let flag): return flag ? 1 : 0
    case .text(let text): if let number = Int64(text) { return number }
    default: break
    }
    guard let number = value.number ?? Double(value.text), number.magnitude < 9.2e18 else {
      return nil
    }
    return Int64(number.rounded())
  }
}

import EngineAPI

extension CQLType {
  /// Checks that the bytes are a valid serialized value of the type.
  /// - Throws: `InvalidRequestException` with the message of Cassandra's serializer.
  func validate(_ bytes: [UInt8]) throws(EngineError) {
    let count = bytes.count
    switch self {
    case .blob: return
    case .ascii:
      if bytes.contains(where: { $0 >= 0x80 }) {
        throw .invalidRequest("Invalid byte for ascii: \(firstBadASCII(bytes))")
      }
    case .text:
      if String(validating: bytes, as: UTF8.self) == nil {
        throw .invalidRequest("String didn't validate.")
      }
    case .empty:
      if count > 0 { throw .invalidRequest("EmptyType only accept empty values") }
    case .list, .set, .map, .tuple, .user: try validateParts(bytes)
    case .vector(let element, let dimension):
      let parts = Composite.elements(ofVector: bytes, element)
      guard let parts, parts.count >= dimension else {
        throw .invalidRequest(
          count == 0 ? "Invalid empty vector value" : "Not enough bytes to read a \(name)")
      }
      guard parts.count == dimension else {
        let extra = Composite.value(ofVector: Array(parts[dimension...]), element).count
        throw .invalidRequest("Unexpected \(extra) extraneous bytes after \(name) value")
      }
      for part in parts { try element.validate(part) }
    case .tinyint, .smallint, .date, .time: try validateScalar(bytes)
    default: if count > 0 { try validateScalar(bytes) }
    }
  }

  private func firstBadASCII(_ bytes: [UInt8]) -> Int8 {
    Int8(bitPattern: bytes.first { $0 >= 0x80 } ?? 0)
  }

  private func validateScalar(_ bytes: [UInt8]) throws(EngineError) {
    let count = bytes.count
    let problem: String?
    switch self {
    case .int: problem = count == 4 ? nil : "Expected 4 or 0 byte int (\(count))"
    case .bigint, .counter: problem = count == 8 ? nil : "Expected 8 or 0 byte long (\(count))"
    case .smallint: problem = count == 2 ? nil : "Expected 2 bytes for a smallint (\(count))"
    case .tinyint: problem = count == 1 ? nil : "Expected 1 byte for a tinyint (\(count))"
    case .float:
      problem = count == 4 ? nil : "Expected 4 or 0 byte value for a float (\(count))"
    case .double:
      problem = count == 8 ? nil : "Expected 8 or 0 byte value for a double (\(count))"
    case .boolean: problem = count == 1 ? nil : "Expected 1 or 0 byte value (\(count))"
    case .timestamp: problem = count == 8 ? nil : "Expected 8 or 0 byte long for date (\(count))"
    case .date: problem = count == 4 ? nil : "Expected 4 byte long for date (\(count))"
    case .time: problem = count == 8 ? nil : "Expected 8 byte long for time (\(count))"
    case .uuid: problem = count == 16 ? nil : "UUID should be 16 or 0 bytes (\(count))"
    case .timeuuid:
      problem =
        count != 16
        ? "TimeUUID should be 16 or 0 bytes (\(count))"
        : UUIDValue.version(bytes) == 1 ? nil : "Invalid version for TimeUUID type."
    case .inet:
      problem = count == 4 || count == 16 ? nil : "unable to make inet address from bytes"
    case .decimal:
      problem = count > 4 ? nil : "Expected 0 or at least 4 bytes (\(count))"
    case .duration:
      problem = DurationValue(bytes: bytes) == nil ? "Invalid duration" : nil
    default: problem = nil
    }
    if let problem { throw .invalidRequest(problem) }
  }

  private func validateParts(_ bytes: [UInt8]) throws(EngineError) {
    switch self {
    case .list(let element, _), .set(let element, _):
      let kind = if case .list = self { "list" } else { "set" }
      guard let parts = Composite.elements(of: bytes) else {
        throw .invalidRequest("Not enough bytes to read a \(kind)")
      }
      for part in parts { try element.validate(part) }
    case .map(let key, let value, _):
      guard let entries = Composite.entries(of: bytes) else {
        throw .invalidRequest("Not enough bytes to read a map")
      }
      for entry in entries {
        try key.validate(entry.key)
        try value.validate(entry.value)
      }
    default:
      let types = fieldTypes
      guard let fields = Composite.fields(of: bytes, count: types.count) else {
        throw .invalidRequest("Not enough bytes to read a tuple")
      }
      for (field, type) in zip(fields, types) { if let field { try type.validate(field) } }
    }
  }
}

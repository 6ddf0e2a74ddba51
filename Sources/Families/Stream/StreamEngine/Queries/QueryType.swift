import EngineAPI

/// A type of the query language.
indirect enum QueryType: Equatable, Sendable {
  case boolean, integer, bigint, double, text, timestamp
  case array(QueryType)
  /// A map with string keys and values of the given type.
  case map(QueryType)
  case structure([Member])

  struct Member: Equatable, Sendable {
    var name: String
    var type: QueryType
  }

  init?(named name: String) {
    switch name.uppercased() {
    case "BOOLEAN": self = .boolean
    case "INT", "INTEGER": self = .integer
    case "BIGINT": self = .bigint
    case "DOUBLE": self = .double
    case "VARCHAR", "STRING": self = .text
    case "TIMESTAMP": self = .timestamp
    default: return nil
    }
  }

  /// The type's name in SQL syntax.
  var name: String {
    switch self {
    case .boolean: return "BOOLEAN"
    case .integer: return "INTEGER"
    case .bigint: return "BIGINT"
    case .double: return "DOUBLE"
    case .text: return "VARCHAR"
    case .timestamp: return "TIMESTAMP"
    case .array(let element): return "ARRAY<\(element.name)>"
    case .map(let value): return "MAP<VARCHAR, \(value.name)>"
    case .structure(let members):
      let list = members.map { "\(Self.quotedIfNeeded($0.name)) \($0.type.name)" }
      return "STRUCT<\(list.joined(separator: ", "))>"
    }
  }

  /// Quotes an identifier in backticks unless it reads back unchanged without them.
  static func quotedIfNeeded(_ name: String) -> String {
    let isPlain =
      name.utf8.first.map { !ASCII.isDigit($0) } == true
      && name.utf8.allSatisfy { ASCII.isWord($0) && ASCII.uppercased($0) == $0 }
    return isPlain ? name : "`\(name)`"
  }

  var isNumber: Bool { [.integer, .bigint, .double, .timestamp].contains(self) }

  /// Returns the type of a struct field, array element or map value; VARCHAR if unknown.
  func componentType(_ name: String? = nil) -> QueryType {
    switch self {
    case .array(let element): return element
    case .map(let value): return value
    case .structure(let members):
      return members.first { $0.name == name }?.type ?? members.first {
        $0.name.uppercased() == name?.uppercased()
      }?.type ?? .text
    default: return .text
    }
  }

  /// The type that holds the values of both types, or this type if there is none.
  func widened(for other: QueryType) -> QueryType {
    switch (self, other) {
    case (.array(let a), .array(let b)): return .array(a.widened(for: b))
    case (.map(let a), .map(let b)): return .map(a.widened(for: b))
    case (.structure(var members), .structure(let others)):
      for member in others {
        if let index = members.firstIndex(where: { $0.name == member.name }) {
          members[index].type = members[index].type.widened(for: member.type)
        } else {
          members.append(member)
        }
      }
      return .structure(members)
    default:
      guard isNumber, other.isNumber else { return self }
      return [QueryType.double, .timestamp, .bigint].first { $0 == self || $0 == other } ?? self
    }
  }

  // MARK: - Values

  /// Casts a value to this type; null if it cannot be converted.
  func convert(_ value: QueryValue) -> QueryValue {
    switch (self, value) {
    case (_, .null): return .null
    case (.boolean, .boolean), (.bigint, .integer), (.double, .double), (.text, .text),
      (.timestamp, .integer):
      return value
    case (.integer, .integer(let number)): return Int32(exactly: number) == nil ? .null : value
    case (.double, .integer(let number)): return .double(Double(number))
    case (.integer, .double(let number)), (.bigint, .double(let number)):
      return Int64(exactly: number.rounded(.towardZero)).map { convert(.integer($0)) } ?? .null
    case (.integer, .text(let text)), (.bigint, .text(let text)):
      return Int64(text).map { convert(.integer($0)) } ?? .null
    case (.double, .text(let text)): return Double(text).map { .double($0) } ?? .null
    case (.boolean, .text(let text)): return .boolean(text.lowercased() == "true")
    case (.timestamp, .text(let text)): return .timestamp(text)
    case (.text, _): return value.plainText.map { .text($0) } ?? .null
    case (.array(let element), .nested(.array(let items))):
      return .nested(.array(items.map { element.convert(QueryValue($0)).json }))
    case (.map(let type), .nested(.object(let members))):
      return .nested(
        .object(members.map { .init($0.name, type.convert(QueryValue($0.value)).json) }))
    case (.structure(let fields), .nested(.object(let members))):
      return .nested(
        .object(
          fields.map { field in
            .init(field.name, field.type.convert(QueryValue(members, field.name)).json)
          }))
    default: return .null
    }
  }
}

extension QueryValue {
  /// Looks up a member by name, ignoring case; null if there is none.
  init(_ members: [JSON.Member], _ name: String) {
    let found =
      members.first { $0.name == name }
      ?? members.first { $0.name.uppercased() == name.uppercased() }
    self = found.map { QueryValue($0.value) } ?? .null
  }
}

import EngineAPI

/// An SQL/JSON item: a JSON value, or a result of `datetime()`, which JSON cannot represent.
enum JSONPathItem: Sendable {
  case node(JSONNode)
  case dateTime(JSONPathDateTime)

  /// The item as a JSON query result. A datetime becomes a string.
  var node: JSONNode {
    switch self {
    case .node(let node): node
    case .dateTime(let dateTime): .string(dateTime.text)
    }
  }

  var typeName: String {
    switch self {
    case .node(let node): node.typeName
    case .dateTime(let dateTime): dateTime.typeName
    }
  }

  var elements: [JSONNode]? {
    if case .node(.array(let elements)) = self { elements } else { nil }
  }

  var number: Numeric? { if case .node(.number(let number)) = self { number } else { nil } }
  var string: [UInt8]? { if case .node(.string(let text)) = self { text } else { nil } }
}

/// A date or time value in a path evaluation, with its original UTC offset.
struct JSONPathDateTime: Sendable {
  /// The SQL type: date, time, timetz, timestamp, or timestamptz.
  var type: TypeID
  var value: SQLValue
  /// For a timestamptz, the UTC offset in which to print it.
  var secondsEast = 0

  var typeName: String { BuiltinTypes.byID[type]?.displayName ?? "" }

  /// The value in ISO 8601 format, with `T` between the date and the time.
  var text: [UInt8] {
    switch value {
    case .timetz(let time):
      return DateTimeText.printed(time, hasZoneMinutes: true)
    case .int(let number):
      var settings = SQLSettings()
      if type == .timestamptz { settings.timeZone = .fixed(secondsEast: secondsEast, name: "") }
      var text = DateTimeText.printed(number, as: type, settings)
      if type == .timestamp || type == .timestamptz, let space = text.firstIndex(of: 0x20) {
        text[space] = UInt8(ascii: "T")
      }
      if type == .timestamptz, text.count > 3, [43, 45].contains(text[text.count - 3]) {
        text += Array(":00".utf8)
      }
      return text
    default: return []
    }
  }
}

extension DateTimeText {
  /// Formats a timetz, optionally forcing the minutes of its UTC offset to be printed.
  static func printed(_ time: TimeTZ, hasZoneMinutes: Bool) -> [UInt8] {
    let text = printed(time)
    guard hasZoneMinutes, text.count > 3, [43, 45].contains(text[text.count - 3]) else {
      return text
    }
    return text + Array(":00".utf8)
  }
}

/// An error raised while evaluating a path.
enum JSONPathError: Error {
  /// A suppressible error. It becomes unknown inside a predicate, and `silent` discards it.
  case soft(EngineError)
  /// An error that is always reported.
  case hard(EngineError)

  var error: EngineError {
    switch self {
    case .soft(let error), .hard(let error): error
    }
  }
}

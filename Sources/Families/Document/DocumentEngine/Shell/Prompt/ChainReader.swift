import EngineAPI

/// Infers the type of a chain of properties and calls without running it: `db.users.find({a: 1}).`
/// is a cursor.
struct ChainReader {
  /// The type of an expression, which determines its methods.
  enum Kind: Equatable {
    case database
    case collection(String)
    case cursor, bulk, session, connection
    /// The value of a variable.
    case value(String)

    /// The manual's group for the methods of this type.
    var group: String? {
      switch self {
      case .database: "database"
      case .collection: "collection"
      case .cursor: "cursor"
      case .bulk: "bulk writes"
      case .session: "transactions"
      case .connection, .value: nil
      }
    }
  }

  private(set) var type: Kind?

  /// - Parameter text: the input before the last dot.
  init(_ text: String, _ session: DocumentSession) {
    for part in Self.parts(of: text) {
      guard let next = Self.type(after: type, part, session) else {
        type = nil
        return
      }
      type = next
    }
  }

  private struct Part {
    var name: String
    var isCall = false
    /// The call's argument, if it is a single string literal.
    var argument: String?
  }

  /// Splits the dotted chain at the end of `text` into names, skipping bracketed arguments.
  private static func parts(of text: String) -> [Part] {
    var parts: [Part] = []
    var rest = Array(text.utf8)[...]
    while true {
      while let last = rest.last, ASCII.isSpace(last) { rest.removeLast() }
      var part = Part(name: "")
      while rest.last == UInt8(ascii: ")") || rest.last == UInt8(ascii: "]") {
        let end = rest.endIndex
        guard skipGroup(&rest) else { return parts.reversed() }
        part.isCall = true
        part.argument = quoted(text.utf8, rest.endIndex + 1..<end - 1)
      }
      let nameEnd = rest.endIndex
      while let last = rest.last, ASCII.isWord(last) || last == UInt8(ascii: "$") {
        rest.removeLast()
      }
      part.name = String(decoding: Array(text.utf8)[rest.endIndex..<nameEnd], as: UTF8.self)
      if part.name.isEmpty { return parts.reversed() }
      parts.append(part)
      while let last = rest.last, ASCII.isSpace(last) { rest.removeLast() }
      guard rest.last == UInt8(ascii: ".") else { return parts.reversed() }
      rest.removeLast()
    }
  }

  /// Skips backward over `( … )`. Brackets inside string literals are rare, so they get no special
  /// handling.
  private static func skipGroup(_ rest: inout ArraySlice<UInt8>) -> Bool {
    var depth = 0
    while let last = rest.popLast() {
      switch last {
      case UInt8(ascii: ")"), UInt8(ascii: "]"), UInt8(ascii: "}"): depth += 1
      case UInt8(ascii: "("), UInt8(ascii: "["), UInt8(ascii: "{"):
        depth -= 1
        if depth == 0 { return true }
      default: break
      }
    }
    return false
  }

  private static func quoted(_ text: String.UTF8View, _ range: Range<Int>) -> String? {
    let bytes = Array(text)[range]
    guard bytes.count > 2, bytes.first == bytes.last,
      bytes.first == UInt8(ascii: "'") || bytes.first == UInt8(ascii: "\"")
    else { return nil }
    return String(decoding: bytes.dropFirst().dropLast(), as: UTF8.self)
  }

  private static func type(after type: Kind?, _ part: Part, _ session: DocumentSession) -> Kind? {
    switch type {
    case nil: return part.name == "db" && !part.isCall ? .database : .value(part.name)
    case .database:
      guard part.isCall else { return .collection(part.name) }
      switch part.name {
      case "getSiblingDB": return .database
      case "getCollection": return .collection(part.argument ?? "")
      case "aggregate", "watch": return .cursor
      case "getMongo": return .connection
      default: return nil
      }
    case .collection(let name):
      guard part.isCall else { return .collection("\(name).\(part.name)") }
      switch part.name {
      case "find", "aggregate", "watch": return .cursor
      case "initializeOrderedBulkOp", "initializeUnorderedBulkOp": return .bulk
      case "getDB": return .database
      default: return nil
      }
    case .cursor:
      let ends = ["toArray", "forEach", "next", "count", "explain", "hasNext", "size", "itcount"]
      return ends.contains(part.name) ? nil : .cursor
    case .bulk: return part.name == "execute" ? nil : .bulk
    case .connection:
      return part.name == "startSession" ? .session : part.name == "getDB" ? .database : nil
    case .session: return part.name == "getDatabase" ? .database : nil
    case .value: return nil
    }
  }
}

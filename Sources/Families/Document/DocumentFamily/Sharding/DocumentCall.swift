import Cluster
import Core

/// A call on a collection, as it is typed into mongosh.
///
///     db.orders.find({customer: 7}).sort({day: 1})
///        └────┘ └──┘└─ arguments ─┘└─── tail ────┘
struct DocumentCall: Equatable {
  var collection: String
  var method: String
  /// Between the parentheses.
  var arguments: String
  /// What is done with the answer.
  var tail: String

  /// - Returns: nil for any other script.
  init?(_ text: [UInt8]) {
    var scanner = ScriptScanner(text)
    guard scanner.word() == "db" else { return nil }
    var names: [String] = []
    while scanner.take(".") {
      guard let name = scanner.word() else { return nil }
      names.append(name)
    }
    guard var arguments = scanner.parentheses(), let last = names.popLast() else { return nil }
    method = last
    if names.isEmpty, last == "getCollection" {
      let name = arguments.trimmed
      guard let quote = name.first, quote == "'" || quote == "\"", name.last == quote,
        name.count > 2, scanner.take("."), let next = scanner.word(),
        let inner = scanner.parentheses()
      else { return nil }
      names = [String(name.dropFirst().dropLast())]
      (method, arguments) = (next, inner)
    }
    // `db.getName()` is asked of the database.
    guard !names.isEmpty else { return nil }
    collection = names.joined(separator: ".")
    (self.arguments, tail) = (arguments, scanner.rest)
    // Behind it stands another statement, or a calculation.
    guard let first = tail.first else { return }
    if first != "." { return nil }
  }
}

/// Walks over a script without reading it: it knows where texts, comments and parentheses end.
struct ScriptScanner {
  private let text: [UInt8]
  private var place = 0

  init(_ text: [UInt8]) { self.text = text }

  private func byte(_ offset: Int = 0) -> UInt8? {
    place + offset < text.count ? text[place + offset] : nil
  }

  private mutating func skipBlanks() {
    while let next = byte() {
      if ASCII.isSpace(next) {
        place += 1
      } else if next == UInt8(ascii: "/"), byte(1) == UInt8(ascii: "/") {
        while let next = byte(), next != 0x0A { place += 1 }
      } else if next == UInt8(ascii: "/"), byte(1) == UInt8(ascii: "*") {
        place += 2
        while place < text.count, !(byte() == UInt8(ascii: "*") && byte(1) == UInt8(ascii: "/")) {
          place += 1
        }
        place = min(text.count, place + 2)
      } else {
        return
      }
    }
  }

  mutating func take(_ sign: Unicode.Scalar) -> Bool {
    skipBlanks()
    guard let next = byte(), next == UInt8(ascii: sign) else { return false }
    place += 1
    return true
  }

  mutating func word() -> String? {
    skipBlanks()
    let start = place
    while let next = byte(), Self.isOfWord(next) { place += 1 }
    return place == start ? nil : String(decoding: text[start..<place], as: UTF8.self)
  }

  private static func isOfWord(_ byte: UInt8) -> Bool {
    ASCII.isLetter(byte) || ASCII.isDigit(byte) || byte == UInt8(ascii: "_")
      || byte == UInt8(ascii: "$") || byte >= 0x80
  }

  /// What stands in parentheses that begin here; nil if none do, or if they have no end.
  mutating func parentheses() -> String? {
    guard take("(") else { return nil }
    let start = place
    var depth = 1
    // What a `/` is depends on what stands before it.
    var last = UInt8(ascii: "(")
    while let next = byte() {
      switch next {
      case UInt8(ascii: "("), UInt8(ascii: "["), UInt8(ascii: "{"): depth += 1
      case UInt8(ascii: ")"), UInt8(ascii: "]"), UInt8(ascii: "}"):
        depth -= 1
        if depth == 0 {
          defer { place += 1 }
          return String(decoding: text[start..<place], as: UTF8.self)
        }
      case UInt8(ascii: "'"), UInt8(ascii: "\""), UInt8(ascii: "`"): skipText(to: next)
      case UInt8(ascii: "/"):
        let before = place
        skipBlanks()
        if place != before { continue }
        if "(,:[=!&|?{;".utf8.contains(last) { skipText(to: next) }
      default: break
      }
      if !ASCII.isSpace(next) { last = next }
      place += 1
    }
    return nil
  }

  private mutating func skipText(to end: UInt8) {
    place += 1
    while let next = byte(), next != end { place += next == UInt8(ascii: "\\") ? 2 : 1 }
  }

  /// What is left, without a semicolon at its end.
  var rest: String {
    var scanner = self
    scanner.skipBlanks()
    let left = String(decoding: text[min(scanner.place, text.count)...], as: UTF8.self).trimmed
    return left.hasSuffix(";") ? String(left.dropLast()).trimmed : left
  }

  /// The words of a script that stand in no text and no comment.
  static func words(of text: [UInt8]) -> Set<String> {
    var (scanner, words) = (ScriptScanner(text), Set<String>())
    while true {
      if let word = scanner.word() {
        words.insert(word)
        continue
      }
      guard let next = scanner.byte() else { return words }
      if "'\"`".utf8.contains(next) { scanner.skipText(to: next) }
      scanner.place += 1
    }
  }
}

extension String {
  var trimmed: String {
    let start = drop(while: \.isWhitespace)
    guard let end = start.lastIndex(where: { !$0.isWhitespace }) else { return "" }
    return String(start[...end])
  }
}

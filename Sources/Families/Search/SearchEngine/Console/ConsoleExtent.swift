import EngineAPI

/// Where a request of the console ends: when its body is closed, or before what is no body.
struct ConsoleExtent {
  private let text: UnsafeBufferPointer<UInt8>
  private var place: Int
  /// Braces and brackets of the body that are open.
  private var depth = 0
  private var hasBody = false
  /// Inside of `"""`, which may go over lines.
  private var isInLongText = false

  static func find(in text: Span<UInt8>, isAtEnd: Bool) -> StatementExtent {
    text.withUnsafeBufferPointer { bytes in
      var extent = ConsoleExtent(bytes)
      return extent.find(isAtEnd: isAtEnd)
    }
  }

  private init(_ text: UnsafeBufferPointer<UInt8>) {
    self.text = text
    place = 0
    while place < text.count {
      if text[place] == UInt8(ascii: "#") {
        place = Self.end(of: text, from: place)
      } else if ASCII.isSpace(text[place]) {
        place += 1
      } else {
        break
      }
    }
  }

  private static func end(of text: UnsafeBufferPointer<UInt8>, from start: Int) -> Int {
    text[start...].firstIndex(of: 0x0A) ?? text.count
  }

  private mutating func find(isAtEnd: Bool) -> StatementExtent {
    guard place < text.count else { return .blank }
    if text[place...].starts(with: "curl ".utf8) { return curl(isAtEnd) }
    let head = place..<Self.end(of: text, from: place)
    guard head.upperBound < text.count || isAtEnd else { return .incomplete }
    let line = UnsafeBufferPointer(rebasing: text[head])
    let takesLines =
      line.has("_bulk") || line.has("_msearch") || line.has("_import") && !line.has("?file=")
    // A body may begin on the line of the request, behind a blank.
    if let start = head.dropFirst().first(where: {
      Self.opens(text[$0]) && ASCII.isSpace(text[$0 - 1])
    }) {
      read(start..<head.upperBound)
    }
    place = min(head.upperBound + 1, text.count)
    while !(hasBody && depth == 0 && !takesLines), place < text.count {
      let next = place..<Self.end(of: text, from: place)
      guard next.upperBound < text.count || isAtEnd else { return .incomplete }
      // A body begins with a brace; what else stands here is the next statement.
      let first = text[next].first { !ASCII.isSpace($0) }
      if depth == 0, let first, !Self.opens(first) { return .statement(byteCount: place) }
      if first == nil, depth == 0, hasBody { break }
      read(next)
      place = min(next.upperBound + 1, text.count)
    }
    if isAtEnd || depth == 0 && hasBody && (!takesLines || place < text.count) {
      return .statement(byteCount: place)
    }
    return depth > 0 || takesLines ? .incomplete : .statementUnlessContinued(byteCount: place)
  }

  private static func opens(_ byte: UInt8) -> Bool {
    byte == UInt8(ascii: "{") || byte == UInt8(ascii: "[")
  }

  private mutating func read(_ range: Range<Int>) {
    let quote = UInt8(ascii: "\"")
    var isInText = false
    var index = range.lowerBound
    while index < range.upperBound {
      if !isInText, text[index] == quote, index + 2 < range.upperBound, text[index + 1] == quote,
        text[index + 2] == quote
      {
        isInLongText.toggle()
        index += 3
        continue
      }
      if isInLongText {
        index += 1
        continue
      }
      switch text[index] {
      case UInt8(ascii: "\""):
        isInText.toggle()
        // Most of a body is texts, in which nothing else counts.
        while isInText, index + 1 < range.upperBound, text[index + 1] != quote,
          text[index + 1] != UInt8(ascii: "\\")
        {
          index += 1
        }
      case UInt8(ascii: "\\"): if isInText { index += 1 }
      case UInt8(ascii: "{"), UInt8(ascii: "["):
        if !isInText {
          depth += 1
          hasBody = true
        }
      case UInt8(ascii: "}"), UInt8(ascii: "]"): if !isInText { depth = max(0, depth - 1) }
      default: break
      }
      index += 1
    }
  }

  /// A line of a shell goes on inside of quotes and behind a backslash.
  private mutating func curl(_ isAtEnd: Bool) -> StatementExtent {
    var quote: UInt8?
    while place < text.count {
      let byte = text[place]
      if byte == UInt8(ascii: "\\"), quote != UInt8(ascii: "'") {
        place += 1
      } else if let open = quote {
        if byte == open { quote = nil }
      } else if byte == UInt8(ascii: "'") || byte == UInt8(ascii: "\"") {
        quote = byte
      } else if byte == 0x0A {
        return .statement(byteCount: place + 1)
      }
      place += 1
    }
    return isAtEnd ? .statement(byteCount: text.count) : .incomplete
  }
}

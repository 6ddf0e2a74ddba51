/// Skips whitespace, comments, literals and bracketed text.
extension ScriptLexer {
  /// Skips whitespace and comments.
  /// - Returns: false if a comment is unterminated.
  mutating func skipBlanks(_ startsLine: inout Bool) -> Bool {
    while offset < text.count {
      switch text[offset] {
      case 0x0A, 0x0D:
        startsLine = true
        move(1)
      case 0x20, 0x09, 0x0B, 0x0C: move(1)
      case 0xC2 where at(1) == 0xA0: move(2)
      case 0xEF where at(1) == 0xBB && at(2) == 0xBF: move(3)
      case 0xE2 where at(1) == 0x80 && (at(2) == 0xA8 || at(2) == 0xA9):
        startsLine = true
        move(3)
      case UInt8(ascii: "/") where at(1) == UInt8(ascii: "/"): skipLine()
      case UInt8(ascii: "#") where offset == 0 && at(1) == UInt8(ascii: "!"): skipLine()
      case UInt8(ascii: "/") where at(1) == UInt8(ascii: "*"):
        guard skipComment(&startsLine) else { return false }
      default: return true
      }
    }
    return true
  }

  private func at(_ distance: Int) -> UInt8 {
    offset + distance < text.count ? text[offset + distance] : 0
  }

  private mutating func skipLine() {
    while offset < text.count, text[offset] != 0x0A { move(1) }
  }

  private mutating func skipComment(_ startsLine: inout Bool) -> Bool {
    var end = offset + 2
    while end + 1 < text.count {
      if text[end] == UInt8(ascii: "*"), text[end + 1] == UInt8(ascii: "/") {
        move(end + 2 - offset)
        return true
      }
      if text[end] == 0x0A { startsLine = true }
      end += 1
    }
    return false
  }

  /// - Returns: false if the string is not terminated on its line.
  mutating func skipString(_ quote: UInt8) -> Bool {
    move(1)
    while offset < text.count {
      switch text[offset] {
      case quote:
        move(1)
        return true
      case 0x0A: return false
      case UInt8(ascii: "\\"):
        move(min(at(1) == 0x0D && at(2) == 0x0A ? 3 : 2, text.count - offset))
      default: move(1)
      }
    }
    return false
  }

  /// - Returns: false if the regular expression is not terminated on its line.
  mutating func skipRegularExpression() -> Bool {
    move(1)
    var isInClass = false
    while offset < text.count, text[offset] != 0x0A {
      switch text[offset] {
      case UInt8(ascii: "\\"): move(1)
      case UInt8(ascii: "["): isInClass = true
      case UInt8(ascii: "]"): isInClass = false
      case UInt8(ascii: "/") where !isInClass:
        move(1)
        while Self.isNamePart(at(0)) { move(1) }
        return true
      default: break
      }
      move(min(1, text.count - offset))
    }
    return false
  }
}

extension ScriptLexer {
  /// Skips from just after an opening bracket to its closing bracket, or to the end of the text.
  /// The scan recognizes only strings and brackets.
  /// - Returns: nil on success. Otherwise the offset of a `/` or backtick, which may start a
  ///   comment, regular expression or template and needs full lexing; the lexer has then not moved.
  mutating func skipToClosingBracket() -> Int? {
    var index = offset
    var openCount = 1
    while index < text.count {
      switch text[index] {
      case UInt8(ascii: "("), UInt8(ascii: "["), UInt8(ascii: "{"): openCount += 1
      case UInt8(ascii: ")"), UInt8(ascii: "]"), UInt8(ascii: "}"):
        openCount -= 1
        if openCount == 0 {
          offset = index
          return nil
        }
      case UInt8(ascii: "\""), UInt8(ascii: "'"):
        let quote = text[index]
        index += 1
        while index < text.count, text[index] != quote {
          if text[index] == 0x0A { return index }
          index += text[index] == UInt8(ascii: "\\") ? 2 : 1
        }
      case UInt8(ascii: "/"), UInt8(ascii: "`"): return index
      default: break
      }
      index += 1
    }
    offset = text.count
    return nil
  }

  fileprivate mutating func move(_ count: Int) { offset += count }
}

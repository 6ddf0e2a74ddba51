import EngineAPI

/// A fast path that parses the most common request shape without building a JSON tree.
extension PipeRequest {
  /// - Returns: nil for any other or malformed request, which the general parser then handles.
  init?(fastPath line: [UInt8]) {
    // Non-ASCII bytes would need UTF-8 validation, so use the general parser.
    guard line.allSatisfy({ $0 < 0x80 }) else { return nil }
    var scanner = JSONScanner(line)
    guard scanner.skip(UInt8(ascii: "{")) else { return nil }
    var hasText = false
    repeat {
      guard let name = Self.name(&scanner) else { return nil }
      switch name {
      case "id":
        guard let number = Self.number(&scanner) else { return nil }
        id = Array(line[number])
      case "family":
        guard let text = Self.text(&scanner) else { return nil }
        family = String(decoding: text, as: UTF8.self)
      case "session":
        guard let text = Self.text(&scanner) else { return nil }
        session = String(decoding: text, as: UTF8.self)
      case "text":
        guard !hasText, let text = Self.text(&scanner) else { return nil }
        (body, hasText) = (.text(text), true)
      case "params":
        guard let members = Self.plainMembers(&scanner) else { return nil }
        parameters = .named(members)
      default: return nil
      }
    } while scanner.skip(UInt8(ascii: ","))
    guard scanner.skip(UInt8(ascii: "}")), scanner.peek() == nil, hasText, !family.isEmpty else {
      return nil
    }
  }

  private static func text(_ scanner: inout JSONScanner) -> [UInt8]? {
    guard scanner.peek() == UInt8(ascii: "\"") else { return nil }
    return try? scanner.takeString(.strict)
  }

  private static func name(_ scanner: inout JSONScanner) -> String? {
    guard let name = text(&scanner), scanner.skip(UInt8(ascii: ":")) else { return nil }
    return String(decoding: name, as: UTF8.self)
  }

  private static func number(_ scanner: inout JSONScanner) -> Range<Int>? {
    guard scanner.peek() != nil else { return nil }
    return try? scanner.takeNumber()
  }

  /// Parses a flat object whose values are numbers or strings.
  private static func plainMembers(_ scanner: inout JSONScanner) -> [JSON.Member]? {
    guard scanner.skip(UInt8(ascii: "{")) else { return nil }
    var members: [JSON.Member] = []
    if scanner.skip(UInt8(ascii: "}")) { return members }
    repeat {
      guard let name = name(&scanner) else { return nil }
      if let text = text(&scanner) {
        members.append(JSON.Member(name, .string(String(decoding: text, as: UTF8.self))))
      } else if let number = number(&scanner) {
        members.append(
          JSON.Member(name, .number(String(decoding: scanner.text[number], as: UTF8.self))))
      } else {
        return nil
      }
    } while scanner.skip(UInt8(ascii: ","))
    return scanner.skip(UInt8(ascii: "}")) ? members : nil
  }
}

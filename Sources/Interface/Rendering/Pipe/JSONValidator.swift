import EngineAPI

/// Checks that text is a single JSON value on one line, and so can be sent verbatim.
struct JSONValidator {
  private var scanner: JSONScanner
  /// A stack of the closing brackets of the open arrays and objects.
  private var closingBrackets: [UInt8] = []

  static func isLine(_ text: [UInt8]) -> Bool {
    let isASCII = text.allSatisfy { $0 >= 0x20 && $0 < 0x80 }
    guard
      isASCII || text.allSatisfy({ $0 >= 0x20 }) && String(validating: text, as: UTF8.self) != nil
    else { return false }
    var check = JSONValidator(scanner: JSONScanner(text))
    return check.run()
  }

  private mutating func run() -> Bool {
    while closingBrackets.count <= JSON.depthMax {
      guard let isClosed = takeValue() else { return false }
      // An object or array was just opened, so parse its first value next.
      guard isClosed else { continue }
      while true {
        guard let closing = closingBrackets.last else { return scanner.peek() == nil }
        if scanner.skip(UInt8(ascii: ",")) {
          guard closing == UInt8(ascii: "]") || takeName() else { return false }
          break
        }
        guard scanner.skip(closing) else { return false }
        closingBrackets.removeLast()
      }
    }
    return false
  }

  /// - Returns: true for a complete value, false if it opened an array or object, nil if invalid.
  private mutating func takeValue() -> Bool? {
    switch scanner.peek() {
    case UInt8(ascii: "{"):
      _ = scanner.skip(UInt8(ascii: "{"))
      if scanner.skip(UInt8(ascii: "}")) { return true }
      closingBrackets.append(UInt8(ascii: "}"))
      return takeName() ? false : nil
    case UInt8(ascii: "["):
      _ = scanner.skip(UInt8(ascii: "["))
      if scanner.skip(UInt8(ascii: "]")) { return true }
      closingBrackets.append(UInt8(ascii: "]"))
      return false
    case UInt8(ascii: "\""): return takeString() ? true : nil
    case UInt8(ascii: "t"): return scanner.skip(word: "true") ? true : nil
    case UInt8(ascii: "f"): return scanner.skip(word: "false") ? true : nil
    case UInt8(ascii: "n"): return scanner.skip(word: "null") ? true : nil
    case nil: return nil
    default: return (try? scanner.takeNumber()) == nil ? nil : true
    }
  }

  private mutating func takeName() -> Bool {
    scanner.peek() == UInt8(ascii: "\"") && takeString() && scanner.skip(UInt8(ascii: ":"))
  }

  private mutating func takeString() -> Bool { (try? scanner.takeString(.validateOnly)) != nil }
}

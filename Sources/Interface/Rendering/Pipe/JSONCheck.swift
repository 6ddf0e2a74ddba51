import EngineAPI

/// Tells whether a text is one JSON value on one line: what is can be sent as it stands.
struct JSONCheck {
  private var scanner: JSONScanner
  /// What closes the arrays and objects that are open.
  private var closings: [UInt8] = []

  static func isLine(_ text: [UInt8]) -> Bool {
    let isASCII = text.allSatisfy { $0 >= 0x20 && $0 < 0x80 }
    guard
      isASCII || text.allSatisfy({ $0 >= 0x20 }) && String(validating: text, as: UTF8.self) != nil
    else { return false }
    var check = JSONCheck(scanner: JSONScanner(text))
    return check.run()
  }

  private mutating func run() -> Bool {
    while closings.count <= JSON.depthMax {
      guard let isClosed = takeValue() else { return false }
      // An object or array that has just been opened goes on with what is in it.
      guard isClosed else { continue }
      while true {
        guard let closing = closings.last else { return scanner.peek() == nil }
        if scanner.skip(UInt8(ascii: ",")) {
          guard closing == UInt8(ascii: "]") || takeName() else { return false }
          break
        }
        guard scanner.skip(closing) else { return false }
        closings.removeLast()
      }
    }
    return false
  }

  /// - Returns: false if it goes on, nil if there is none.
  private mutating func takeValue() -> Bool? {
    switch scanner.peek() {
    case UInt8(ascii: "{"):
      _ = scanner.skip(UInt8(ascii: "{"))
      if scanner.skip(UInt8(ascii: "}")) { return true }
      closings.append(UInt8(ascii: "}"))
      return takeName() ? false : nil
    case UInt8(ascii: "["):
      _ = scanner.skip(UInt8(ascii: "["))
      if scanner.skip(UInt8(ascii: "]")) { return true }
      closings.append(UInt8(ascii: "]"))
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

  private mutating func takeString() -> Bool { (try? scanner.takeString(.checked)) != nil }
}

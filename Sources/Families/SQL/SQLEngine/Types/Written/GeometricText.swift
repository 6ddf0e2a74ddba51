import EngineAPI

/// Points and what is made of them, kept as the text in which PostgreSQL prints them.
///
/// **Source:** PostgreSQL 15, manual, "Geometric Types".
enum GeometricText {
  /// - Throws: 22P02.
  static func parse(_ text: [UInt8], as type: TypeID) throws(EngineError) -> [UInt8] {
    guard let numbers = numbers(in: text), let result = canonical(numbers, text, type) else {
      throw .invalidText(text, for: BuiltinTypes.byID[type]?.displayName ?? "point")
    }
    return Array(result.utf8)
  }

  /// The numbers of a text, whatever brackets are around them; nil if something else is there.
  static func numbers(in text: [UInt8]) -> [Double]? {
    var numbers: [Double] = []
    let brackets = Array("()[]{}<>, \t\n".utf8)
    for part in text.split(whereSeparator: brackets.contains) {
      guard let number = try? ScalarText.parseDouble(Array(part), isReal: false) else {
        return nil
      }
      numbers.append(number)
    }
    return hasBalancedBrackets(text) ? numbers : nil
  }

  private static func hasBalancedBrackets(_ text: [UInt8]) -> Bool {
    let closing: [UInt8: UInt8] = [40: 41, 91: 93, 123: 125, 60: 62]
    var open: [UInt8] = []
    for byte in text {
      if let end = closing[byte] { open.append(end) }
      if closing.values.contains(byte), open.popLast() != byte { return false }
    }
    return open.isEmpty
  }

  static func printed(_ number: Double) -> String {
    String(
      decoding: ScalarText.printDouble(number, isReal: false, extraFloatDigits: 1), as: UTF8.self)
  }

  static func point(_ x: Double, _ y: Double) -> String { "(\(printed(x)),\(printed(y)))" }

  private static func points(_ n: [Double]) -> String {
    stride(from: 0, to: n.count, by: 2).map { point(n[$0], n[$0 + 1]) }.joined(separator: ",")
  }

  private static func canonical(_ n: [Double], _ text: [UInt8], _ type: TypeID) -> String? {
    switch type {
    case .point: return n.count == 2 ? points(n) : nil
    case .lineSegment: return n.count == 4 ? "[\(points(n))]" : nil
    case .box:
      guard n.count == 4 else { return nil }
      return points([max(n[0], n[2]), max(n[1], n[3]), min(n[0], n[2]), min(n[1], n[3])])
    case .path, .polygon:
      guard !n.isEmpty, n.count % 2 == 0 else { return nil }
      let isOpen = type == .path && Blanks.trimmed(text).first == UInt8(ascii: "[")
      return isOpen ? "[\(points(n))]" : "(\(points(n)))"
    case .circle:
      guard n.count == 3, n[2] >= 0 else { return nil }
      return "<\(point(n[0], n[1])),\(printed(n[2]))>"
    case .line:
      if n.count == 3 { return "{\(n.map(printed).joined(separator: ","))}" }
      guard n.count == 4, n[0] != n[2] || n[1] != n[3] else { return nil }
      if n[0] == n[2] { return "{-1,0,\(printed(n[0]))}" }
      let slope = (n[3] - n[1]) / (n[2] - n[0])
      return "{\(printed(slope)),-1,\(printed(n[1] - slope * n[0]))}"
    default: return nil
    }
  }
}

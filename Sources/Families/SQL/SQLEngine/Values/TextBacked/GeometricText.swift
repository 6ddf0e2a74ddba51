import EngineAPI
import SQLSyntax

/// The geometric types, which are stored as the text that PostgreSQL prints.
///
/// **Source:** PostgreSQL 15, manual, "Geometric Types".
enum GeometricText {
  /// - Throws: 22P02, 22003.
  static func parse(_ text: [UInt8], as type: TypeID) throws(EngineError) -> [UInt8] {
    let invalid = EngineError.invalidText(text, for: BuiltinTypes.byID[type]?.displayName ?? "")
    var (numbers, layout, rest) = ([Double](), [UInt8](), text[...])
    while let byte = rest.first {
      let word = rest.prefix { !isSeparator($0) }
      rest = rest.dropFirst(max(1, word.count))
      if !word.isEmpty {
        do { numbers.append(try ScalarText.parseDouble(Array(word), isReal: false)) } catch {
          throw error.sqlState == .numericValueOutOfRange ? error : invalid
        }
        layout.append(UInt8(ascii: "n"))
      } else if !ASCII.isSpace(byte) {
        layout.append(byte)
      }
    }
    guard isValid(layout, for: type), let result = try canonical(numbers, layout, type) else {
      throw invalid
    }
    return Array(result.utf8)
  }

  private static func isSeparator(_ byte: UInt8) -> Bool {
    ASCII.isSpace(byte) || "()[]{}<>,".utf8.contains(byte)
  }

  /// The numbers of a stored value.
  static func numbers(in text: [UInt8]) -> [Double] {
    text.split(whereSeparator: isSeparator).compactMap {
      Double(String(decoding: $0, as: UTF8.self))
    }
  }

  /// The type of `value[n]`; nil for a type that has no subscripts.
  static func elementType(of type: TypeID) -> TypeID? {
    switch type {
    case .point, .line: .float8
    case .box, .lineSegment: .point
    default: nil
    }
  }

  /// A coordinate, coefficient or point of a stored value, counted from 0.
  static func element(of text: [UInt8], at index: Int, _ type: TypeID) -> SQLValue {
    let n = numbers(in: text)
    guard type == .point else { return n.indices.contains(index) ? .double(n[index]) : .null }
    return n.indices.contains(2 * index) ? .text(point(n[2 * index], n[2 * index + 1])) : .null
  }

  /// - Parameter layout: the brackets and commas of a text, with an `n` for each number.
  private static func isValid(_ layout: [UInt8], for type: TypeID) -> Bool {
    if type == .line, layout.elementsEqual("{n,n,n}".utf8) { return true }
    let brackets =
      switch type {
      case .point: [String]()
      case .circle: ["()", "<>"]
      case .box, .polygon: ["()"]
      default: ["()", "[]"]
      }
    let isEnclosed = brackets.contains {
      layout.first == $0.utf8.first && layout.last == $0.utf8.last
    }
    return isPointList(layout[...], hasRadius: type == .circle)
      || isEnclosed && isPointList(layout.dropFirst().dropLast(), hasRadius: type == .circle)
  }

  private static func isPointList(_ layout: ArraySlice<UInt8>, hasRadius: Bool) -> Bool {
    var rest = layout
    while let point = ["(n,n)", "n,n"].first(where: { rest.starts(with: $0.utf8) }) {
      rest = rest.dropFirst(point.utf8.count)
      if rest.isEmpty { return !hasRadius }
      if rest.first == UInt8(ascii: ",") { rest = rest.dropFirst() }
    }
    return hasRadius && rest.elementsEqual("n".utf8)
  }

  static func printed(_ number: Double) -> String {
    String(
      decoding: ScalarText.printDouble(number, isReal: false, extraFloatDigits: 1), as: UTF8.self)
  }

  static func point(_ x: Double, _ y: Double) -> String { "(\(printed(x)),\(printed(y)))" }

  private static func points(_ n: [Double]) -> String {
    stride(from: 0, to: n.count, by: 2).map { point(n[$0], n[$0 + 1]) }.joined(separator: ",")
  }

  private static func canonical(_ n: [Double], _ layout: [UInt8], _ type: TypeID)
    throws(EngineError) -> String?
  {
    switch type {
    case .point: return n.count == 2 ? points(n) : nil
    case .lineSegment: return n.count == 4 ? "[\(points(n))]" : nil
    case .box:
      guard n.count == 4 else { return nil }
      let (x, y) = (descending(n[0], n[2]), descending(n[1], n[3]))
      return points([x.0, y.0, x.1, y.1])
    case .path, .polygon:
      let isOpen = layout.first == UInt8(ascii: "[")
      return isOpen ? "[\(points(n))]" : "(\(points(n)))"
    case .circle:
      guard n.count == 3, !(n[2] < 0) else { return nil }
      return "<\(point(n[0], n[1])),\(printed(n[2]))>"
    case .line: return try line(n)
    default: return nil
    }
  }

  /// NaN is the largest number.
  private static func descending(_ a: Double, _ b: Double) -> (Double, Double) {
    a.isNaN || a >= b ? (a, b) : (b, a)
  }

  /// - Parameter n: the coefficients of Ax + By + C = 0, or two points.
  private static func line(_ n: [Double]) throws(EngineError) -> String? {
    func isZero(_ number: Double) -> Bool { abs(number) <= 1e-6 }
    if n.count == 3 {
      guard !isZero(n[0]) || !isZero(n[1]) else {
        throw .sql(
          .invalidTextRepresentation, "invalid line specification: A and B cannot both be zero")
      }
      return "{\(n.map(printed).joined(separator: ","))}"
    }
    guard n.count == 4 else { return nil }
    let (dx, dy) = (n[2] - n[0], n[3] - n[1])
    guard !isZero(dx) || !isZero(dy) else {
      throw .sql(
        .invalidTextRepresentation, "invalid line specification: must be two distinct points")
    }
    if isZero(dx) { return "{-1,0,\(printed(n[0]))}" }
    let slope = isZero(dy) ? 0 : dy / dx
    return "{\(printed(slope)),-1,\(printed(n[1] - slope * n[0]))}"
  }
}

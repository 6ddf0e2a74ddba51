import EngineAPI

/// Evaluates expressions whose column names have been bound to slots.
extension QueryExpression {
  func value(_ row: [QueryValue], _ meter: QueryMeter) -> QueryValue {
    switch self {
    case .literal(let value): return value
    case .slot(let index): return index < row.count ? row[index] : .null
    case .column: return .null
    case .call(let name, let arguments):
      return QueryFunction.all[name]?(arguments.map { $0.value(row, meter) }, meter) ?? .null
    case .unary(let sign, let inner): return Self.unary(sign, inner.value(row, meter))
    case .binary(let sign, let left, let right): return Self.binary(sign, left, right, row, meter)
    case .isNull(let inner, let isNegated):
      return .boolean(inner.value(row, meter).isNull != isNegated)
    case .isIn(let inner, let list, let isNegated):
      let value = inner.value(row, meter)
      return .boolean(list.contains { $0.value(row, meter).compare(value) == 0 } != isNegated)
    case .between(let inner, let low, let high, let isNegated):
      let value = inner.value(row, meter)
      let below = value.compare(low.value(row, meter)) ?? -1
      let above = value.compare(high.value(row, meter)) ?? 1
      return .boolean((below >= 0 && above <= 0) != isNegated)
    case .choice(let cases, let otherwise):
      for item in cases where item.condition.value(row, meter).isTrue {
        return item.value.value(row, meter)
      }
      return otherwise?.value(row, meter) ?? .null
    case .decimal(let number, _): return .double(number)
    case .cast(let inner, let type, let source):
      let value = inner.value(row, meter)
      return source.map { type.cast(value, from: $0) } ?? type.convert(value)
    case .field(let inner, let name): return Self.field(name, of: inner.value(row, meter))
    case .element(let inner, let index):
      return Self.element(index.value(row, meter), of: inner.value(row, meter))
    }
  }

  private static func field(_ name: String, of value: QueryValue) -> QueryValue {
    guard case .nested(.object(let members)) = value else { return .null }
    return QueryValue(members, name)
  }

  private static func element(_ index: QueryValue, of value: QueryValue) -> QueryValue {
    switch (value, index) {
    case (.nested(.array(let elements)), .integer(let number)):
      // Indices start at 1; negative indices count from the end.
      let elementIndex = number > 0 ? number - 1 : Int64(elements.count) + number
      guard number != 0, elementIndex >= 0, elementIndex < Int64(elements.count) else {
        return .null
      }
      return QueryValue(elements[Int(elementIndex)])
    case (.nested(.object(let members)), .text(let name)):
      return members.first { $0.name.utf8.elementsEqual(name.utf8) }.map { QueryValue($0.value) }
        ?? .null
    default: return .null
    }
  }

  private static func unary(_ sign: String, _ value: QueryValue) -> QueryValue {
    switch (sign, value) {
    case ("NOT", .boolean(let flag)): return .boolean(!flag)
    case ("-", .integer(let number)):
      return number == .min ? .null : .integer(-number)
    case (wrapSign, .integer(let number)): return .integer(Int64(Int32(truncatingIfNeeded: number)))
    case ("-", .double(let number)): return .double(-number)
    default: return .null
    }
  }

  private static func binary(
    _ sign: String, _ left: QueryExpression, _ right: QueryExpression, _ row: [QueryValue],
    _ meter: QueryMeter
  ) -> QueryValue {
    let a = left.value(row, meter)
    if sign == "AND", a == .boolean(false) { return a }
    if sign == "OR", a.isTrue { return a }
    let b = right.value(row, meter)
    guard meter.allowsText(a.textSizeBytes + b.textSizeBytes) else { return .null }
    switch sign {
    case "AND": return b == .boolean(false) ? b : a.isNull || b.isNull ? .null : .boolean(true)
    case "OR": return b.isTrue ? b : a.isNull || b.isNull ? .null : .boolean(false)
    case "||":
      guard let first = a.plainText, let second = b.plainText else { return .null }
      return .text(first + second)
    case "LIKE":
      guard case .text(let text) = a, case .text(let pattern) = b else { return .null }
      return .boolean(LikePattern.matches(Array(text.utf8), Array(pattern.utf8), meter))
    case "+", "-", "*", "/", "%": return arithmetic(sign, a, b)
    default:
      // Unlike in standard SQL, a comparison with NULL is false. Collections have no order.
      guard let order = a.compare(b) else {
        return .boolean(sign == "<>" && !a.isNull && !b.isNull)
      }
      let isSo =
        switch sign {
        case "=": order == 0
        case "<>": order != 0
        case "<": order < 0
        case "<=": order <= 0
        case ">": order > 0
        default: order >= 0
        }
      return .boolean(isSo)
    }
  }

  static func arithmetic(_ sign: String, _ a: QueryValue, _ b: QueryValue) -> QueryValue {
    if case .integer(let x) = a, case .integer(let y) = b {
      let (result, isBeyond): (Int64, Bool) =
        switch sign {
        case "+": x.addingReportingOverflow(y)
        case "-": x.subtractingReportingOverflow(y)
        case "*": x.multipliedReportingOverflow(by: y)
        case "/": y == 0 ? (0, true) : x.dividedReportingOverflow(by: y)
        default: y == 0 ? (0, true) : x.remainderReportingOverflow(dividingBy: y)
        }
      return isBeyond ? .null : .integer(result)
    }
    if sign == "+", case .text(let x) = a, let y = b.plainText { return .text(x + y) }
    guard let x = a.number, let y = b.number else { return .null }
    switch sign {
    case "+": return .double(x + y)
    case "-": return .double(x - y)
    case "*": return .double(x * y)
    case "/": return y == 0 ? .null : .double(x / y)
    default: return y == 0 ? .null : .double(x.truncatingRemainder(dividingBy: y))
    }
  }
}

/// Matches SQL `LIKE` patterns: `%` matches any sequence of characters, and `_` matches one.
enum LikePattern {
  static func matches(_ text: [UInt8], _ pattern: [UInt8], _ meter: QueryMeter) -> Bool {
    var (textIndex, next) = (0, 0)
    // The backtracking point: the pattern index after the last `%`, and the text index that it has
    // reached.
    var back: (pattern: Int, text: Int)?
    while textIndex < text.count {
      if next < pattern.count, pattern[next] == UInt8(ascii: "%") {
        next += 1
        back = (next, textIndex)
      } else if next < pattern.count,
        pattern[next] == text[textIndex] || pattern[next] == UInt8(ascii: "_")
      {
        textIndex += 1
        while pattern[next] == UInt8(ascii: "_"), textIndex < text.count,
          UTF8.isContinuation(text[textIndex])
        { textIndex += 1 }
        next += 1
      } else if let start = back {
        if start.text & 0xFF == 0xFF, !meter.allows() { return false }
        back = (start.pattern, start.text + 1)
        (next, textIndex) = (start.pattern, start.text + 1)
      } else {
        return false
      }
    }
    return pattern[next...].allSatisfy { $0 == UInt8(ascii: "%") }
  }
}

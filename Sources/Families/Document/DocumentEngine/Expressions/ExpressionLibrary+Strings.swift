import DateTime
import EngineAPI
import RegularExpressions

/// String operators, in byte and code point variants.
extension ExpressionLibrary {
  static let strings: [String: ExpressionOperator] = [
    "$concat": ExpressionOperator(ExpressionOperator.anyCount, concatenate),
    "$toLower": .one { (value) throws(EngineError) in
      .string(String(decoding: try coerced(value).utf8.map(ASCII.lowercased), as: UTF8.self))
    },
    "$toUpper": .one { (value) throws(EngineError) in
      .string(String(decoding: try coerced(value).utf8.map(ASCII.uppercased), as: UTF8.self))
    },
    "$strcasecmp": .two { (a, b) throws(EngineError) in
      let first = String(decoding: try coerced(a).utf8.map(ASCII.uppercased), as: UTF8.self)
      let second = String(decoding: try coerced(b).utf8.map(ASCII.uppercased), as: UTF8.self)
      return .int32(Int32(BSONOrder.compare(first, second).signum()))
    },
    "$substr": ExpressionOperator(3...3, substringOfBytes),
    "$substrBytes": ExpressionOperator(3...3, substringOfBytes),
    "$substrCP": ExpressionOperator(3...3, substringOfCharacters),
    "$strLenBytes": .one { (value) throws(EngineError) in
      guard let text = value?.text else {
        throw .server(34473, "$strLenBytes requires a string argument, found: \(typeName(value))")
      }
      return .integer(text.utf8.count)
    },
    "$strLenCP": .one { (value) throws(EngineError) in
      guard let text = value?.text else {
        throw .server(34471, "$strLenCP requires a string argument, found: \(typeName(value))")
      }
      return .integer(text.unicodeScalars.count)
    },
    "$indexOfBytes": ExpressionOperator(2...4) { (operands, _) throws(EngineError) in
      try index("$indexOfBytes", operands) { Array($0.utf8).map(UInt32.init) }
    },
    "$indexOfCP": ExpressionOperator(2...4) { (operands, _) throws(EngineError) in
      try index("$indexOfCP", operands) { $0.unicodeScalars.map(\.value) }
    },
    "$split": .two(split),
  ]

  /// Coerces a value to a string for the operators that accept other types.
  static func coerced(_ value: BSONValue?) throws(EngineError) -> String {
    switch value {
    case nil, .null, .undefined: return ""
    case .string(let text), .symbol(let text), .javascript(let text): return text
    case .int32(let number): return String(number)
    case .int64(let number): return String(number)
    case .double(let number): return Math.format(number, significantDigits: 6)
    case .decimal128(let number): return number.text
    case .date(let milliseconds): return InstantText.text(ofMilliseconds: milliseconds)
    case .timestamp(let timestamp):
      let time = LocalTime(Int64(timestamp.seconds) * 1000)
      func two(_ number: Int) -> String { number < 10 ? "0\(number)" : "\(number)" }
      let day = time.date.day < 10 ? " \(time.date.day)" : "\(time.date.day)"
      return "\(Calendar.monthNames[time.date.month - 1].prefix(3)) \(day)"
        + " \(two(time.hour)):\(two(time.minute)):\(two(time.second)):\(timestamp.increment)"
    default:
      throw .server(16007, "can't convert from BSON type \(typeName(value)) to String")
    }
  }

  @Sendable
  private static func concatenate(_ operands: [BSONValue?], _ scope: ExpressionScope)
    throws(EngineError) -> BSONValue?
  {
    var result = ""
    for operand in operands {
      if isNull(operand) { return .null }
      guard let text = operand?.text else {
        throw .server(16702, "$concat only supports strings, not \(typeName(operand))")
      }
      // Limit the size, because repeated self-concatenation could exhaust memory.
      let size = result.utf8.count + text.utf8.count
      guard size <= textSizeBytesMax else {
        throw .server(
          13548,
          "BufBuilder attempted to grow() to \(size) bytes, past the 64MB limit.")
      }
      result += text
    }
    if result.utf8.count > BSONDocument.sizeBytesMax, scope.context.isInterruptible {
      try scope.context.budget.strictness.refuse(
        .server(16493, "Tried to create string longer than 16MB"))
    }
    return .string(result)
  }

  static let textSizeBytesMax = 64 << 20

  @Sendable
  private static func substringOfBytes(_ operands: [BSONValue?], _: ExpressionScope)
    throws(EngineError) -> BSONValue?
  {
    let text = Array(try coerced(operands[0]).utf8)
    guard let first = operands[1]?.double else {
      throw .server(
        16034,
        "$substrBytes:  starting index must be a numeric type (is BSON type"
          + " \(typeName(operands[1])))")
    }
    guard let size = operands[2]?.double else {
      throw .server(
        16035,
        "$substrBytes:  length must be a numeric type (is BSON type"
          + " \(typeName(operands[2])))")
    }
    guard first.magnitude < 0x1p63, size.magnitude < 0x1p63 else {
      throw .server(31109, "Can't coerce out of range value to long")
    }
    guard first > -1 else {
      throw .server(50752, "$substrBytes:  starting index must be non-negative (got: \(first))")
    }
    // A negative length means the rest of the string.
    let start = Int(min(first, Double(text.count)))
    let end = size <= -1 ? text.count : start + min(Int(size), text.count - start)
    func isContinuationByte(_ offset: Int) -> Bool {
      offset < text.count && text[offset] & 0xC0 == 0x80
    }
    if isContinuationByte(start) {
      throw .server(
        28656, "$substrBytes:  Invalid range, starting index is in the middle of a UTF-8 character."
      )
    }
    if isContinuationByte(end) {
      throw .server(
        28657, "$substrBytes:  Invalid range, ending index is in the middle of a UTF-8 character.")
    }
    return .string(String(decoding: text[start..<max(start, end)], as: UTF8.self))
  }

  @Sendable
  private static func substringOfCharacters(_ operands: [BSONValue?], _: ExpressionScope)
    throws(EngineError) -> BSONValue?
  {
    let text = try coerced(operands[0]).unicodeScalars
    guard operands[1]?.isNumber == true else {
      throw .server(
        34450,
        "$substrCP: starting index must be a numeric type (is BSON type"
          + " \(typeName(operands[1])))")
    }
    guard let start = int32(operands[1]) else {
      throw .server(
        34451,
        "$substrCP: starting index cannot be represented as a 32-bit integral value:"
          + " \(Self.text(operands[1]))")
    }
    guard operands[2]?.isNumber == true else {
      throw .server(
        34452, "$substrCP: length must be a numeric type (is BSON type \(typeName(operands[2])))")
    }
    guard let count = int32(operands[2]) else {
      throw .server(
        34453,
        "$substrCP: length cannot be represented as a 32-bit integral value:"
          + " \(Self.text(operands[2]))")
    }
    guard count >= 0 else {
      throw .server(34454, "$substrCP: length must be a nonnegative integer.")
    }
    guard start >= 0 else {
      throw .server(34455, "$substrCP: the starting index must be nonnegative integer.")
    }
    return .string(String(String.UnicodeScalarView(text.dropFirst(start).prefix(count))))
  }

  private static func index(
    _ name: String, _ operands: [BSONValue?], _ units: (String) -> [UInt32]
  ) throws(EngineError) -> BSONValue? {
    if isNull(operands[0]) { return .null }
    guard let text = operands[0]?.text else {
      throw .server(
        name == "$indexOfCP" ? 40093 : 40091,
        "\(name) requires a string as the first argument, found: \(typeName(operands[0]))")
    }
    guard let word = operands[1]?.text else {
      throw .server(
        name == "$indexOfCP" ? 40094 : 40092,
        "\(name) requires a string as the second argument, found: \(typeName(operands[1]))")
    }
    let (whole, part) = (units(text), units(word))
    guard let bounds = try bounds(name, operands, count: whole.count) else { return .int32(-1) }
    // `$indexOfCP` finds nothing, not even an empty string, when it starts at the end of a
    // non-empty string.
    if name == "$indexOfCP", bounds.isEmpty, !whole.isEmpty { return .int32(-1) }
    let searched = Array(whole[..<bounds.upperBound])
    return .integer(
      SubstringSearch.firstIndex(of: part, in: searched, from: bounds.lowerBound) ?? -1)
  }

  /// Returns the search range given by the third and fourth operands.
  /// - Returns: nil if the start is beyond the end.
  static func bounds(_ name: String, _ operands: [BSONValue?], count: Int) throws(EngineError)
    -> Range<Int>?
  {
    var (start, end) = (0, count)
    for (position, word) in [(2, "starting"), (3, "ending")] where position < operands.count {
      guard let value = int32(operands[position]) else {
        throw .server(
          40096,
          "\(name) requires an integral \(word) index, found a value of type:"
            + " \(typeName(operands[position])), with value: \"\(text(operands[position]))\"")
      }
      guard value >= 0 else {
        throw .server(40097, "\(name) requires a nonnegative \(word) index, found: \(value)")
      }
      if position == 2 { start = value } else { end = min(value, count) }
    }
    return start <= end ? start..<end : nil
  }

  @Sendable
  private static func split(_ a: BSONValue?, _ b: BSONValue?) throws(EngineError) -> BSONValue? {
    if isNull(a) || isNull(b) { return .null }
    guard let text = a?.text else {
      throw .server(
        40085,
        "$split requires an expression that evaluates to a string as a first argument,"
          + " found: \(typeName(a))")
    }
    guard let separator = b?.text else {
      throw .server(
        40086,
        "$split requires an expression that evaluates to a string as a second argument,"
          + " found: \(typeName(b))")
    }
    guard !separator.isEmpty else {
      throw .server(40087, "$split requires a non-empty separator")
    }
    return .array(ByteStringSearch.split(text, separator).map { .string($0) })
  }
}

/// Bytewise search and replace, which ignores collation and Unicode equivalence.
enum ByteStringSearch {
  static func split(_ text: String, _ separator: String) -> [String] {
    let (whole, part) = (Array(text.utf8), Array(separator.utf8))
    var parts: [String] = []
    var start = 0
    while let found = SubstringSearch.firstIndex(of: part, in: whole, from: start) {
      parts.append(String(decoding: whole[start..<found], as: UTF8.self))
      start = found + part.count
    }
    parts.append(String(decoding: whole[start...], as: UTF8.self))
    return parts
  }

  /// - Parameter isEvery: whether to replace all occurrences rather than only the first.
  static func replace(_ part: String, by other: String, in text: String, isEvery: Bool) -> String {
    guard !part.isEmpty else {
      // An empty pattern matches before each character and after the last.
      guard isEvery else { return other + text }
      return text.unicodeScalars.reduce(into: other) {
        $0.unicodeScalars.append($1)
        $0 += other
      }
    }
    if isEvery { return split(text, part).joined(separator: other) }
    let (whole, bytes) = (Array(text.utf8), Array(part.utf8))
    guard let found = SubstringSearch.firstIndex(of: bytes, in: whole, from: 0) else { return text }
    return String(decoding: whole[..<found], as: UTF8.self) + other
      + String(decoding: whole[(found + bytes.count)...], as: UTF8.self)
  }
}

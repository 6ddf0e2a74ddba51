import EngineAPI

/// Converts values of any type to JSON, for `to_json` and `to_jsonb`.
enum JSONConversion {
  static func node(_ value: SQLValue, _ type: SQLType, _ context: inout EvaluationContext)
    throws(EngineError) -> JSONNode
  {
    switch value {
    case .null: return .null
    case .bool(let flag): return .bool(flag)
    case .jsonb(let node):
      // Check the size here too, because JSON aggregates also nest their input.
      try ExpandedSize(checking: value, context.budget)
      return node
    case .text(let text) where type.id.base == .json: return try JSONText.parse(text)
    case .text(let text) where type.id == .text || type.id == .varchar: return .string(text)
    case .int(let number)
    where (type.id == .int4 || type.id == .int8) && number.magnitude < 1 << 50:
      return .number(.small(number, scale: 0))
    case .record(let record):
      let members = try zip(record.fields, record.values).map {
        (field, value) throws(EngineError) in
        JSONNode.Member(key: Array(field.name.utf8), value: try node(value, field.type, &context))
      }
      return JSONNode(members: members)
    default: break
    }
    return try JSONText.parse(text(value, type, &context))
  }

  /// A value as the key of an object.
  static func key(_ value: SQLValue, _ type: SQLType, _ context: inout EvaluationContext)
    throws(EngineError) -> [UInt8]
  {
    switch type.id.base {
    case .bool, .date, .timestamp, .timestamptz:
      try text(value, type, &context).filter { $0 != UInt8(ascii: "\"") }
    default: try TextForm.printed(value, as: type, &context)
    }
  }

  /// Returns a value's text as type `json`.
  /// - Parameter hasLineFeeds: whether to put each top-level element on its own line.
  static func text(
    _ value: SQLValue, _ type: SQLType, hasLineFeeds: Bool = false,
    _ context: inout EvaluationContext
  ) throws(EngineError) -> [UInt8] {
    switch value {
    case .null: return Array("null".utf8)
    case .bool(let flag): return Array((flag ? "true" : "false").utf8)
    case .jsonb(let node): return JSONText.printed(node)
    case .text(let text) where type.id.base == .json: return text
    case .array(let array):
      var index = 0
      return try arrayText(array, depth: 0, hasLineFeeds, &index, &context)
    case .record(let record): return try recordText(record, hasLineFeeds, &context)
    default: break
    }
    // JSON has ISO 8601 dates under every DateStyle.
    let dateStyle = context.settings.dateStyle
    let base = context.catalog.baseType(of: type).id
    if base == .date || base == .timestamp || base == .timestamptz {
      context.settings.dateStyle = .iso
    }
    defer { context.settings.dateStyle = dateStyle }
    var printed = try TextForm.printed(value, as: type, &context)
    let isNumber =
      [.int2, .int4, .int8, .float4, .float8, .numeric].contains(base)
      && printed.last.map { (48...57).contains($0) } == true
    if isNumber { return printed }
    if base == .timestamp || base == .timestamptz, let space = printed.firstIndex(of: 0x20) {
      printed[space] = UInt8(ascii: "T")
      if base == .timestamptz, printed.count > 3, [43, 45].contains(printed[printed.count - 3]) {
        printed += Array(":00".utf8)
      }
    }
    var result: [UInt8] = []
    JSONText.appendString(printed, to: &result)
    return result
  }

  private static func arrayText(
    _ array: SQLArray, depth: Int, _ hasLineFeeds: Bool, _ index: inout Int,
    _ context: inout EvaluationContext
  ) throws(EngineError) -> [UInt8] {
    var result: [UInt8] = [91]
    let count = depth < array.dimensions.count ? array.dimensions[depth].count : 0
    for position in 0..<count {
      if position > 0 { result += Array((hasLineFeeds ? ",\n " : ",").utf8) }
      if depth + 1 < array.dimensions.count {
        result += try arrayText(array, depth: depth + 1, false, &index, &context)
      } else {
        result += try text(array.elements[index], SQLType(array.elementType), &context)
        index += 1
        if index & 0xFF == 0 { try LargeValues.check(result.count, context.budget) }
      }
    }
    return result + [93]
  }

  private static func recordText(
    _ record: SQLRecord, _ hasLineFeeds: Bool, _ context: inout EvaluationContext
  ) throws(EngineError) -> [UInt8] {
    var result: [UInt8] = [UInt8(ascii: "{")]
    for (index, value) in record.values.enumerated() {
      if index > 0 { result += Array((hasLineFeeds ? ",\n " : ",").utf8) }
      let field = record.fields[index]
      JSONText.appendString(Array(field.name.utf8), to: &result)
      result.append(UInt8(ascii: ":"))
      result += try text(value, field.type, &context)
    }
    return result + [UInt8(ascii: "}")]
  }
}

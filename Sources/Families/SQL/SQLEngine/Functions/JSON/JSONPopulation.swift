import EngineAPI
import SQLSyntax

/// Converts JSON to SQL column values, for `json_populate_record` and `json_to_record`.
///
/// **Source:** PostgreSQL 15, jsonfuncs.c: populate_record_field.
struct JSONPopulation {
  /// The calling function's name, for error messages.
  let function: String

  /// Builds a record from a JSON object.
  /// - Parameter base: supplies the columns that are missing from the object. If nil, they are
  ///   NULL.
  func record(
    _ source: JSONSource, type: TypeID, fields: [TypeInfo.Field], base: SQLRecord?,
    _ context: inout EvaluationContext
  ) throws(EngineError) -> SQLRecord {
    let members = try source.members()
    var values: [SQLValue] = []
    for (index, field) in fields.enumerated() {
      let before = base.map { index < $0.values.count ? $0.values[index] : .null }
      if let member = members[Array(field.name.utf8)] {
        values.append(try value(member, as: field.type, name: field.name, base: before, &context))
      } else if let before {
        values.append(before)
      } else {
        values.append(try ArrayText.nullValue(field.type, &context))
      }
    }
    return SQLRecord(type: type, fields: fields, values: values)
  }

  func value(
    _ source: JSONSource, as type: SQLType, name: String, base before: SQLValue? = nil,
    _ context: inout EvaluationContext
  ) throws(EngineError) -> SQLValue {
    guard let info = context.catalog.typeInfo(type.id) else {
      throw .sql(.undefinedObject, "type with OID \(type.id.rawValue) does not exist")
    }
    if case .domain(let base) = info.kind {
      let value = try value(source, as: base, name: name, base: before, &context)
      try context.catalog.checkDomain(value, type: type.id, &context)
      return value
    }
    if source.isNull { return .null }
    switch info.kind {
    case .array(let element) where !source.isString:
      return try array(
        source, SQLType(element, modifier: type.modifier), name: name, &context)
    case .composite(let fields) where !source.isString:
      guard source.kind == .object else {
        throw .invalidParameter(
          "cannot call populate_composite on \(source.kind == .array ? "an array" : "a scalar")")
      }
      let base: SQLRecord? = if case .record(let record)? = before { record } else { nil }
      return .record(try record(source, type: type.id, fields: fields, base: base, &context))
    default: break
    }
    switch type.id {
    case .json: return .text(source.text)
    case .jsonb:
      if case .node(let node) = source { return .jsonb(node) }
      return .jsonb(try JSONText.parse(source.text))
    default:
      guard let text = try source.plainText() else { return .null }
      return try TextForm.parse(text, as: type, &context)
    }
  }

  private func array(
    _ source: JSONSource, _ element: SQLType, name: String, _ context: inout EvaluationContext
  ) throws(EngineError) -> SQLValue {
    guard source.kind == .array else { throw expectedArray(name, []) }
    // The nesting depth of the first elements determines the number of dimensions.
    var counts: [Int] = []
    var level = source
    let isNested = element.id != .json && element.id != .jsonb
    while level.kind == .array {
      let elements = try level.elements()
      counts.append(elements.count)
      try SQLArray.checkDimensionCount(counts.count)
      guard isNested, let first = elements.first else { break }
      level = first
    }
    var values: [SQLValue] = []
    try collect(source, counts, 0, element, name, [], &values, &context)
    if values.isEmpty { return .array(SQLArray([], of: element.id)) }
    return .array(
      SQLArray(
        values, dimensions: counts.map { .init(lowerBound: 1, count: $0) }, of: element.id))
  }

  private func collect(
    _ source: JSONSource, _ counts: [Int], _ depth: Int, _ element: SQLType, _ name: String,
    _ path: [Int], _ values: inout [SQLValue], _ context: inout EvaluationContext
  ) throws(EngineError) {
    let malformed = EngineError.sql(
      .invalidTextRepresentation, "malformed JSON array",
      detail: "Multidimensional arrays must have sub-arrays with matching dimensions.")
    if depth == counts.count {
      if source.kind == .array, element.id != .json, element.id != .jsonb { throw malformed }
      values.append(try value(source, as: element, name: name, &context))
      return
    }
    guard source.kind == .array else { throw expectedArray(name, path) }
    let elements = try source.elements()
    guard elements.count == counts[depth] else { throw malformed }
    for (index, part) in elements.enumerated() {
      try collect(part, counts, depth + 1, element, name, path + [index], &values, &context)
    }
  }

  private func expectedArray(_ name: String, _ path: [Int]) -> EngineError {
    let subscripts = path.map { "[\($0)]" }.joined()
    let hint =
      path.isEmpty
      ? "See the value of key \"\(name)\"."
      : "See the array element \(subscripts) of key \"\(name)\"."
    return .sql(.invalidTextRepresentation, "expected JSON array", hint: hint)
  }
}

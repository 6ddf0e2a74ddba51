import EngineAPI
import SQLSyntax

/// An assignment target with its variable resolved.
struct PLpgSQLTargetCode {
  var variable: Int
  /// The path of field names into a record, outermost first.
  var fields: [String] = []
  var parts: [Part] = []

  /// A subscript, or a field selection that follows one.
  enum Part {
    case element(PLpgSQLCode)
    case slice(PLpgSQLCode?, PLpgSQLCode?)
    case field(String)
  }

  /// One step of the path into a value, with its subscripts evaluated.
  private enum Step {
    case element(Int)
    /// A text subscript, which names a member of a jsonb object.
    case key([UInt8])
    case slice(Int?, Int?)
    case field(String)
  }

  func isWholeComposite(_ frame: PLpgSQLFrame) -> Bool {
    fields.isEmpty && parts.isEmpty && frame.code.variables[variable].isComposite
  }

  /// The type to convert the value to; nil if it is known only at assignment time.
  func type(_ frame: PLpgSQLFrame) -> SQLType? {
    guard fields.isEmpty, parts.isEmpty else { return nil }
    let declared = frame.code.variables[variable]
    return declared.isComposite ? nil : declared.type
  }

  func assign(_ value: SQLValue, of type: SQLType, _ frame: PLpgSQLFrame) throws(EngineError) {
    guard !fields.isEmpty || !parts.isEmpty else {
      try frame.assign(value, of: type, to: variable)
      return
    }
    var steps: [Step] = fields.map { .field($0) }
    for part in parts { steps.append(try step(part, frame)) }
    let declared = frame.code.variables[variable]
    if try assignElement(value, of: type, steps, declared.type, frame) { return }
    // Clear the variable while its value is modified, to avoid a copy-on-write copy.
    let before = frame[variable]
    if before.isNull, declared.type.id == .record { throw .notAssigned(declared.name) }
    frame[variable] = .null
    do throws(EngineError) {
      frame[variable] = try Self.changed(
        before, declared.type, steps[...], value, type, declared.name, frame)
    } catch {
      frame[variable] = before
      throw error
    }
  }

  /// Assigns an array element in place.
  /// - Returns: false if the variable is not an array or the path has steps other than subscripts.
  private func assignElement(
    _ value: SQLValue, of type: SQLType, _ steps: [Step], _ declared: SQLType,
    _ frame: PLpgSQLFrame
  ) throws(EngineError) -> Bool {
    var indices: [Int] = []
    for step in steps {
      guard case .element(let index) = step else { return false }
      indices.append(index)
    }
    guard let element = frame.session.access.typeInfo(declared.id)?.elementID else { return false }
    let new = try frame.converted(
      value, from: type, to: SQLType(element, modifier: declared.modifier))
    var base = frame[variable]
    frame[variable] = .null
    var array = SQLArray([], of: element)
    if case .array(let given) = base { array = given }
    base = .null
    defer { frame[variable] = .array(array) }
    try array.replace(new, at: indices, frame.session)
    return true
  }

  private func step(_ part: Part, _ frame: PLpgSQLFrame) throws(EngineError) -> Step {
    func index(_ code: PLpgSQLCode?) throws(EngineError) -> Int? {
      try code.map { (code) throws(EngineError) in try Self.index(frame.value(code, as: .int4)) }
    }
    switch part {
    case .field(let name): return .field(name)
    case .element(let code):
      let (value, type) = try frame.typedValue(code)
      if case .text(let key) = value { return .key(key) }
      return .element(try Self.index(frame.converted(value, from: type, to: .int4)))
    case .slice(let lower, let upper): return .slice(try index(lower), try index(upper))
    }
  }

  private static func index(_ value: SQLValue) throws(EngineError) -> Int {
    guard case .int(let number) = value else {
      throw .sql(.nullValueNotAllowed, "array subscript in assignment must not be null")
    }
    return Int(number)
  }

  /// Returns `base` with the part at the given path replaced.
  private static func changed(
    _ base: SQLValue, _ type: SQLType, _ steps: ArraySlice<Step>, _ value: SQLValue,
    _ valueType: SQLType, _ name: String, _ frame: PLpgSQLFrame
  ) throws(EngineError) -> SQLValue {
    guard !steps.isEmpty else { return try frame.converted(value, from: valueType, to: type) }
    let result = try changedPart(base, type, steps, value, valueType, name, frame)
    try frame.session.converter.checkDomain(result, type)
    return result
  }

  private static func changedPart(
    _ base: SQLValue, _ type: SQLType, _ steps: ArraySlice<Step>, _ value: SQLValue,
    _ valueType: SQLType, _ name: String, _ frame: PLpgSQLFrame
  ) throws(EngineError) -> SQLValue {
    let rest = steps.dropFirst()
    switch steps[steps.startIndex] {
    case .field(let field):
      var record: SQLRecord
      if case .record(let given) = base {
        record = given
      } else {
        let fields = AssignmentConverter.fields(of: type, frame.session)
        record = SQLRecord(
          type: frame.session.access.baseType(of: type).id, fields: fields,
          values: Array(repeating: .null, count: fields.count))
      }
      guard let index = record.fields.firstIndex(where: { $0.name == field }) else {
        throw .sql(.undefinedColumn, "record \"\(name)\" has no field \"\(field)\"")
      }
      record.values[index] = try changed(
        record.values[index], record.fields[index].type, rest, value, valueType, field, frame)
      return .record(record)
    case .element, .key, .slice:
      guard frame.session.access.baseType(of: type).id == .jsonb else {
        return try changedArray(base, type, steps, value, valueType, name, frame)
      }
      let keys = try steps.map { (step) throws(EngineError) -> SQLValue in
        switch step {
        case .element(let index): .int(index)
        case .key(let key): .text(key)
        case .slice, .field: throw .mismatch("jsonb subscript does not support slices or fields")
        }
      }
      let member = try frame.converted(value, from: valueType, to: .jsonb)
      return try JSONAssignment.apply([base] + keys + [member])
    }
  }

  private static func changedArray(
    _ base: SQLValue, _ type: SQLType, _ steps: ArraySlice<Step>, _ value: SQLValue,
    _ valueType: SQLType, _ name: String, _ frame: PLpgSQLFrame
  ) throws(EngineError) -> SQLValue {
    let actual = frame.session.access.baseType(of: type)
    guard let element = frame.session.access.typeInfo(actual.id)?.elementID else {
      throw .mismatch(
        "cannot subscript type \(frame.session.access.displayName(of: actual)) because it does "
          + "not support subscripting")
    }
    var array = SQLArray([], of: element)
    if case .array(let given) = base { array = given }
    var indices: [Int] = []
    var rest = try steps.map { (step) throws(EngineError) -> Step in
      guard case .key(let text) = step, element != .jsonb || steps.count == 1 else { return step }
      return .element(try index(frame.converted(.text(text), from: .text, to: .int4)))
    }[...]
    while case .element(let index)? = rest.first {
      indices.append(index)
      rest = rest.dropFirst()
    }
    if case .slice(let lower, let upper)? = rest.first, indices.isEmpty {
      return .array(
        try array.replacingSlice(
          lower, upper, try frame.converted(value, from: valueType, to: actual), frame.session))
    }
    let before = ValueConstructors.element(of: array, at: indices.map { .int($0) })
    let new = try changed(
      before, SQLType(element, modifier: actual.modifier), rest, value, valueType, name, frame)
    try array.replace(new, at: indices, frame.session)
    return .array(array)
  }
}

extension SQLArray {
  /// The maximum number of elements in an array.
  static let elementCountMax = 134_217_727

  /// Replaces one element. A one-dimensional array grows as needed, padded with NULLs.
  mutating func replace(_ value: SQLValue, at indices: [Int], _ session: SQLSession)
    throws(EngineError)
  {
    try Self.checkDimensionCount(indices.count)
    if dimensions.isEmpty {
      dimensions = indices.map { Dimension(lowerBound: $0, count: 1) }
      elements = [value]
      return
    }
    guard indices.count == dimensions.count else {
      throw .sql(.arraySubscriptError, "wrong number of array subscripts")
    }
    if indices.count == 1 {
      try extend(to: indices[0], session)
      elements[indices[0] - dimensions[0].lowerBound] = value
      return
    }
    var flatIndex = 0
    for (index, dimension) in zip(indices, dimensions) {
      let offset = index - dimension.lowerBound
      guard offset >= 0, offset < dimension.count else {
        throw .sql(.arraySubscriptError, "array subscript out of range")
      }
      flatIndex = flatIndex * dimension.count + offset
    }
    elements[flatIndex] = value
  }

  private mutating func extend(to index: Int, _ session: SQLSession) throws(EngineError) {
    let first = min(dimensions[0].lowerBound, index)
    let last = max(dimensions[0].lowerBound + dimensions[0].count - 1, index)
    guard last - first < Self.elementCountMax else {
      throw .sql(
        .programLimitExceeded, "array size exceeds the maximum allowed (\(Self.elementCountMax))")
    }
    if last - first >= elements.capacity {
      try LargeValues.check(elementCount: last - first + 1, session.evaluation.budget)
    }
    let before = dimensions[0].lowerBound - first
    if before > 0 { elements.insert(contentsOf: repeatElement(.null, count: before), at: 0) }
    let missing = last - first + 1 - elements.count
    if missing > 0 { elements.append(contentsOf: repeatElement(.null, count: missing)) }
    dimensions[0] = Dimension(lowerBound: first, count: last - first + 1)
  }

  /// Returns a one-dimensional array with a slice replaced.
  func replacingSlice(_ lower: Int?, _ upper: Int?, _ value: SQLValue, _ session: SQLSession)
    throws(EngineError)
    -> SQLArray
  {
    guard case .array(let source) = value else {
      throw .sql(.nullValueNotAllowed, "cannot assign null array to a slice")
    }
    guard dimensions.count <= 1 else { throw .unsupported("a slice of several dimensions") }
    let first = lower ?? dimensions.first?.lowerBound ?? 1
    let last = upper ?? (dimensions.first.map { $0.lowerBound + $0.count - 1 } ?? first)
    guard first <= last else {
      throw .sql(.arraySubscriptError, "upper bound cannot be less than lower bound")
    }
    guard source.elements.count >= last - first + 1 else {
      throw .sql(.arraySubscriptError, "source array too small")
    }
    var result = self
    for (offset, index) in (first...last).enumerated() {
      try result.replace(source.elements[offset], at: [index], session)
    }
    return result
  }
}

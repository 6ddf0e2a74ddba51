import EngineAPI
import SQLSyntax

/// Expressions other than operators, calls and casts.
extension DefinitionAnalyzer {
  func analyze(_ expression: Expression) throws(EngineError) -> TypedExpression {
    try session.checkStack()
    switch expression.kind {
    case .literal(let literal): return constant(literal, at: expression.span)
    case .column(let reference): return try column(reference)
    case .star(let name?): return wholeRow(try table(named: name))
    case .parameter(let number): return try parameter(number - 1)
    case .defaultValue: return TypedExpression(.unknown, .delimited, "DEFAULT")
    case .cast(let operand, let name): return try explicitCast(operand, to: try type(named: name))
    case .collate(let operand, let name):
      return collated(try analyze(operand), collationName(name))
    case .call(let syntax): return try call(syntax)
    case .value(let function, let precision): return valueFunction(function, precision)
    case .caseExpression(let syntax): return try conditional(syntax)
    case .coalesce(let parts): return try choice("COALESCE", parts)
    case .extreme(let which, let parts):
      return try choice(which == .greatest ? "GREATEST" : "LEAST", parts)
    case .row(let parts, _): return row(try expanded(parts))
    case .array(let parts): return try array(parts)
    case .subscripts(let base, let parts): return try subscripted(try analyze(base), parts)
    case .field(let base, let name): return try attribute(name, of: try analyze(base))
    case .fields(let base): return try analyze(base)
    case .grouping(let parts):
      return TypedExpression(
        .int4, .delimited, "GROUPING(\(list: try analyze(parts).map(\.layout)))")
    default: return try operation(expression)
    }
  }

  func analyze(_ expressions: [Expression]) throws(EngineError) -> [TypedExpression] {
    try expressions.map { (expression) throws(EngineError) in try analyze(expression) }
  }

  func condition(_ expression: Expression) throws(EngineError) -> TypedExpression {
    coerced(try analyze(expression), to: .bool)
  }

  func collationName(_ name: QualifiedName) -> Layout {
    let id =
      storedNames.types[NameTable.collationKey(name)]?.rawValue ?? session.collations.find(name)?.id
      ?? find(.entry(.collation), name)?.id
    if let id { namedObjects.insert(id) }
    return Layout(
      .lookup { [session] in id.map(session.collations.qualifiedName) ?? Deparser.text(name) })
  }

  // MARK: - Columns

  private func column(_ reference: ColumnReference) throws(EngineError) -> TypedExpression {
    let name = reference.column.text
    let position = routine?.parameters.filter(\.isInput).firstIndex { $0.name == name }
    let table = reference.table.flatMap { try? self.table(named: $0) }
    if let qualifier = reference.table, table == nil {
      if let position, qualifier.name.text == routine?.name { return try parameter(position) }
      return try attribute(reference.column, of: try column(ColumnReference(qualifier.name)))
    }
    if let found = table?.columns.first(where: { $0.name == name }) { return found.value }
    for level in table == nil ? scope.chain : [] {
      guard let found = level.names.columns.first(where: { $0.name == name }) else { continue }
      level.referenceCount += 1
      return found.value
    }
    if let system = FromBinder.systemColumns.first(where: { $0.0 == name }) {
      let tables = scope.chain.flatMap(\.names.tables)
      guard let entry = (table ?? tables.first { $0.rowType != .record })?.entry else {
        throw .undefinedColumn(name, at: .none)
      }
      let column = FromEntry.Column(entry: FromEntry("", columns: [name]), index: 0)
      return TypedExpression(system.2, .column(column), Layout(.qualifier(entry), .column(column)))
    }
    if let table, position == nil || reference.table?.name.text != routine?.name {
      return try attribute(reference.column, of: wholeRow(table))
    }
    if let position { return try parameter(position) }
    return wholeRow(try self.table(named: QualifiedName(reference.column)))
  }

  /// A parameter of the function. Where tables are in scope, the function's name qualifies it.
  private func parameter(_ index: Int) throws(EngineError) -> TypedExpression {
    guard let routine, let inputs = Optional(routine.parameters.filter(\.isInput)),
      inputs.indices.contains(index)
    else { throw .unsupported("a parameter in a definition") }
    let hasTables = scope.chain.contains { !$0.entries.isEmpty }
    let name = isForStorage ? "" : inputs[index].name
    let text = (hasTables ? Deparser.quoted(routine.name) + "." : "") + Deparser.quoted(name)
    return TypedExpression(
      inputs[index].type, .delimited, "\(name.isEmpty ? "$\(index + 1)" : text)")
  }

  func table(named name: QualifiedName) throws(EngineError) -> PrintScope.Table {
    let id = name.schema == nil ? nil : try? relation(named: name).id
    for needsSchema in id == nil ? [false] : [true, false] {
      for level in scope.chain {
        let found = level.names.tables.first {
          $0.name == name.name.text && (!needsSchema || $0.relation == id)
        }
        guard let found else { continue }
        level.referenceCount += 1
        return found
      }
    }
    // The table of a constraint or index may have been renamed since the definition was written.
    if let only = scope.names.tables.first, only.entry.isImplied { return only }
    throw .missingFromEntry(name.name.text, at: .none)
  }

  private func wholeRow(_ table: PrintScope.Table) -> TypedExpression {
    var row = TypedExpression(table.rowType, .wholeRow(table), "\(Layout(.name(table.entry))).*")
    if table.isScalarFunction { return table.columns.first?.value ?? row }
    row.fields = table.columns.map { TypeInfo.Field(name: $0.name, type: $0.value.type) }
    return row
  }

  /// The columns that `*`, `t.*` or `(x).*` expands to; nil for any other expression.
  func expansion(of expression: Expression) throws(EngineError) -> [PrintScope.Column]? {
    switch expression.kind {
    case .star(nil): return scope.names.columns.filter { !$0.isAddedLater }
    case .star(let name?): return try table(named: name).columns
    case .fields(let base):
      let value = try analyze(base)
      var columns: [PrintScope.Column] = []
      for name in fields(of: value)?.map(\.name) ?? [] {
        columns.append(PrintScope.Column(name: name, value: try field(name, of: value)))
      }
      return columns
    default: return nil
    }
  }

  func expanded(_ expressions: [Expression]) throws(EngineError) -> [TypedExpression] {
    var values: [TypedExpression] = []
    for expression in expressions {
      if let columns = try expansion(of: expression) {
        values += columns.map(\.value)
      } else {
        values.append(try analyze(expression))
      }
    }
    return values
  }

  // MARK: - Rows and arrays

  func row(_ parts: [TypedExpression]) -> TypedExpression {
    var row = TypedExpression(.record, .row(parts), "ROW(\(list: parts.map(listed)))")
    row.fields = parts.enumerated().map { TypeInfo.Field(name: "f\($0 + 1)", type: $1.type) }
    return row
  }

  /// Resolves `row.name` as a field, or else as the call `name(row)`.
  private func attribute(_ name: Identifier, of row: TypedExpression) throws(EngineError)
    -> TypedExpression
  {
    guard fields(of: row)?.contains(where: { $0.name == name.text }) == false else {
      return try field(name.text, of: row)
    }
    let syntax = FunctionCall(
      QualifiedName(name), [.init(Expression(.literal(.null), span: .none))])
    return try call(syntax, with: [row])
  }

  func field(_ name: String, of value: TypedExpression) throws(EngineError) -> TypedExpression {
    guard let all = fields(of: value), let index = all.firstIndex(where: { $0.name == name }) else {
      throw .undefinedColumn(name, at: .none)
    }
    var base: Layout = "(\(value.layout))"
    switch value.form {
    case .wholeRow(let table): return table.columns.first { $0.name == name }?.value ?? value
    case .field, .subscripts: base = value.layout
    default: break
    }
    let id = session.access.baseType(of: value.type).id
    let current: () -> String = { [session] in
      guard case .composite(let now)? = session.access.typeInfo(id)?.kind, now.count == all.count
      else { return Deparser.quoted(name) }
      return Deparser.quoted(now[index].name)
    }
    return TypedExpression(all[index].type, .field, "\(base).\(Layout(.lookup(current)))")
  }

  private func array(_ parts: [Expression]) throws(EngineError) -> TypedExpression {
    let (elements, type) = try unified(try analyze(parts))
    return array(elements, of: arrayType(of: type) ?? type)
  }

  func array(_ elements: [TypedExpression], of type: SQLType) -> TypedExpression {
    let label: Layout = elements.isEmpty ? "::\(typeName(SQLType(type.id)))" : ""
    return TypedExpression(type, .delimited, "ARRAY[\(list: elements.map(\.layout))]\(label)")
  }

  func subscripted(_ base: TypedExpression, _ parts: [Expression.Subscript])
    throws(EngineError) -> TypedExpression
  {
    var layout: Layout = "(\(base.layout))"
    switch base.form {
    case .column, .field: layout = base.layout
    default: break
    }
    var type = session.access.baseType(of: base.type)
    layout += try subscripts(parts, of: type)
    if !parts.contains(where: \.isSlice), type.id != .jsonb {
      let element =
        GeometricText.elementType(of: type.id) ?? session.access.typeInfo(type.id)?.elementID
      type = SQLType(element ?? .internalChar, modifier: type.modifier)
    }
    return TypedExpression(type, .subscripts, layout)
  }

  func subscripts(_ parts: [Expression.Subscript], of type: SQLType) throws(EngineError) -> Layout {
    func index(_ expression: Expression?) throws(EngineError) -> Layout {
      guard let expression else { return Layout() }
      let value = try analyze(expression)
      return bare(type.id == .jsonb ? withDefaultType(value) : coerced(value, to: .int4))
    }
    let start = parts.contains(where: \.isSlice) ? "1:" : ""
    var layout = Layout()
    for part in parts {
      switch part {
      case .element(let value): layout += "[\(start)\(try index(value))]"
      case .slice(let low, let high): layout += "[\(try index(low)):\(try index(high))]"
      }
    }
    return layout
  }

  // MARK: - Conditional expressions

  private func choice(_ keyword: String, _ parts: [Expression]) throws(EngineError)
    -> TypedExpression
  {
    let (values, type) = try unified(try analyze(parts))
    return TypedExpression(type, .callLike, "\(keyword)(\(list: values.map(\.layout)))")
  }

  private func conditional(_ syntax: Expression.CaseExpression) throws(EngineError)
    -> TypedExpression
  {
    var layout: Layout = "\(Layout.line(after: Layout.itemIndent))CASE"
    var subject: TypedExpression?
    if let written = syntax.operand {
      let value = withDefaultType(try analyze(written))
      layout += " \(value.layout)"
      subject = value
    }
    let otherwise = syntax.otherwise ?? Expression(.literal(.null))
    let (results, type) = try unified(try analyze([otherwise] + syntax.branches.map(\.result)))
    for (branch, result) in zip(syntax.branches, results.dropFirst()) {
      var test = try analyze(branch.condition)
      if let subject {
        test = try resolve("=", subject, test).right
      } else {
        test = coerced(test, to: .bool)
      }
      layout += "\(Layout.lineOrSpace())WHEN \(bare(test)) THEN \(result.layout)"
    }
    layout += "\(Layout.lineOrSpace())ELSE \(results[0].layout)"
    return TypedExpression(
      type, .delimited, "\(layout)\(Layout.lineOrSpace(before: -Layout.itemIndent))END")
  }

  private func valueFunction(_ function: Expression.ValueFunction, _ precision: Int?)
    -> TypedExpression
  {
    let type: TypeID =
      switch function {
      case .currentDate: .date
      case .currentTime: .timetz
      case .currentTimestamp: .timestamptz
      case .localTime: .time
      case .localTimestamp: .timestamp
      default: .name
      }
    let digits = precision.map { Int32(min($0, 6)) }
    let text = function.rawValue.uppercased() + (digits.map { "(\($0))" } ?? "")
    return TypedExpression(
      SQLType(type, modifier: digits ?? SQLType.noModifier), .callLike, "\(text)")
  }
}

import EngineAPI
import SQLSyntax

/// Binding of functions in FROM.
extension FromBinder {
  func bindFunction(_ reference: FunctionReference) throws(EngineError) -> FromItem {
    var items: [FunctionScan.Item] = []
    var columns: [PlanColumn] = []
    var isScalar = false
    let functions = reference.functions.flatMap(Self.expandingUnnest)
    for function in functions {
      var call = try inClause(.from) { () throws(EngineError) in
        try binder.coercion.resolvingUnknown(try binder.bind(function.expression))
      }
      let definitions =
        function.definitions.isEmpty && reference.functions.count == 1
        ? reference.alias?.definitions ?? [] : function.definitions
      let name = QueryBinder.outputName(of: function.expression)
      call = try applyingColumnDefinitions(definitions, in: call)
      let alias = functions.count == 1 ? reference.alias?.name?.text : nil
      let outputs = try functionColumns(call, definitions, name: alias ?? name, at: reference.span)
      isScalar = !outputs.isComposite
      items.append(
        FunctionScan.Item(
          call: call, outputs: outputs.columns.map(\.id), isComposite: outputs.isComposite))
      columns += outputs.columns
    }
    var scan = FunctionScan(items: items)
    if reference.withOrdinality {
      let id = newColumn()
      scan.ordinality = id
      columns.append(PlanColumn(id: id, name: "ordinality", type: .int8))
    }
    let fallback = reference.functions.first.map { QueryBinder.outputName(of: $0.expression) } ?? ""
    var table = try named(columns, reference.alias, fallback: fallback, kind: "table")
    table.isScalarFunction = isScalar && columns.count == 1
    return FromItem(plan: .functions(scan), source: Source(table), isLateral: true)
  }

  /// Expands `unnest(a, b)` to `ROWS FROM (unnest(a), unnest(b))`.
  static func expandingUnnest(_ item: FunctionReference.Item) -> [FunctionReference.Item] {
    guard case .call(let call) = item.expression.kind, call.name.name.text == "unnest",
      call.arguments.count > 1
    else { return [item] }
    return call.arguments.map { argument in
      var single = call
      single.arguments = [argument]
      var result = item
      result.expression.kind = .call(single)
      return result
    }
  }

  /// Attaches a column definition list to a call that returns `record`.
  private func applyingColumnDefinitions(
    _ definitions: [FunctionColumn], in expression: BoundExpression
  )
    throws(EngineError) -> BoundExpression
  {
    guard !definitions.isEmpty, case .call(var call) = expression else { return expression }
    var fields: [TypeInfo.Field] = []
    for definition in definitions {
      fields.append(
        TypeInfo.Field(name: definition.name.text, type: try binder.coercion.type(of: definition)))
    }
    call.types.fields = fields
    return .call(call)
  }

  private func functionColumns(
    _ call: BoundExpression, _ definitions: [FunctionColumn], name: String, at span: SyntaxSpan
  ) throws(EngineError) -> (columns: [PlanColumn], isComposite: Bool) {
    if !definitions.isEmpty {
      guard call.type.id == .record, binder.fields(of: call) == nil else {
        let reason =
          if call.type.id == .record {
            "redundant for a function with OUT parameters"
          } else if binder.fields(ofType: call.type) != nil {
            "redundant for a function returning a named composite type"
          } else { "only allowed for functions returning \"record\"" }
        throw .syntax("a column definition list is \(reason)", at: span)
      }
      var columns: [PlanColumn] = []
      for definition in definitions {
        columns.append(
          PlanColumn(
            id: newColumn(), name: definition.name.text,
            type: try binder.coercion.type(of: definition))
        )
      }
      return (columns, true)
    }
    if let fields = binder.fields(of: call), !fields.isEmpty {
      // A single output parameter names a scalar, but a row type with one field is still a row.
      let isComposite =
        fields.count > 1 || call.type.id == .record || self.binder.fields(ofType: call.type) != nil
      return (
        fields.map { PlanColumn(id: newColumn(), name: $0.name, type: $0.type) }, isComposite
      )
    }
    if call.type.id == .record {
      throw .syntax(
        "a column definition list is required for functions returning \"record\"", at: span)
    }
    return ([PlanColumn(id: newColumn(), name: name, type: call.type)], false)
  }
}

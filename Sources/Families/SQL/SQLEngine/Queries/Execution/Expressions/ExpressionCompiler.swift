import EngineAPI

/// Compiles bound expressions into evaluators for one row layout. A column missing from the layout
/// is an outer reference.
struct ExpressionCompiler {
  private(set) var layout: [ColumnID: Int]
  let planner: Planner
  /// True inside an expression that is evaluated only once, so its subexpressions need no caching.
  private var isWithinConstant = false

  init(_ columns: [ColumnID], _ planner: Planner) {
    var layout: [ColumnID: Int] = [:]
    for (index, id) in columns.enumerated() where layout[id] == nil { layout[id] = index }
    self.layout = layout
    self.planner = planner
  }

  /// - Returns: nil if `expression` is nil.
  func compile(ifAny expression: BoundExpression?) throws(EngineError) -> (any Evaluator)? {
    guard let expression else { return nil }
    return try compile(expression)
  }

  func compile(_ expression: BoundExpression) throws(EngineError) -> any Evaluator {
    try planner.session.checkStack()
    if !isWithinConstant {
      switch expression {
      case .call, .cast:
        guard expression.isFixed else { break }
        var inner = self
        inner.isWithinConstant = true
        return OnceEvaluator(
          try inner.compile(expression), cachesValue: planner.isReadOnly && expression.hasCall)
      case .quantified:
        guard let list = expression.fixedList else { break }
        return InListEvaluator(
          try compile(list.operand), try compile(list.elements), type: list.operand.type.id,
          isNegated: list.isNegated)
      default: break
      }
    }
    if let (operand, body) = expression.extractingOperand(as: operandID) {
      return try compile(body, sharing: operand, as: operandID)
    }
    return try compileKind(expression)
  }

  /// A column ID that neither the plan nor an enclosing expression uses.
  private var operandID: ColumnID { ColumnID.max - layout.count }

  private func compile(_ body: BoundExpression, sharing operand: BoundExpression, as id: ColumnID)
    throws(EngineError) -> any Evaluator
  {
    var inner = self
    inner.layout = layout.mapValues { $0 + 1 }
    inner.layout[id] = 0
    return SharedOperandEvaluator(operand: try compile(operand), body: try inner.compile(body))
  }

  private func compileKind(_ expression: BoundExpression) throws(EngineError) -> any Evaluator {
    switch expression {
    case .constant(let value, let type): return ConstantEvaluator(value, type)
    case .column(let id, let type):
      if let index = layout[id] { return ColumnEvaluator(index) }
      return OuterEvaluator(id, type)
    case .parameter(let number, let type): return ParameterEvaluator(number, type)
    case .call(let written):
      let call = StringOperators.rewriteIntegerConcatenation(written) ?? written
      let general = CallEvaluator(call, try compile(call.arguments))
      if let comparison = ConstantComparison(call, general) { return comparison }
      return ColumnComparison(call, general) ?? general
    case .cast(let operand, let target, let isExplicit):
      // COLLATE changes nothing but the collation.
      if !isExplicit, operand.type == target { return try compile(operand) }
      return CastEvaluator(
        try compile(operand), from: operand.type, to: target, isExplicit: isExplicit)
    case .domain(let operand, let type): return DomainEvaluator(try compile(operand), type)
    case .and(let parts): return LogicEvaluator(isAnd: true, try parts.map(narrow))
    case .or(let parts): return LogicEvaluator(isAnd: false, try parts.map(narrow))
    case .not(let operand): return TestEvaluator(try compile(operand), .not)
    case .isNull(let operand, let negated):
      let isRecord = planner.session.typeCatalog.isRow(operand.type.id)
      return TestEvaluator(
        try compile(operand), .isNull(isNegated: negated), isRecord: isRecord)
    case .isTruth(let operand, let truth, let negated):
      return TestEvaluator(try compile(operand), .isTruth(truth, isNegated: negated))
    case .distinct(let a, let b, let negated):
      return RowwiseEvaluator(try compile([a, b]), type: .bool) {
        [type = a.type.comparedAs] (values, _) in
        .bool((KeyOrder.compare(values[0], values[1], KeyOrder.Term(type: type)) == 0) == negated)
      }
    case .conditional(let branches, let otherwise, let type):
      var compiled: [(condition: NarrowEvaluator, result: NarrowEvaluator)] = []
      for branch in branches {
        compiled.append((try narrow(branch.condition), try narrow(branch.result)))
      }
      return ConditionalEvaluator(compiled, otherwise: try narrow(otherwise), type: type)
    case .coalesce(let parts, let type):
      return CoalesceEvaluator(try parts.map(narrow), type: type)
    case .subquery(let subquery):
      if let membership = try compileVolatileMembership(subquery) { return membership }
      return try compile(subquery)
    default: return try compileValue(expression)
    }
  }

  func compile(_ expressions: [BoundExpression]) throws(EngineError) -> [any Evaluator] {
    try expressions.map(compile)
  }

  /// Compiles column assignments, keeping each one's attribute number.
  func compile(_ assignments: [(attribute: Int, value: BoundExpression)]) throws(EngineError)
    -> [(attribute: Int, value: any Evaluator)]
  {
    try assignments.map { (item) throws(EngineError) in (item.attribute, try compile(item.value)) }
  }

  private func narrow(_ expression: BoundExpression) throws(EngineError) -> NarrowEvaluator {
    NarrowEvaluator(
      try compile(expression), columns: expression.columns.compactMap { layout[$0] }.sorted())
  }

  private func compileValue(_ expression: BoundExpression) throws(EngineError)
    -> any Evaluator
  {
    switch expression {
    case .extreme(let isGreatest, let parts, let type):
      return RowwiseEvaluator(try compile(parts), type: type) { (values, _) in
        ValueConstructors.extreme(values, isGreatest: isGreatest, type: type.comparedAs)
      }
    case .nullIf(let value, let equality, let type):
      return RowwiseEvaluator(try compile([value, equality]), type: type) { (values, _) in
        if case .bool(true) = values[1] { return .null }
        return values[0]
      }
    case .quantified(let quantified):
      return RowwiseEvaluator(
        try compile([quantified.left, quantified.array]), type: .bool
      ) { (values, context) throws(EngineError) in
        try ValueConstructors.quantified(
          values[0], values[1], quantified.call, isAll: quantified.isAll, context)
      }
    case .row(let parts, let fields, let type):
      return RowwiseEvaluator(try compile(parts), type: type) { (values, _) in
        .record(SQLRecord(type: type.id, fields: fields, values: values))
      }
    case .array(let parts, let type, let isNested):
      let element = planner.session.typeCatalog.typeInfo(type.id)?.elementID ?? .text
      return RowwiseEvaluator(try compile(parts), type: type) { (values, _) throws(EngineError) in
        try ValueConstructors.array(values, element: element, isNested: isNested)
      }
    case .field(let operand, let index, let type):
      return RowwiseEvaluator([try compile(operand)], type: type) { (values, _) in
        guard case .record(let record) = values[0], index < record.values.count else {
          return .null
        }
        return record.values[index]
      }
    case .subscripts(let base, let parts, let type):
      return try compileSubscripts(base, parts, type)
    default: throw .internalError("an expression that cannot be compiled")
    }
  }

  private func compileSubscripts(
    _ base: BoundExpression, _ parts: [BoundExpression.Subscript], _ type: SQLType
  ) throws(EngineError) -> any Evaluator {
    var operands = [try compile(base)]
    /// The operand indexes of each subscript's bounds.
    var boundIndexes: [(low: Int?, high: Int?, isSlice: Bool)] = []
    func add(_ expression: BoundExpression?) throws(EngineError) -> Int? {
      guard let expression else { return nil }
      operands.append(try compile(expression))
      return operands.count - 1
    }
    for part in parts {
      switch part {
      case .element(let index), .member(let index):
        boundIndexes.append((nil, try add(index), false))
      case .slice(let low, let high): boundIndexes.append((try add(low), try add(high), true))
      }
    }
    if GeometricText.elementType(of: base.type.id) != nil {
      return RowwiseEvaluator(operands, type: type) { (values, _) in
        guard values.count == 2, !values[0].isNull, !values[1].isNull else { return .null }
        return GeometricText.element(of: values[0].bytes, at: Int(values[1].integer), type.id)
      }
    }
    let isSlice = boundIndexes.contains(where: \.isSlice)
    return RowwiseEvaluator(operands, type: type) { (values, _) in
      guard case .array(let array) = values[0] else { return .null }
      guard isSlice else {
        return ValueConstructors.element(
          of: array, at: boundIndexes.map { $0.high.map { values[$0] } ?? .null })
      }
      return ValueConstructors.slice(
        of: array,
        boundIndexes.map { bounds in
          (
            bounds.isSlice ? bounds.low.map { values[$0] } : .int(1),
            bounds.high.map { values[$0] }
          )
        })
    }
  }

  /// Compiles `volatile IN (uncorrelated subquery)`, which compares one value with all rows.
  private func compileVolatileMembership(_ subquery: BoundSubquery) throws(EngineError) -> (
    any Evaluator
  )? {
    guard subquery.kind == .any, var tests = subquery.test?.conjuncts,
      tests.allSatisfy(\.isEquality),
      let index = tests.firstIndex(where: { $0.children[0].isVolatile }),
      case .call(var equality) = tests[index], subquery.isClosed
    else { return nil }
    let (operand, id) = (equality.arguments[0], planner.newColumn())
    equality.arguments[0] = .column(id, operand.type)
    tests[index] = .call(equality)
    var body = subquery
    body.test = .conjunction(tests)
    return try compile(.subquery(body), sharing: operand, as: id)
  }

  private func compile(_ subquery: BoundSubquery) throws(EngineError) -> any Evaluator {
    let plan = try planner.requiring(planner.needed) { () throws(EngineError) in
      let wasBelowLimit = exchange(&planner.isBelowLimit, with: subquery.kind == .exists)
      defer { planner.isBelowLimit = wasBelowLimit }
      return try planner.correlating(subquery.plan.plan) { () throws(EngineError) in
        planner.pullsRows = subquery.kind == .exists
        return try planner.plan(
          planner.pullsRows ? planner.firstRow(of: subquery.plan.plan) : subquery.plan.plan)
      }
    }
    let compiler = ExpressionCompiler(plan.outputs, planner)
    let test = try compiler.compile(ifAny: subquery.test)
    var free: Set<ColumnID> = []
    BoundExpression.subquery(subquery).collectColumns(into: &free)
    let isClosed = subquery.isClosed
    var isHashed = false
    defer {
      planner.subplans.append(
        SubplanNode(
          query: subquery.plan, node: plan, kind: subquery.kind,
          isInitial: isClosed && test == nil, isHashed: isHashed))
    }
    if isClosed, subquery.kind == .any, let test = subquery.test,
      let column = subquery.columns.first, test.isEquality,
      let (left, right) = test.equalitySides(
        test.columns.subtracting(subquery.columns), Set(subquery.columns)),
      right.isColumn(column)
    {
      isHashed = true
      return HashedSubqueryEvaluator(
        try compile(left), plan, columnIndex: plan.outputs.firstIndex(of: column) ?? 0,
        type: left.type.comparedAs)
    }
    let candidates = isClosed ? try planner.hashedCandidates(of: subquery, plan) : nil
    isHashed = candidates != nil
    return SubqueryEvaluator(
      subquery, candidates ?? plan, test: test,
      outerReferences: free.sorted().map { ($0, layout[$0]) },
      isVolatile: BoundExpression.subquery(subquery).isVolatile,
      isUncorrelated: isClosed && test == nil,
      access: planner.session.typeCatalog)
  }
}

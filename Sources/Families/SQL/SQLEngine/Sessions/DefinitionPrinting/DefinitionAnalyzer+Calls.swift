import EngineAPI
import SQLSyntax

/// Calls of functions, aggregates and window functions.
extension DefinitionAnalyzer {
  /// An overload, with the name that finds it under the current search path.
  private struct Candidate {
    var definition: FunctionDefinition
    var name: Layout
  }

  /// - Parameter given: the arguments, if they are already analyzed.
  func call(_ syntax: FunctionCall, with given: [TypedExpression]? = nil) throws(EngineError)
    -> TypedExpression
  {
    let written = if let given { given } else { try analyze(syntax.arguments.map(\.value)) }
    let sorted = syntax.isWithinGroup ? try analyze(syntax.orderBy.map(\.expression)) : []
    if let other = try pseudoCall(syntax, written) { return other }
    let candidates = self.candidates(syntax.name)
    let found = try OverloadResolution.function(
      syntax.name.name.text, among: candidates.map(\.definition),
      arguments: (written + sorted).map(\.type.id),
      names: syntax.arguments.compactMap(\.name?.text),
      isVariadicArray: syntax.isVariadic, catalog: session.access)
    let definition = found.definition
    if let id = definition.routineID { namedObjects.insert(id) }
    let values = arguments(written + sorted, of: found)
    var result = TypedExpression(SQLType(found.resultType), .call, Layout())
    let types = CallTypes(arguments: values.map(\.type), result: result.type)
    let outputs = BoundCall(definition, [], types, access: session.access).outputs
    if !outputs.isEmpty { result.fields = outputs }
    if syntax.isSpecialSyntax, let special = specialSyntax(definition.name, values) {
      result.layout = special
      return result
    }
    let name = candidates.first { $0.definition.arguments == definition.arguments }?.name ?? ""
    let list = argumentList(syntax, Array(values.prefix(written.count)), found.variadicStart)
    result.layout = "\(name)(\(list)"
    result.layout += try clauses(of: syntax, sorted: Array(values.dropFirst(written.count)))
    if definition.isAggregate || syntax.over != nil { result.form = .aggregate }
    return result
  }

  /// Handles casts and field selections written in function syntax, and `pg_typeof`.
  private func pseudoCall(_ syntax: FunctionCall, _ arguments: [TypedExpression])
    throws(EngineError) -> TypedExpression?
  {
    guard arguments.count == 1, let value = arguments.first else { return nil }
    let name = syntax.name.name.text
    if name == "pg_typeof" {
      return TypedExpression(SQLType(.regtype), .call, "pg_typeof(\(value.layout))")
    }
    if name == "pg_collation_for" {
      let keyword = syntax.isSpecialSyntax ? "COLLATION FOR " : name
      return TypedExpression(.text, .call, "\(keyword)(\(value.layout))")
    }
    guard syntax.isPlainUnary else { return nil }
    let target: SQLType
    switch CallNotation(
      name, of: value.type.id, among: candidates(syntax.name).map(\.definition),
      fields: syntax.name.schema == nil ? fields(of: value) : nil,
      type: (try? type(named: TypeName(syntax.name)))?.id, session.access)
    {
    case .function: return nil
    case .field: return try field(name, of: value)
    case .cast(let id): target = SQLType(id)
    }
    guard value.type.id != .unknown, isCall(value.type, target) else {
      return cast(value, to: target, isImplicit: false)
    }
    return TypedExpression(target, .call, "\(Deparser.quoted(name))(\(value.layout))")
  }

  private func candidates(_ name: QualifiedName) -> [Candidate] {
    let text = name.name.text
    // Qualify stored names, or a later overload on the search path could capture the call.
    let builtinName = (isForStorage ? "pg_catalog." : "") + Deparser.quoted(text)
    let library = FunctionRegistry.overloads(of: text).map {
      Candidate(definition: $0, name: "\(builtinName)")
    }
    if name.schema?.text == "pg_catalog", !library.isEmpty { return library }
    let bundled = ExtensionLibrary.functions(named: text)
      .filter { session.installedExtensions.findExtension($0.owner) != nil }
      .map { part in
        let shown: () -> String = { [session] in
          session.installedExtensions.displayName(Deparser.quoted(text), ofMemberOf: part.owner)
        }
        return Candidate(definition: part.definition, name: Layout(.lookup(shown)))
      }
    var routines = references.routines(named: name)
    if routines.isEmpty, !references.isComplete || library.isEmpty && bundled.isEmpty {
      let named = name.schema.flatMap { session.names.schema(named: $0.text) }
      let all = session.catalog.routines(named: text)
      routines = (named.map { [$0] } ?? likelySchemas).flatMap { id in
        all.filter { $0.schema == id }
      }
    }
    let own = routines.map {
      Candidate(definition: $0.definition, name: displayName($0))
    }
    // Of two overloads with the same parameter types, the first hides the second.
    var seen: Set<[TypeID]> = []
    let all = name.schema == nil ? library + bundled + own : own + bundled + library
    return all.filter { seen.insert($0.definition.arguments).inserted }
  }

  private func displayName(_ routine: Routine) -> Layout {
    let types = routine.arguments.map(\.type.id)
    return name(of: routine.id) { session, object in
      let builtin = FunctionRegistry.overloads(of: session.catalog.routine(object.id)?.name ?? "")
      return !builtin.contains { $0.arguments == types } && session.describer.isVisible(object)
    }
  }

  /// A parameter of type `"any"` leaves a literal without a type.
  private func arguments(
    _ values: [TypedExpression], of found: OverloadResolution.Resolved<FunctionDefinition>
  ) -> [TypedExpression] {
    let declared = found.definition.arguments
    return zip(values, found.argumentTypes).enumerated().map { index, pair in
      let (value, type) = pair
      guard declared[min(index, declared.count - 1)] != .any else { return value }
      let selectsOverload = isForStorage && found.definition.routineID != nil
      return coerced(value, to: type, isImplicit: !selectsOverload)
    }
  }

  private func argumentList(_ syntax: FunctionCall, _ values: [TypedExpression], _ variadic: Int?)
    -> Layout
  {
    if syntax.isStar { return "*" }
    var parts = zip(syntax.arguments, values).map { argument, value -> Layout in
      argument.name.map { "\(Deparser.quoted($0.text)) => \(value.layout)" } ?? value.layout
    }
    if let variadic, variadic < parts.count {
      parts = Array(parts[..<variadic]) + ["VARIADIC ARRAY[\(list: Array(parts[variadic...]))]"]
    } else if syntax.isVariadic, let last = parts.popLast() {
      parts.append("VARIADIC \(last)")
    }
    return "\(syntax.isDistinct ? "DISTINCT " : "")\(list: parts)"
  }

  /// The clauses after a call's arguments, including the closing parenthesis.
  private func clauses(of syntax: FunctionCall, sorted: [TypedExpression]) throws(EngineError)
    -> Layout
  {
    var layout = Layout()
    if syntax.isWithinGroup {
      let keys = zip(sorted, syntax.orderBy).map { sortKey(key(withDefaultType($0)), $1) }
      layout = ") WITHIN GROUP (ORDER BY \(list: keys)"
    } else if !syntax.orderBy.isEmpty {
      layout = " ORDER BY \(try sortKeys(syntax.orderBy))"
    }
    if let filter = syntax.filter { layout += ") FILTER (WHERE \(bare(try condition(filter)))" }
    switch syntax.over {
    case nil: return "\(layout))"
    case .named(let name): return "\(layout)) OVER \(Deparser.quoted(name.text))"
    case .specification(let specification):
      if let same = scope.windows.first(where: { $0.specification == specification }) {
        return "\(layout)) OVER \(Deparser.quoted(same.name.text))"
      }
      return "\(layout)) OVER \(try window(specification))"
    }
  }

  /// The SQL-standard spelling of a call; nil if PostgreSQL prints it as an ordinary call.
  private func specialSyntax(_ name: String, _ values: [TypedExpression]) -> Layout? {
    let a = values.map(bare)
    let field = values.first?.constant?.written ?? ""
    let word = field.utf8.allSatisfy { ($0 | 0x20) &- 97 < 26 } ? field : Deparser.literal(field)
    switch (name, a.count) {
    case ("extract", 2): return "EXTRACT(\(word) FROM \(a[1]))"
    case ("timezone", 2):
      return "(\(bareOperand(values[1])) AT TIME ZONE \(bareOperand(values[0])))"
    case ("overlaps", 4): return "((\(a[0]), \(a[1])) OVERLAPS (\(a[2]), \(a[3])))"
    case ("position", 2): return "POSITION((\(a[1])) IN (\(a[0])))"
    case ("substring", 2) where values[1].type.id == .int4: return "SUBSTRING(\(a[0]) FROM \(a[1]))"
    case ("substring", 3) where values[1].type.id == .int4:
      return "SUBSTRING(\(a[0]) FROM \(a[1]) FOR \(a[2]))"
    case ("substring", 3): return "SUBSTRING(\(a[0]) SIMILAR \(a[1]) ESCAPE \(a[2]))"
    case ("overlay", 3): return "OVERLAY(\(a[0]) PLACING \(a[1]) FROM \(a[2]))"
    case ("overlay", 4): return "OVERLAY(\(a[0]) PLACING \(a[1]) FROM \(a[2]) FOR \(a[3]))"
    case ("btrim", 1...2), ("ltrim", 1...2), ("rtrim", 1...2):
      let side = name == "btrim" ? "BOTH" : name == "ltrim" ? "LEADING" : "TRAILING"
      return a.count == 1 ? "TRIM(\(side) FROM \(a[0]))" : "TRIM(\(side) \(a[1]) FROM \(a[0]))"
    case ("normalize", 1): return "NORMALIZE(\(a[0]))"
    case ("normalize", 2): return "NORMALIZE(\(a[0]), \(values[1].constant?.written ?? ""))"
    default: return nil
    }
  }

  // MARK: - Sorting and windows

  /// A key of ORDER BY, GROUP BY, PARTITION BY or DISTINCT ON. A bare constant would be read as a
  /// position, and a bare call as CUBE or ROLLUP.
  func key(_ value: TypedExpression) -> Layout {
    switch value.form {
    case .constant(let constant): Layout(.constant(constant, .always))
    case .column, .wholeRow: value.layout
    case .call, .aggregate, .cast(_, _, isCall: true): "(\(value.layout))"
    default: isPretty ? "(\(value.layout))" : value.layout
    }
  }

  func sortKey(_ layout: Layout, _ syntax: SortKey) -> Layout {
    var isDescending = syntax.direction == .descending
    if case .using(let name) = syntax.direction { isDescending = name.symbol.hasPrefix(">") }
    if isDescending { return "\(layout) DESC\(syntax.nulls == .last ? " NULLS LAST" : "")" }
    return "\(layout)\(syntax.nulls == .first ? " NULLS FIRST" : "")"
  }

  private func sortKeys(_ keys: [SortKey]) throws(EngineError) -> Layout {
    let values = try analyze(keys.map(\.expression))
    return Layout(joining: zip(values, keys).map { sortKey(key(withDefaultType($0)), $1) })
  }

  func window(_ syntax: WindowSpecification) throws(EngineError) -> Layout {
    var parts: [Layout] = []
    if let base = syntax.base { parts.append("\(Deparser.quoted(base.text))") }
    if !syntax.partitionBy.isEmpty {
      parts.append(
        "PARTITION BY \(list: try analyze(syntax.partitionBy).map { key(withDefaultType($0)) })")
    }
    if !syntax.orderBy.isEmpty { parts.append("ORDER BY \(try sortKeys(syntax.orderBy))") }
    if let frame = syntax.frame { parts.append(try self.frame(frame, of: syntax)) }
    return "(\(Layout(joining: parts, separator: " ")))"
  }

  private func frame(_ frame: WindowFrame, of window: WindowSpecification) throws(EngineError)
    -> Layout
  {
    var offsetType = TypeID.int8
    if frame.mode == .range {
      let base = scope.windows.first { $0.name == window.base }?.specification.orderBy ?? []
      let order = try analyze((window.orderBy + base).prefix(1).map(\.expression)).first?.type.id
      let isNumber = order.flatMap(session.access.typeInfo)?.category == .numeric
      offsetType = isNumber ? order ?? .int8 : .interval
    }
    func bound(_ bound: WindowFrame.Bound) throws(EngineError) -> Layout {
      switch bound {
      case .unboundedPreceding: "UNBOUNDED PRECEDING"
      case .unboundedFollowing: "UNBOUNDED FOLLOWING"
      case .currentRow: "CURRENT ROW"
      case .preceding(let offset): "\(bare(coerced(try analyze(offset), to: offsetType))) PRECEDING"
      case .following(let offset): "\(bare(coerced(try analyze(offset), to: offsetType))) FOLLOWING"
      }
    }
    var layout = try bound(frame.start)
    if frame.hasBetween { layout = "BETWEEN \(layout) AND \(try bound(frame.end))" }
    switch frame.exclusion {
    case .none: break
    case .currentRow: layout += " EXCLUDE CURRENT ROW"
    case .group: layout += " EXCLUDE GROUP"
    case .ties: layout += " EXCLUDE TIES"
    }
    return "\(frame.mode == .rows ? "ROWS" : frame.mode == .range ? "RANGE" : "GROUPS") \(layout)"
  }
}

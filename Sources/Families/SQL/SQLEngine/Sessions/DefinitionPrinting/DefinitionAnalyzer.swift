import EngineAPI
import SQLSyntax

/// Works out the types and names in a stored definition, and lays it out as PostgreSQL 15 prints
/// it.
///
///     syntax ──DefinitionAnalyzer──► Layout ──LayoutRenderer──► text
///
/// PostgreSQL prints its analyzed parse tree, which shows implicit casts, expands `*` and BETWEEN,
/// and turns IN into `= ANY`. The binder's output has lost too much for that, because it folds
/// constants and rewrites expressions for execution. So the analyzer derives the types again with
/// the binder's overload resolution. It validates nothing: the definition was bound when it was
/// created.
///
/// 1. Under the current search path, the text means the same as the definition.
/// 2. Analysis takes no lock and checks no privilege.
///
/// **Source:** the output of PostgreSQL 15's `pg_get_expr`, `pg_get_viewdef` and `pg_get_ruledef`.
final class DefinitionAnalyzer {
  let session: SQLSession
  /// Whether parentheses are printed only where they are needed.
  let isPretty: Bool
  var scope = PrintScope(parent: nil)
  let context: DefinitionContext
  let references: StoredReferences
  /// Whether the text will replace the stored syntax. It then keeps IN and BETWEEN, so that it is
  /// printed as the old syntax was. Only the arguments of user-defined functions show implicit
  /// casts.
  var isForStorage = false
  /// Whether the definition is being created, so that its names resolve through the search path.
  var isNew = false
  /// The relations, functions, types and collations that the definition references.
  var namedObjects: Set<ObjectID> = []
  var wrapping = LayoutRenderer.Wrapping.column(0)
  /// Quoted literals that have been given a type.
  var literals: [TypedConstant] = []

  init(_ context: DefinitionContext, _ session: SQLSession, style: Deparser.Style) {
    self.context = context
    self.session = session
    isPretty = style == .pretty
    references = StoredReferences(context, session)
    session.access.refreshCasts()
    switch context.surroundings {
    case .none, .parameters: break
    case .table(let relation, let written):
      scope.names = PrintScope.Names(add(relation, nil, written: written))
      scope.entries[0].isImplied = true
    case .rowVersions(let relation):
      scope.names.tables = ["old", "new"].map {
        add(relation, TableAlias(Identifier($0)), written: $0)
      }
    case .domainValue(let type):
      let value = TypedExpression(type, .delimited, "VALUE")
      scope.names.columns = [PrintScope.Column(name: "value", value: value)]
    }
  }

  /// The objects that relation and type names resolved to when the definition was created.
  var storedNames: NameTable { context.names ?? NameTable() }

  /// The function whose body is analyzed.
  var routine: Routine? {
    if case .parameters(let routine) = context.surroundings { routine } else { nil }
  }

  /// Analyzes a top-level expression, one that forms a whole definition.
  func topLevel(_ syntax: Expression, indent: Int = 0) throws(EngineError) -> TypedExpression {
    var value = try analyze(syntax)
    value = context.type.map { assigned(value, to: $0) } ?? withDefaultType(value)
    value.layout = "\(Layout(.beginQuery(scope.entries), .indent(indent)))\(bare(value))"
    return value
  }

  /// Analyzes a statement of a rule or a function body.
  func storedLayout(of syntax: Statement) throws(EngineError) -> Layout {
    var use = OutputUse.visible
    use.reserved = scope.entries.map(\.preferredName)
    return try statement(syntax, use).layout
  }

  func text(of layout: Layout) -> String {
    references.correct(literals)
    return LayoutRenderer.text(of: layout, session, wrapping)
  }

  /// A canonical text for comparing expressions, as GROUP BY and ORDER BY need to.
  func identity(of layout: Layout) -> String { LayoutRenderer.text(of: layout, session, .oneLine) }

  // MARK: - Parentheses and implicit casts

  /// The plain style puts every operation in parentheses.
  func enclosed(_ layout: Layout) -> Layout { isPretty ? layout : "(\(layout))" }

  /// An expression without its outermost implicit casts.
  func bare(_ expression: TypedExpression) -> Layout {
    switch expression.form {
    case .cast(let inner, isImplicit: true, _):
      let isDomain = session.access.typeInfo(expression.type.id)?.isDomain == true
      return isDomain ? bare(inner) : bareOperand(inner)
    case .collate(let inner, let name): return enclosed("\(bareOperand(inner)) COLLATE \(name)")
    default: return expression.layout
    }
  }

  func operand(_ expression: TypedExpression, of parent: TypedExpression.Parent = .other) -> Layout
  {
    isPretty && !expression.isSimple(in: parent) ? "(\(expression.layout))" : expression.layout
  }

  func bareOperand(_ expression: TypedExpression, of parent: TypedExpression.Parent = .other)
    -> Layout
  {
    isPretty && !expression.isSimple(in: parent) ? "(\(bare(expression)))" : bare(expression)
  }

  /// In a list, `t.*` alone would be expanded to its columns when it is read again.
  func listed(_ expression: TypedExpression) -> Layout {
    guard case .wholeRow = expression.form else { return expression.layout }
    return "\(expression.layout)::\(typeName(expression.type))"
  }

  func bareListed(_ expression: TypedExpression) -> Layout {
    if case .wholeRow = expression.form { listed(expression) } else { bare(expression) }
  }

  // MARK: - Names

  func typeName(_ type: SQLType) -> Layout {
    Layout(.lookup { [session] in TypeNames.exact(type, session.access) })
  }

  /// The name of a relation or function, schema-qualified unless the search path finds it.
  func name(of id: ObjectID, isFound: @escaping (SQLSession, CatalogObject) -> Bool) -> Layout {
    let name: () -> String = { [session] in
      guard let object = session.catalog.objects[id] else { return "" }
      guard isFound(session, object) else { return session.printer.qualifiedName(object) }
      return Deparser.quoted(session.catalog.routine(id)?.name ?? object.name)
    }
    return Layout(.lookup(name))
  }

  /// The schemas to search for an object whose resolution the definition did not record.
  var likelySchemas: [ObjectID] {
    if isNew { return session.names.searchPath }
    return session.names.searchPath
      + [session.names.schema(named: "public"), context.homeSchema].compactMap { $0 }
  }

  func find(_ space: NameSpace, _ name: QualifiedName) -> CatalogObject? {
    let named = name.schema.flatMap { session.names.schema(named: $0.text) }
    let schemas = named.map { [$0] } ?? likelySchemas
    return schemas.compactMap { session.catalog.find(space, name.name.text, in: $0) }.first
  }

  func relation(named name: QualifiedName) throws(EngineError) -> Relation {
    let key = NameTable.key(name)
    let known = isNew ? try session.names.relation(named: name).id : storedNames.relations[key]
    guard let id = known ?? find(.relation, name)?.id, let relation = session.catalog.relation(id)
    else { throw .undefinedTable(key, at: .none) }
    namedObjects.insert(id)
    // Views of earlier releases refer to the table that stores the rows of pg_largeobject.
    guard session.catalog.schemaName(relation.schema) == Catalog.largeObjectSchemaName else {
      return relation
    }
    return session.catalog.relation(SystemTables.largeObjectPagesID) ?? relation
  }

  func type(named name: TypeName) throws(EngineError) -> SQLType {
    let known =
      storedNames.types[NameTable.key(name.name)] ?? references.type(named: name.name)
      ?? BuiltinTypes.byName[name.name.name.text] ?? find(.type, name.name).map { TypeID($0.id) }
    let type = try session.names.resolve(name, resolvedID: isNew ? nil : known)
    namedObjects.insert(type.id.rawValue)
    return type
  }

  func fields(of expression: TypedExpression) -> [TypeInfo.Field]? {
    let base = session.access.baseType(of: expression.type)
    if case .composite(let fields)? = session.access.typeInfo(base.id)?.kind { return fields }
    return expression.fields
  }
}

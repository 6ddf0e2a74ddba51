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
/// 1. The text means the same under the current search path as the definition does.
/// 2. Analysis takes no lock and checks no privilege.
///
/// **Source:** the output of PostgreSQL 15's `pg_get_expr`, `pg_get_viewdef` and `pg_get_ruledef`.
final class DefinitionAnalyzer {
  let session: SQLSession
  /// Whether parentheses are printed only where they are needed.
  let isPretty: Bool
  var scope = PrintScope(parent: nil)
  /// What the names of relations and types meant when the definition was written.
  var keptNames = NameTable()
  var references: StoredReferences
  /// The schema in which a name is looked up if nothing else says what it means.
  private let homeSchema: ObjectID
  /// The function whose body is analyzed.
  var routine: Routine?
  var wrapping = LayoutRenderer.Wrapping.column(0)
  /// Quoted literals that have been given a type.
  var literals: [TypedConstant] = []

  init(session: SQLSession, style: Deparser.Style, home: ObjectID) {
    self.session = session
    isPretty = style == .pretty
    homeSchema = home
    references = StoredReferences(session)
    session.access.refreshCasts()
  }

  /// Gives names the meanings that they had when a view or policy was created.
  /// - Parameter visit: applies a mapping to its syntax.
  func keep(_ names: NameTable, visit: (SyntaxMapping) -> Void) {
    keptNames = names
    references = StoredReferences(names, session, visit: visit)
  }

  func text(of layout: Layout) -> String {
    references.correct(literals)
    return LayoutRenderer.text(of: layout, session, wrapping)
  }

  /// A text that is equal for equal expressions, as GROUP BY and ORDER BY compare them.
  func identity(of layout: Layout) -> String { LayoutRenderer.text(of: layout, session, .oneLine) }

  // Parentheses and implicit casts.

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

  // Names.

  func typeName(_ type: SQLType) -> String { TypeNames.exact(type, session.access) }

  /// The schemas in which to look for an object that the definition has no record of.
  var likelySchemas: [ObjectID] {
    session.names.searchPath + [homeSchema]
      + (session.names.schema(named: "public").map { [$0] } ?? [])
  }

  func find(_ space: NameSpace, _ name: QualifiedName) -> CatalogObject? {
    let named = name.schema.flatMap { session.names.schema(named: $0.text) }
    let schemas = named.map { [$0] } ?? likelySchemas
    return schemas.compactMap { session.catalog.find(space, name.name.text, in: $0) }.first
  }

  func relation(named name: QualifiedName) throws(EngineError) -> Relation {
    let key = NameTable.key(name)
    guard let id = keptNames.relations[key] ?? find(.relation, name)?.id,
      let relation = session.catalog.relation(id)
    else { throw .undefinedTable(key, at: .none) }
    return relation
  }

  func type(named name: TypeName) throws(EngineError) -> SQLType {
    let known =
      keptNames.types[NameTable.key(name.name)] ?? references.type(named: name.name)
      ?? BuiltinTypes.byName[name.name.name.text] ?? find(.type, name.name).map { TypeID($0.id) }
    var unqualified = name
    if known != nil { unqualified.name.schema = nil }
    return try session.names.resolve(unqualified, kept: known)
  }

  func fields(of expression: TypedExpression) -> [TypeInfo.Field]? {
    if let fields = expression.fields { return fields }
    let base = session.access.baseType(of: expression.type)
    guard case .composite(let fields)? = session.access.typeInfo(base.id)?.kind else { return nil }
    return fields
  }
}

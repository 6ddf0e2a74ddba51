import EngineAPI
import SQLSyntax

/// Resolves the names in a rule, a trigger condition, a SQL-standard function body or a default
/// when it is created.
///
/// These definitions are stored as syntax and bound when they run. The stored syntax therefore must
/// not depend on the session: names are schema-qualified, `*` is expanded, date and time literals
/// are evaluated, and casts select function overloads. ``RenameFollower`` preserves this across
/// renames.
struct DefinitionResolver {
  let session: SQLSession
  /// The dependencies of the definitions resolved so far.
  private(set) var needs = DefinitionDependencies()

  init(_ session: SQLSession) { self.session = session }

  mutating func resolved(_ syntax: Expression, _ context: DefinitionContext) throws(EngineError)
    -> Expression
  {
    let text = try text(in: context) { (analyzer) throws(EngineError) in
      try analyzer.topLevel(syntax).layout
    }
    return text.flatMap { try? SQLText.expression($0, for: session) } ?? syntax
  }

  mutating func resolved(_ syntax: Statement, _ context: DefinitionContext) throws(EngineError)
    -> Statement
  {
    let text = try text(in: context) { (analyzer) throws(EngineError) in
      try analyzer.storedLayout(of: syntax)
    }
    return text.flatMap { try? SQLParser.parse($0).first?.statement } ?? syntax
  }

  /// - Returns: nil for syntax that the analyzer does not support, which is stored as written.
  /// - Throws: if a table or function does not exist.
  private mutating func text(
    in context: DefinitionContext, _ analyze: (DefinitionAnalyzer) throws(EngineError) -> Layout
  ) throws(EngineError) -> String? {
    let analyzer = DefinitionAnalyzer(context, session, style: .catalog)
    (analyzer.isForStorage, analyzer.isNew) = (true, context.bound == nil)
    let layout: Layout
    do throws(EngineError) { layout = try analyze(analyzer) } catch {
      if [.undefinedTable, .undefinedFunction].contains(error.sqlState) { throw error }
      return nil
    }
    if context.bound != nil { analyzer.references.correct(analyzer.literals) }
    var objects = analyzer.namedObjects
    for literal in analyzer.literals {
      objects.insert(literal.type.id.rawValue)
      guard NameTable.namesObjects(literal.type.id), case .int? = literal.value else { continue }
      objects.insert(session.oids.id(of: literal.value?.objectID ?? 0))
    }
    needs.objects.formUnion(
      objects.filter { $0 >= Catalog.firstUserID && session.catalog.objects[$0] != nil })
    for case .column(let column) in layout.pieces {
      guard let id = column.entry.source?.relation, id >= Catalog.firstUserID,
        let live = session.catalog.relation(id)?.liveColumns, live.indices.contains(column.index)
      else { continue }
      needs.columns.insert(ColumnAddress(relation: id, attribute: live[column.index].index))
    }
    return session.withPortableText { LayoutRenderer.text(of: layout, session, .oneLine) }
  }
}

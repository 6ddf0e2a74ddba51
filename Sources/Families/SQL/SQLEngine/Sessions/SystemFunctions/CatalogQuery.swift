import EngineAPI
import SQLSyntax

/// A catalog lookup made by a SQL function, such as for a definition, a name, or a privilege.
enum CatalogQuery: Sendable {
  enum RoutinePart: Sendable {
    case definition, arguments, identityArguments, result, body
    /// The default of a parameter, counted from 1.
    case argumentDefault(Int)
  }

  case viewDefinition(UInt32, Deparser.Style, wrapColumn: Int = 0)
  case expression(StoredExpression, Deparser.Style)
  case indexDefinition(UInt32, column: Int, Deparser.Style)
  case constraintDefinition(UInt32, Deparser.Style)
  case serialSequence(table: String, column: String)
  case comment(UInt32, subID: Int)
  /// Large objects are numbered independently of all other objects.
  case largeObjectComment(UInt32)
  case isVisible(UInt32)
  case searchObjectIsVisible(UInt32)
  case typeIsVisible(UInt32)
  case functionIsVisible(UInt32)
  case roleName(UInt32)
  case schema(String)
  case role(String)
  case schemas(withImplicit: Bool)
  case routineText(UInt32, RoutinePart)
  /// Resolves a function name for regproc, or a name with parameter types for regprocedure.
  case routine(String, withTypes: Bool)
  case routineName(UInt32, withTypes: Bool)
  case triggerDefinition(UInt32, Deparser.Style)
  case statisticsDefinition(UInt32, keysOnly: Bool)
  case isPublishable(UInt32)
  case ruleDefinition(UInt32, Deparser.Style)
  case partitionKey(UInt32)
  /// A relation and its partitioned ancestors.
  case partitionAncestors(UInt32)
  /// The total size of all tables, in bytes.
  case databaseSize
  case privilege(PrivilegeQuery)
}

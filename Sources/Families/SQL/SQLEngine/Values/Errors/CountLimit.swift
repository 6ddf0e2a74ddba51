import EngineAPI
import SQLSyntax

/// A limit that is compiled into PostgreSQL.
///
/// **Source:** PostgreSQL 15, manual, "PostgreSQL Limits".
enum CountLimit {
  case arguments, parameters, targetList, rowEntries, columns, indexColumns, partitionColumns

  /// Nil if the count is within the limit.
  func error(for count: Int) -> EngineError? {
    let (countMax, state, start, end): (Int, SQLState, StaticString, StaticString) =
      switch self {
      case .arguments: (100, .tooManyArguments, "cannot pass more than", "arguments to a function")
      case .parameters: (100, .tooManyArguments, "functions cannot have more than", "arguments")
      case .targetList: (1664, .tooManyColumns, "target lists can have at most", "entries")
      case .rowEntries: (1664, .tooManyColumns, "ROW expressions can have at most", "entries")
      case .columns: (1600, .tooManyColumns, "tables can have at most", "columns")
      case .indexColumns: (32, .tooManyColumns, "cannot use more than", "columns in an index")
      case .partitionColumns: (32, .tooManyColumns, "cannot partition using more than", "columns")
      }
    return count > countMax ? .sql(state, "\(start) \(countMax) \(end)") : nil
  }
}

/// The registry of built-in operators, by name.
enum OperatorRegistry {
  static func overloads(of name: String) -> [OperatorDefinition] { byName[name] ?? [] }

  private static let byName: [String: [OperatorDefinition]] =
    Dictionary(grouping: OperatorTables.all.flatMap { $0 }, by: \.name)
}

/// The tables that make up ``OperatorRegistry``.
enum OperatorTables {
  static var all: [[OperatorDefinition]] {
    [
      IntegerOperators.operators, NumericOperators.operators, ComparisonOperators.operators,
      StringOperators.operators, DateTimeOperators.operators, RangeFunctions.operators,
      ArrayOperators.operators,
      JSONOperators.operators, JSONPathFunctions.operators,
      BitFunctions.operators, RegularExpressionFunctions.operators,
      TextSearchFunctions.operators, NetworkFunctions.operators, GeometricFunctions.operators,
      SystemOperators.lsn, MoneyFunctions.operators, SystemOperators.accessItem,
    ]
  }
}

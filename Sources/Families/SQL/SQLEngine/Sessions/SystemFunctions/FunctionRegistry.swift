/// The immutable registry of built-in functions, by name. User-defined functions are stored in the
/// catalog, and the binder adds them to the candidates.
enum FunctionRegistry {
  /// Every overload of a name, in order of registration.
  static func overloads(of name: String) -> [FunctionDefinition] {
    byName[name] ?? TypeFunctions.overloads(of: name)
  }

  /// The names of all built-in functions, sorted.
  static var names: [String] { (Array(byName.keys) + TypeFunctions.names).sorted() }

  private static let byName: [String: [FunctionDefinition]] =
    Dictionary(grouping: FunctionTables.all.flatMap { $0 }, by: \.name)
}

/// The function tables that make up ``FunctionRegistry``, one per category.
enum FunctionTables {
  static var all: [[FunctionDefinition]] {
    [
      MathFunctions.functions, StringFunctions.functions, CollationFunctions.functions,
      AggregateFunctions.functions,
      DateTimeFunctions.functions, ArrayFunctions.functions, SeriesFunctions.functions,
      JSONFunctions.functions, JSONPathFunctions.functions, FormattingFunctions.functions,
      OverlapFunctions.functions, RangeFunctions.functions, OperatorFunctions.functions,
      BitFunctions.functions, BinaryFunctions.functions, IdentifierFunctions.functions,
      SessionFunctions.functions, UUIDFunctions.functions,
      RegularExpressionFunctions.functions,
      TextSearchFunctions.functions, NetworkFunctions.functions, GeometricFunctions.functions,
      NormalFormFunctions.functions, MoneyFunctions.functions, SnapshotFunctions.functions,
      MiscellaneousFunctions.functions, LockFunctions.functions, NotificationFunctions.functions,
      TransactionFunctions.functions, WALFunctions.functions, ColumnSizeFunctions.functions,
      ToolFunctions.functions, SlotFunctions.functions, ReplicationFunctions.functions,
      CatalogFunctions.functions, HashFunctions.functions, RelationFunctions.functions,
      InformationFunctions.functions, UsageFunctions.functions, AccessListFunctions.functions,
      IndexPropertyFunctions.functions, ObjectFunctions.functions,
    ]
  }
}

import EngineAPI

/// A SHOW or TERMINATE command. It runs as a procedure, so that YIELD, WHERE and RETURN work as in
/// a query.
///
/// **Source:** Neo4j 5 Cypher Manual and Operations Manual. Columns for which Loupe has no data are
/// null if they are default columns, and are otherwise left out.
struct Listing: Sendable {
  struct Column<Item>: Sendable {
    let name: String
    /// Whether it is returned without YIELD.
    let isDefault: Bool
    let value: @Sendable (Item) -> GraphValue

    init(_ name: String, isDefault: Bool = true, _ value: @escaping @Sendable (Item) -> GraphValue)
    {
      (self.name, self.isDefault, self.value) = (name, isDefault, value)
    }
  }

  /// The syntax from which the command's single argument is parsed.
  enum Selector: Sendable {
    case none
    /// The words before the noun, such as `NODE KEY`.
    case filter
    /// Like `filter`, but the command may end with `EXECUTABLE BY …`.
    case executable
    /// A name after the noun.
    case name
    /// Expressions after the noun; see ``names(in:)``.
    case names
  }

  static let all = [
    indexes, constraints, procedures, functions, settings, transactions, termination, databases,
    servers,
  ]

  /// The word after SHOW, in the plural and the singular.
  let nouns: [String]
  let selector: Selector
  /// The qualifiers that may follow SHOW, as in `SHOW RANGE INDEXES`.
  let filters: [String]
  let procedure: GraphProcedure
  let defaultColumns: [String]

  /// - Parameter items: receives the argument, which is null if it was omitted.
  init<Item>(
    _ command: String, singular: String? = nil, _ selector: Selector, filters: [String] = [],
    columns: [Column<Item>],
    items: @escaping @Sendable (GraphValue, QueryContext) throws(EngineError) -> [Item]
  ) {
    let noun = String(command.dropFirst("SHOW ".count))
    nouns = command.hasPrefix("SHOW ") ? [noun, singular ?? String(noun.dropLast())] : []
    (self.selector, self.filters) = (selector, filters)
    defaultColumns = columns.filter(\.isDefault).map(\.name)
    procedure = GraphProcedure(
      name: command, summary: "", parameters: [.init("selection", .any, or: .null)],
      columns: columns.map { ($0.name, .any) }
    ) { (arguments, frame, emit) throws(EngineError) in
      for item in try items(arguments[0], frame.context) {
        guard try emit(columns.map { $0.value(item) }) else { return }
      }
    }
  }

  static func shown(by noun: String) -> Listing? { all.first { $0.nouns.contains(noun) } }

  var isChainable: Bool { procedure.name.hasSuffix("TRANSACTIONS") }
  var acceptsWhere: Bool { !nouns.isEmpty }
  var readsServers: Bool { nouns.contains("DATABASES") || nouns.contains("SERVERS") }

  /// The strings in the argument of a ``Selector/names`` command; nil if there is none.
  static func names(in argument: GraphValue) throws(EngineError) -> [String]? {
    try Lists.values(of: argument)?.map { (value) throws(EngineError) in
      guard let names = Options.texts(value) else {
        throw .type("Expected a String or a List of Strings, not \(value.typeNameWithArticle)")
      }
      return names
    }.flatMap { $0 }
  }
}

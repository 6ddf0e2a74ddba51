/// The static type of a value, as inferred at compile time.
enum ValueType: Equatable, Sendable {
  case any, null, boolean, integer, float, text, list, map, node, relationship, path
  /// The list of relationships bound by a variable-length pattern.
  case relationships
  case temporal, point

  /// Whether a value of this static type can have one of the given types at run time.
  func mayBe(_ others: ValueType...) -> Bool {
    self == .any || self == .null || others.contains(self)
      || self == .relationships && others.contains(.list)
  }

  var isEntity: Bool { self == .node || self == .relationship }

  /// The type's name in error messages.
  var name: String {
    switch self {
    case .any: "Any"
    case .null: "Null"
    case .boolean: "Boolean"
    case .integer: "Integer"
    case .float: "Float"
    case .text: "String"
    case .list: "List<Any>"
    case .map: "Map"
    case .node: "Node"
    case .relationship: "Relationship"
    case .path: "Path"
    case .relationships: "List<Relationship>"
    case .temporal: "Temporal"
    case .point: "Point"
    }
  }
}

/// The variables that are visible at one point of a query, each with its row slot.
struct Scope {
  struct Variable {
    var name: String
    var slot: Int
    var type: ValueType
    /// Whether the variable is imported into a subquery. It is constant there, and no WITH can drop
    /// it.
    var isImported = false
  }

  private struct Layer {
    var variables: [Variable]
    var indexes: [String: Int]
  }

  private static let recentCountMax = 32

  /// Each clause extends a copy of the scope. The older variables are in immutable layers of
  /// decreasing size that the copies share, so that a query with many variables compiles quickly.
  private var layers: [Layer] = []
  private var recent: [Variable]
  /// Whether a layer has a variable that a later one shadows.
  private var hasShadowed = false

  init(variables: [Variable] = []) {
    recent = variables
    addLayerIfFull()
  }

  /// The visible variables, in the order in which they were added.
  var variables: [Variable] {
    guard !layers.isEmpty else { return recent }
    let all = layers.flatMap(\.variables) + recent
    guard hasShadowed else { return all }
    var seen: Set<String> = []
    return all.reversed().filter { seen.insert($0.name).inserted }.reversed()
  }

  subscript(name: String) -> Variable? { recent.last { $0.name == name } ?? older(name) }

  private func older(_ name: String) -> Variable? {
    for layer in layers.reversed() {
      if let index = layer.indexes[name] { return layer.variables[index] }
    }
    return nil
  }

  var names: [String] { variables.map(\.name) }

  /// Adds a variable, shadowing any existing one with the same name.
  mutating func add(_ name: String, slot: Int, type: ValueType) {
    if older(name) != nil { hasShadowed = true }
    recent.removeAll { $0.name == name }
    recent.append(Variable(name: name, slot: slot, type: type))
    addLayerIfFull()
  }

  private mutating func addLayerIfFull() {
    guard recent.count >= Self.recentCountMax else { return }
    var merged = recent
    while let last = layers.last, last.variables.count <= merged.count {
      merged = layers.removeLast().variables + merged
    }
    let indexes = Dictionary(zip(merged.map(\.name), 0...)) { $1 }
    layers.append(Layer(variables: merged, indexes: indexes))
    recent = []
  }

  mutating func remove(_ name: String) {
    if self[name] != nil { self = keeping { $0.name != name } }
  }

  /// The variables that stay visible after any WITH.
  var imports: Scope { keeping(\.isImported) }

  func keeping(_ isKept: (Variable) -> Bool) -> Scope { Scope(variables: variables.filter(isKept)) }

  /// The same variables as a subquery sees them.
  /// - Parameter isImported: false for an importing WITH, whose variables a later WITH can drop.
  func passed(asImports isImported: Bool) -> Scope {
    Scope(
      variables: variables.map {
        Variable(name: $0.name, slot: $0.slot, type: $0.type, isImported: isImported)
      })
  }

  /// Adds a column of a WITH or RETURN. An imported variable of that name keeps its own slot, which
  /// outlasts later clauses.
  mutating func addColumn(_ name: String, slot: Int, type: ValueType) {
    if self[name]?.isImported != true { add(name, slot: slot, type: type) }
  }
}

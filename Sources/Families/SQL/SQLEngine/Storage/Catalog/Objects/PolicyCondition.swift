import EngineAPI
import SQLSyntax

/// A policy's USING or WITH CHECK condition. Like a view's query, it stays bound to the objects
/// that it referenced at creation, even if they are renamed or another table shadows their name.
struct PolicyCondition {
  /// The condition's source text.
  var text: String
  /// The objects that the names resolved to; nil if an earlier release stored the condition.
  var names: NameTable?
  /// The name of the policy's table when the condition was created.
  var table: String?

  init(_ expression: Expression, _ names: NameTable, on relation: Relation) {
    text = Deparser.text(expression)
    table = relation.name
    var names = names
    names.columns[relation.id] = relation.liveColumns.map {
      NameTable.Column(name: $0.column.name, attribute: $0.index)
    }
    self.names = names
  }

  /// - Parameter fact: the key under which the entry stores the text.
  init?(_ entry: CatalogEntry, _ fact: String) {
    guard let text = entry[fact] else { return nil }
    self.text = text
    guard let table = entry[fact + " table"] else { return }
    self.table = table
    var names = NameTable()
    for (id, name) in Self.pairs(entry[all: fact + " relations"]) { names.relations[name] = id }
    for (id, name) in Self.pairs(entry[all: fact + " types"]) { names.types[name] = TypeID(id) }
    for (id, rest) in Self.pairs(entry[all: fact + " columns"]) {
      guard let column = Self.pairs([rest]).first else { continue }
      names.columns[id, default: []].append(
        NameTable.Column(name: column.1, attribute: Int(column.0)))
    }
    names.objects = Set(entry[all: fact + " objects"].compactMap { ObjectID($0) })
    self.names = names
  }

  /// Parses items of the form `16390 name`, where the name may contain spaces.
  private static func pairs(_ texts: [String]) -> [(ObjectID, String)] {
    texts.compactMap { text in
      let parts = text.split(separator: " ", maxSplits: 1, omittingEmptySubsequences: false)
      guard parts.count == 2, let id = ObjectID(parts[0]) else { return nil }
      return (id, String(parts[1]))
    }
  }

  func write(to entry: inout CatalogEntry, _ fact: String) {
    entry[fact] = text
    guard let names, let table else { return }
    entry[fact + " table"] = table
    entry[all: fact + " relations"] = names.relations.sorted { $0.key < $1.key }
      .map { "\($0.value) \($0.key)" }
    entry[all: fact + " types"] = names.types.sorted { $0.key < $1.key }
      .map { "\($0.value.rawValue) \($0.key)" }
    entry[all: fact + " columns"] = names.columns.sorted { $0.key < $1.key }
      .flatMap { id, columns in columns.map { "\(id) \($0.attribute) \($0.name)" } }
    entry[all: fact + " objects"] = names.objects.sorted().map { String($0) }
  }

  /// The relations, functions and types that the condition depends on.
  var dependencies: Set<ObjectID> {
    guard let names else { return [] }
    return names.objects.union(names.relations.values)
      .union(names.types.values.filter { $0 >= .firstUserDefined }.map(\.rawValue))
  }
}

extension CatalogEntry {
  /// The expressions of a statistics object, or the row filter of a published table. Like the
  /// conditions of a policy, they follow renamed objects.
  var expressions: [PolicyCondition] {
    get { self[all: "expressions"].compactMap { PolicyCondition(self, $0) } }
    set {
      let facts = newValue.indices.map { "expression \($0)" }
      self[all: "expressions"] = facts
      for (expression, fact) in zip(newValue, facts) { expression.write(to: &self, fact) }
    }
  }

  /// The attribute indices of a statistics object's or a published table's column list.
  var listedColumns: [Int] {
    get { self[all: "columns"].compactMap { Int($0) } }
    set { self[all: "columns"] = newValue.sorted().map { String($0) } }
  }
}

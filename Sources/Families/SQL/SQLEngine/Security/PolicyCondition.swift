import SQLSyntax

/// USING or WITH CHECK of a policy. Like the query of a view it means for ever what it meant when
/// it was written: what is renamed keeps its part, and nobody's own table takes the place of
/// another.
struct PolicyCondition {
  /// As it was written.
  var text: String
  /// What its names mean; nil for one that an earlier version has written.
  var names: NameTable?
  /// What the policy's own table was called.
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

  /// - Parameter fact: under which the text lies in the entry.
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

  /// `16390 name`, where a name may hold blanks.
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

  /// Relations, functions and types that it can't be without.
  var dependencies: Set<ObjectID> {
    guard let names else { return [] }
    return names.objects.union(names.relations.values)
      .union(names.types.values.filter { $0 >= .firstUserDefined }.map(\.rawValue))
  }
}

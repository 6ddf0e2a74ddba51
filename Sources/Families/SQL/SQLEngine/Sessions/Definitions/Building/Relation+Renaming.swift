import SQLSyntax

extension Relation {
  /// Updates the relation's stored expressions for a renamed column.
  mutating func renameInExpressions(_ old: String, to new: String) {
    let mapping = SyntaxMapping.renaming(old, to: new, of: name)
    for position in constraints.indices {
      if case .check(let syntax, let bound) = constraints[position].kind {
        constraints[position].kind = .check(mapping.map(syntax), bound)
      }
    }
    for index in columns.indices where columns[index].isGenerated {
      guard let syntax = columns[index].defaultValue?.syntax else { continue }
      columns[index].defaultValue?.syntax = mapping.map(syntax)
    }
  }
}

extension IndexDefinition {
  mutating func renameColumn(_ old: String, to new: String, of table: String) {
    let mapping = SyntaxMapping.renaming(old, to: new, of: table)
    for position in keys.indices {
      keys[position].syntax = keys[position].syntax.map { mapping.map($0) }
    }
    if let before = predicate { predicate = (mapping.map(before.syntax), before.bound) }
  }
}

extension SyntaxMapping {
  /// A mapping that renames a column in expressions over a single table.
  static func renaming(_ old: String, to new: String, of table: String) -> SyntaxMapping {
    var mapping = SyntaxMapping()
    mapping.expression = { node in
      guard case .column(var reference) = node.kind, reference.column.text == old,
        reference.table == nil || reference.table?.name.text == table
      else { return nil }
      reference.column = Identifier(new, span: reference.column.span)
      return Expression(.column(reference), span: node.span)
    }
    return mapping
  }
}

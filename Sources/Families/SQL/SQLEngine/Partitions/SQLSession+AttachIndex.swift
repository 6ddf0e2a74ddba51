import Core
import SQLSyntax

/// ALTER INDEX … ATTACH PARTITION: how a dump puts the indexes of a partitioned table together.
///
/// **Source:** PostgreSQL 15, tablecmds.c (ATExecAttachPartitionIdx).
extension SQLSession {
  func attach(_ name: QualifiedName, to index: IndexDefinition) throws(EngineError) {
    guard case .index(var part)? = findRelation(name) else {
      throw findRelation(name) == nil
        ? .undefinedTable(NameTable.key(name), at: name.span, hint: nil)
        : .sql("42809", "\"\(name.name.text)\" is not an index", at: name.span)
    }
    if part.parent == index.id { return }
    let refusal = "cannot attach index \"\(part.name)\" as a partition of index \"\(index.name)\""
    guard part.parent == nil else {
      throw .sql(
        "55000", refusal, at: name.span,
        detail: "Index \"\(part.name)\" is already attached to another index.")
    }
    guard let table = catalog.relation(index.relation),
      let partition = catalog.relation(part.relation), partition.isPartition,
      partition.parents.first == table.id
    else {
      throw .sql(
        "55000", refusal, at: name.span,
        detail: "Index \"\(part.name)\" is not an index on any partition of table "
          + "\"\(catalog.relation(index.relation)?.name ?? "")\".")
    }
    guard part.isUnique == index.isUnique, keyTexts(part, partition) == keyTexts(index, table)
    else {
      throw .sql(
        "42P17", refusal, at: name.span, detail: "The index definitions do not match.")
    }
    part.parent = index.id
    put(.index(part))
  }

  /// The keys and the predicate as they are written: names mean the same in both tables.
  private func keyTexts(_ index: IndexDefinition, _ relation: Relation) -> [String] {
    index.keys.map { key in
      key.attribute.map { relation.columns[$0].name } ?? key.syntax.map { Deparser.text($0) } ?? ""
    } + (index.predicate.map { ["WHERE " + Deparser.text($0.syntax)] } ?? [])
  }
}

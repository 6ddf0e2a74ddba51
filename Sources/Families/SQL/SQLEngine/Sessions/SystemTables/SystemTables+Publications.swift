/// Publications and statistics objects.
extension SystemTables {
  static let publicationTables: [SystemTable] = [
    SystemTable(
      6104, "pg_publication",
      "oid oid, pubname name, pubowner oid, puballtables bool, pubinsert bool, pubupdate bool,"
        + " pubdelete bool, pubtruncate bool, pubviaroot bool"
    ) { reader in
      reader.session.publications.all.map { publication in
        let entry = publication.entry
        let flags =
          [publication.isForAllTables]
          + Publication.operationNames.map(publication.operations.contains) + [
            publication.isViaRoot
          ]
        return [CatalogReader.id(entry.id), .text(entry.name), reader.owner(of: entry.id)]
          + flags.map(SQLValue.bool)
      }
    },
    SystemTable(
      6106, "pg_publication_rel",
      "oid oid, prpubid oid, prrelid oid, prqual pg_node_tree, prattrs int2vector"
    ) { reader in
      members(.publishedTable, reader).map { member, head in
        let columns = member.listedColumns.map { $0 + 1 }
        return head + [
          filter(of: member, reader), columns.isEmpty ? .null : CatalogReader.vector(columns),
        ]
      }
    },
    SystemTable(6237, "pg_publication_namespace", "oid oid, pnpubid oid, pnnspid oid") { reader in
      members(.publishedSchema, reader).map(\.head)
    },
    SystemTable(
      12_320, "pg_publication_tables", isView: true,
      "pubname name, schemaname name, tablename name, attnames _name, rowfilter text"
    ) { reader in
      reader.session.publications.all.flatMap { publication in
        reader.relations.compactMap { publishedRow($0, publication, reader) }
      }
    },
    SystemTable(
      3381, "pg_statistic_ext",
      "oid oid, stxrelid oid, stxname name, stxnamespace oid, stxowner oid, stxstattarget int4,"
        + " stxkeys int2vector, stxkind _char, stxexprs pg_node_tree"
    ) { reader in reader.session.names.entries(of: .statistics).map { statisticsRow($0, reader) } },
  ]

  /// The publication members of one kind, each with the first three columns of its row.
  private static func members(_ kind: CatalogEntry.Kind, _ reader: CatalogReader)
    -> [(member: CatalogEntry, head: [SQLValue])]
  {
    reader.session.publications.all.flatMap { publication in
      publication.members(in: reader.catalog).filter { $0.kind == kind }.map {
        ($0, [$0.id, publication.entry.id, $0.container].map(CatalogReader.id))
      }
    }
  }

  private static func filter(of member: CatalogEntry, _ reader: CatalogReader) -> SQLValue {
    CatalogReader.optional(
      reader.session.printer.text(of: member.expressions.first, on: member.container))
  }

  private static func publishedRow(
    _ table: Relation, _ publication: Publication, _ reader: CatalogReader
  ) -> [SQLValue]? {
    guard let top = publication.publishedAncestor(of: table, in: reader.catalog),
      publication.isViaRoot ? top.id == table.id : !table.isPartitioned
    else { return nil }
    let member = publication.members(in: reader.catalog).first { $0.container == table.id }
    let listed = member?.listedColumns ?? []
    let names = table.liveColumns.filter { listed.isEmpty || listed.contains($0.index) }
    return [
      .text(publication.entry.name), reader.schemaName(table.schema), .text(table.name),
      .array(SQLArray(names.map { .text($0.column.name) }, of: .name)),
      member.map { filter(of: $0, reader) } ?? .null,
    ]
  }

  private static func statisticsRow(_ entry: CatalogEntry, _ reader: CatalogReader) -> [SQLValue] {
    let table = reader.session.statisticsObjects.table(of: entry)?.id ?? 0
    let expressions = entry.expressions.compactMap {
      reader.session.printer.text(of: $0, on: table, as: nil)
    }
    let letters =
      StatisticsObjectCommands.kinds.filter { entry[all: "kinds"].contains($0.name) }.map(\.letter)
      + (expressions.isEmpty ? [] : ["e"])
    return [
      CatalogReader.id(entry.id), CatalogReader.id(table), .text(entry.name),
      CatalogReader.id(entry.container), reader.owner(of: entry.id),
      .int(Int(entry["target"] ?? "") ?? -1),
      CatalogReader.vector(entry.listedColumns.map { $0 + 1 }),
      .array(SQLArray(letters.map { .text($0) }, of: .internalChar)),
      expressions.isEmpty ? .null : .text(expressions.joined(separator: ", ")),
    ]
  }
}

/// What text search knows: configurations, dictionaries, and the one parser.
extension SystemTables {
  private static let (parser, template) = (3722, 3727)
  /// PostgreSQL's number of the first built-in one; the others follow in their order.
  private static let firstConfiguration = 3748

  static let searchTables: [SystemTable] = [
    SystemTable(
      3602, "pg_ts_config",
      "oid oid, cfgname name, cfgnamespace oid, cfgowner oid, cfgparser oid=3722"
    ) { reader in rows(reader, .searchConfiguration, from: firstConfiguration, suffix: "") },
    SystemTable(
      3600, "pg_ts_dict",
      "oid oid, dictname name, dictnamespace oid, dictowner oid, dicttemplate oid=3727,"
        + " dictinitoption text=null"
    ) { reader in
      rows(reader, .searchDictionary, from: firstConfiguration + 100, suffix: "_stem")
    },
    SystemTable(
      3601, "pg_ts_parser",
      "oid oid, prsname name, prsnamespace oid=11, prsstart regproc=0, prstoken regproc=0,"
        + " prsend regproc=0, prsheadline regproc=0, prslextype regproc=0"
    ) { _ in [[.int(parser), .text("default")]] },
    SystemTable(
      3764, "pg_ts_template",
      "oid oid, tmplname name, tmplnamespace oid=11, tmplinit regproc=0, tmpllexize regproc=0"
    ) { _ in [[.int(template), .text("simple")]] },
  ]

  /// The built-in ones, then those of users.
  private static func rows(
    _ reader: CatalogReader, _ kind: CatalogEntry.Kind, from first: Int, suffix: String
  ) -> [[SQLValue]] {
    let builtin = SearchConfiguration.names.enumerated().map { place, name -> [SQLValue] in
      [
        .int(first + place), .text(name == "simple" ? name : name + suffix),
        CatalogReader.id(Catalog.systemSchema), CatalogReader.ownerID,
      ]
    }
    return builtin
      + reader.session.names.entries(of: kind).map { entry in
        [
          CatalogReader.id(entry.id), .text(entry.name), CatalogReader.id(entry.home),
          reader.owner(of: entry.id),
        ]
      }
  }
}

/// The text search catalogs: configurations, dictionaries and the single parser.
extension SystemTables {
  private static let parser = 3722
  /// The OIDs of the text search templates. The `unaccent` dictionary shares its template's OID.
  static let searchTemplates: [String: ObjectID] = [
    "simple": 3727, "snowball": 13_500, "unaccent": 13_501,
  ]

  static let searchTables: [SystemTable] = [
    SystemTable(
      3602, "pg_ts_config",
      "oid oid, cfgname name, cfgnamespace oid, cfgowner oid, cfgparser oid=3722"
    ) { reader in
      rows(reader, .searchConfiguration, from: SearchConfigurationName.firstID, suffix: "")
    },
    SystemTable(
      3603, "pg_ts_config_map",
      "mapcfg oid, maptokentype int4, mapseqno int4, mapdict regdictionary"
    ) { reader in
      SearchConfiguration.names.enumerated().flatMap {
        mappingRows(
          SearchTokenType.mappings(language: $1), of: SearchConfigurationName.firstID + $0, reader)
      }
        + reader.session.names.entries(of: .searchConfiguration).flatMap {
          mappingRows($0.searchMappings, of: Int($0.id), reader)
        }
    },
    SystemTable(
      3600, "pg_ts_dict",
      "oid oid, dictname name, dictnamespace oid, dictowner oid, dicttemplate oid,"
        + " dictinitoption text"
    ) { reader in dictionaryRows(reader) },
    SystemTable(
      3601, "pg_ts_parser",
      "oid oid, prsname name, prsnamespace oid=11, prsstart regproc=0, prstoken regproc=0,"
        + " prsend regproc=0, prsheadline regproc=0, prslextype regproc=0"
    ) { _ in [[.int(parser), .text("default")]] },
    SystemTable(
      3764, "pg_ts_template",
      "oid oid, tmplname name, tmplnamespace oid, tmplinit regproc=0, tmpllexize regproc=0"
    ) { reader in
      searchTemplates.sorted { $0.value < $1.value }.compactMap { name, id in
        reader.session.installedExtensions.schema(ofMembersOf: name == "unaccent" ? name : nil).map
        {
          [CatalogReader.id(id), .text(name), CatalogReader.id($0)]
        }
      }
    },
  ]

  private static func mappingRows(
    _ mappings: [String: [String]], of id: Int, _ reader: CatalogReader
  )
    -> [[SQLValue]]
  {
    SearchTokenType.all.enumerated().flatMap { number, type in
      (mappings[type.alias] ?? []).enumerated().map { position, dictionary in
        [
          .int(id), .int(number + 1), .int(position + 1),
          .text(reader.session.textSearch.shownName(ofDictionary: dictionary)),
        ]
      }
    }
  }

  private static func dictionaryRows(_ reader: CatalogReader) -> [[SQLValue]] {
    func definition(_ template: String, _ options: String?) -> [SQLValue] {
      [CatalogReader.id(searchTemplates[template] ?? 0), CatalogReader.optional(options)]
    }
    let definitions =
      SearchConfiguration.names.map {
        $0 == "simple"
          ? definition($0, nil) : definition("snowball", "language = '\($0)', stopwords = '\($0)'")
      }
      + reader.session.names.entries(of: .searchDictionary).map {
        definition($0.searchTemplate, $0.searchOptions)
      }
    let heads = rows(
      reader, .searchDictionary, from: SearchConfigurationName.firstID + 100, suffix: "_stem")
    var result = zip(heads, definitions).map { $0 + $1 }
    if let schema = reader.session.installedExtensions.schema(ofMembersOf: "unaccent") {
      let own = definition("unaccent", "rules = 'unaccent'")
      result.append(
        [own[0], .text("unaccent"), CatalogReader.id(schema), CatalogReader.ownerID] + own)
    }
    return result
  }

  /// The rows for built-in text search objects, followed by user-defined ones.
  private static func rows(
    _ reader: CatalogReader, _ kind: CatalogEntry.Kind, from first: Int, suffix: String
  ) -> [[SQLValue]] {
    let builtin = SearchConfiguration.names.enumerated().map { position, name -> [SQLValue] in
      [
        .int(first + position), .text(name == "simple" ? name : name + suffix),
        CatalogReader.id(Catalog.systemSchema), CatalogReader.ownerID,
      ]
    }
    return builtin
      + reader.session.names.entries(of: kind).map { entry in
        [
          CatalogReader.id(entry.id), .text(entry.name), CatalogReader.id(entry.container),
          reader.owner(of: entry.id),
        ]
      }
  }
}

import DateTime

/// The time zones and extensions available on the server.
extension SystemTables {
  static let serverTables: [SystemTable] = [
    SystemTable(
      12_340, "pg_timezone_names", isView: true,
      "name text, abbrev text, utc_offset interval, is_dst bool"
    ) { reader in
      TimeZoneTable.names.compactMap { name in
        zoneKind(name, reader).map { kind in
          [.text(name), .text(kind.abbreviation)] + offset(kind.secondsEast, kind.isDaylightSaving)
        }
      }
    },
    SystemTable(
      12_341, "pg_timezone_abbrevs", isView: true, "abbrev text, utc_offset interval, is_dst bool"
    ) { reader in
      let varying = TimeZoneTable.zoneAbbreviations.compactMapValues { zone in
        zoneKind(zone, reader).map { offset($0.secondsEast, $0.isDaylightSaving) }
      }
      return TimeZoneTable.fixedAbbreviations.mapValues { offset($0.0, $0.1) }
        .merging(varying) { fixed, _ in fixed }.sorted { $0.key < $1.key }
        .map { [.text($0.key.uppercased())] + $0.value }
    },
    SystemTable(
      12_342, "pg_available_extension_versions", isView: true,
      """
      name name, version text, installed bool, superuser bool=t, trusted bool=t, \
      relocatable bool=t, schema name=null, requires _name=null, comment text
      """
    ) { reader in
      ExtensionLibrary.all.map { found in
        let created = reader.catalog.find(.extension, found.name, in: reader.session.databaseID)
        return [
          .text(found.name), .text(found.version), .bool(created != nil), .text(found.comment),
        ]
      }
    },
  ]

  private static func zoneKind(_ name: String, _ reader: CatalogReader) -> TimeZoneRules
    .LocalTimeType?
  {
    let now = (reader.session.evaluation.statementTime + DateTimeText.epochMicroseconds) / 1_000_000
    return TimeZoneTable.zone(named: name)?.rules.localTimeType(atUnixSeconds: Int(now))
  }

  private static func offset(_ secondsEast: Int, _ isDaylightSaving: Bool) -> [SQLValue] {
    [.interval(Interval(microseconds: Int64(secondsEast) * 1_000_000)), .bool(isDaylightSaving)]
  }
}

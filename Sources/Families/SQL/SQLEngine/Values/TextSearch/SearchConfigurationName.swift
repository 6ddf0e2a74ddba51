import EngineAPI
import SQLSyntax

/// A `regconfig` value: the display name of an existing text search configuration.
struct SearchConfigurationName {
  /// The name stored in the value.
  var text: String
  /// The name of the underlying built-in configuration.
  var language: String
  var removesAccents = false

  /// - Throws: 42704.
  init(_ name: String, _ catalog: any CatalogAccess) throws(EngineError) {
    let name = UInt32(name).flatMap { id in Self.all(catalog).first { $0.id == id }?.name } ?? name
    let parts = IdentifierList.names(inList: name.split(separator: ".").joined(separator: ","))
    let isSystem = parts.count < 2 || parts[0] == "pg_catalog"
    if isSystem, let last = parts.last, SearchConfiguration.names.contains(last) {
      text = last
      language = last
      return
    }
    guard let found = catalog.searchConfiguration(named: parts) else {
      throw .sql(.undefinedObject, "text search configuration \"\(name)\" does not exist")
    }
    self = found
  }

  /// The ID and name of each configuration in pg_ts_config.
  private static func all(_ catalog: any CatalogAccess) -> [(id: ObjectID, name: String)] {
    let builtins = SearchConfiguration.names.enumerated().map {
      (id: ObjectID(firstID + $0), name: $1)
    }
    return builtins + catalog.searchConfigurations
  }

  /// The object ID of the configuration that a value names.
  static func id(of value: [UInt8], _ catalog: any CatalogAccess) throws(EngineError) -> ObjectID {
    let wanted = try Self(String(decoding: value, as: UTF8.self), catalog).text
    return all(catalog).first { (try? Self($0.name, catalog))?.text == wanted }?.id ?? 0
  }

  init(text: String, language: String, removesAccents: Bool) {
    self.text = text
    self.language = language
    self.removesAccents = removesAccents
  }

  /// PostgreSQL's OID for the first built-in configuration; the others are numbered consecutively.
  static let firstID = 3748
}

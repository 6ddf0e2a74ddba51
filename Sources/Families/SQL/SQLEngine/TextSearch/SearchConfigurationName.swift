import EngineAPI

/// regconfig: the name of a configuration that is there, as it is shown.
struct SearchConfigurationName {
  /// What stands in the value.
  var text: String
  /// Of the built-in configuration that does the work.
  var language: String
  var removesAccents = false

  /// - Throws: 42704.
  init(_ name: String, _ catalog: any CatalogAccess) throws(EngineError) {
    let parts = NameResolver.names(inList: name.split(separator: ".").joined(separator: ","))
    let isSystem = parts.count < 2 || parts[0] == "pg_catalog"
    if isSystem, let last = parts.last, SearchConfiguration.names.contains(last) {
      text = last
      language = last
      return
    }
    guard let found = catalog.searchConfiguration(named: parts) else {
      throw .sql("42704", "text search configuration \"\(name)\" does not exist")
    }
    self = found
  }

  init(text: String, language: String, removesAccents: Bool) {
    self.text = text
    self.language = language
    self.removesAccents = removesAccents
  }
}

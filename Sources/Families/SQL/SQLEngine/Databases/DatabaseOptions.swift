import EngineAPI
import SQLSyntax

/// Validates the options of CREATE DATABASE and ALTER DATABASE, and applies them to a definition.
///
/// Text is always stored as UTF-8 and sorted by code point by default, so other encodings and
/// locales are refused.
///
/// **Source:** PostgreSQL 15, manual, "CREATE DATABASE" and "ALTER DATABASE".
struct DatabaseOptions {
  private var given: [String: OptionSetting] = [:]

  private static let alterable = [
    "is_template", "allow_connections", "connection_limit", "tablespace",
  ]
  private static let initial = [
    "owner", "template", "encoding", "locale", "lc_collate", "lc_ctype", "icu_locale",
    "locale_provider", "collation_version", "strategy", "oid", "location",
  ]

  init(_ options: [OptionSetting], isCreation: Bool) throws(EngineError) {
    for option in options {
      let name = option.name.text == "connection limit" ? "connection_limit" : option.name.text
      guard Self.alterable.contains(name) || isCreation && Self.initial.contains(name) else {
        throw .sql("42601", "option \"\(name)\" not recognized", at: option.name.span)
      }
      guard given.updateValue(option, forKey: name) == nil else {
        throw .sql("42601", "conflicting or redundant options", at: option.name.span)
      }
    }
  }

  /// The value of an option; nil if it is missing or DEFAULT.
  subscript(name: String) -> String? { given[name]?.value?.text }

  /// Applies the options that ALTER DATABASE also has.
  func apply(to database: inout DatabaseDefinition) throws(EngineError) {
    if let option = given["is_template"] {
      database.isTemplate = option.value == nil ? false : try option.flag()
    }
    if let option = given["allow_connections"] { database.allowsConnections = try option.flag() }
    if given["connection_limit"] != nil {
      let limit = try integer("connection_limit") ?? -1
      guard limit >= -1 else { throw .sql("22023", "invalid connection limit: \(limit)") }
      database.connectionLimit = limit
    }
    switch self["tablespace"] {
    case nil, "pg_default": break
    case "pg_global": throw .sql("22023", "pg_global cannot be used as default tablespace")
    case let name?: throw .sql("42704", "tablespace \"\(name)\" does not exist")
    }
  }

  /// Applies the options that only CREATE DATABASE has, apart from the owner and the template.
  func applyInitial(to database: inout DatabaseDefinition, from template: DatabaseDefinition)
    throws(EngineError)
  {
    if let oid = try integer("oid") {
      guard oid >= Catalog.firstUserID else {
        throw .sql("22023", "OIDs less than \(Catalog.firstUserID) are reserved for system objects")
      }
      throw .unsupported("choosing the OID of a database")
    }
    // The two strategies differ only in how PostgreSQL writes its files.
    if let name = self["strategy"], !["wal_log", "file_copy"].contains(name.lowercased()) {
      throw .sql(
        "22023", "invalid create database strategy \"\(name)\"",
        hint: "Valid strategies are \"wal_log\" and \"file_copy\".")
    }
    try checkEncoding()
    try checkProvider()
    database.collation = try locale(
      "lc_collate", "collation", inherited: template.collation, template)
    database.characterType = try locale(
      "lc_ctype", "LC_CTYPE", inherited: template.characterType, template)
  }

  private func integer(_ name: String) throws(EngineError) -> Int? {
    guard let value = given[name]?.value else { return nil }
    guard case .number(let text) = value, let number = Int32(text) else {
      throw .sql("42601", "\(name) requires an integer value")
    }
    return Int(number)
  }

  /// Encodings and locales are compared without case and punctuation.
  private static func folded(_ name: String) -> String {
    name.lowercased().filter { $0.isLetter || $0.isNumber }
  }

  private func checkEncoding() throws(EngineError) {
    guard let option = given["encoding"], let name = self["encoding"] else { return }
    let key = Self.folded(name)
    if ["utf8", "unicode", "6"].contains(key) { return }
    let families = ["sqlascii", "latin", "win", "iso8859", "euc", "koi8", "mule"]
    if let code = Int(name), !(0...34).contains(code) {
      throw .sql("42704", "\(name) is not a valid encoding code", at: option.name.span)
    }
    guard Int(name) != nil || families.contains(where: key.hasPrefix) else {
      throw .sql("42704", "\(name) is not a valid encoding name", at: option.name.span)
    }
    throw .unsupported("the database encoding \(name)", at: option.name.span)
      .withHint("Use UTF8. Clients can still choose another client_encoding.")
  }

  private func checkProvider() throws(EngineError) {
    switch self["locale_provider"]?.lowercased() {
    case nil, "libc":
      guard self["icu_locale"] == nil else {
        throw .sql("42P17", "ICU locale cannot be specified unless locale provider is ICU")
      }
    case "icu": throw .unsupported("an ICU locale for a whole database").withHint(Self.localeHint)
    case let name?: throw .sql("42P17", "unrecognized locale provider: \(name)")
    }
    if self["collation_version"] != nil { throw .unsupported("COLLATION_VERSION") }
  }

  private static let localeHint =
    "Use the locale C.UTF-8, and add a COLLATE clause to the columns that need another sort order."

  private func locale(
    _ option: String, _ word: String, inherited: String, _ template: DatabaseDefinition
  ) throws(EngineError) -> String {
    guard let written = self[option] ?? self["locale"] else { return inherited }
    let name = written.isEmpty ? DatabaseDefinition.defaultLocale : written
    guard ["c", "posix", "cutf8"].contains(Self.folded(name)) else {
      throw .unsupported("the database locale \"\(name)\"").withHint(Self.localeHint)
    }
    guard name == inherited || template.oid == DatabaseDefinition.template0OID else {
      throw .sql(
        "22023",
        "new \(word) (\(name)) is incompatible with the \(word) of the template database "
          + "(\(inherited))",
        hint: "Use the same \(word) as in the template database, or use template0 as template.")
    }
    return name
  }
}

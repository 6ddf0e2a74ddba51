import Collations
import EngineAPI
import SQLSyntax

/// Validates the options of CREATE DATABASE and ALTER DATABASE, and applies them to a definition.
///
/// **Differs:** the encoding must be UTF8, and a libc locale such as en_US.UTF-8 gets ICU's rules
/// for its language.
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
        throw .sql(.syntaxError, "option \"\(name)\" not recognized", at: option.name.span)
      }
      guard given.updateValue(option, forKey: name) == nil else {
        throw .sql(.syntaxError, "conflicting or redundant options", at: option.name.span)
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
      guard limit >= -1 else {
        throw .sql(.invalidParameterValue, "invalid connection limit: \(limit)")
      }
      database.connectionLimit = limit
    }
    switch self["tablespace"] {
    case nil, "pg_default": break
    case "pg_global":
      throw .sql(.invalidParameterValue, "pg_global cannot be used as default tablespace")
    case let name?: throw .sql(.undefinedObject, "tablespace \"\(name)\" does not exist")
    }
  }

  /// Applies the options that only CREATE DATABASE has, apart from the owner and the template.
  func applyInitial(to database: inout DatabaseDefinition, from template: DatabaseDefinition)
    throws(EngineError)
  {
    if let oid = try integer("oid") {
      guard oid >= Catalog.firstUserID else {
        throw .sql(
          .invalidParameterValue,
          "OIDs less than \(Catalog.firstUserID) are reserved for system objects")
      }
      throw .unsupported("choosing the OID of a database")
    }
    // The two strategies differ only in how PostgreSQL writes its files.
    if let name = self["strategy"], !["wal_log", "file_copy"].contains(name.lowercased()) {
      throw .sql(
        .invalidParameterValue, "invalid create database strategy \"\(name)\"",
        hint: "Valid strategies are \"wal_log\" and \"file_copy\".")
    }
    try checkEncoding()
    database.collation = locale("lc_collate") ?? template.collation
    database.characterType = locale("lc_ctype") ?? template.characterType
    database.icuLocale = try icuLocale(inherited: template.icuLocale)
    database.rules = try Self.rules(of: database)
    if template.oid != DatabaseDefinition.template0OID {
      try Self.requireLocale(of: template, in: database)
    }
    if self["collation_version"] != nil { throw .unsupported("COLLATION_VERSION") }
  }

  var notices: [Notice] {
    guard self["location"] != nil else { return [] }
    return [
      .warning("LOCATION is not supported anymore", hint: "Consider using tablespaces instead.")
    ]
  }

  private static func rules(of database: DatabaseDefinition) throws(EngineError) -> CollationRules {
    func unsupported(_ locale: String) -> EngineError {
      .sql(
        .featureNotSupported, "the locale \"\(locale)\" is not supported",
        hint: "The table pg_collation lists the languages that Loupe can sort.")
    }
    if let locale = database.icuLocale {
      guard let rules = CollationRules(locale: locale) else { throw unsupported(locale) }
      return rules
    }
    func rules(of locale: String) throws(EngineError) -> CollationRules {
      if ["c", "posix"].contains(folded(locale)) { return .bytes }
      if folded(locale) == "cutf8" { return .unicodeCase }
      guard folded(locale).hasSuffix("utf8"), let rules = CollationRules(locale: locale) else {
        throw unsupported(locale)
      }
      return rules
    }
    let (order, cases) = (try rules(of: database.collation), try rules(of: database.characterType))
    if order == .bytes || order == .unicodeCase { return cases == .bytes ? .bytes : .unicodeCase }
    guard cases != .bytes else {
      throw .unsupported("LC_CTYPE \(database.characterType) with another LC_COLLATE")
    }
    return order
  }

  /// The template's indexes and constraints are valid only under its own collation.
  private static func requireLocale(of template: DatabaseDefinition, in new: DatabaseDefinition)
    throws(EngineError)
  {
    guard new.rules != template.rules else { return }
    let (subject, own, other) =
      switch (new.icuLocale, template.icuLocale) {
      case (let own?, let other?): ("ICU locale", own, other)
      case (nil, nil) where new.collation != template.collation:
        ("collation", new.collation, template.collation)
      case (nil, nil): ("LC_CTYPE", new.characterType, template.characterType)
      case (nil, _): ("locale provider", "libc", "icu")
      case (_, nil): ("locale provider", "icu", "libc")
      }
    let verb = subject == "locale provider" ? "does not match" : "is incompatible with the"
    throw .sql(
      .invalidParameterValue,
      "new \(subject) (\(own)) \(verb) \(subject) of the template database (\(other))",
      hint: "Use the same \(subject) as in the template database, or use template0 as template.")
  }

  private func integer(_ name: String) throws(EngineError) -> Int? {
    guard let value = given[name]?.value else { return nil }
    guard case .number(let text) = value, let number = Int32(text) else {
      throw .sql(.syntaxError, "\(name) requires an integer value")
    }
    return Int(number)
  }

  /// Encodings and locales are compared without case and punctuation.
  private static func folded(_ name: String) -> String {
    name.lowercased().filter { $0.isLetter || $0.isNumber }
  }

  private static func isUTF8(_ name: String) -> Bool {
    ["utf8", "unicode", "6"].contains(folded(name))
  }

  private func checkEncoding() throws(EngineError) {
    guard let option = given["encoding"], let name = self["encoding"], !Self.isUTF8(name) else {
      return
    }
    let families = ["sqlascii", "latin", "win", "iso8859", "euc", "koi8", "mule"]
    if let code = Int(name), !(0...34).contains(code) {
      throw .sql(.undefinedObject, "\(name) is not a valid encoding code", at: option.name.span)
    }
    guard Int(name) != nil || families.contains(where: Self.folded(name).hasPrefix) else {
      throw .sql(.undefinedObject, "\(name) is not a valid encoding name", at: option.name.span)
    }
    throw .sql(
      .featureNotSupported, "the database encoding \(name) is not supported", at: option.name.span,
      hint: "Loupe stores all text as UTF8. A client can still set its client_encoding.")
  }

  private func locale(_ option: String) -> String? {
    (self[option] ?? self["locale"]).map { $0.isEmpty ? DatabaseDefinition.defaultLocale : $0 }
  }

  private func icuLocale(inherited: String?) throws(EngineError) -> String? {
    switch self["locale_provider"]?.lowercased() ?? (inherited == nil ? "libc" : "icu") {
    case "libc":
      guard self["icu_locale"] != nil else { return nil }
      throw .sql(
        .invalidObjectDefinition, "ICU locale cannot be specified unless locale provider is ICU")
    case "icu":
      if let name = self["icu_locale"] ?? self["locale"] ?? inherited { return name }
      throw .sql(.invalidParameterValue, "ICU locale must be specified")
    case let name: throw .sql(.invalidObjectDefinition, "unrecognized locale provider: \(name)")
    }
  }
}

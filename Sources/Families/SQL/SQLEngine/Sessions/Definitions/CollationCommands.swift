import Collations
import EngineAPI
import SQLSyntax

/// Creates, alters and drops collations.
struct CollationCommands {
  let session: SQLSession

  func create(_ statement: DefineStatement) throws(EngineError) -> Outcome {
    guard case .name(let name) = statement.object else { throw .internalError("without a name") }
    let schema = try session.names.creationSchema(name, isTemporary: false)
    var definition = try definition(from: statement.options)
    definition.schema = schema
    definition.name = name.name.text
    if let existing = existing(definition.name, in: schema) {
      let message = "collation \(Self.title(existing)) already exists"
      guard statement.ifNotExists else { throw .sql(.duplicateObject, message) }
      session.notice(message + ", skipping", code: .duplicateObject)
    } else {
      definition.id = session.database.newObjectID()
      session.catalogEditor.put(.entry(definition.entry))
    }
    return session.tag("CREATE COLLATION")
  }

  private func existing(_ name: String, in schema: ObjectID) -> CollationDefinition? {
    session.collations.find(name, schema: session.catalog.schemaName(schema))
  }

  /// An ICU collation is valid for every encoding.
  private static func title(_ definition: CollationDefinition) -> String {
    "\"\(definition.name)\"" + (definition.provider == .icu ? "" : " for encoding \"UTF8\"")
  }

  private func definition(from options: [OptionSetting]) throws(EngineError) -> CollationDefinition
  {
    let known = [
      "from", "provider", "locale", "lc_collate", "lc_ctype", "deterministic", "version",
    ]
    var values: [String: String] = [:]
    for option in options {
      let key = option.name.text
      guard known.contains(key) else {
        throw .syntax("collation attribute \"\(key)\" not recognized", at: option.name.span)
      }
      guard let text = option.value?.text ?? (key == "deterministic" ? "true" : nil) else {
        throw .syntax("\(key) requires a parameter")
      }
      guard values.updateValue(text, forKey: key) == nil else {
        throw .syntax("conflicting or redundant options", at: option.name.span)
      }
    }
    if values["locale"] != nil && (values["lc_collate"] ?? values["lc_ctype"]) != nil
      || values["from"] != nil && values.count > 1
    {
      throw .syntax("conflicting or redundant options")
    }
    guard let from = values["from"] else { return try definition(values) }
    var name = QualifiedName(Identifier(from))
    if case .type(let type)? = options.first?.value { name = type.name }
    let source = try session.collations.require(name)
    guard source.provider != .default else {
      throw .sql(.invalidObjectDefinition, "collation \"default\" cannot be copied")
    }
    return source
  }

  private func definition(_ values: [String: String]) throws(EngineError) -> CollationDefinition {
    let word = values["provider"] ?? "libc"
    guard let provider = CollationDefinition.Provider(rawValue: word.lowercased()),
      provider != .default
    else { throw .sql(.invalidObjectDefinition, "unrecognized collation provider: \(word)") }
    func locale(_ key: String) throws(EngineError) -> String {
      if let value = values["locale"] ?? values[key] { return value }
      throw .sql(.invalidObjectDefinition, "parameter \"\(key)\" must be specified")
    }
    let truths = ["true": true, "on": true, "1": true, "false": false, "off": false, "0": false]
    guard let isDeterministic = truths[values["deterministic"]?.lowercased() ?? "true"] else {
      throw .syntax("deterministic requires a Boolean value")
    }
    let result = CollationDefinition(
      id: 0, name: "", provider: provider,
      locale: try locale(provider == .icu ? "locale" : "lc_collate"),
      characterLocale: provider == .icu ? nil : try locale("lc_ctype"),
      isDeterministic: isDeterministic)
    guard isDeterministic || provider == .icu else {
      throw .sql(
        .featureNotSupported, "nondeterministic collations not supported with this provider")
    }
    guard result.rules != nil else {
      throw .sql(
        .featureNotSupported, "the locale \"\(result.locale)\" is not supported",
        hint: CollationNames.localeHint)
    }
    return result
  }

  /// The entry of a collation that a user created, or nil.
  func findEntry(_ name: QualifiedName) -> CatalogObject? {
    session.collations.find(name).flatMap { session.catalog.objects[$0.id] }
  }

  func requireEntry(_ name: QualifiedName) throws(EngineError) -> CatalogEntry {
    let found = try session.collations.require(name)
    if case .entry(let entry)? = session.catalog.objects[found.id] { return entry }
    throw .unsupported("changing the built-in collation \"\(found.name)\"", at: name.span)
  }

  /// RENAME TO and SET SCHEMA.
  func move(_ name: QualifiedName, to newName: String? = nil, schema: ObjectID? = nil)
    throws(EngineError)
  {
    var entry = try requireEntry(name)
    if schema == entry.container { return }
    entry.name = newName ?? entry.name
    entry.container = schema ?? entry.container
    if let existing = existing(entry.name, in: entry.container) {
      throw .sql(
        .duplicateObject,
        "collation \(Self.title(existing)) already exists in schema "
          + "\"\(session.catalog.schemaName(entry.container))\"")
    }
    session.catalogEditor.put(.entry(entry))
  }

  func comment(on name: QualifiedName, _ text: String?) throws(EngineError) {
    var entry = try requireEntry(name)
    entry.comment = text
    session.catalogEditor.put(.entry(entry))
  }

  func drop(_ statement: DropStatement) throws(EngineError) -> Outcome {
    var parts: [CatalogPart] = []
    for case .name(let name) in statement.objects {
      if statement.ifExists, session.collations.find(name) == nil {
        session.notice("collation \"\(NameTable.key(name))\" does not exist, skipping")
      } else {
        parts.append(.object(try requireEntry(name).id))
      }
    }
    try session.dropper.drop(parts, isCascade: statement.behavior == .cascade)
    return session.tag("DROP COLLATION")
  }
}

extension SQLSession {
  var collationCommands: CollationCommands { CollationCommands(session: self) }
}

import EngineAPI
import SQLSyntax

/// Creates, alters and drops text search configurations and dictionaries.
///
/// A configuration reduces to one language: the dictionaries in its mappings determine that
/// language and whether accents are ignored.
struct TextSearchCommands {
  let session: SQLSession

  func createSearchObject(_ statement: DefineStatement) throws(EngineError) -> Outcome {
    guard case .name(let name) = statement.object else { throw .internalError("without a name") }
    let kind: CatalogEntry.Kind =
      switch statement.kind {
      case .textSearchConfiguration: .searchConfiguration
      case .textSearchDictionary: .searchDictionary
      default: throw .unsupported("CREATE \(statement.kind.rawValue.uppercased())")
      }
    let schema = try session.names.creationSchema(name, isTemporary: false)
    if session.catalog.find(.entry(kind), name.name.text, in: schema) != nil {
      throw .sql(
        .uniqueViolation, "\(kind.rawValue) \"\(name.name.text)\" already exists", at: name.span)
    }
    var entry = CatalogEntry(
      id: session.database.newObjectID(), kind: kind, container: schema, name: name.name.text)
    entry["language"] = "simple"
    if kind == .searchDictionary {
      try defineDictionary(&entry, statement.options)
    } else {
      try defineConfiguration(&entry, statement.options)
    }
    session.catalogEditor.put(.entry(entry))
    return session.tag("CREATE \(kind.rawValue.uppercased())")
  }

  private func name(in option: OptionSetting) -> QualifiedName {
    if case .type(let type)? = option.value { return type.name }
    let parts = IdentifierList.names(inList: option.value?.text ?? "", separatedBy: ".")
    return QualifiedName(
      schema: parts.count > 1 ? Identifier(parts[0]) : nil, Identifier(parts.last ?? ""))
  }

  private func unrecognized(_ option: OptionSetting) -> EngineError {
    .syntax("text search parameter \"\(option.name.text)\" not recognized", at: option.name.span)
  }

  private func defineDictionary(_ entry: inout CatalogEntry, _ options: [OptionSetting])
    throws(EngineError)
  {
    var texts: [String] = []
    for option in options {
      let value = option.value?.text ?? ""
      switch option.name.text {
      case "template":
        entry["template"] = name(in: option).name.text
        continue
      case "language": entry["language"] = value.lowercased()
      // The stop words are those of the language.
      case "stopwords", "accept", "rules": break
      default: throw unrecognized(option)
      }
      texts.append("\(Deparser.quoted(option.name.text)) = \(Deparser.literal(value))")
    }
    guard let template = entry["template"] else {
      throw .sql(.invalidObjectDefinition, "text search template is required")
    }
    guard ["snowball", "simple", "unaccent"].contains(template) else {
      throw .unsupported("a dictionary of template \(template)")
    }
    guard let language = entry["language"], SearchConfiguration.names.contains(language) else {
      throw .invalidParameter(
        "no Snowball stemmer available for language \"\(entry["language"] ?? "")\"")
    }
    entry[flag: "unaccent"] = template == "unaccent"
    entry["options"] = texts.isEmpty ? nil : texts.joined(separator: ", ")
  }

  private func defineConfiguration(_ entry: inout CatalogEntry, _ options: [OptionSetting])
    throws(EngineError)
  {
    var mappings: [String: [String]] = [:]
    for option in options {
      let source = name(in: option)
      switch option.name.text {
      case "parser" where source.name.text == "default": break
      case "parser":
        throw .sql(
          .undefinedObject, "text search parser \"\(NameTable.key(source))\" does not exist")
      case "copy":
        let language = try SearchConfigurationName(NameTable.key(source), session.access).language
        mappings =
          session.namedEntries.find(source, .textSearchConfiguration)?.searchMappings
          ?? SearchTokenType.mappings(language: language)
      default: throw unrecognized(option)
      }
    }
    set(mappings, of: &entry)
  }

  func alter(_ statement: SearchMappingStatement) throws(EngineError) -> Outcome {
    var entry = try session.namedEntries.require(statement.configuration, .textSearchConfiguration)
    var mappings = entry.searchMappings
    let dictionaries = try statement.dictionaries.map(dictionary)
    let aliases = SearchTokenType.all.map(\.alias)
    for token in statement.tokens.isEmpty ? aliases : statement.tokens.map(\.text) {
      guard aliases.contains(token) else {
        throw .invalidParameter("token type \"\(token)\" does not exist")
      }
      switch statement.action {
      case .add, .alter: mappings[token] = dictionaries
      case .replace:
        mappings[token] = mappings[token]?.map { $0 == dictionaries[0] ? dictionaries[1] : $0 }
      case .drop:
        guard mappings.removeValue(forKey: token) == nil else { continue }
        let message = "mapping for token type \"\(token)\" does not exist"
        guard statement.ifExists else { throw .sql(.undefinedObject, message) }
        session.notice(message + ", skipping")
      }
    }
    set(mappings, of: &entry)
    session.catalogEditor.put(.entry(entry))
    return session.tag("ALTER TEXT SEARCH CONFIGURATION")
  }

  /// Stores the mappings, and the language that the dictionaries for words amount to.
  private func set(_ mappings: [String: [String]], of entry: inout CatalogEntry) {
    entry.searchMappings = mappings
    (entry["language"], entry[flag: "unaccent"]) = ("simple", false)
    for stored in SearchTokenType.words.flatMap({ mappings[$0] ?? [] }).reversed() {
      let own = userDictionary(stored)
      if stored == "unaccent" || own?[flag: "unaccent"] == true { entry[flag: "unaccent"] = true }
      let language = stored.hasSuffix("_stem") ? String(stored.dropLast(5)) : own?["language"]
      if let language, language != "simple" { entry["language"] = language }
    }
  }

  /// A dictionary in the form in which mappings store it.
  private func dictionary(_ name: QualifiedName) throws(EngineError) -> String {
    let text = name.name.text
    let isBuiltin =
      text == "simple" || text == "unaccent"
      || text.hasSuffix("_stem") && SearchConfiguration.names.contains(String(text.dropLast(5)))
    if isBuiltin, session.namedEntries.find(name, .textSearchDictionary) == nil { return text }
    return String(try session.namedEntries.require(name, .textSearchDictionary).id)
  }

  private func userDictionary(_ stored: String) -> CatalogEntry? {
    if let id = ObjectID(stored), case .entry(let entry)? = session.catalog.objects[id] {
      entry
    } else {
      nil
    }
  }

  /// The name of a mapping's dictionary, with its schema if the search path does not find it.
  func shownName(ofDictionary stored: String) -> String {
    if let entry = userDictionary(stored) { return session.describer.displayName(.entry(entry)) }
    return session.installedExtensions.displayName(
      stored, ofMemberOf: stored == "unaccent" ? stored : nil)
  }

  /// The text of a `regconfig` value, which stores the name that was visible when it was written.
  func shownName(ofConfiguration stored: String) -> String {
    if let found = try? SearchConfigurationName(stored, session.access) { return found.text }
    let entry = session.names.entries(of: .searchConfiguration).first { $0.name == stored }
    return entry.map { session.describer.displayName(.entry($0)) } ?? stored
  }
}

extension SessionAccess {
  func searchConfiguration(named path: [String]) -> SearchConfigurationName? {
    guard let last = path.last else { return nil }
    let schemas =
      path.count > 1
      ? session.names.schema(named: path[0]).map { [$0] } ?? [] : session.names.searchPath
    for schema in schemas {
      guard
        case .entry(let entry)? = session.catalog.find(
          .entry(.searchConfiguration), last, in: schema)
      else { continue }
      let isVisible = session.names.searchPath.contains(schema)
      let text = isVisible ? last : "\(session.catalog.schemaName(schema)).\(last)"
      return SearchConfigurationName(
        text: text, language: entry["language"] ?? "simple", removesAccents: entry[flag: "unaccent"]
      )
    }
    return nil
  }
}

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
      throw .sql("23505", "\(kind.rawValue) \"\(name.name.text)\" already exists", at: name.span)
    }
    var entry = CatalogEntry(
      id: session.database.newObjectID(), kind: kind, home: schema, name: name.name.text)
    entry["language"] = "simple"
    for option in statement.options {
      let value = option.value?.text ?? ""
      switch option.name.text {
      case "copy":
        let source = try SearchConfigurationName(value, session.access)
        entry["language"] = source.language
        entry[flag: "unaccent"] = source.removesAccents
      case "language": entry["language"] = value.lowercased()
      case "template": try apply(template: value, to: &entry, at: option.name.span)
      // Words that are too common are known by the language.
      case "parser", "stopwords", "accept", "rules": break
      default:
        throw .sql(
          "42601", "text search parameter \"\(option.name.text)\" not recognized",
          at: option.name.span)
      }
    }
    guard let language = entry["language"], SearchConfiguration.names.contains(language) else {
      throw .invalidParameter(
        "no Snowball stemmer available for language \"\(entry["language"] ?? "")\"")
    }
    session.catalogEditor.put(.entry(entry))
    return session.tag("CREATE \(kind.rawValue.uppercased())")
  }

  private func apply(template name: String, to entry: inout CatalogEntry, at span: SyntaxSpan)
    throws(EngineError)
  {
    switch NameResolver.names(inList: name.split(separator: ".").joined(separator: ",")).last {
    case "snowball", "simple": break
    case "unaccent": entry[flag: "unaccent"] = true
    default: throw .unsupported("a dictionary of template \(name)", at: span)
    }
  }

  func alter(_ statement: SearchMappingStatement) throws(EngineError) -> Outcome {
    let name = statement.configuration
    guard var entry = findSearchObject(name, .searchConfiguration) else {
      throw .sql(
        "42704", "text search configuration \"\(NameTable.key(name))\" does not exist",
        at: name.span)
    }
    for dictionary in statement.dictionaries {
      let text = dictionary.name.text
      if text == "simple" { continue }
      if text == "unaccent" {
        entry[flag: "unaccent"] = true
      } else if let own = findSearchObject(dictionary, .searchDictionary) {
        if own["language"] != "simple" { entry["language"] = own["language"] }
        if own[flag: "unaccent"] { entry[flag: "unaccent"] = true }
      } else if text.hasSuffix("_stem"),
        SearchConfiguration.names.contains(String(text.dropLast(5)))
      {
        entry["language"] = String(text.dropLast(5))
      } else {
        throw .sql(
          "42704", "text search dictionary \"\(NameTable.key(dictionary))\" does not exist",
          at: dictionary.span)
      }
    }
    session.catalogEditor.put(.entry(entry))
    return session.tag("ALTER TEXT SEARCH CONFIGURATION")
  }

  func findSearchObject(_ name: QualifiedName, _ kind: CatalogEntry.Kind) -> CatalogEntry? {
    let schemas =
      name.schema.map { session.names.schema(named: $0.text).map { [$0] } ?? [] }
      ?? session.names.searchPath
    for schema in schemas {
      if case .entry(let entry)? = session.catalog.find(.entry(kind), name.name.text, in: schema) {
        return entry
      }
    }
    return nil
  }

  func dropSearchObjects(_ statement: DropStatement) throws(EngineError) -> Outcome {
    let kind: CatalogEntry.Kind =
      statement.kind == .textSearchDictionary ? .searchDictionary : .searchConfiguration
    var parts: [CatalogPart] = []
    for case .name(let name) in statement.objects {
      guard let entry = findSearchObject(name, kind) else {
        let message = "\(kind.rawValue) \"\(NameTable.key(name))\" does not exist"
        guard statement.ifExists else { throw .sql("42704", message, at: name.span) }
        session.notices.append(message + ", skipping")
        continue
      }
      parts.append(.object(entry.id))
    }
    try session.dropper.drop(parts, isCascade: statement.behavior == .cascade)
    return session.tag("DROP \(kind.rawValue.uppercased())")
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

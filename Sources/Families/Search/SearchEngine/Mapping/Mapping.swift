import EngineAPI
import RegularExpressions

/// The field definitions of an index.
///
/// The JSON description, which `GET /INDEX/_mapping` returns, is the source of truth. The lookup
/// tables are derived from it.
struct Mapping {
  /// The mapping as JSON: `{"dynamic": …, "properties": {…}}`.
  private(set) var description: JSON
  /// All fields, including multi-fields, keyed by full name.
  private(set) var fields: [String: Field] = [:]
  /// Full names of fields, without multi-fields.
  private var primaryFieldNames: Set<String> = []
  private(set) var objects: [String: ObjectField] = [:]
  /// The target of each field alias.
  private(set) var aliases: [String: String] = [:]
  private var hasFlattened = false
  /// The names of the `percolator` fields.
  private(set) var queryFields: [String] = []
  /// Text fields that can be sorted and aggregated.
  private(set) var fielddataFields: [String] = []
  /// The `constant_keyword` fields that have a value.
  private(set) var constantFields: [Field] = []
  /// The names of the fields with `copy_to`, in mapping order.
  private(set) var copyingFields: [String] = []
  private var joinFields: [String] = []
  var settings: MappingSettings

  /// An object field.
  struct ObjectField {
    var isNested: Bool
    /// The path of the closest nested object: this one, or one that encloses it.
    var nestedPath: String?
    var dynamic: Dynamic
    var isEnabled: Bool
    /// Whether a nested object's values are also indexed in its parent, or in the root document.
    var isInParent = false
    var isInRoot = false
  }

  /// The `dynamic` setting: how unmapped fields are handled.
  enum Dynamic: String {
    case enabled = "true"
    case ignored = "false"
    case strict = "strict"
    case runtime
  }

  /// Creates an empty mapping.
  init(settings: MappingSettings = MappingSettings()) throws(SearchError) {
    (description, self.settings) = (.object([]), settings)
    try rebuild()
  }

  /// - Parameter description: the mapping of an existing index, to which no limits apply.
  init(stored description: JSON) throws(SearchError) {
    (self.description, settings) = (MappingReader.normalized(description), MappingSettings())
    try rebuild()
  }

  /// Checks another description, and adds it. An index that exceeds a limit gets no new fields.
  /// - Parameter isNew: whether no document has been indexed under this mapping yet.
  mutating func merge(_ other: JSON, isNew: Bool = false) throws(SearchError) {
    var merged = self
    let checked = try MappingReader(settings: settings).read(other)
    merged.description = try MappingMerger(isNew: isNew).mergeRoot(description, checked)
    if try !merged.extend(by: checked, at: "") { try merged.rebuild() }
    guard merged.count <= max(settings.fieldCountMax, count) else { throw settings.tooManyFields }
    guard merged.nestedCount <= max(settings.nestedFieldCountMax, nestedCount) else {
      throw .illegalArgument(
        "Limit of nested fields [\(settings.nestedFieldCountMax)] has been exceeded")
    }
    self = merged
  }

  /// The mapping with the fields that ``DynamicMapping`` has found. They may come from stored
  /// templates.
  func adding(dynamic additions: JSON) throws(SearchError) -> Mapping {
    var mapping = self
    try Options.readingStored { () throws(SearchError) in try mapping.merge(additions) }
    return mapping
  }

  /// - Returns: nil if the mapping has all fields of a document.
  func grown(by document: JSON, doubleFields: Set<String> = []) throws(SearchError) -> (
    mapping: Mapping, additions: JSON
  )? {
    let additions = try DynamicMapping.additions(for: document, to: self, doubleFields)
    guard let additions else { return nil }
    return (try adding(dynamic: additions), additions)
  }

  private var nestedCount: Int { objects.values.count(where: \.isNested) }

  /// The number of fields, including multi-fields, objects and aliases.
  var count: Int { fields.count + objects.count - 1 + aliases.count }

  /// Adds new fields to the tables without building the existing ones again.
  /// - Parameter additions: a checked description of the existing object at the path.
  /// - Returns: false if it does more than add plain fields. The tables must then be rebuilt.
  private mutating func extend(by additions: JSON, at path: String) throws(SearchError) -> Bool {
    guard let parent = objects[path], additions.members.allSatisfy({ $0.name == "properties" })
    else { return false }
    let listedCount = { (mapping: Mapping) in
      mapping.queryFields.count + mapping.constantFields.count + mapping.joinFields.count
        + mapping.copyingFields.count + mapping.aliases.count
    }
    let before = listedCount(self)
    for member in additions["properties"]?.members ?? [] {
      let name = path.isEmpty ? member.name : path + "." + member.name
      if fields[name] != nil || aliases[name] != nil { return false }
      if objects[name] == nil {
        try add([member], below: path, parent)
      } else if try !extend(by: member.value, at: name) {
        return false
      }
    }
    // The listed kinds of field are ordered or depend on other fields, so they need a rebuild.
    return listedCount(self) == before
  }

  private mutating func rebuild() throws(SearchError) {
    (fields, primaryFieldNames, objects, aliases) = ([:], [], [:], [:])
    (queryFields, fielddataFields, constantFields, joinFields) = ([], [], [], [])
    (copyingFields, hasFlattened) = ([], false)
    let root = ObjectField(
      isNested: false, nestedPath: nil,
      dynamic: description["dynamic"]?.text.flatMap(Dynamic.init(rawValue:)) ?? .enabled,
      isEnabled: description["enabled"]?.bool ?? true)
    objects[""] = root
    try add(description["properties"]?.members ?? [], below: "", root)
    let joins = joinFields.sorted()
    guard joins.count < 2 else {
      throw .illegalArgument(
        "Only one [parent-join] field can be defined per index, got "
          + "[\(joins.joined(separator: ", "))]")
    }
    for (alias, target) in aliases.sorted(by: { $0.key < $1.key }) where fields[target] == nil {
      throw SearchError(
        "mapper_parsing_exception",
        "Invalid [path] value [\(target)] for field alias [\(alias)]: an alias must refer to an "
          + "existing field in the mappings.")
    }
  }

  private mutating func add(_ members: [JSON.Member], below path: String, _ parent: ObjectField)
    throws(SearchError)
  {
    for member in members {
      let name = path.isEmpty ? member.name : path + "." + member.name
      let type = member.value["type"]?.text
      if type == "nested" || type == "object" || type == nil {
        var object = parent
        object.isNested = type == "nested"
        if type == "nested" { object.nestedPath = name }
        if let dynamic = member.value["dynamic"]?.text.flatMap(Dynamic.init(rawValue:)) {
          object.dynamic = dynamic
        }
        object.isEnabled = parent.isEnabled && member.value["enabled"]?.bool ?? true
        object.isInParent = member.value["include_in_parent"]?.bool ?? false
        object.isInRoot = member.value["include_in_root"]?.bool ?? false
        objects[name] = object
        try add(member.value["properties"]?.members ?? [], below: name, object)
        continue
      }
      if type == "alias" {
        aliases[name] = member.value["path"]?.text ?? ""
        continue
      }
      let field = try Field(
        name, try MappingReader.type(of: member.value, name), member.value,
        nestedPath: parent.nestedPath)
      primaryFieldNames.insert(name)
      if !field.copiesTo.isEmpty { copyingFields.append(name) }
      if field.type == .percolator { queryFields.append(name) }
      if field.type == .constantKeyword, field.parameters["value"] != nil, field.nestedPath == nil {
        constantFields.append(field)
      }
      insert(field)
    }
  }

  private mutating func insert(_ field: Field) {
    fields[field.name] = field
    if field.type == .flattened { hasFlattened = true }
    if field.type == .join { joinFields.append(field.name) }
    if field.type.isText, field.isAggregatable { fielddataFields.append(field.name) }
    for subfield in field.subfields { insert(subfield) }
  }

  /// Looks up a field by its name or alias.
  func field(_ name: String) -> Field? {
    let name = aliases.isEmpty ? name : aliases[name] ?? name
    return fields[name] ?? (hasFlattened ? leaf(name) : nil)
  }

  /// A keyword field for a key inside a `flattened` field.
  private func leaf(_ name: String) -> Field? {
    for dot in name.indices where name[dot] == "." {
      guard let owner = fields[String(name[..<dot])], owner.type == .flattened else { continue }
      return try? Field(name, .keyword, .object([]), nestedPath: owner.nestedPath)
    }
    return nil
  }

  /// The mapping with runtime fields added. They shadow mapped fields with the same names.
  func addingRuntimeFields(_ computed: [JSON.Member]) throws(SearchError) -> Mapping {
    var result = self
    result.description.set(
      "properties", .object((description["properties"]?.members ?? []) + computed))
    result.description = MappingReader.normalized(result.description)
    try result.rebuild()
    return result
  }

  /// The sorted names of the fields and aliases that match a wildcard pattern.
  func names(matching pattern: String) -> [String] {
    guard pattern.contains("*") else { return field(pattern) == nil ? [] : [pattern] }
    let glob = Glob(pattern)
    return (Array(fields.keys) + aliases.keys).filter(glob.matches).sorted()
  }

  /// The path of a field's values in `_source`. A multi-field uses the path of its parent.
  func sourcePath(of field: Field) -> [String] {
    var name = field.name[...]
    if !primaryFieldNames.contains(field.name), let dot = name.lastIndex(of: "."),
      let owner = fields[String(name[..<dot])], owner.type != .flattened
    {
      name = name[..<dot]
    }
    return name.split(separator: ".").map(String.init)
  }

  /// The fields that are new or may have changed since an earlier state of the mapping.
  func changedFields(since other: Mapping) -> [Field] {
    fields.values.filter { other.fields[$0.name] !== $0 }
  }

  /// Whether documents indexed under `other` may have values that this mapping would index in
  /// additional ways. A dynamically added field cannot occur in older documents.
  func indexesMore(than other: Mapping, in changed: [Field]) -> Bool {
    let addsItself = other.objects.values.allSatisfy { $0.dynamic == .enabled }
    return changed.contains { field in
      if let old = other.fields[field.name] { return old.parameters != field.parameters }
      return !addsItself || other.fields[sourcePath(of: field).joined(separator: ".")] != nil
    }
  }

  var hasSource: Bool { description["_source"]?["enabled"]?.bool ?? true }

  /// A document's source under the mapping's `_source` options; nil if it is disabled. The whole
  /// source is always stored, because recovery indexes it again.
  func visibleSource(of document: StoredDocument) -> JSON? {
    guard hasSource, let source = try? JSON(parsing: document.source) else { return nil }
    return visiblePart(of: source)
  }

  func visiblePart(of source: JSON) -> JSON {
    guard let options = description["_source"] else { return source }
    return SourceFilter(options.without("enabled")).apply(to: source)
  }
}

extension Glob {
  var isPlain: Bool { !pattern.utf8.contains(UInt8(ascii: "*")) }

  /// Whether the pattern could match a field inside the named object.
  func mayMatch(below name: String) -> Bool {
    let (parent, prefix) = ((name + ".").utf8, pattern.utf8.prefix { $0 != UInt8(ascii: "*") })
    return prefix.starts(with: parent) || !isPlain && parent.starts(with: prefix)
  }
}

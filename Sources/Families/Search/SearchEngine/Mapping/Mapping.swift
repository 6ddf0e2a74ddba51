import EngineAPI
import RegularExpressions

/// What an index knows of its fields.
///
/// The JSON that describes them is what counts, and what `GET /INDEX/_mapping` shows; the tables
/// are made of it.
struct Mapping {
  /// `{"dynamic": …, "properties": {…}}`
  private(set) var description: JSON
  /// Every field by its full name, also those that are made beside another one.
  private(set) var fields: [String: Field] = [:]
  /// Full names of fields, without multi-fields.
  private var ownNames: Set<String> = []
  private(set) var objects: [String: ObjectField] = [:]
  /// Other names of fields.
  private(set) var aliases: [String: String] = [:]
  private var hasFlattened = false
  /// Fields that hold queries.
  private(set) var queryFields: [String] = []
  /// Text fields that can be sorted and aggregated.
  private(set) var fielddataFields: [String] = []
  /// The `constant_keyword` fields that have a value.
  private(set) var constantFields: [Field] = []
  /// The fields with `copy_to`, in their order.
  private(set) var copyingFields: [String] = []
  private var joinFields: [String] = []
  var settings: MappingSettings

  /// An object in documents.
  struct ObjectField {
    var isNested: Bool
    /// The nested object that it is in, or that it is.
    var nestedPath: String?
    var dynamic: Dynamic
    var isEnabled: Bool
    /// The values of a nested object are also indexed in its parent, or in the whole document.
    var isInParent = false
    var isInRoot = false
  }

  /// What happens to fields that nobody has described.
  enum Dynamic: String {
    case added = "true"
    case ignored = "false"
    case refused = "strict"
    case runtime
  }

  /// An empty mapping.
  init(settings: MappingSettings = MappingSettings()) throws(SearchFault) {
    (description, self.settings) = (.object([]), settings)
    try rebuild()
  }

  /// - Parameter description: of an existing index, so no limit applies.
  init(kept description: JSON) throws(SearchFault) {
    (self.description, settings) = (MappingReader.normalized(description), MappingSettings())
    try rebuild()
  }

  /// Checks another description, and adds it. An index that exceeds a limit gets no new fields.
  /// - Parameter isNew: no document has been indexed under this mapping.
  mutating func merge(_ other: JSON, isNew: Bool = false) throws(SearchFault) {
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
  func adding(dynamic additions: JSON) throws(SearchFault) -> Mapping {
    var mapping = self
    try Options.readingStored { () throws(SearchFault) in try mapping.merge(additions) }
    return mapping
  }

  /// - Returns: nil if the mapping has all fields of a document.
  func grown(by document: JSON, doubleFields: Set<String> = []) throws(SearchFault) -> (
    mapping: Mapping, additions: JSON
  )? {
    let additions = try DynamicMapping.additions(for: document, to: self, doubleFields)
    guard let additions else { return nil }
    return (try adding(dynamic: additions), additions)
  }

  private var nestedCount: Int { objects.values.count(where: \.isNested) }

  /// Fields with those made beside others, objects, and other names.
  var count: Int { fields.count + objects.count - 1 + aliases.count }

  /// Adds new fields to the tables without building the existing ones again.
  /// - Parameter additions: a checked description of the existing object at the path.
  /// - Returns: false if it does more than add plain fields. The tables must then be rebuilt.
  private mutating func extend(by additions: JSON, at path: String) throws(SearchFault) -> Bool {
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
    // These kinds of field have an order, or rules that involve other fields.
    return listedCount(self) == before
  }

  private mutating func rebuild() throws(SearchFault) {
    (fields, ownNames, objects, aliases) = ([:], [], [:], [:])
    (queryFields, fielddataFields, constantFields, joinFields) = ([], [], [], [])
    (copyingFields, hasFlattened) = ([], false)
    let root = ObjectField(
      isNested: false, nestedPath: nil,
      dynamic: description["dynamic"]?.text.flatMap(Dynamic.init(rawValue:)) ?? .added,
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
      throw SearchFault(
        "mapper_parsing_exception",
        "Invalid [path] value [\(target)] for field alias [\(alias)]: an alias must refer to an "
          + "existing field in the mappings.")
    }
  }

  private mutating func add(_ members: [JSON.Member], below path: String, _ parent: ObjectField)
    throws(SearchFault)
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
      ownNames.insert(name)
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

  /// A field by its name or by another name of it.
  func field(_ name: String) -> Field? {
    let name = aliases.isEmpty ? name : aliases[name] ?? name
    return fields[name] ?? (hasFlattened ? leaf(name) : nil)
  }

  /// What stands below a field that takes whole objects.
  private func leaf(_ name: String) -> Field? {
    for dot in name.indices where name[dot] == "." {
      guard let owner = fields[String(name[..<dot])], owner.type == .flattened else { continue }
      return try? Field(name, .keyword, .object([]), nestedPath: owner.nestedPath)
    }
    return nil
  }

  /// With fields that a search computes, in place of those with the same names.
  func computing(_ computed: [JSON.Member]) throws(SearchFault) -> Mapping {
    var result = self
    result.description.set(
      "properties", .object((description["properties"]?.members ?? []) + computed))
    result.description = MappingReader.normalized(result.description)
    try result.rebuild()
    return result
  }

  /// Names that a pattern with `*` means, of fields and of their other names, in order.
  func names(matching pattern: String) -> [String] {
    guard pattern.contains("*") else { return field(pattern) == nil ? [] : [pattern] }
    let glob = Glob(pattern)
    return (Array(fields.keys) + aliases.keys).filter(glob.matches).sorted()
  }

  /// Where documents have the values of a field: one beside another has those of that one.
  func sourcePath(of field: Field) -> [String] {
    var name = field.name[...]
    if !ownNames.contains(field.name), let dot = name.lastIndex(of: "."),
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

  /// Whether documents that were indexed by another mapping may have values that this one would
  /// index in more ways. Fields that come with a new document were in none before.
  func findsMore(than other: Mapping, in changed: [Field]) -> Bool {
    let addsItself = other.objects.values.allSatisfy { $0.dynamic == .added }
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

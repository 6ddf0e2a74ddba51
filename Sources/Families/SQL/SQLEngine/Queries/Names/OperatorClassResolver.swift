import EngineAPI
import SQLSyntax

/// Finds the operator class of an index key among those installed in the session's database.
struct OperatorClassResolver {
  let session: any BindingContext

  private static let byMethod = Dictionary(grouping: OperatorClass.all, by: \.method)

  /// Validates the class that a key names, or that its type has a default class, and records it.
  func setClass(of key: inout IndexDefinition.Key, _ element: IndexElement, _ method: IndexMethod)
    throws(EngineError)
  {
    let usual = defaultClass(of: key.bound.type, method: method.name)
    guard let name = element.operatorClass else {
      if usual == nil { throw missingDefault(key.bound.type, method) }
      return
    }
    let found = try operatorClass(named: name, method.name, for: key.bound.type)
    if found.options.isEmpty, !element.operatorClassOptions.isEmpty {
      throw .sql(.invalidParameterValue, "operator class \(found.name) has no options")
    }
    key.classOptions = try StorageOptions.setting(
      element.operatorClassOptions, known: found.options)
    if found.id != usual?.id || !key.classOptions.isEmpty { key.operatorClass = found.name }
  }

  /// - Throws: 42704 if there is no such class, and 42804 if it does not accept the type.
  func operatorClass(named name: QualifiedName, _ method: String, for type: SQLType)
    throws(EngineError) -> OperatorClass
  {
    let found = try named(name, method)
    guard acceptedTypes(of: type).contains(found.type) else {
      throw .sql(
        .datatypeMismatch,
        "operator class \"\(NameTable.key(name))\" does not accept data type "
          + session.typeCatalog.displayName(of: SQLType(type.id)))
    }
    return found
  }

  func operatorClass(of key: Partitioning.Key, in partitioning: Partitioning) -> OperatorClass? {
    Self.byMethod[partitioning.method]?.first { $0.name == key.operatorClass }
      ?? defaultClass(of: key.bound.type, method: partitioning.method)
  }

  /// The class of a stored key; nil if an earlier release accepted a key that has none.
  func operatorClass(of key: IndexDefinition.Key, in index: IndexDefinition) -> OperatorClass? {
    let method = IndexMethod.of(index).name
    let classes = Self.byMethod[method] ?? []
    if let name = key.operatorClass { return classes.first { $0.name == name } }
    if let usual = defaultClass(of: key.bound.type, method: method) { return usual }
    // Earlier releases did not record every class.
    let accepted = acceptedTypes(of: key.bound.type)
    return classes.first { !$0.isDefault && accepted.contains($0.type) }
  }

  /// Checks that an index can still store a key whose type has changed.
  func requireClass(of key: IndexDefinition.Key, in index: IndexDefinition) throws(EngineError) {
    let type = key.bound.type
    guard let found = operatorClass(of: key, in: index), found.isDefault || key.operatorClass != nil
    else {
      throw missingDefault(type, IndexMethod.of(index))
    }
    guard !acceptedTypes(of: type).contains(found.type) else { return }
    throw .mismatch(
      "operator class \"\(found.name)\" does not accept data type "
        + session.typeCatalog.displayName(of: SQLType(type.id)))
  }

  func defaultClass(of type: SQLType, method: String) -> OperatorClass? {
    let classes = Self.byMethod[method] ?? []
    for accepted in acceptedTypes(of: type) {
      let found = classes.first { $0.isDefault && $0.type == accepted && isInstalled($0) }
      if let found { return found }
    }
    return nil
  }

  /// The text after a key in CREATE INDEX, such as ` public.gist_trgm_ops (siglen='32')`. Empty for
  /// the type's default class.
  func clause(of key: IndexDefinition.Key, in index: IndexDefinition) -> String {
    guard let found = operatorClass(of: key, in: index),
      key.operatorClass != nil || !found.isDefault
    else { return "" }
    let text = " " + session.installedExtensions.displayName(found.name, ofMemberOf: found.owner)
    return key.classOptions.isEmpty ? text : text + " (\(StorageOptions.text(key.classOptions)))"
  }

  private func isInstalled(_ found: OperatorClass) -> Bool {
    session.installedExtensions.schema(ofMembersOf: found.owner) != nil
  }

  private func named(_ name: QualifiedName, _ method: String) throws(EngineError)
    -> OperatorClass
  {
    let schema = try name.schema.map { (name) throws(EngineError) in
      try session.names.existingSchema(name)
    }
    let candidates = (Self.byMethod[method] ?? []).filter { $0.name == name.name.text }
    let found = candidates.first { candidate in
      schema.map { session.installedExtensions.schema(ofMembersOf: candidate.owner) == $0 }
        ?? session.installedExtensions.areMembersVisible(of: candidate.owner)
    }
    if let found { return found }
    throw .sql(
      .undefinedObject,
      "operator class \"\(NameTable.key(name))\" does not exist for access method "
        + "\"\(method)\"",
      hint: candidates.first { !isInstalled($0) }?.owner.map { "Run CREATE EXTENSION \($0)." })
  }

  /// The types whose classes accept values of a type without conversion, best match first.
  private func acceptedTypes(of type: SQLType) -> [TypeID] {
    let base = session.typeCatalog.baseType(of: type).id
    guard let info = session.typeCatalog.typeInfo(base) else { return [base] }
    switch info.kind {
    case .array: return [base, .anyArray]
    case .enumeration: return [.anyEnum]
    case .composite: return [.record]
    case .range: return [.anyRange]
    case .multirange: return [.anyMultirange]
    case .base, .pseudo, .domain: break
    }
    switch base {
    case .text, .varchar, .citext: return [base, .text, .varchar, .bpchar]
    case .cidr: return [base, .inet]
    case .bit, .varbit: return [base, .varbit, .bit]
    case .int4: return [base, .oid]
    default: return info.name.hasPrefix("reg") ? [.oid] : [base]
    }
  }

  private func missingDefault(_ type: SQLType, _ method: IndexMethod) -> EngineError {
    let accepted = acceptedTypes(of: type)
    let owner = Self.byMethod[method.name]?.first {
      $0.isDefault && accepted.contains($0.type)
    }?.owner
    return .sql(
      .undefinedObject,
      "data type \(session.typeCatalog.displayName(of: SQLType(type.id))) has no default operator "
        + "class for access method \"\(method.name)\"",
      hint: "You must specify an operator class for the index or define a default operator class "
        + "for the data type." + (owner.map { " CREATE EXTENSION \($0) provides one." } ?? ""))
  }
}

extension BindingContext {
  var operatorClasses: OperatorClassResolver { OperatorClassResolver(session: self) }
}

extension IndexDefinition {
  /// The names of the index's own columns: the keys in their written order, then the included
  /// columns. A repeated name gets a number.
  func attributeNames(of relation: Relation) -> [String] {
    let keyNames = declaredKeyOrder.map { keyIndex in
      keys[keyIndex].attribute.map { relation.columns[$0].name }
        ?? keys[keyIndex].syntax.map { QueryBinder.indexColumnName(of: $0) } ?? "expr"
    }
    var names: [String] = []
    for name in keyNames + included.map({ relation.columns[$0].name }) {
      var (candidate, number) = (name, 0)
      while names.contains(candidate) {
        number += 1
        candidate = "\(name)\(number)"
      }
      names.append(candidate)
    }
    return names
  }
}

extension IndexMethod {
  /// The method of `USING name`; btree if the statement names none.
  static func named(_ name: Identifier?, _ session: any BindingContext) throws(EngineError)
    -> IndexMethod
  {
    guard let name else { return btree }
    guard let method = all.first(where: { $0.name == name.text }),
      session.installedExtensions.schema(ofMembersOf: method.owner) != nil
    else {
      throw .sql(.undefinedObject, "access method \"\(name.text)\" does not exist", at: name.span)
    }
    return method
  }
}

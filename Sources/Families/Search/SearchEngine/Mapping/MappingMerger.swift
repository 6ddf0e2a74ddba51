import EngineAPI

/// Adds a checked mapping to an existing one.
struct MappingMerger {
  /// Whether no document has been indexed under the old mapping, as when templates are combined.
  /// Later definitions then replace earlier ones.
  let isNew: Bool

  func mergeRoot(_ old: JSON, _ new: JSON) throws(SearchError) -> JSON {
    var result = try mergeObject(old, new, path: "")
    if let runtime = new["runtime"] {
      var fields = old["runtime"] ?? .object([])
      for field in runtime.members { fields.set(field.name, field.value) }
      // Null removes a field.
      let kept = fields.members.filter { $0.value != .null }
      result = result.without("runtime")
      if !kept.isEmpty { result.set("runtime", .object(kept)) }
    }
    if isNew, let templates = new["dynamic_templates"] {
      var named = JSON.object(old["dynamic_templates"]?.list.flatMap(\.members) ?? [])
      for member in templates.list.flatMap(\.members) { named.set(member.name, member.value) }
      result.set("dynamic_templates", .array(named.members.map { .object([$0]) }))
    }
    if isNew, let meta = new["_meta"] {
      result.set("_meta", DocumentWriter.merged(old["_meta"] ?? .null, meta))
    }
    for (field, name, standard) in [
      ("_source", "enabled", JSON.bool(true)), ("_source", "includes", []),
      ("_source", "excludes", []), ("_routing", "required", false),
    ] where new[field] != nil && !isNew {
      try Self.requireSame(
        name, old[field]?[name] ?? standard, new[field]?[name] ?? standard, field)
    }
    return result
  }

  private func mergeObject(_ old: JSON, _ new: JSON, path: String) throws(SearchError) -> JSON {
    var result = old
    for name in ["enabled", "include_in_parent", "include_in_root"]
    where !isNew && new[name] != nil && new[name]?.bool != old[name]?.bool {
      throw SearchError(
        "mapper_exception",
        "the [\(name)] parameter can't be updated for the object mapping "
          + "[\(path.isEmpty ? "_doc" : String(path.dropLast()))]", status: 500)
    }
    for member in new.members where member.name != "properties" {
      result.set(member.name, member.value)
    }
    // Both lists are sorted by name.
    var remaining = (old["properties"]?.members ?? [])[...]
    var properties: [JSON.Member] = []
    for property in new["properties"]?.members ?? [] {
      let position = remaining.partitionPoint { $0.name < property.name }
      properties += remaining[..<position]
      remaining = remaining[position...]
      let known = remaining.first?.name == property.name ? remaining.removeFirst() : nil
      let merged = try merge(known?.value, property.value, path: path + property.name)
      properties.append(.init(known?.name ?? property.name, merged))
    }
    properties += remaining
    guard !properties.isEmpty else { return result }
    result = result.without("properties")
    if result["type"] == "object" { result = result.without("type") }
    result.set("properties", .object(properties))
    return result
  }

  private func merge(_ old: JSON?, _ new: JSON, path: String) throws(SearchError) -> JSON {
    func isObject(_ type: String) -> Bool { type == "object" || type == "nested" }
    let before = (old ?? new)["type"]?.text ?? "object"
    // An update that adds fields to a nested object need not repeat its type.
    let after = new["type"]?.text ?? (before == "nested" ? before : "object")
    guard let old, before == after || !isNew else {
      return isObject(after)
        ? try mergeObject(new.without("properties"), new, path: path + ".") : new
    }
    guard before == after else {
      if isObject(before), isObject(after) {
        throw .illegalArgument(
          "cannot change object mapping from "
            + (before == "nested" ? "nested to non-nested" : "non-nested to nested")
        )
      }
      throw .illegalArgument(
        isObject(before) || isObject(after)
          ? "can't merge a non object mapping [\(path)] with an object mapping"
          : "mapper [\(path)] cannot be changed from type [\(before)] to [\(after)]")
    }
    if isObject(before) { return try mergeObject(old, new, path: path + ".") }
    if !isNew { try Self.checkUpdate(old, new, path: path) }
    var result = new
    // Existing multi-fields are kept even if the update omits them.
    var fields = old["fields"] ?? .object([])
    for field in new["fields"]?.members ?? [] {
      fields.set(
        field.name, try merge(fields[field.name], field.value, path: path + "." + field.name))
    }
    if !fields.members.isEmpty { result.set("fields", fields) }
    return result
  }

  private static func checkUpdate(_ old: JSON, _ new: JSON, path: String) throws(SearchError) {
    for parameter in FieldParameter.all(of: try MappingReader.type(of: new, path)) {
      let name = parameter.name
      // An earlier release stored parameters as they were given.
      let was = try Options.readingStored { () throws(SearchError) in
        try Options.read(old, of: .component(path), parameter.read) ?? parameter.defaultValue
      }
      // Norms can be disabled but not re-enabled. A `constant_keyword` value can be set only once.
      let isAllowed = name == "norms" ? was == true : name == "value" && was == .null
      if isAllowed || parameter.isUpdatable && name != "norms" { continue }
      try requireSame(name, was, new[name] ?? parameter.defaultValue, path)
    }
  }

  private static func requireSame(_ name: String, _ old: JSON, _ new: JSON, _ path: String)
    throws(SearchError)
  {
    guard old != new else { return }
    throw .illegalArgument(
      "Mapper for [\(path)] conflicts with existing mapper:\n\tCannot update parameter "
        + "[\(name)] from [\(old.javaText)] to [\(new.javaText)]")
  }
}

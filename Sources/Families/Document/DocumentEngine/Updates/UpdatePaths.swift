import EngineAPI

/// Checks of update paths that depend on the document.
enum UpdatePaths {
  /// Rejects operators whose positional paths reach the same element.
  static func checkConflicts(
    _ paths: [[UpdatePart]], in document: BSONDocument, matched: Int?,
    _ filters: [String: ElementTest], _ context: CommandContext
  ) throws(EngineError) {
    var (targets, ancestors) = (Set<String>(), Set<String>())
    func expand(_ parts: ArraySlice<UpdatePart>, _ value: BSONValue?, _ path: String)
      throws(EngineError)
    {
      try context.spend()
      guard !targets.contains(path), !parts.isEmpty || !ancestors.contains(path) else {
        throw .server(
          .conflictingUpdateOperators, "Update created a conflict at '\(path.dropFirst())'")
      }
      guard let part = parts.first else {
        targets.insert(path)
        return
      }
      let (count, elements) = (targets.count, value?.array ?? [])
      for name in try names(part, elements, matched, filters) {
        let element = Int(name).flatMap { elements.indices.contains($0) ? elements[$0] : nil }
        try expand(parts.dropFirst(), element ?? value?.document?[name], path + "." + name)
      }
      if targets.count > count { ancestors.insert(path) }
    }
    for parts in paths { try expand(parts[...], .document(document), "") }
  }

  private static func names(
    _ part: UpdatePart, _ elements: [BSONValue], _ matched: Int?, _ filters: [String: ElementTest]
  ) throws(EngineError) -> [String] {
    switch part {
    case .name(let name): return [name]
    case .matched: return matched.map { [String($0)] } ?? []
    case .all: return elements.indices.map(String.init)
    case .filtered(let name):
      guard let filter = filters[name] else { return [] }
      var names: [String] = []
      for index in elements.indices where try filter(elements[index]) {
        names.append(String(index))
      }
      return names
    }
  }

  /// The value that `$rename` moves; nil if there is none.
  static func renamedValue(from: String, to: String, in document: BSONDocument) throws(EngineError)
    -> BSONValue?
  {
    var value = BSONValue.document(document)
    for part in from.split(separator: ".") {
      if let inner = value.document {
        guard let field = inner[String(part)] else { return nil }
        value = field
      } else if let elements = value.array, let index = UpdatePart.index(part) {
        guard index < elements.count else { return nil }
        value = elements[index]
      } else {
        throw .server(
          .pathNotViable,
          "cannot use the part (\(part) of \(from)) to traverse the element"
            + " (\(ExtendedJSONWriter.text(of: value)))")
      }
    }
    for path in [from, to] where goesThroughArray(path, document) {
      throw .server(
        .badValue,
        "The \(path == from ? "source" : "destination") field cannot be an array element,"
          + " '\(path)' in doc with _id: \(ExtendedJSONWriter.text(of: document["_id"] ?? .null))")
    }
    return value
  }

  private static func goesThroughArray(_ path: String, _ document: BSONDocument) -> Bool {
    var value: BSONValue? = .document(document)
    for part in path.split(separator: ".") {
      if value?.array != nil { return true }
      value = value?.document?[String(part)]
    }
    return false
  }
}

import EngineAPI

/// Parses stages that transform one document at a time.
extension PipelineParser {
  func shaping(_ name: String, _ value: BSONValue) throws(EngineError) -> StageFactory {
    var parser = ProjectionParser(expressions, scope)
    switch name {
    case "$project":
      guard let document = value.document else {
        throw .server(15969, "$project specification must be an object")
      }
      let projection = try parser.parse(document)
      return { (next) throws(EngineError) in ProjectStage(projection, next) }
    case "$addFields", "$set":
      guard let document = value.document else {
        throw .server(
          40272, "\(name) specification stage must be an object, got \(value.type.name)")
      }
      let projection = try parser.parse(adding: document, name)
      return { (next) throws(EngineError) in ProjectStage(projection, next) }
    case "$unset":
      let names = value.array ?? [value]
      guard !names.isEmpty, names.allSatisfy({ $0.text != nil }) else {
        throw .server(
          value.array == nil ? 31002 : names.isEmpty ? 31119 : 31120,
          "$unset specification must be a string or an array of one or more strings")
      }
      let projection = try ProjectionParser.excluding(names.compactMap(\.text), scope)
      return { (next) throws(EngineError) in ProjectStage(projection, next) }
    case "$redact": return try redacting(value)
    default:
      var source = value
      if name == "$replaceRoot" {
        var errors = Options.Errors.standard
        errors.notObjectCode = 40229
        source = try context.readOptions(value, of: name, errors: errors) { $0.required("newRoot") }
      }
      let expression = try expressions.parse(source)
      let scope = scope
      return { (next) throws(EngineError) in
        MapStage(next) { (document, metadata, next) throws(EngineError) in
          scope.enter(document)
          scope.metadata = metadata
          let value = try expression.evaluate(scope)
          guard let root = value?.document else {
            throw .server(
              40228,
              "'newRoot' expression  must evaluate to an object, but resulting value was: "
                + "\(ExpressionLibrary.text(value)). Type of resulting value: "
                + "'\(ExpressionLibrary.typeName(value))'")
          }
          return try next.take(root, metadata)
        }
      }
    }
  }

  // MARK: - $redact

  private func redacting(_ value: BSONValue) throws(EngineError) -> StageFactory {
    var parser = expressions
    parser.isRedacting = true
    let expression = try parser.parse(value)
    let scope = scope
    func redact(_ document: UnsafeRawPointer) throws(EngineError) -> BSONDocument? {
      scope.current = document
      let verdict = try expression.evaluate(scope)?.text ?? ""
      switch verdict.dropFirst(ExpressionParser.redactPrefix.count) {
      case "KEEP": return BSONDocument(copying: document)
      case "PRUNE": return nil
      case "DESCEND":
        var writer = BSONWriter()
        var elements = BSONElements(document)
        while let element = elements.next() {
          if let value = try inside(element.view) { writer.append(element.name, value) }
        }
        return writer.finish()
      default:
        throw .server(
          17053,
          "$redact's expression should not return anything aside from the variables $$KEEP,"
            + " $$DESCEND, and $$PRUNE, but returned \(verdict)")
      }
    }
    func inside(_ view: BSONView) throws(EngineError) -> BSONValue? {
      switch view.type {
      case .document: return try redact(view.start).map { .document($0) }
      case .array:
        var values: [BSONValue] = []
        var elements = view.elements
        while let element = elements.next() {
          if let value = try inside(element.view) { values.append(value) }
        }
        return .array(values)
      default: return view.value
      }
    }
    return { (next) throws(EngineError) in
      MapStage(next) { (document, metadata, next) throws(EngineError) in
        scope.root = document
        scope.metadata = metadata
        guard let result = try redact(document) else { return true }
        return try next.take(result, metadata)
      }
    }
  }

  // MARK: - $unwind

  func unwinding(_ value: BSONValue) throws(EngineError) -> StageFactory {
    let errors = Options.Errors.custom(noun: "option", unknown: 28811, notObject: 15981)
    let (text, indexName, preserves) = try context.readOptions(
      value.text == nil ? value : ["path": value], of: "$unwind", errors: errors
    ) { (options) throws(EngineError) in
      (
        try options.requiredString("path", missing: 28812, wrongType: 28808),
        try options.typed("includeArrayIndex", expected: "non-empty string", wrongType: 28810) {
          $0.text == "" ? nil : $0.text
        },
        try options.bool("preserveNullAndEmptyArrays", wrongType: 28809) ?? false
      )
    }
    guard text.hasPrefix("$") else {
      throw .server(28818, "path option to $unwind stage should be prefixed with a '$': \(text)")
    }
    let path = try FieldPath(String(text.dropFirst()))
    if let indexName, indexName.hasPrefix("$") {
      throw .server(
        28822,
        "includeArrayIndex option to $unwind stage should not be prefixed with a"
          + " '$': \(indexName)")
    }
    return { (next) throws(EngineError) in
      UnwindStage(path, indexName: indexName, preservesNullAndEmpty: preserves, next)
    }
  }
}

/// Helpers for `$unwind` that replace an array with one of its elements.
enum Unwinding {
  /// Returns a copy of the document with the value at `path` replaced, or removed if `value` is
  /// nil. The path does not traverse arrays.
  static func replace(
    _ path: ArraySlice<FieldName>, in document: UnsafeRawPointer, by value: BSONView?
  ) -> BSONDocument {
    var writer = BSONWriter(capacity: 256)
    write(path, document, value, &writer)
    return writer.finish()
  }

  private static func write(
    _ path: ArraySlice<FieldName>, _ document: UnsafeRawPointer, _ value: BSONView?,
    _ writer: inout BSONWriter
  ) {
    guard let name = path.first else { return }
    var elements = BSONElements(document)
    while let element = elements.next() {
      guard name.matches(element) else {
        writer.append(element)
        continue
      }
      if path.count == 1 {
        if let value { writer.append(element.nameBytes, value) }
      } else if element.view.type == .document {
        writer.begin(element.nameBytes, .document)
        write(path.dropFirst(), element.view.start, value, &writer)
        writer.end()
      } else {
        writer.append(element)
      }
    }
  }

  /// Sets the value at a dotted path, creating intermediate documents as needed.
  static func set(_ path: String, _ value: BSONValue, in document: BSONDocument)
    throws(EngineError) -> BSONDocument
  {
    guard path.utf8.count(where: { $0 == UInt8(ascii: ".") }) < ValueLimits.depthMax else {
      throw ValueLimits.tooDeep
    }
    let parts = path.split(separator: ".", maxSplits: 1).map(String.init)
    guard parts.count == 2 else { return document.setting(path, value) }
    let inner = document[parts[0]]?.document ?? [:]
    return document.setting(parts[0], .document(try set(parts[1], value, in: inner)))
  }
}

import EngineAPI

/// The rules that every stored document must satisfy.
enum DocumentRules {
  /// The nesting limit for user documents. It is below the BSON limit to leave room for the
  /// server's enclosing documents.
  private static let depthMax = 180

  static func check(_ document: BSONDocument) throws(EngineError) {
    try document.withView { (view) throws(EngineError) in try check(view.start) }
  }

  static func check(_ document: UnsafeRawPointer) throws(EngineError) {
    let view = BSONView(.document, document)
    guard view.sizeBytes <= BSONDocument.sizeBytesMax else {
      throw .server(
        .badValue,
        "object to insert too large. size in bytes: \(view.sizeBytes), max size: "
          + String(BSONDocument.sizeBytesMax))
    }
    var elements = view.elements
    while let element = elements.next() {
      if element.view.type == .document || element.view.type == .array,
        depth(element.view, 2) > depthMax
      {
        throw .server(.overflow, "document exceeds maximum nested object depth: \(depthMax)")
      }
      if element.isID { try check(id: element.view) }
    }
  }

  /// Replaces each top-level `Timestamp(0, 0)` except `_id`, as an insert or a replacement does.
  /// - Returns: nil if there is none.
  static func fillingTimestamps(
    _ document: UnsafeRawPointer, _ now: @autoclosure () -> BSONTimestamp
  )
    -> BSONDocument?
  {
    let empty = BSONValue.timestamp(BSONTimestamp(0))
    var elements = BSONElements(document)
    while let element = elements.next() {
      guard element.view.type == .timestamp, !element.isID, element.view.value == empty else {
        continue
      }
      let filled = BSONValue.timestamp(now())
      return BSONDocument(
        BSONDocument(copying: document).map {
          ($0.name, $0.name != "_id" && $0.value == empty ? filled : $0.value)
        })
    }
    return nil
  }

  private static func check(id: BSONView) throws(EngineError) {
    switch id.type {
    case .array, .regex, .undefined:
      throw .server(.invalidIDField, "The '_id' value cannot be of type \(id.type.name)")
    case .document:
      var inner = id.elements
      while let field = inner.next() {
        guard field.name.hasPrefix("$"), !["$ref", "$id", "$db"].contains(field.name) else {
          continue
        }
        throw .server(
          .dollarPrefixedFieldName,
          "_id fields may not contain '$'-prefixed fields: \(field.name) is not valid for storage.")
      }
    default: break
    }
  }

  private static func depth(_ view: BSONView, _ level: Int) -> Int {
    guard level <= depthMax else { return level }
    var deepest = level
    var elements = view.elements
    while let element = elements.next() {
      if element.view.type == .document || element.view.type == .array {
        deepest = max(deepest, depth(element.view, level + 1))
      }
    }
    return deepest
  }

  /// Checks a document against its collection's validator.
  /// - Parameter old: the document before an update. At validation level `moderate`, an already
  ///   invalid document may stay invalid.
  static func validate(
    _ document: BSONDocument, _ collection: Collection, _ context: CommandContext,
    old: BSONDocument? = nil
  )
    throws(EngineError)
  {
    if let series = collection.timeSeries, let field = series["timeField"]?.text {
      guard case .date? = document[field] else {
        throw .server(
          .badValue, "'\(field)' must be present and contain a valid BSON UTC datetime value")
      }
    }
    guard let validator = collection.validator, !context.bypassesValidation else { return }
    let options = collection.options
    guard options["validationLevel"]?.text != "off", options["validationAction"]?.text != "warn"
    else { return }
    func passes(_ document: BSONDocument) throws(EngineError) -> Bool {
      do throws(EngineError) {
        return try document.withView { (view) throws(EngineError) in try validator(view.start) }
      } catch {
        // A document is invalid if evaluating `$expr` on it fails.
        guard error.category == .usage else { throw error }
        return false
      }
    }
    if try passes(document) { return }
    if options["validationLevel"]?.text == "moderate", let old, try !passes(old) { return }
    let outer = context.collation
    context.collation = collection.collation
    defer { context.collation = outer }
    let details = ValidationReport(context: context).details(
      of: options["validator"]?.document ?? [:], document)
    var error = EngineError.server(
      .documentValidationFailure, "Document failed validation",
      hint: ValidationReport.summary(of: details))
    error.detail = ExtendedJSONWriter.text(
      of: ["failingDocumentId": document["_id"] ?? .null, "details": .document(details)]
        as BSONDocument)
    throw error
  }
}

import EngineAPI

/// An index specification from `createIndexes`, validated and completed with MongoDB's defaults.
///
/// **Source:** MongoDB 7.0 manual, "createIndexes" and the restrictions of each index type.
struct IndexSpecification {
  /// The stored specification, which `listIndexes` returns.
  private(set) var document = BSONDocument()
  private(set) var key = BSONDocument()
  private var name = ""
  private var collation: Collation?

  private static var errors: Options.Errors {
    var errors = Options.Errors.standard
    errors.unknownCode = Options.Code(ErrorCode.invalidIndexSpecificationOption.rawValue)
    errors.missingCode = .failedToParse
    return errors
  }

  /// - Parameter defaultCollation: the collection's collation, used if the index specifies none.
  init(_ given: BSONDocument, defaultCollation: Collation?) throws(EngineError) {
    collation = defaultCollation
    try Options.read(given, of: "index", errors: Self.errors) { (options) throws(EngineError) in
      try read(options)
    }
    try checkKey()
    try checkOptions()
    if isOnID {
      for option in [
        "unique", "sparse", "background", "expireAfterSeconds", "partialFilterExpression",
      ]
      where given[option] != nil {
        throw .server(
          .invalidIndexSpecificationOption,
          "The field '\(option)' is not valid for an _id index specification.")
      }
    }
    try TextIndexSpecification.check(document)
    document = TextIndexSpecification.normalized(document)
    if has("2dsphere") { document = document.setting("2dsphereIndexVersion", 3) }
  }

  /// Whether this describes the `_id` index, which every collection already has.
  var isOnID: Bool { key.count == 1 && key["_id"]?.isNumber == true }

  func checkIsIDIndex(collation expected: Collation?) throws(EngineError) {
    guard isOnID, key["_id"]?.double ?? 0 > 0 else {
      throw .server(.badValue, "The field 'key' for an _id index must be {_id: 1}")
    }
    guard collation == expected else {
      throw .server(.badValue, "The _id index must have the same collation as the collection")
    }
  }

  private func has(_ kind: String) -> Bool { key.contains { $0.value.text == kind } }

  private static func isWildcard(_ path: String) -> Bool { path == "$**" || path.hasSuffix(".$**") }

  private var wildcardPaths: [String] {
    key.filter { Self.isWildcard($0.name) && $0.value.isNumber }.map(\.name)
  }

  private func specificationError(_ message: String) -> EngineError {
    .server(.cannotCreateIndex, "Error in specification of index '\(name)': \(message)")
  }

  private mutating func add(_ name: String, _ value: BSONValue?) {
    if let value { document.append(name, value) }
  }

  private mutating func read(_ options: Options) throws(EngineError) {
    key = try options.requiredDocument("key")
    name = try options.requiredString("name")
    guard (1...2).contains(try options.integer("v") ?? 2) else {
      throw specificationError("the index version must be 1 or 2")
    }
    document = ["v": 2, "key": .document(key), "name": .string(name)]
    for flag in ["background", "unique", "sparse", "hidden", "prepareUnique"] {
      // MongoDB stores a false value only for `background` and `sparse`.
      guard let isOn = try options.flag(flag), isOn || flag == "background" || flag == "sparse"
      else { continue }
      add(flag, .bool(isOn))
    }
    if options.value("expireAfterSeconds")?.number?.isNaN == true {
      throw .server(.cannotCreateIndex, "TTL index 'expireAfterSeconds' option must not be NaN")
    }
    add(
      "expireAfterSeconds",
      try options.integer("expireAfterSeconds", wrongType: 67).map { .integer($0) })
    for field in ["partialFilterExpression", "wildcardProjection", "weights"] {
      add(field, try options.document(field).map { .document($0) })
    }
    for field in ["default_language", "language_override"] {
      add(field, try options.string(field).map { .string($0) })
    }
    for field in ["bits", "min", "max"] {
      add(field, try options.typed(field, expected: "number") { $0.isNumber ? $0 : nil })
    }
    if let requested = try options.document("collation") {
      guard !requested.isEmpty else {
        throw .server(.badValue, "The field 'collation' cannot be an empty object.")
      }
      collation = try Collation(requested: requested)
    }
    add("collation", collation.map { .document($0.document) })
    for hint in ["textIndexVersion", "2dsphereIndexVersion", "bucketSize"] {
      try options.ignoreHint(hint, .number)
    }
    try options.ignoreHint("storageEngine", .document)
    try options.ignoreHint("ns", .string)
    try options.ignoreHint("dropDups", .flag)
  }

  private func checkKey() throws(EngineError) {
    guard !key.isEmpty else { throw specificationError("Index keys cannot be an empty field.") }
    guard key.count <= 32 else { throw .server(13103, "too many compound keys") }
    for (path, value) in key {
      guard value.text != nil || (value.double ?? 0).magnitude > 0 else {
        throw specificationError(
          "Values in the key pattern must be strings, or numbers other than 0.")
      }
      var parts = path.split(separator: ".", omittingEmptySubsequences: false)
      if Self.isWildcard(path), value.isNumber || value == "text" { parts.removeLast() }
      let isLegal = parts.enumerated().allSatisfy { index, part in
        part.hasPrefix("$") ? index > 0 && ["$id", "$ref", "$db"].contains(part) : !part.isEmpty
      }
      guard isLegal else {
        throw specificationError("Index key contains an illegal field name: '\(path)'")
      }
    }
    let kinds = key.compactMap(\.value.text)
    guard Set(kinds).count + min(1, wildcardPaths.count) <= 1 else {
      throw specificationError("Can't use more than one index plugin for a single index.")
    }
    guard wildcardPaths.count <= 1 else {
      throw .server(7_246_201, "Index Key can contain only one wildcard index field")
    }
    if has("hashed"), kinds.count > 1 {
      throw .server(31303, "A maximum of one index field is allowed to be hashed")
    }
    guard has("2d") else { return }
    guard kinds.count == 1 else { throw .server(16800, "can't have 2 geo fields") }
    guard key[key.firstName ?? ""] == "2d" else {
      throw .server(16801, "2d has to be first in index")
    }
  }

  private func checkOptions() throws(EngineError) {
    guard !name.isEmpty else { throw specificationError("index name cannot be empty") }
    guard name != "*", name != "_id_" || isOnID else {
      throw .server(.badValue, "The index name '\(name)' is reserved.")
    }
    if let seconds = document["expireAfterSeconds"]?.integer {
      guard key.count == 1 else {
        throw specificationError(
          "TTL indexes are single-field indexes, compound indexes do not support TTL.")
      }
      guard (0...Int(Int32.max)).contains(seconds) else {
        throw specificationError(
          "TTL index 'expireAfterSeconds' option must be from 0 to 2147483647")
      }
    }
    if has("hashed"), document["unique"] != nil {
      throw .server(
        16764, "Currently hashed indexes cannot guarantee uniqueness. Use a regular index.")
    }
    if document["sparse"] == true, document["partialFilterExpression"] != nil {
      throw specificationError("cannot mix \"partialFilterExpression\" and \"sparse\" options")
    }
    if collation != nil, has("text") || has("2d") {
      throw specificationError("this index type supports only collation: {locale: \"simple\"}")
    }
    if document["weights"] != nil, !has("text") {
      throw specificationError("the field 'weights' can only be specified with text indexes")
    }
    try checkWildcard()
  }

  private func checkWildcard() throws(EngineError) {
    let projection = document["wildcardProjection"]?.document
    guard let path = wildcardPaths.first else {
      guard projection != nil else { return }
      throw .server(.badValue, "The field 'wildcardProjection' is only allowed in wildcard indexes")
    }
    for option in ["unique", "sparse", "expireAfterSeconds"]
    where document[option] ?? false != false {
      throw specificationError("Index type 'wildcard' does not support the '\(option)' option")
    }
    guard let projection else {
      guard path == "$**", key.count > 1 else { return }
      throw specificationError(
        "Compound wildcard indexes on all fields must also specify 'wildcardProjection'")
    }
    guard path == "$**", !projection.isEmpty else {
      throw .server(
        .failedToParse, "'wildcardProjection' needs the key '$**' and at least one field")
    }
    let choices = projection.filter { $0.name != "_id" }.map(\.value.isTrue)
    if let first = choices.first, choices.contains(!first) {
      throw .server(
        first ? 31254 : 31253, "'wildcardProjection' cannot both include and exclude fields")
    }
  }

  /// Checks that a partial index's filter has only the operators that MongoDB allows there.
  static func check(partialFilter filter: Filter) throws(EngineError) {
    switch filter {
    case .and(let parts), .or(let parts): for part in parts { try check(partialFilter: part) }
    case .path(_, .compare), .path(_, .oneOf), .path(_, .exists), .path(_, .types),
      .path(_, .within), .path(_, .intersects), .constant:
      break
    case .expression, .schema:
      throw .server(
        .queryFeatureNotAllowed, "$expr and $jsonSchema are not allowed in this context")
    default:
      throw .server(
        .cannotCreateIndex, "Expression not supported in partial index",
        hint: "Use equality, $gt, $gte, $lt, $lte, $in, $exists: true, $type, $and or $or.")
    }
  }
}

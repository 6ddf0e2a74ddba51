import EngineAPI

/// The options of `create`, checked and in the form that `listCollections` returns.
///
/// **Source:** MongoDB 7.0 manual, "create" and "Time Series Collections".
struct CollectionOptions {
  /// For each granularity of a time series, the time span of a bucket in seconds.
  static let granularities = [("seconds", 3600), ("minutes", 86_400), ("hours", 2_592_000)]

  private(set) var document = BSONDocument()
  private var idIndex: BSONDocument?

  init(_ command: Command) throws(EngineError) {
    try command.read { (options) throws(EngineError) in
      try readCap(options)
      for (name, value) in try Self.readRules(options) where value != [:] { add(name, value) }
      if let collation = try options.document("collation") {
        add("collation", try Collation(requested: collation).map { .document($0.document) })
      }
      try readView(options)
      add("expireAfterSeconds", try Self.readExpiry(options))
      add("timeseries", try options.nested("timeseries", Self.readTimeSeries))
      idIndex = try options.document("idIndex")
      try options.refuse("clusteredIndex", unless: false)
      try options.refuse("encryptedFields")
      try options.refuse("autoIndexId", unless: true)
      try options.ignoreHint("storageEngine", .document)
      try options.ignoreHint("indexOptionDefaults", .document)
      try options.ignoreHint("flags", .number)
    }
    try checkCombination()
  }

  private mutating func add(_ name: String, _ value: BSONValue?) {
    if let value { document.append(name, value) }
  }

  private mutating func readCap(_ options: Options) throws(EngineError) {
    let (size, count) = (try options.integer("size", atLeast: 1), try options.integer("max"))
    guard try options.flag("capped") == true else {
      guard size != nil || count != nil else { return }
      throw .server(
        .invalidOptions,
        "the 'capped' field needs to be true when either the 'size' or 'max' fields are present")
    }
    guard let size else {
      throw .server(.invalidOptions, "the 'size' field is required when 'capped' is true")
    }
    add("capped", true)
    add("size", .integer(size))
    add("max", count.map(Self.cappedCount))
  }

  /// Normalizes the `max` option of a capped collection. Zero and negative counts mean no limit.
  static func cappedCount(_ count: Int) -> BSONValue {
    .integer(count > 0 ? count : Int(Int32.max))
  }

  private mutating func readView(_ options: Options) throws(EngineError) {
    let pipeline = try options.array("pipeline")
    guard let source = try options.string("viewOn") else {
      guard pipeline != nil else { return }
      throw .server(.invalidOptions, "'pipeline' requires 'viewOn' to also be specified")
    }
    // MongoDB drops the options that do not apply to a view.
    let collation = document["collation"]
    document = ["viewOn": .string(source), "pipeline": .array(pipeline ?? [])]
    add("collation", collation)
  }

  /// Reads the options that `create` and `collMod` share.
  static func readRules(_ options: Options) throws(EngineError) -> BSONDocument {
    var rules = BSONDocument()
    if let validator = try options.document("validator") {
      rules.append("validator", .document(validator))
    }
    for (name, choices) in [
      ("validationLevel", ["off", "strict", "moderate"]), ("validationAction", ["error", "warn"]),
    ] {
      if let choice = try options.choice(name, among: choices) {
        rules.append(name, .string(choice))
      }
    }
    let keepsImages = try options.nested("changeStreamPreAndPostImages") {
      (images) throws(EngineError) in
      try images.bool("enabled") ?? images.missing("enabled", nil, placeholder: false)
    }
    if let keepsImages {
      rules.append("changeStreamPreAndPostImages", ["enabled": .bool(keepsImages)])
    }
    return rules
  }

  static func readExpiry(_ options: Options) throws(EngineError) -> BSONValue? {
    guard let seconds = try options.integer("expireAfterSeconds") else { return nil }
    guard seconds >= 0 else {
      throw .server(.invalidOptions, "the 'expireAfterSeconds' option cannot be less than 0")
    }
    return .int64(Int64(seconds))
  }

  private static func readTimeSeries(_ options: Options) throws(EngineError) -> BSONValue {
    let (time, meta) = (try options.requiredString("timeField"), try options.string("metaField"))
    guard !time.contains("."), meta?.contains(".") != true else {
      throw .server(.invalidOptions, "'timeField' and 'metaField' must be top-level fields")
    }
    guard meta != time, meta != "_id" else {
      throw .server(.invalidOptions, "'metaField' cannot be '_id' or the same as 'timeField'")
    }
    var series: BSONDocument = ["timeField": .string(time)]
    if let meta { series.append("metaField", .string(meta)) }
    let buckets =
      try readBuckets(options) ?? ["granularity": "seconds", "bucketMaxSpanSeconds": 3600]
    for (name, value) in buckets { series.append(name, value) }
    return .document(series)
  }

  /// Reads the bucket size of a time series. Loupe reports it, but stores measurements
  /// individually.
  static func readBuckets(_ options: Options) throws(EngineError) -> BSONDocument? {
    let granularity = try options.choice("granularity", among: granularities.map(\.0))
    let span = try options.integer("bucketMaxSpanSeconds", atLeast: 1)
    let rounding = try options.integer("bucketRoundingSeconds", atLeast: 1)
    if let (name, usual) = granularities.first(where: { $0.0 == granularity }) {
      guard span ?? usual == usual, rounding == nil else {
        throw .server(.invalidOptions, "'granularity' cannot be combined with another bucket size")
      }
      return ["granularity": .string(name), "bucketMaxSpanSeconds": .integer(usual)]
    }
    guard span == rounding else {
      throw .server(
        .invalidOptions,
        "Time-series 'bucketRoundingSeconds' must be equal to 'bucketMaxSpanSeconds'")
    }
    return span.map {
      ["bucketRoundingSeconds": .integer($0), "bucketMaxSpanSeconds": .integer($0)]
    }
  }

  private func checkCombination() throws(EngineError) {
    if let idIndex {
      let index = try IndexSpecification(
        idIndex, defaultCollation: Collation(stored: document["collation"]))
      try index.checkIsIDIndex(collation: Collation(stored: document["collation"]))
    }
    guard document["timeseries"] != nil else {
      guard document["expireAfterSeconds"] != nil else { return }
      throw .server(
        .invalidOptions, "'expireAfterSeconds' is only supported on time-series collections",
        hint: "Create a TTL index instead.")
    }
    for name in document.names
    where !["timeseries", "expireAfterSeconds", "collation"].contains(name) {
      throw .server(.invalidOptions, "'timeseries' is not allowed with '\(name)'")
    }
  }
}
